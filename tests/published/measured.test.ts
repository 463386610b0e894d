import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { REAL_CLUSTER_MEASUREMENTS } from '../../src/scenario/published/measured.ts';

/** `never`: what was waited for did not happen before the experiment ended. */
type Amount = number | 'never';

/** How far the real median may lie outside the seeds' range: a margin, or a share of their median if that is more. */
const TOLERANCES = { wait: [1, 0.15], count: [1, 0.15], period: [0.2, 0.1], rate: [0.2, 0.15] } as const;

/** One value for each pass on the real cluster, and one for each seed of the release that predicted it. Never record these again. */
interface Figure<Type, Value> {
  readonly type: Type;
  readonly real: readonly Value[];
  readonly predicted: readonly Value[];
}

type Judged = Figure<keyof typeof TOLERANCES, Amount> | Figure<'exact', string | number | boolean>;

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
const figuresIn = (file: string) => Object.values<Judged | Figure<'info', unknown>>(JSON.parse(read(file)));
const FIGURES = figuresIn('measured.json');
const CUTS = figuresIn('measured-cuts.json');

function median(amounts: readonly Amount[]): number {
  const sorted = amounts.map((each) => (each === 'never' ? Infinity : each)).sort((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? NaN) + (sorted[Math.ceil(middle)] ?? NaN)) / 2;
}

/** The rule of docs/validation.md#method-and-limits. */
function agrees({ type, real, predicted }: Judged): boolean {
  if (type === 'exact') return 2 * real.filter((value) => predicted.includes(value)).length > real.length;
  const measured = median(real);
  if (measured === Infinity) return predicted.includes('never');
  const finite = predicted.filter((value) => value !== 'never');
  const [margin, share] = TOLERANCES[type];
  const tolerance = Math.max(margin, share * median(finite));
  return measured >= Math.min(...finite) - tolerance && measured <= Math.max(...finite) + tolerance;
}

test('the README and the docs count the predictions that agreed with the real cluster', () => {
  const counts = [FIGURES, CUTS].map((figures) => {
    const judged = figures.filter((figure) => figure.type !== 'info');
    return { all: String(judged.length), agreed: String(judged.filter(agrees).length) };
  });
  const found = (file: string, pattern: RegExp) =>
    [...read(file).matchAll(pattern)].map(({ groups }) => groups);
  const validation = '../../docs/validation.md';
  const stated = found(validation, /predicted (?<all>\d+) figures\D+(?<agreed>\d+) agreed/g);
  // The third count is of transactions, whose figures the project does not hold.
  expect(stated.slice(0, 2)).toEqual(counts);
  expect(found('../../README.md', /\[(?<agreed>\d+) of (?<all>\d+)/g)).toEqual(stated);
  expect(found(validation, /Another (?<rows>\d+) rows/g)).toEqual(
    [FIGURES, CUTS].map((figures) => ({
      rows: String(figures.filter(({ type }) => type === 'info').length),
    })),
  );
});

test('the table in the docs is a selection of these figures', () => {
  for (const { title, real, predicted } of Object.values(REAL_CLUSTER_MEASUREMENTS))
    expect(FIGURES, title).toContainEqual(expect.objectContaining({ real, predicted }));
});
