import { physicalMs, TS_ZERO } from '../../../src/model/ts.ts';
import type { Oracle } from './oracle.ts';

export const undo: Oracle = {
  plays: ['Lose it at 5.3 s 4, Lose it at 4.7 s 3, Lose it at 3.8 s 3'],
  claims(trace, { at, lost, since, next }) {
    const disaster = trace.all('command.applied').find(({ action }) => action === 'disaster')?.at ?? NaN;
    const syncpoints = trace.all('syncpoint.written').map(({ primaryTs }) => primaryTs);
    const kept = syncpoints.at(-1) ?? TS_ZERO;
    const later = trace.all('txn.committed').filter((each) => each.at <= disaster && each.commitTs > kept);
    const cost = [
      disaster / 1e6 === at,
      trace.all('recovery.ended')[0]?.claimedTs === kept,
      physicalMs(kept) / 1_000 === since,
      later.length === lost,
    ];
    const [before = TS_ZERO] = syncpoints.slice(-2, -1);
    const lostEarliest = trace
      .all('txn.committed')
      .filter((each) => each.at <= 3.8e6 && each.commitTs > before);
    return {
      lost: [disaster / 1e6 === at, trace.all('recovery.served').length === 0],
      undone: cost,
      unrecorded: [
        ...cost,
        (2 * physicalMs(kept) - physicalMs(before)) / 1_000 === next,
        Number(next) < Number(at),
      ],
      renewed: [...cost, before > 0, later.length < lostEarliest.length],
    };
  },
};
