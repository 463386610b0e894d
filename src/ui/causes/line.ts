import type { Frame, RegionRow } from '../../model/frame.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { Held } from '../../model/words/held.ts';
import { shortKey } from '../base/short.ts';
import { brief } from '../strings/format.ts';
import { say, tell } from '../strings/index.ts';
import type { CellMark } from './cell-mark.tsx';

/** The Line of a Region whose resolved ts is stuck: it leads to the Region's leader, and from there to the lock that it waits for. */
export interface Hold {
  /** For the leg from the tide to the Region, from the longest to the shortest. */
  readonly names: readonly string[];
  readonly lock: { readonly region: RegionId; readonly store: StoreId; readonly mark: CellMark } | null;
}

export function holdOf({ regions }: Frame, region: RegionRow): Hold {
  const words = say.causes.line;
  const { heldBy, leader, id } = region;
  if (leader === 0) return { names: words.legs['held.no-leader'], lock: null };
  if (heldBy === null) return { names: words.unknown, lock: null };
  const lock = (key: string, sinceUs: number, at: RegionId, store: StoreId): Hold => {
    const locks = store === leader ? (regions.find((each) => each.id === at)?.inFlightTotal ?? 0) : 0;
    const names = [...(locks > 1 ? [words.oldestOf(locks)] : []), words.lockOf(shortKey(key)), words.lock];
    const mark: CellMark = { is: 'lock', names, detail: words.heldFor(brief(sinceUs)), dots: [] };
    return { names: at === id ? words.forLock : words.forLeader, lock: { region: at, store, mark } };
  };
  if (heldBy[0] === 'held.memory-lock' || heldBy[0] === 'held.unapplied-write')
    return lock(heldBy[1], heldBy[4], heldBy[2], heldBy[3]);
  if (heldBy[0] === 'held.transaction-lock') return lock(heldBy[2], heldBy[3], id, leader);
  return { names: legOf(heldBy), lock: null };
}

function legOf([name]: Held): readonly string[] {
  const legs: Partial<Record<Held[0], readonly string[]>> = say.causes.line.legs;
  return legs[name] ?? say.causes.line.unknown;
}

/** The last thing that a checkpoint waits for, in a few words. */
export function lineEndWords(says: Held): string {
  const words = say.causes.line;
  if (says[0] === 'held.memory-lock' || says[0] === 'held.unapplied-write')
    return words.lockOn(shortKey(says[1]), says[3]);
  if (says[0] === 'held.transaction-lock') return words.lockOn(shortKey(says[2]), 0);
  if (says[0] === 'held.no-quorum') return words.unconfirmed;
  return says[0] === 'held.region-without-leader' ? words.leaderless(says[1]) : `“${tell(says)}”`;
}
