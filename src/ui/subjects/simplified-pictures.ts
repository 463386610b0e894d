import { targetsOf } from '../../model/fault-targets.ts';
import type { Frame, PeerRow, ProcessHealth, RegionRow } from '../../model/frame.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { physicalMs, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import { zoneCutFault } from '../base/cut-zones.ts';
import { isNonSentinelTs, pdNowMs } from '../base/timestamps.ts';
import { upstreamRegions } from '../base/lookup.ts';

/**
 * Simplified pictures of the cluster, the resolved ts and the materialized views, for thumbnails and the "Now break it" screen, where the
 * full pictures do not fit.
 */

const STORES_MAX = 9;
const REGIONS_MAX = 32;

/** A replica's state in the simplified cluster picture. `busy` means merging, receiving a snapshot or handing over leadership. */
export type ReplicaCellState =
  | 'leader'
  | 'follower'
  | 'learner'
  | 'leaderless'
  | 'candidate'
  | 'busy'
  | 'none';

export interface ClusterPicture {
  readonly stores: readonly {
    readonly id: number;
    readonly health: ProcessHealth;
    /** True if the store or its zone is a fault's first target, the store is being emptied or was removed, or PD evicts its leaders. */
    readonly isTroubled: boolean;
    readonly cells: readonly ReplicaCellState[];
    /** The locks of named transactions on this store; absent if there are none. */
    readonly locks?: readonly SimplifiedLockMarker[];
  }[];
}

interface SimplifiedLockMarker {
  readonly column: number;
  readonly isSolid: boolean;
  readonly isMany: boolean;
}

export function clusterPictureAt(frame: Frame): ClusterPicture {
  const regions = upstreamRegions(frame.regions).slice(0, REGIONS_MAX);
  // Of a link's two ends only the first is marked. Otherwise, isolating one store would mark all of its peers too.
  const faulty = new Set(frame.faults.map(({ says }) => targetsOf(says).processes[0]));
  return {
    stores: frame.stores
      .filter(({ cluster }) => cluster === 'upstream')
      .slice(0, STORES_MAX)
      .map(({ id, process, az: zone, health, service, evicted }) => {
        const peers = frame.peers.filter(({ store }) => store === id);
        const locks = locksOn(id, regions, frame);
        return {
          id,
          ...(locks.length > 0 && { locks }),
          health,
          isTroubled:
            faulty.has(process) ||
            zoneCutFault(frame.faults, zone) !== undefined ||
            service !== 'Up' ||
            evicted,
          cells: regions.map((region) =>
            cellOf(
              region,
              id,
              peers.find((peer) => peer.region === region.id),
            ),
          ),
        };
      }),
  };
}

function locksOn(
  store: StoreId,
  regions: readonly RegionRow[],
  { transactions }: Frame,
): SimplifiedLockMarker[] {
  const { open = [], locks = [] } = transactions ?? {};
  return locks.flatMap((lock) => {
    const column = regions.findIndex(({ id }) => id === lock.region);
    const isOfNamedTxn = open.some(({ name, startTs }) => name !== null && startTs === lock.startTs);
    return lock.store === store && column >= 0 && isOfNamedTxn
      ? [{ column, isSolid: lock.kind === 'prewritten', isMany: lock.count > 1 }]
      : [];
  });
}

function cellOf(region: RegionRow, store: StoreId, peer: PeerRow | undefined): ReplicaCellState {
  if (peer === undefined) return region.stores.includes(store) ? 'follower' : 'none';
  if (peer.note === 'merging' || peer.note === 'snapshot' || peer.note === 'transferring') return 'busy';
  if (peer.role === 'leader') return 'leader';
  if (peer.learner) return 'learner';
  if (peer.role !== 'follower') return 'candidate';
  return region.leader === 0 ? 'leaderless' : 'follower';
}

export interface ResolvedTsPicture extends ClusterPicture {
  /** The age of each Region's resolved ts, null where nobody captures it, and the locks that hold it back. */
  readonly columns: readonly {
    readonly region: RegionId;
    readonly ageMs: number | null;
    readonly locks: number;
  }[];
  readonly checkpointAgeMs: number | null;
}

export function resolvedTsPictureAt(frame: Frame): ResolvedTsPicture {
  const nowMs = pdNowMs(frame, frame.at);
  const ageOf = (ts: Ts) => (isNonSentinelTs(ts) ? Math.max(0, Math.round(nowMs - physicalMs(ts))) : null);
  return {
    ...clusterPictureAt(frame),
    columns: upstreamRegions(frame.regions)
      .slice(0, REGIONS_MAX)
      .map(({ id, resolvedTs, inFlightTotal }) => ({
        region: id,
        ageMs: ageOf(resolvedTs),
        locks: inFlightTotal,
      })),
    checkpointAgeMs: ageOf(frame.changefeeds[0]?.checkpointTs ?? TS_ZERO),
  };
}

export interface MaterializedViewsPicture {
  readonly clusters: readonly {
    readonly id: string;
    readonly views: readonly {
      readonly name: string;
      readonly ageUs: number | null;
      readonly isLate: boolean;
    }[];
  }[];
}

export function materializedViewsPictureAt({ streams }: Frame): MaterializedViewsPicture {
  return {
    clusters: streams.map(({ id, views }) => ({
      id,
      views: views.map(({ name, ageUs, cause, state }) => ({
        name,
        ageUs,
        isLate: cause !== undefined || state !== 'running',
      })),
    })),
  };
}
