import type { ForkExplanation } from '../../../model/fork.ts';
import type { Ts } from '../../../model/ts.ts';
import {
  matchViolation,
  violationCase,
  type ViolationMatchCase,
} from '../../../model/words/violations/cases.ts';
import { shortTs } from '../../strings/format.ts';

type Pair = readonly [number, number];

const TIMESTAMP_CASES: readonly ViolationMatchCase<Pair | null>[] = [
  violationCase(
    ['tso-monotonic.granted-again', 'sink-order.beyond-resolved', 'safe-ts-sound.lacks'],
    (says) => [says[3], says[5]],
  ),
  violationCase(['provider-order.went-back'], (says) => [says[2], says[3][1]]),
  violationCase(
    ['causality.earlier', 'checkpoint-soundness.lacks', 'snapshot-isolation.past-changed'],
    (says) => [says[2], says[4]],
  ),
  violationCase(
    [
      'resolved-ts-safety.late-write',
      'snapshot-isolation.wrong-version',
      'ddl-order.row-early',
      'ddl-order.row-late',
    ],
    (says) => [says[3], says[6]],
  ),
  violationCase(['resolved-ts-safety.sent'], (says) =>
    says[6][0] === 'subscription.resolved' ? [says[4], says[6][1]] : null,
  ),
  violationCase(['snapshot-cut.not-sent', 'ddl-once.again'], (says) => [says[4], says[6]]),
  violationCase(['snapshot-cut.out-of-order'], (says) => [says[5], says[7]]),
  violationCase(['redo-coverage.outrun', 'gc-safe-point.read'], (says) => [says[3], says[4]]),
  violationCase(['ddl-complete.lost'], (says) => [says[2], says[5]]),
];

const EPOCH_CASES: readonly ViolationMatchCase<Pair>[] = [
  violationCase(
    ['stream-one-epoch.differs', 'stream-upstream-first.ahead', 'stream-log-kept.truncated'],
    (says) => [says[3], says[5]],
  ),
  violationCase(['stream-epoch-order.not-next'], (says) => [says[3], says[4]]),
];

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
    formatPair(goingBack(fork) ?? matchViolation(TIMESTAMP_CASES, says), (ts) => shortTs(ts as Ts))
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
