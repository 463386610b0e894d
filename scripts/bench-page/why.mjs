import { line } from './table.mjs';
import { quantile } from './trace.mjs';

/** Runs in the page. Presses Next rule, and gives the times until its headline and from there to its diagram. */
async function nextRule() {
  const ruleShown = () => document.querySelector('.breaking-foot code')?.textContent;
  /** @param {() => boolean} isThere */
  const when = async (isThere) => {
    while (!isThere()) await new Promise(requestAnimationFrame);
    return performance.now();
  };
  const [former, pressed] = [ruleShown(), performance.now()];
  document
    .querySelector('.breaking-foot .btn-ink')
    ?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  const reported = await when(
    () => ruleShown() !== former && document.querySelector('.breaking-search, .fork') !== null,
  );
  const drawn = await when(() => document.querySelector('.fork') !== null);
  return { rule: ruleShown(), headline: reported - pressed, diagram: drawn - reported };
}

/** Breaks every rule in turn. @type {import('../bench-page.mjs').Section} */
export async function measureWhy(newPage) {
  // From a real bug's story, the button would be Next bug.
  const first = 'R-COMMIT-OWN-TERM';
  const page = await newPage();
  await page.goto(`/#/old-term-entry?break=${first}`);
  await page.locator('.fork').waitFor();
  const all = [await page.evaluate(nextRule)];
  while (all.at(-1)?.rule !== first) all.push(await page.evaluate(nextRule));
  const diagrams = all.map(({ diagram }) => diagram);
  const headlines = all.map(({ headline }) => headline);
  line(`from Next rule to its headline, median of ${all.length}`, quantile(headlines, 0.5), 'ms');
  line('from the headline to the diagram, median', quantile(diagrams, 0.5), 'ms', { max: 2_000 });
  line('from the headline to the diagram, longest', quantile(diagrams, 1), 'ms');
  await page.close();
}
