import { atRestOf, cellOf, SLOWER_RATIO, worstOf } from '../../scenario/layouts/cells.ts';
import type { Cell } from '../../scenario/layouts/cells.ts';
import { failuresOf } from '../../scenario/layouts/failures.ts';
import type { FailureKind } from '../../scenario/layouts/failures.ts';
import { copiesOf } from '../../scenario/layouts/layout.ts';
import { runsOf } from '../../scenario/layouts/runs.ts';
import { say } from '../strings/index.ts';
import { marked } from '../strings/marked.ts';
import type { Column } from './columns.ts';
import { msOf, titleOf } from './words.ts';

/** The kinds of failure, from the largest to the smallest. */
const BY_SIZE: readonly FailureKind[] = [
  'city',
  'zone',
  'cut-cities',
  'cut-zones',
  'store',
  'pd-leader',
  'slow',
  'capture',
];

export function cellsOf({ layout, known }: Column): Cell[] {
  return failuresOf(layout).flatMap((failure) => cellOf(failure, known) ?? []);
}

/**
 * Returns the comparison's headline: the largest failure that only some layouts survive without an operator, and what that costs in normal
 * operation. Uses the narration's markup.
 */
export function sentenceOf(all: readonly Column[]): string {
  const words = say.layouts.sentence;
  const columns = all.filter(({ problem }) => problem === null);
  const broken = columns.find(
    (column) =>
      atRestOf(column.layout, column.known).violated.length > 0 ||
      cellsOf(column).some(({ violated }) => violated.length > 0),
  );
  if (broken !== undefined) return words.violated(stressed(titleOf(broken)));
  const waiting = columns.find(({ layout, known }) => runsOf(layout).some((run) => known[run] === undefined));
  if (waiting !== undefined) return words.running(stressed(titleOf(waiting)));
  const mute = columns.find((column) => homeMs(column) === null);
  if (mute !== undefined) return words.noWrites(stressed(titleOf(mute)));
  for (const kind of BY_SIZE) {
    const needsPerson = (column: Column) => {
      const worst = worstOf(cellsOf(column).filter(({ failure }) => failure.kind === kind));
      return worst && worst.remedy !== null;
    };
    const [over, not] = [false, true].map((isSo) => columns.filter((column) => needsPerson(column) === isSo));
    const [best, other] = [fastestOf(over ?? []), fastestOf(not ?? [])];
    if (over !== undefined && best !== undefined && other !== undefined)
      return `${words.only(
        over.map((column) => stressed(titleOf(column))),
        words.failures[kind],
      )} ${priceOf(best, other)}`;
  }
  return alike(columns);
}

function alike(columns: readonly Column[]): string {
  const words = say.layouts.sentence;
  const sorted = columns.toSorted((a, b) => (homeMs(a) ?? 0) - (homeMs(b) ?? 0));
  const [fast, slow] = [sorted[0], sorted.at(-1)];
  if (fast === undefined || slow === undefined) return words.none;
  if (fast === slow) {
    const cells = cellsOf(fast);
    return words.alone(
      stressed(titleOf(fast)),
      cells.filter(({ remedy }) => remedy === null).length,
      cells.length,
    );
  }
  if (!isSlower(slow, fast)) return words.same(stressed(msOf(homeMs(fast))));
  return words.differ(stressed(msOf(homeMs(slow))), titleOf(slow), msOf(homeMs(fast)), titleOf(fast));
}

function priceOf(best: Column, other: Column): string {
  const words = say.layouts.sentence;
  if (isSlower(best, other)) return words.pays(stressed(msOf(homeMs(best))), msOf(homeMs(other)));
  const [own, others] = [copiesOf(best.layout), copiesOf(other.layout)];
  return own > others ? words.copies(stressed(String(own)), others) : words.free;
}

function homeMs({ layout, known }: Column): number | null {
  return atRestOf(layout, known).writeMs[layout.cluster.clientAz] ?? null;
}

function isSlower(a: Column, b: Column): boolean {
  return (homeMs(a) ?? 0) > SLOWER_RATIO * (homeMs(b) ?? 0);
}

function fastestOf(columns: readonly Column[]): Column | undefined {
  return columns.toSorted((a, b) => (homeMs(a) ?? 0) - (homeMs(b) ?? 0))[0];
}

function stressed(words: string): string {
  return marked`[[|${words}]]`;
}
