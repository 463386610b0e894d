import type { Frame } from '../../src/model/frame.ts';
import { describeReplicaCellMark } from '../../src/ui/causes/cell-mark.tsx';
import { markForReplicaCell, blockingLocks } from '../../src/ui/causes/cells.ts';

/** What the cells of running stores say, by replica. */
export function cellsOf(frame: Frame): Record<string, string> {
  const locks = blockingLocks(frame);
  const running = frame.stores.filter(({ health, cluster }) => health === 'up' && cluster === 'upstream');
  return Object.fromEntries(
    frame.peers
      .filter(({ store }) => running.some(({ id }) => id === store))
      .flatMap((peer) => {
        const mark = markForReplicaCell(frame, peer, peer.role, locks);
        return mark === null ? [] : [[`${peer.region}@${peer.store}`, describeReplicaCellMark(mark)]];
      }),
  );
}
