import assert from 'node:assert/strict';
import { line, traceLines } from './table.mjs';
import { traced } from './trace.mjs';

/** The story view on a first visit. After a click, the run without that click goes beside it. Slow motion is included. */

const VISIT_MS = 30_000;
const ANSWER_MAX_MS = 60_000;
/** Each verb's button, and how the sentence that marks its click begins. */
const VERBS = [
  { name: 'Split', mark: /^You (asked PD to )?split/ },
  { name: 'Merge', mark: /^You (asked PD to )?merge/ },
  { name: 'Transfer leader', mark: /^You (asked PD to )?transfer/ },
  { name: 'Kill capture', mark: /^You killed/ },
];

/** @param {Parameters<import('../bench-page.mjs').Section>[0]} newPage */
async function visit(newPage) {
  // The table that compares the two runs needs a window of this size.
  const page = await newPage({ width: 1440, height: 900 });
  await page.goto('/');
  // The run plays from its first message on. The section `start` measures the time before that.
  await page.locator('[data-messages]:not([data-messages="0"])').waitFor({ state: 'attached' });
  return page;
}

/** Traces `during`, and counts its pictures with a Raft message. @param {import('@playwright/test').Page} page @param {string} name @param {() => Promise<void>} during */
async function measure(page, name, during) {
  const counter = await page.evaluateHandle(() => {
    const stage = document.querySelector('[data-messages]');
    const counts = { pictures: 0, withMessage: 0, compared: 0, isOver: false };
    const tables = document.getElementsByClassName('stage-table');
    const count = () => {
      if (counts.isOver) return;
      counts.pictures++;
      if (stage?.isConnected === true && stage.getAttribute('data-messages') !== '0') counts.withMessage++;
      counts.compared += tables.length;
      requestAnimationFrame(count);
    };
    requestAnimationFrame(count);
    return counts;
  });
  const stop = () => counter.evaluate((counts) => Object.assign(counts, { isOver: true }));
  const found = await traced(page, async () => {
    await during();
    await stop();
  });
  const { pictures, withMessage, compared } = await counter.jsonValue();
  traceLines(name, found);
  line(`${name}: pictures with a Raft message`, (100 * withMessage) / pictures, '%', { min: 90 });
  return { hasCompared: compared > 0 };
}

/** @type {import('../bench-page.mjs').Section} */
export async function measureVisit(newPage) {
  const page = await visit(newPage);
  await measure(page, 'first 30 s', () => page.waitForTimeout(VISIT_MS));
  await page.close();
}

/** The first screen at its own speed, under the highest load that it offers. @type {import('../bench-page.mjs').Section} */
export async function measureLoad(newPage) {
  const page = await visit(newPage);
  await page.locator('.stage-load').click();
  await page.getByRole('button', { name: '× 30', exact: true }).click();
  await measure(page, '30 s at × 30', () => page.waitForTimeout(VISIT_MS));
  await page.close();
}

/**
 * Runs in the page. Waits for the next click, and then until its steps are over. The result is the time from the click to the end of
 * the first frame that shows its sentence.
 *
 * @param {{ mark: RegExp, patienceMs: number }} wanted
 */
function watchClick({ mark, patienceMs }) {
  const answered = new Promise((resolve, reject) => {
    const caption = document.querySelector('[data-caption]') ?? document;
    setTimeout(
      () => reject(new Error(`no answer ${String(mark)}, only: ${caption.textContent}`)),
      patienceMs,
    );
    let clickedAt = NaN;
    /** @param {Event} event */
    const noteClick = ({ timeStamp }) => {
      clickedAt = timeStamp;
    };
    addEventListener('click', noteClick, { capture: true, once: true });
    const finish = () => {
      const ms = performance.now() - clickedAt;
      const timer = setInterval(() => {
        const states = [...document.querySelectorAll('.story-steps [data-state]')];
        if (states.length === 0 || !states.every((step) => step.matches('[data-state=done]'))) return;
        clearInterval(timer);
        resolve(ms);
      }, 250);
    };
    const observer = new MutationObserver(() => {
      if (!mark.test(caption.textContent ?? '')) return;
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(finish));
    });
    observer.observe(caption, { subtree: true, childList: true, characterData: true });
  });
  return { answered };
}

/** Clicks each verb while the run plays, the first as soon as it is offered, and waits for its closing sentence. @type {import('../bench-page.mjs').Section} */
export async function measureVerbs(newPage) {
  const page = await visit(newPage);
  for (const { name, mark } of VERBS) {
    // A locator runs script in the page, so it is used before the trace begins.
    const box = await page
      .getByRole('button', { name: new RegExp(`^${name}`), disabled: false })
      .boundingBox();
    assert.ok(box !== null, `no button "${name}"`);
    const watcher = await page.evaluateHandle(watchClick, { mark, patienceMs: ANSWER_MAX_MS });
    let markMs = NaN;
    const { hasCompared } = await measure(page, name, async () => {
      await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
      markMs = Number(await watcher.evaluate(({ answered }) => answered));
    });
    assert.ok(hasCompared, `${name}: the page never compared the run with one without the click`);
    line(`${name}: from the click to its mark`, markMs, 'ms', { max: 100 });
  }
  await page.close();
}
