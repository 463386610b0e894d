import type { ProcessId, RegionId } from '../../model/ids.ts';
import { hasQuorum, isVoter, sameEpoch } from '../../model/region.ts';
import type { Region } from '../../model/region.ts';
import { STORAGE_LANE } from '../../systems/tikv/index.ts';
import type { ReplicaWaits } from '../../systems/tikv/index.ts';
import { pdOf } from '../servers/pd.ts';
import { storeActor, storeProcess } from '../servers/stores.ts';
import {
  withExpectedRecovery,
  createObstacle,
  worstObstacle,
  blocksAllProgress,
  prependCauseLink,
  routineWorkObstacle,
} from './wait-obstacle.ts';
import type { MaybeObstacle } from './wait-obstacle.ts';
import { leadershipOf, quorumObstacle, pathToLeaderObstacle } from './group.ts';
import type { RaftGroup, RaftLeadership } from './group.ts';
import { roundTripObstacle, diskObstacle, workerObstacle } from './obstacles.ts';
import { pdRequestObstacle } from './pd.ts';
import type { CauseSearchContext } from './search-context.ts';

/** Returns a Region's leader, or else why it has none. */
export function regionLeadership(region: Region, at: CauseSearchContext): RaftLeadership {
  return at.once(`region ${region.id}`, () => {
    const leadership = leadershipOf(groupOf(region, at), at);
    const { leader, heirs, lost } = leadership;
    const { id } = region;
    if (leader !== null) return leadership;
    if (heirs.length === 0) return { ...leadership, lost: prependCauseLink(['via.majority', id], lost) };
    const timers = heirs.flatMap((heir) => whatReplicaWaitsFor(heir, id, at)?.electionLeftUs ?? []);
    const endsAt = timers.length === 0 ? null : at.world.now + Math.min(...timers);
    const election = createObstacle(['cause.no-leader', id], [], { end: 'election', endsAt });
    return {
      ...leadership,
      lost: worstObstacle(
        prependCauseLink(['via.leader', id], withExpectedRecovery('election', lost, endsAt)),
        election,
      ),
    };
  });
}

/**
 * Returns what delays a request that needs the Region's leader. `asker` has sent it to `store`, or to no store if null. `atLeader` returns
 * what hinders the work at the leader.
 */
export function requestObstacle(
  asker: ProcessId,
  store: ProcessId | null,
  region: Region,
  at: CauseSearchContext,
  atLeader: (leader: ProcessId) => MaybeObstacle,
): MaybeObstacle {
  const leadership = regionLeadership(region, at);
  const { leader, lost } = leadership;
  const way = pathToLeaderObstacle(asker, leadership, at);
  if (leader === null) return worstObstacle(lost, way);
  const found = worstObstacle(way, atLeader(leader));
  if (store === null || store === leader) return found;
  const astray = withExpectedRecovery(
    'timeout',
    worstObstacle(
      roundTripObstacle(asker, store, at),
      roundTripObstacle(store, leader, at),
      applyObstacle(store, region.id, at),
    ),
  );
  const isDeposed = storeActor(at.world.process(store)).replica(region.id)?.isLeader === true;
  return worstObstacle(
    found,
    astray,
    isDeposed ? createObstacle(['cause.former-leader', store, region.id], [store], { end: 'timeout' }) : null,
  );
}

/** Returns what keeps a leader from timestamping, committing and applying a write. */
export function writeObstacle(leader: ProcessId, region: Region, at: CauseSearchContext): MaybeObstacle {
  const { id } = region;
  const waits = whatReplicaWaitsFor(leader, id, at);
  return worstObstacle(
    prependCauseLink(
      ['via.majority', id],
      quorumObstacle(groupOf(region, at), leader, at, (voter) => diskObstacle(voter, at)),
    ),
    workerObstacle(leader, STORAGE_LANE, id, at),
    markIfEvictionWillUnblock(applyObstacle(leader, id, at), at),
    waits?.lacksTimestamps === true ? pdRequestObstacle(leader, waits.pd, at) : null,
    mergeObstacle(leader, id, at),
  );
}

export function applyObstacle(store: ProcessId, region: RegionId, at: CauseSearchContext): MaybeObstacle {
  const waits = whatReplicaWaitsFor(store, region, at);
  const worker = workerObstacle(store, 'apply', region, at);
  if (waits?.isApplying !== true) return blocksAllProgress(worker) ? null : worker;
  const isAtWork = at.world.process(store).lanes.get('apply')?.busy === true;
  return (
    worstObstacle(worker, waits.waitsForDisk ? diskObstacle(store, at) : null) ??
    (isAtWork ? routineWorkObstacle(['cause.applying', store, region], [store]) : null)
  );
}

/** If a store's replica has an outdated epoch, returns what keeps it from applying the split, merge or peer change that it lacks. */
export function staleEpochObstacle(
  store: ProcessId | null,
  id: RegionId,
  at: CauseSearchContext,
): MaybeObstacle {
  if (store === null) return null;
  const process = at.world.process(store);
  const own = storeActor(process).replica(id)?.region;
  const newest = at.regions(process.cluster).byId(id)?.region;
  return own === undefined || (newest !== undefined && sameEpoch(own.epoch, newest.epoch))
    ? null
    : applyObstacle(store, id, at);
}

/** Returns what delays a Region's merge, which proceeds only while both Regions apply their logs. */
export function mergeObstacle(store: ProcessId, region: RegionId, at: CauseSearchContext): MaybeObstacle {
  const otherId = whatReplicaWaitsFor(store, region, at)?.mergesWith ?? 0;
  if (otherId === 0) return null;
  const other = at.regions(at.world.process(store).cluster).byId(otherId)?.region;
  return worstObstacle(
    other === undefined ? null : regionLeadership(other, at).lost,
    applyObstacle(store, otherId, at),
    createObstacle(['cause.merging', region], []),
  );
}

/** Returns what keeps a leader from having its leadership confirmed. */
export function checkLeaderObstacle(
  leader: ProcessId,
  region: Region,
  at: CauseSearchContext,
): MaybeObstacle {
  const worker = (voter: ProcessId) =>
    voter === leader
      ? null
      : worstObstacle(workerObstacle(voter, 'check-leader', 0, at), staleEpochObstacle(voter, region.id, at));
  return (
    staleEpochObstacle(leader, region.id, at) ??
    prependCauseLink(['via.majority', region.id], quorumObstacle(groupOf(region, at), leader, at, worker))
  );
}

export function whatReplicaWaitsFor(
  store: ProcessId,
  region: RegionId,
  { world }: CauseSearchContext,
): ReplicaWaits | null {
  return storeActor(world.process(store)).waits(region, world.now);
}

/**
 * Marks an obstacle as one that PD will end by evicting leaders. That applies if the obstacle is on an upstream store with a stalled disk,
 * and PD has the evict-slow-store scheduler.
 */
export function markIfEvictionWillUnblock(found: MaybeObstacle, at: CauseSearchContext): MaybeObstacle {
  const [store = ''] = found?.who ?? [];
  if (
    found === null ||
    at.world.process(store).cluster !== 'upstream' ||
    !blocksAllProgress(diskObstacle(store, at))
  )
    return found;
  const { schedulers } = pdOf(at.world).saved.schedule ?? at.run.scenario.config.pd;
  return schedulers.includes('evict-slow-store') ? withExpectedRecovery('eviction', found) : found;
}

function groupOf(region: Region, { world }: CauseSearchContext): RaftGroup {
  const voters = region.peers.filter(isVoter).map(({ storeId }) => storeProcess(storeId));
  let best: { readonly voter: ProcessId; readonly term: number } | null = null;
  for (const voter of voters) {
    const process = world.process(voter);
    const replica = process.health === 'down' ? null : storeActor(process).replica(region.id);
    if (replica?.isLeader === true && replica.raft.term > (best?.term ?? -1))
      best = { voter, term: replica.raft.term };
  }
  return {
    voters,
    leader: best?.voter ?? null,
    isMajority: (some) => hasQuorum(region, ({ storeId }) => some.includes(storeProcess(storeId))),
  };
}
