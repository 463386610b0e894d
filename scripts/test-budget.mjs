/** A test or suite with this in its name runs only with `TEST_ALL=1`, or when its file is named. */
export const FULL = '@full';

/** The seconds that each part of a tier may take, summed over its workers, on two cores of 2 GHz. */
const BUDGET_S = {
  quick: { 'static checks, build': 90, 'unit tests': 150, browser: 40 },
  long: {
    'static checks, build': 280,
    'unit tests': 1_400,
    'package, outside programs': 100,
    browser: 1_150,
  },
};

/** @param {string} file a test file, or the name of a step */
function partOf(file) {
  if (file.startsWith('e2e/')) return 'browser';
  if (!file.includes('.test.')) return 'static checks, build';
  return /(pack|start)\.test\.mjs$|mariadb|alerts\.test|sweep\/schedulers/.test(file)
    ? 'package, outside programs'
    : 'unit tests';
}

/**
 * One line for each part of a tier. Seconds depend on the machine, so a part's share shows better whether it has grown.
 *
 * @param {keyof typeof BUDGET_S} tier
 * @param {readonly { file: string, ms: number }[]} durations
 */
export function budgetLines(tier, durations) {
  const parts = Object.entries(BUDGET_S[tier]).map(([name, budget]) => {
    const own = durations.filter(({ file }) => partOf(file) === name);
    return { name, budget, spent: own.reduce((sum, { ms }) => sum + ms / 1_000, 0) };
  });
  return parts.map((part) => {
    const [spent, budget] = /** @type {const} */ (['spent', 'budget']).map((column) => {
      const share =
        part[column] /
        Math.max(
          1,
          parts.reduce((sum, each) => sum + each[column], 0),
        );
      return `${part[column].toFixed(0).padStart(5)} s ${(100 * share).toFixed(0).padStart(3)} %`;
    });
    return `${spent}   budget ${budget}   ${part.name}`;
  });
}
