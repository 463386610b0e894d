import { line } from './table.mjs';
import { quantile } from './trace.mjs';

const PATHS = ['basics', 'rawkv-cdc', 'ticdc', 'undo', 'partial-checkpoints', 'follower-replication'];
/** Less than one sentence takes to read. */
const READING_MS = 3_000;

/** Runs in the page. The time from the press to the end of the frame that shows the step's first stop. @param {HTMLElement} button @param {number} step */
async function press(button, step) {
  const from = performance.now();
  button.click();
  while (document.querySelector(`body:has([data-path-step="${step}"]) [data-stop]`) === null)
    await new Promise(requestAnimationFrame);
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - from;
}

/** Presses Next between all steps of the six paths. @type {import('../bench-page.mjs').Section} */
export async function measureNext(newPage) {
  const page = await newPage();
  /** @type {number[]} */
  const waits = [];
  for (const design of PATHS) {
    await page.goto(`/#/design/${design}/1`);
    await page.locator(`body:has([data-path=${design}]) [data-stop]`).waitFor();
    // The last page of a design's lessons is its table of claims, which has no picture.
    const steps = (await page.locator('.course-parts button').count()) - (design === 'basics' ? 0 : 1);
    for (let step = 2; step <= steps; step++) {
      await page.waitForTimeout(READING_MS);
      waits.push(await page.locator('[data-path-next]').evaluate(press, step));
    }
  }
  line(`from Next to its picture, median of ${waits.length}`, quantile(waits, 0.5), 'ms', { max: 300 });
  line('from Next to its picture, longest', quantile(waits, 1), 'ms', { max: 1_000 });
  await page.close();
}
