import { line } from './table.mjs';
import { quantile } from './trace.mjs';

/** The moment at which remedies are searched for: 0.65 s after store 3 has died in the default story. */
const LINK = '/#/a-store-dies?t=4.4s';
const PAIRS = 7;

/** How long What would help? takes, against one run of a try's length in the same page. @type {import('../bench-page.mjs').Section} */
export async function measureHelp(newPage) {
  /** @type {{ first: number, all: number }[]} */
  const ratios = [];
  for (let i = 0; i < PAIRS; i++) {
    const page = await newPage();
    await page.goto(LINK);
    await page.evaluate(() => window.raftide.ready.then(() => window.raftide.idle()));
    // Both sides are timed in the page, so that neither includes Playwright's wait for a button to be stable.
    await page.evaluate(() => addEventListener('click', () => performance.mark('click'), { capture: true }));
    const sinceClickMs = () => page.evaluate(() => performance.measure('since the click', 'click').duration);
    await page.getByRole('button', { name: 'What would help?' }).click();
    // Wait for two rows of the table of tries to have their outage figure, which appears once a try has been played.
    await page.waitForFunction(
      () => document.querySelectorAll('.tries-table td:nth-child(4):not(:empty)').length > 1,
    );
    const firstMs = await sinceClickMs();
    const tries = await page.evaluate(() => window.raftide.tries());
    const allMs = await sinceClickMs();
    await page.close();
    if (!tries.ok) throw new Error(tries.error);
    const alone = await newPage();
    await alone.goto('/#/a-store-dies?t=0.001s');
    const runMs = await alone.evaluate(async (untilS) => {
      await window.raftide.idle();
      const start = performance.now();
      await window.raftide.seek(untilS);
      return performance.now() - start;
    }, tries.value.untilMs / 1_000);
    await alone.close();
    ratios.push({ first: firstMs / runMs, all: allMs / runMs });
  }
  const median = (/** @type {'first' | 'all'} */ of) =>
    quantile(
      ratios.map((each) => each[of]),
      0.5,
    );
  line('What would help?: first ranked tries / one run', median('first'), '', { max: 2 });
  line('What would help?: all tries / one run', median('all'), '', { max: 6 });
}
