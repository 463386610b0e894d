import type { ForkExplanation } from '../../../model/fork.ts';
import type { Ts } from '../../../model/ts.ts';
import { formatShortTs } from '../../../model/ts.ts';
import { matchViolation, forViolations, type ViolationTable } from '../../../model/words/violations/cases.ts';

type Pair = readonly [number, number];

const TIMESTAMP_CASES: ViolationTable<Pair | null> = {
  ...forViolations(
    ['tso-monotonic.granted-again', 'sink-order.beyond-resolved', 'safe-ts-sound.lacks'],
    (statement) => [statement[3], statement[5]],
  ),
  'provider-order.went-back': (statement) => [statement[2], statement[3][1]],
  ...forViolations(
    ['causality.earlier', 'checkpoint-soundness.lacks', 'snapshot-isolation.past-changed'],
    (statement) => [statement[2], statement[4]],
  ),
  ...forViolations(
    [
      'resolved-ts-safety.late-write',
      'snapshot-isolation.wrong-version',
      'ddl-order.row-early',
      'ddl-order.row-late',
    ],
    (statement) => [statement[3], statement[6]],
  ),
  'resolved-ts-safety.sent': (statement) =>
    statement[6][0] === 'subscription.resolved' ? [statement[4], statement[6][1]] : null,
  ...forViolations(['snapshot-cut.not-sent', 'ddl-once.again'], (statement) => [statement[4], statement[6]]),
  'snapshot-cut.out-of-order': (statement) => [statement[5], statement[7]],
  ...forViolations(['redo-coverage.outrun', 'gc-safe-point.read'], (statement) => [
    statement[3],
    statement[4],
  ]),
  'ddl-complete.lost': (statement) => [statement[2], statement[5]],
};

const EPOCH_CASES: ViolationTable<Pair> = {
  ...forViolations(
    ['stream-one-epoch.differs', 'stream-upstream-first.ahead', 'stream-log-kept.truncated'],
    (statement) => [statement[3], statement[5]],
  ),
  'stream-epoch-order.not-next': (statement) => [statement[3], statement[4]],
};

/**
 * Returns the two values whose order is the bug, formatted as on the cards, the smaller first. Null if neither the violation nor the cards
 * give such a pair.
 */
export function misorderedValuesIn(fork: ForkExplanation): readonly [string, string] | null {
  const { says } = fork.origin;
  const formatPair = (pair: Pair | null | undefined, format: (value: number) => string) =>
    pair ? ([format(Math.min(...pair)), format(Math.max(...pair))] as const) : null;
  if (says[0] === 'tso-window.bound-fell') return formatPair([says[2], says[4]], (ms) => `${ms} ms`);
  return (
    formatPair(matchViolation(EPOCH_CASES, says), String) ??
    formatPair(goingBack(fork) ?? matchViolation(TIMESTAMP_CASES, says), (ts) => formatShortTs(ts as Ts))
  );
}

/** Finds two versions of one key, or two stored checkpoints, of which the later has the older timestamp. */
function goingBack({ cards }: ForkExplanation): Pair | null {
  const versions = cards
    .flatMap(({ events }) => events)
    .flatMap((event) => {
      if (event.kind === 'changefeed.persisted') return { of: event.changefeed, ts: event.checkpoint };
      return event.kind === 'raw.proposed'
        ? { of: `${event.cluster}/${event.key}`, ts: event.sourceTs || event.ts }
        : [];
    });
  for (const [i, earlier] of versions.entries()) {
    const laterVersion = versions.slice(i + 1).find(({ of, ts }) => of === earlier.of && ts < earlier.ts);
    if (laterVersion !== undefined) return [laterVersion.ts, earlier.ts];
  }
  return null;
}
