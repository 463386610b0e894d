import type { Frame, MaxTsOrigin, PeerRow, ProcessHealth } from '../../model/frame.ts';
import type { ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { physicalMs, type Ts, composeTs, LOGICAL_PER_TICK, maxTs, TS_ZERO } from '../../model/ts.ts';
import { upstreamRegions } from '../base/lookup.ts';
import { keyHistoryAt } from './key-history.ts';

const STORES_MAX = 5;
const VERSIONS_MAX = 3;
/** The smallest move of a clock that counts as a jump rather than normal ticking. */
const JUMP_MIN = 500 * LOGICAL_PER_TICK;

/**
 * How far a store that is not the leader may trail before it counts as behind. A healthy store's cached timestamps are about a second old,
 * which is harmless while it does not lead.
 */
const CACHED_MAX = 1_500 * LOGICAL_PER_TICK;

/** The clock of a process that hands out timestamps: a member of PD, or a store. */
export interface TimestampClock {
  readonly process: ProcessId;
  readonly health: ProcessHealth;
  /** True if this process stamps the key's writes, or is PD's leader. */
  readonly leads: boolean;
  readonly ts: Ts;
  /**
   * True if the clock would hand out a timestamp older than one already used. The clock of a store that is not the leader may lag by up to
   * `CACHED_MAX` without counting as behind.
   */
  readonly isBehind: boolean;
  /** The clock's value before it last jumped ahead, on becoming leader or after a merge; null if it has not jumped. */
  readonly jumpedFrom: Ts | null;
  /** Set only for a hybrid logical clock: the size of its last jump, in ms. `tag` is the max ts of this store's replica of the key's Region. */
  readonly jumpMs?: number;
  readonly tag?: {
    readonly store: StoreId;
    readonly region: RegionId;
    readonly ts: Ts;
    readonly from: MaxTsOrigin;
  };
  /** True for a store that caches batches of timestamps from PD. `ts` is then the next one that it will use. */
  readonly isCache?: true;
  /** For PD: the saved bound below which it may grant timestamps. */
  readonly boundTs: Ts | null;
}

export interface ClocksPicture {
  readonly clocks: readonly TimestampClock[];
  /** The key whose versions are shown; null if the picture is about PD's grants instead. */
  readonly key: string | null;
  /** The highest timestamp used so far, by the key's versions or by PD's grants. */
  readonly pastTs: Ts;
  /** The key's last few versions and the version that a read returns, in the order in which they were written. */
  readonly versions: readonly { readonly value: string | null; readonly ts: Ts }[];
  /** What a read after the last write returned. */
  readonly read: { readonly value: string | null } | null;
}

export function clocksPictureAt(
  frame: Frame,
  records: readonly TraceRecord[],
  key: string | null,
): ClocksPicture {
  const story = key === null ? null : keyHistoryAt(records, key, frame.at);
  const ackedVersions = story?.versions.toSorted((a, b) => a.at - b.at) ?? [];
  const { granted, jumps } = grantsIn(records, frame);
  const pastTs = key === null ? granted : ackedVersions.reduce((most, { ts }) => maxTs(most, ts), TS_ZERO);
  const encodedKey = encodeRawKey(key ?? '');
  const region = upstreamRegions(frame.regions).findLast(({ startKey }) => startKey <= encodedKey);
  const leader = region?.leader;
  const members = frame.pd.filter(({ cluster }) => cluster === 'upstream');
  const pd = members
    .filter(() => key === null || members.length > 1)
    .map(({ process, leader: leads, tso, savedMs }) => ({
      process,
      health: frame.processes.find(({ id }) => id === process)?.health ?? 'up',
      leads,
      ts: tso,
      isBehind: leads && tso !== TS_ZERO && tso < granted,
      jumpedFrom: null,
      boundTs: leads && savedMs > 0 ? composeTs(savedMs, 0) : null,
    }));
  const hasCaches = frame.stores.some(({ tsCached, isOutOfTimestamps }) => tsCached > 0 || isOutOfTimestamps);
  const stores = frame.stores
    .filter(({ cluster }) => cluster === 'upstream')
    .slice(0, STORES_MAX)
    .map(({ id, process, health, clockTs, lifted }) => ({
      process,
      health,
      leads: key !== null && id === leader,
      ts: clockTs,
      isBehind: key !== null && clockTs < pastTs - (id === leader ? 0 : CACHED_MAX),
      jumpedFrom: jumps.get(id) ?? null,
      boundTs: null,
      ...(hasCaches && { isCache: true as const }),
      // Show the clock's jump only if it was large, and the latest timestamp in use is still close to where it landed.
      ...(lifted &&
        pastTs - lifted.to <= JUMP_MIN &&
        lifted.to - lifted.from > JUMP_MIN && {
          jumpedFrom: lifted.from,
          jumpMs: physicalMs(lifted.to) - physicalMs(lifted.from),
        }),
      ...tagOf(frame.peers.find((peer) => key !== null && peer.store === id && peer.region === region?.id)),
    }));
  const read = story?.reads.at(-1);
  return {
    clocks: [...pd, ...stores],
    key,
    pastTs,
    versions: ackedVersions
      .filter(({ ts }, index) => ts === pastTs || index >= ackedVersions.length - VERSIONS_MAX)
      .map(({ value, ts }) => ({ value, ts })),
    read: read === undefined || read.since < (ackedVersions.at(-1)?.at ?? 0) ? null : { value: read.value },
  };
}

function tagOf(peer: PeerRow | undefined): Pick<TimestampClock, 'tag'> {
  if (peer?.maxTs === undefined) return {};
  return { tag: { store: peer.store, region: peer.region, ts: peer.maxTs, from: peer.maxTsFrom ?? 'log' } };
}

/** Returns PD's largest granted timestamp, and for each store with a timestamp cache the value from which the cache last jumped. */
function grantsIn(records: readonly TraceRecord[], frame: Frame): { granted: Ts; jumps: Map<StoreId, Ts> } {
  // A store uses its cached timestamps oldest first. So after a gap in PD's grants to it, its clock stays before that gap until it flushes
  // the cache.
  const grants = new Map<ProcessId, { readonly newest: Ts; readonly oldest: Ts; readonly gapEnd: Ts }>();
  const jumps = new Map<StoreId, Ts>();
  let lastGrantedTs = TS_ZERO;
  for (const { at, event } of records) {
    if (at > frame.at) break;
    if (event.kind === 'tso.granted' && event.cluster === 'upstream') {
      const { last } = event;
      const knownGrant = grants.get(event.to) ?? { newest: last, oldest: last, gapEnd: last };
      lastGrantedTs = maxTs(lastGrantedTs, last);
      if (last - knownGrant.newest > JUMP_MIN)
        grants.set(event.to, { newest: last, oldest: knownGrant.newest, gapEnd: last });
      else
        grants.set(event.to, {
          ...knownGrant,
          newest: last,
          oldest: last - knownGrant.gapEnd > JUMP_MIN ? last : knownGrant.oldest,
        });
    }
    if (event.kind !== 'ts.flushed') continue;
    const known = grants.get(frame.stores.find(({ id }) => id === event.store)?.process ?? '');
    if (known !== undefined && event.ts - known.oldest > JUMP_MIN) jumps.set(event.store, known.oldest);
  }
  return { granted: lastGrantedTs, jumps };
}
