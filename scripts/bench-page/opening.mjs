import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import process from 'node:process';
import { root } from '../sources.mjs';
import { line } from './table.mjs';
import { quantile } from './trace.mjs';

/** How long the page takes to open with an empty cache. These are wall-clock times. */

const VISITS = 5;
const LINK = { story: 'a-store-dies', at: '60s', pairs: 5, ratioMax: 1.2 };

/** A first visit, until a Raft message has moved: that is the frame after the first picture that has one. @param {import('@playwright/test').Page} page */
async function firstMessageMs(page) {
  await page.addInitScript(() => {
    // Asking `window.raftide` would fetch script of its own, so this watches the stage.
    const observer = new MutationObserver(() => {
      if (document.querySelector('[data-messages]:not([data-messages="0"])') === null) return;
      observer.disconnect();
      requestAnimationFrame(() => performance.mark('moved'));
    });
    observer.observe(document, { subtree: true, attributeFilter: ['data-messages'] });
  });
  await page.goto('/');
  const moved = await page.waitForFunction(() => performance.getEntriesByName('moved')[0]?.startTime);
  const ms = Number(await moved.jsonValue());
  await page.close();
  return ms;
}

/** @type {import('../bench-page.mjs').Section} */
export async function measureStart(newPage) {
  const times = [];
  for (let i = 0; i < VISITS; i++) times.push(await firstMessageMs(await newPage()));
  line(`first moving message, median of ${VISITS}`, quantile(times, 0.5), 'ms', { max: 1_500 });
}

/** Runs the link's story on the command line, start-up included. @param {string} until */
function runHeadless(until) {
  const from = performance.now();
  const args = ['scripts/raftide.mjs', 'run', LINK.story, '--until', until, '--json'];
  const output = execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
  return { ms: performance.now() - from, report: JSON.parse(output) };
}

/** Opens a link, and runs the same story headless. The two take turns, because a machine's speed drifts. @type {import('../bench-page.mjs').Section} */
export async function measureLink(newPage) {
  // The first start builds the command line's bundle.
  runHeadless('1ms');
  /** @type {{ page: number, headless: number }[]} */
  const pairs = [];
  for (let i = 0; i < LINK.pairs; i++) {
    const headless = runHeadless(LINK.at);
    const page = await newPage();
    await page.goto(`/#/${LINK.story}?t=${LINK.at}`);
    const ms = await page.evaluate(() => window.raftide.ready.then(() => performance.now()));
    const { fingerprint, checks } = await page.evaluate(() => window.raftide.report());
    await page.close();
    assert.equal(fingerprint, headless.report.fingerprint);
    assert.deepEqual(checks, headless.report.checks);
    pairs.push({ page: ms, headless: headless.ms });
  }
  const median = (/** @type {(pair: typeof pairs[number]) => number} */ of) => quantile(pairs.map(of), 0.5);
  const pageMs = median((pair) => pair.page);
  const headlessMs = median((pair) => pair.headless);
  const ratio = median((pair) => pair.page / pair.headless);
  line(`link to ${LINK.story} at ${LINK.at}: page`, pageMs, 'ms');
  line('the same run, headless', headlessMs, 'ms');
  line(`page / headless, median of ${LINK.pairs} pairs`, ratio, '', { max: LINK.ratioMax });
}

/** Switches a link's run to production timers and back. @type {import('../bench-page.mjs').Section} */
export async function measureSwitch(newPage) {
  for (const at of ['20s', LINK.at]) {
    const page = await newPage();
    await page.goto(`/#/${LINK.story}?t=${at}`);
    const linkMs = await page.evaluate(() => window.raftide.ready.then(() => performance.now()));
    const switchTo = async (/** @type {RegExp} */ name) => {
      const from = performance.now();
      await page.getByRole('button', { name }).dispatchEvent('click');
      await page.getByRole('button', { name, pressed: true }).waitFor();
      await page.waitForFunction(() => document.querySelector('[data-result]') !== null, null, {
        timeout: 0,
      });
      return performance.now() - from;
    };
    line(`Production, clicked at ${at}`, await switchTo(/^Production/), 'ms');
    line(`back to Shortened / the link to ${at}`, (await switchTo(/shortened/i)) / linkMs, '', { max: 0.25 });
    await page.close();
  }
}
