import type { Fork } from '../../../model/fork.ts';
import type { Ts } from '../../../model/ts.ts';
import { answerFor, when, type Case } from '../../../model/words/violations/cases.ts';
import { shortTs } from '../../strings/format.ts';

type Pair = readonly [number, number];

const TIMESTAMPS: readonly Case<Pair | null>[] = [
  when(['tso-monotonic.granted-again', 'sink-order.beyond-resolved', 'safe-ts-sound.lacks'], (says) => [
    says[3],
    says[5],
  ]),
  when(['provider-order.went-back'], (says) => [says[2], says[3][1]]),
  when(['causality.earlier', 'checkpoint-soundness.lacks', 'snapshot-isolation.past-changed'], (says) => [
    says[2],
    says[4],
  ]),
  when(
    [
      'resolved-ts-safety.late-write',
      'snapshot-isolation.wrong-version',
      'ddl-order.row-early',
      'ddl-order.row-late',
    ],
    (says) => [says[3], says[6]],
  ),
  when(['resolved-ts-safety.sent'], (says) =>
    says[6][0] === 'subscription.resolved' ? [says[4], says[6][1]] : null,
  ),
  when(['snapshot-cut.not-sent', 'ddl-once.again'], (says) => [says[4], says[6]]),
  when(['snapshot-cut.out-of-order'], (says) => [says[5], says[7]]),
  when(['redo-coverage.outrun', 'gc-safe-point.read'], (says) => [says[3], says[4]]),
  when(['ddl-complete.lost'], (says) => [says[2], says[5]]),
];

const EPOCHS: readonly Case<Pair>[] = [
  when(['stream-one-epoch.differs', 'stream-upstream-first.ahead', 'stream-log-kept.truncated'], (says) => [
    says[3],
    says[5],
  ]),
  when(['stream-epoch-order.not-next'], (says) => [says[3], says[4]]),
];

/** Returns the two values whose order is the bug, formatted as on the cards, the smaller first. Null if the bug is not about order. */
export function misorderedIn(fork: Fork): readonly [string, string] | null {
  const { says } = fork.origin;
  const written = (pair: Pair | null | undefined, format: (value: number) => string) =>
    pair ? ([format(Math.min(...pair)), format(Math.max(...pair))] as const) : null;
  if (says[0] === 'tso-window.bound-fell') return written([says[2], says[4]], (ms) => `${ms} ms`);
  return (
    written(answerFor(EPOCHS, says), String) ??
    written(goingBack(fork) ?? answerFor(TIMESTAMPS, says), (ts) => shortTs(ts as Ts))
  );
}

/** Finds two versions of one key, or two stored checkpoints, of which the later has the older timestamp. */
function goingBack({ cards }: Fork): Pair | null {
  const versions = cards
    .flatMap(({ events }) => events)
    .flatMap((event) => {
      if (event.kind === 'changefeed.persisted') return { of: event.changefeed, ts: event.checkpoint };
      return event.kind === 'raw.proposed'
        ? { of: `${event.cluster}/${event.key}`, ts: event.sourceTs || event.ts }
        : [];
    });
  for (const [i, earlier] of versions.entries()) {
    const later = versions.slice(i + 1).find(({ of, ts }) => of === earlier.of && ts < earlier.ts);
    if (later !== undefined) return [later.ts, earlier.ts];
  }
  return null;
}
