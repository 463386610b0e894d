import {
  healthyMetricsOf,
  layoutFailureResultOf,
  NOTABLE_SLOWDOWN_RATIO,
  worstLayoutFailureResult,
} from '../../scenario/layouts/cells.ts';
import type { LayoutFailureResult } from '../../scenario/layouts/cells.ts';
import { possibleFailuresOf } from '../../scenario/layouts/failures.ts';
import type { FailureKind } from '../../scenario/layouts/failures.ts';
import { dataCopyCountOf } from '../../scenario/layouts/layout.ts';
import { layoutRunIds } from '../../scenario/layouts/runs.ts';
import { say } from '../strings/index.ts';
import { marked } from '../strings/marked.ts';
import type { LayoutColumn } from './columns.ts';
import { formatLatencyMs, layoutTitle } from './text.ts';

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

export function finishedFailureCells({ layout, known }: LayoutColumn): LayoutFailureResult[] {
  return possibleFailuresOf(layout).flatMap((failure) => layoutFailureResultOf(failure, known) ?? []);
}

/**
 * Returns the comparison's headline, in the narration's markup. Once all layouts have run without a violation, it names the largest failure
 * that only some survive without an operator, if any, and what that costs in normal operation.
 */
export function comparisonSentence(all: readonly LayoutColumn[]): string {
  const words = say.layouts.sentence;
  const columns = all.filter(({ problem }) => problem === null);
  const violatingColumn = columns.find(
    (column) =>
      healthyMetricsOf(column.layout, column.known).violated.length > 0 ||
      finishedFailureCells(column).some(({ violated }) => violated.length > 0),
  );
  if (violatingColumn !== undefined) return words.violated(stressed(layoutTitle(violatingColumn)));
  const pendingColumn = columns.find(({ layout, known }) =>
    layoutRunIds(layout).some((run) => known[run] === undefined),
  );
  if (pendingColumn !== undefined) return words.running(stressed(layoutTitle(pendingColumn)));
  const columnWithoutLatency = columns.find((column) => homeMs(column) === null);
  if (columnWithoutLatency !== undefined) return words.noWrites(stressed(layoutTitle(columnWithoutLatency)));
  for (const kind of BY_SIZE) {
    const needsPerson = (column: LayoutColumn) => {
      const worst = worstLayoutFailureResult(
        finishedFailureCells(column).filter(({ failure }) => failure.kind === kind),
      );
      return worst && worst.remedy !== null;
    };
    const [over, not] = [false, true].map((isSo) => columns.filter((column) => needsPerson(column) === isSo));
    const [best, other] = [fastestOf(over ?? []), fastestOf(not ?? [])];
    if (over !== undefined && best !== undefined && other !== undefined)
      return `${words.only(
        over.map((column) => stressed(layoutTitle(column))),
        words.failures[kind],
      )} ${priceOf(best, other)}`;
  }
  return alike(columns);
}

function alike(columns: readonly LayoutColumn[]): string {
  const words = say.layouts.sentence;
  const columnsByLatency = columns.toSorted((a, b) => (homeMs(a) ?? 0) - (homeMs(b) ?? 0));
  const [fast, slow] = [columnsByLatency[0], columnsByLatency.at(-1)];
  if (fast === undefined || slow === undefined) return words.none;
  if (fast === slow) {
    const cells = finishedFailureCells(fast);
    return words.alone(
      stressed(layoutTitle(fast)),
      cells.filter(({ remedy }) => remedy === null).length,
      cells.length,
    );
  }
  if (!isSlower(slow, fast)) return words.same(stressed(formatLatencyMs(homeMs(fast))));
  return words.differ(
    stressed(formatLatencyMs(homeMs(slow))),
    layoutTitle(slow),
    formatLatencyMs(homeMs(fast)),
    layoutTitle(fast),
  );
}

function priceOf(best: LayoutColumn, other: LayoutColumn): string {
  const words = say.layouts.sentence;
  if (isSlower(best, other))
    return words.pays(stressed(formatLatencyMs(homeMs(best))), formatLatencyMs(homeMs(other)));
  const [own, others] = [dataCopyCountOf(best.layout), dataCopyCountOf(other.layout)];
  return own > others ? words.copies(stressed(String(own)), others) : words.free;
}

function homeMs({ layout, known }: LayoutColumn): number | null {
  return healthyMetricsOf(layout, known).writeMs[layout.cluster.clientAz] ?? null;
}

function isSlower(a: LayoutColumn, b: LayoutColumn): boolean {
  return (homeMs(a) ?? 0) > NOTABLE_SLOWDOWN_RATIO * (homeMs(b) ?? 0);
}

function fastestOf(columns: readonly LayoutColumn[]): LayoutColumn | undefined {
  return columns.toSorted((a, b) => (homeMs(a) ?? 0) - (homeMs(b) ?? 0))[0];
}

function stressed(words: string): string {
  return marked`[[|${words}]]`;
}
