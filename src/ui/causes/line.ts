import type { Frame, RegionRow } from '../../model/frame.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { rangesOverlap } from '../../model/region.ts';
import type { Held } from '../../model/words/held.ts';
import { shortKey } from '../base/short.ts';
import { known } from '../base/timestamps.ts';
import { brief } from '../strings/format.ts';
import { say, tell } from '../strings/index.ts';
import type { CellMark } from './cell-mark.tsx';

/** The Line of a Region whose resolved ts is stuck: it leads to the Region's leader, and from there to the lock that it waits for. */
export interface Hold {
  /** For the leg from the tide to the Region, from the longest to the shortest. */
  readonly names: readonly string[];
  /** The stores at which that leg may end. */
  readonly stores: readonly StoreId[];
  readonly lock: { readonly region: RegionId; readonly store: StoreId; readonly mark: CellMark } | null;
}

export function holdOf(frame: Frame, region: RegionRow, heldBy = region.heldBy): Hold {
  const words = say.causes.line;
  const { regions } = frame;
  const { leader, id } = region;
  const leg = (names: readonly string[], stores: readonly StoreId[] = [leader]): Hold => ({
    names,
    stores,
    lock: null,
  });
  if (leader === 0) return leg(words.legs['held.no-leader'], region.stores);
  if (heldBy === null) {
    if (known(region.resolvedTs)) return leg(words.unknown);
    const former = formerLeaderOf(frame, region);
    return former === undefined ? leg(words.unsubscribed) : leg(words.formerLeader, [former]);
  }
  const lock = (key: string, sinceUs: number, at: RegionId, store: StoreId): Hold => {
    const locks = store === leader ? (regions.find((each) => each.id === at)?.inFlightTotal ?? 0) : 0;
    const names = [...(locks > 1 ? [words.oldestOf(locks)] : []), words.lockOf(shortKey(key)), words.lock];
    const mark: CellMark = { is: 'lock', names, detail: words.heldFor(brief(sinceUs)), dots: [] };
    return { ...leg(at === id ? words.forLock : words.forLeader), lock: { region: at, store, mark } };
  };
  if (heldBy[0] === 'held.memory-lock' || heldBy[0] === 'held.unapplied-write')
    return lock(heldBy[1], heldBy[4], heldBy[2], heldBy[3]);
  if (heldBy[0] === 'held.transaction-lock') return lock(heldBy[2], heldBy[3], id, leader);
  return leg(legOf(heldBy));
}

/** The store from which a capture still expects the Region's changes, although another one leads. */
function formerLeaderOf(frame: Frame, region: RegionRow): StoreId | undefined {
  for (const says of frame.changefeeds.flatMap(({ heldBy }) => heldBy)) {
    if (says[0] !== 'held.oldest-region') continue;
    const store = frame.stores.find(({ process }) => process === says[2])?.id;
    const own = frame.peers.find((peer) => peer.store === store && peer.region === says[1])?.own;
    const isSame = own === undefined ? says[1] === region.id : rangesOverlap(own, region);
    if (isSame && store !== region.leader) return store;
  }
  return undefined;
}

export function legOf([name]: Held): readonly string[] {
  const legs: Partial<Record<Held[0], readonly string[]>> = say.causes.line.legs;
  return legs[name] ?? say.causes.line.unknown;
}

/** The last thing that a checkpoint waits for, in a few words. */
export function lineEndWords(says: Held): string {
  const words = say.causes.line;
  if (says[0] === 'held.memory-lock' || says[0] === 'held.unapplied-write')
    return words.lockOn(shortKey(says[1]), says[3]);
  if (says[0] === 'held.transaction-lock') return words.lockOn(shortKey(says[2]), 0);
  if (says[0] === 'held.redo') return words.redo;
  if (says[0] === 'held.syncpoint') return words.syncpoint;
  if (says[0] === 'held.no-quorum') return words.unconfirmed;
  return says[0] === 'held.region-without-leader' ? words.leaderless(says[1]) : `“${tell(says)}”`;
}
