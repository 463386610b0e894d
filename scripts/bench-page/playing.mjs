import process from 'node:process';
import { line, traceLines } from './table.mjs';
import { traced } from './trace.mjs';

/** What a story costs the main thread while it plays, and while it is paused. */

const STORIES = [
  { id: 'first-light', from: '3s' },
  { id: 'a-store-dies', from: '3s' },
  // The pictures of the designs' mechanisms: the sorter, two histories, epochs and a max ts.
  { id: 'three-streams', from: '3s' },
  { id: 'dr-syncpoint', from: '4s' },
  { id: 'ckpt-query-epoch', from: '3s' },
  { id: 'hlc-split', from: '2.5s' },
  { id: 'large', from: '0.8s' },
  { id: 'huge', from: '0.8s' },
].filter(({ id }) => (process.env.BENCH_STORIES ?? id).split(',').includes(id));
const PLAY_MS = Number(process.env.BENCH_PLAY_MS ?? 4_000);
const PAUSE_MS = 2_000;

/** The main thread's CPU time over a pause. @param {import('@playwright/test').Page} page */
async function pausedMs(page) {
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Performance.enable', { timeDomain: 'threadTicks' });
  const taskMs = async () => {
    const { metrics } = await cdp.send('Performance.getMetrics');
    return (metrics.find((metric) => metric.name === 'TaskDuration')?.value ?? NaN) * 1_000;
  };
  // What was under way is answered first.
  await page.evaluate(() => window.raftide.idle());
  await page.waitForTimeout(1_000);
  const before = await taskMs();
  await page.waitForTimeout(PAUSE_MS);
  return (await taskMs()) - before;
}

/** `query` says in the link which tool is open. @param {string} section @param {string} query @returns {import('../bench-page.mjs').Section} */
export function measureStories(section, query) {
  return async (newPage) => {
    for (const story of STORIES) {
      const name = `${story.id} (${section})`;
      const page = await newPage();
      await page.goto(`/#/${story.id}?${query}`);
      await page.waitForFunction(() => 'raftide' in window);
      await page.evaluate(async (from) => {
        await window.raftide.ready;
        await window.raftide.pause();
        await window.raftide.seek(from);
        await window.raftide.idle();
      }, story.from);
      // A tool is fetched when it is first shown, which is no cost of playing.
      if (query.startsWith('tool=')) await page.locator('.dock-tool [data-view]').waitFor();
      await page.waitForTimeout(500);
      const found = await traced(page, async () => {
        await page.evaluate(() => void window.raftide.play());
        await page.waitForTimeout(PLAY_MS);
        await page.evaluate(() => window.raftide.pause());
      });
      traceLines(name, found);
      line(`${name}: main thread in 2 s paused`, await pausedMs(page), 'ms', { max: 50 });
      const frameBytes = await page.evaluate(async () => JSON.stringify(await window.raftide.frame()).length);
      line(`${name}: a frame's rows as JSON`, frameBytes / 1_024, 'kB');
      const elements = await page.evaluate(() => document.querySelectorAll('*').length);
      line(`${name}: elements on the page`, elements, '');
      await page.close();
    }
  };
}
