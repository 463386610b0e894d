import type { ProcessId, RegionId } from '../../model/ids.ts';
import { hasQuorum, isVoter, sameEpoch } from '../../model/region.ts';
import type { Region } from '../../model/region.ts';
import { STORAGE_LANE } from '../../systems/tikv/index.ts';
import type { ReplicaWaits } from '../../systems/tikv/index.ts';
import { pdOf } from '../servers/pd.ts';
import { storeActor, storeIds, storeProcess } from '../servers/stores.ts';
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
export function regionLeadership(region: Region, ctx: CauseSearchContext): RaftLeadership {
  return ctx.once(`region ${region.id}`, () => {
    const leadership = leadershipOf(groupOf(region, ctx), ctx);
    const { leader, candidates, lost } = leadership;
    const { id } = region;
    if (leader !== null) return leadership;
    if (candidates.length === 0) return { ...leadership, lost: prependCauseLink(['via.majority', id], lost) };
    const timers = candidates.flatMap(
      (candidate) => whatReplicaWaitsFor(candidate, id, ctx)?.electionLeftUs ?? [],
    );
    const endsAt = timers.length === 0 ? null : ctx.world.now + Math.min(...timers);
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
  ctx: CauseSearchContext,
  atLeader: (leader: ProcessId) => MaybeObstacle,
): MaybeObstacle {
  const leadership = regionLeadership(region, ctx);
  const { leader, lost } = leadership;
  const pathObstacle = pathToLeaderObstacle(asker, leadership, ctx);
  if (leader === null) return worstObstacle(lost, pathObstacle);
  const obstacle = worstObstacle(pathObstacle, atLeader(leader));
  if (store === null || store === leader) return obstacle;
  const routingObstacle = withExpectedRecovery(
    'timeout',
    worstObstacle(
      roundTripObstacle(asker, store, ctx),
      roundTripObstacle(store, leader, ctx),
      applyObstacle(store, region.id, ctx),
    ),
  );
  const isDeposed = storeActor(ctx.world.process(store)).replica(region.id)?.isLeader === true;
  return worstObstacle(
    obstacle,
    routingObstacle,
    isDeposed ? createObstacle(['cause.former-leader', store, region.id], [store], { end: 'timeout' }) : null,
  );
}

/** Returns what keeps a leader from timestamping, committing and applying a write. */
export function writeObstacle(leader: ProcessId, region: Region, ctx: CauseSearchContext): MaybeObstacle {
  const { id } = region;
  const replicaWaits = whatReplicaWaitsFor(leader, id, ctx);
  return worstObstacle(
    prependCauseLink(
      ['via.majority', id],
      quorumObstacle(groupOf(region, ctx), leader, ctx, (voter) => diskObstacle(voter, ctx)),
    ),
    workerObstacle(leader, STORAGE_LANE, id, ctx),
    markIfEvictionWillUnblock(applyObstacle(leader, id, ctx), ctx),
    replicaWaits?.lacksTimestamps === true ? pdRequestObstacle(leader, replicaWaits.pd, ctx) : null,
    mergeObstacle(leader, id, ctx),
  );
}

export function applyObstacle(store: ProcessId, region: RegionId, ctx: CauseSearchContext): MaybeObstacle {
  const replicaWaits = whatReplicaWaitsFor(store, region, ctx);
  const worker = workerObstacle(store, 'apply', region, ctx);
  if (replicaWaits?.isApplying !== true) return blocksAllProgress(worker) ? null : worker;
  const isAtWork = ctx.world.process(store).lanes.get('apply')?.busy === true;
  return (
    worstObstacle(worker, replicaWaits.waitsForDisk ? diskObstacle(store, ctx) : null) ??
    (isAtWork ? routineWorkObstacle(['cause.applying', store, region], [store]) : null)
  );
}

/** If a store's replica has an outdated epoch, returns what keeps it from applying the split, merge or peer change that it lacks. */
export function staleEpochObstacle(
  store: ProcessId | null,
  id: RegionId,
  ctx: CauseSearchContext,
): MaybeObstacle {
  if (store === null) return null;
  const process = ctx.world.process(store);
  const localRegion = storeActor(process).replica(id)?.region;
  const newestRegion = ctx.regions(process.cluster).byId(id)?.region;
  return localRegion === undefined ||
    (newestRegion !== undefined && sameEpoch(localRegion.epoch, newestRegion.epoch))
    ? null
    : applyObstacle(store, id, ctx);
}

/** Returns what delays a Region's merge, which proceeds only while both Regions apply their logs. */
export function mergeObstacle(store: ProcessId, region: RegionId, ctx: CauseSearchContext): MaybeObstacle {
  const otherId = whatReplicaWaitsFor(store, region, ctx)?.mergesWith ?? 0;
  if (otherId === 0) return null;
  const other = ctx.regions(ctx.world.process(store).cluster).byId(otherId)?.region;
  return worstObstacle(
    other === undefined ? null : regionLeadership(other, ctx).lost,
    applyObstacle(store, otherId, ctx),
    createObstacle(['cause.merging', region], []),
  );
}

/** Returns what keeps a leader from having its leadership confirmed. */
export function checkLeaderObstacle(
  leader: ProcessId,
  region: Region,
  ctx: CauseSearchContext,
): MaybeObstacle {
  const workerObstacleOf = (voter: ProcessId) =>
    voter === leader
      ? null
      : worstObstacle(
          workerObstacle(voter, 'check-leader', 0, ctx),
          staleEpochObstacle(voter, region.id, ctx),
        );
  return (
    staleEpochObstacle(leader, region.id, ctx) ??
    prependCauseLink(
      ['via.majority', region.id],
      quorumObstacle(groupOf(region, ctx), leader, ctx, workerObstacleOf),
    )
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
 * and PD has the evict-slow-store scheduler. That scheduler does nothing while several stores are slow.
 */
export function markIfEvictionWillUnblock(found: MaybeObstacle, ctx: CauseSearchContext): MaybeObstacle {
  const [store = ''] = found?.who ?? [];
  if (
    found === null ||
    ctx.world.process(store).cluster !== 'upstream' ||
    !blocksAllProgress(diskObstacle(store, ctx))
  )
    return found;
  const { schedulers } = pdOf(ctx.world).saved.schedule ?? ctx.run.scenario.config.pd;
  const isOnlySlowStore = storeIds(ctx.world)
    .map((id) => storeProcess(id, ctx.world))
    .every((other) => other === store || !blocksAllProgress(diskObstacle(other, ctx)));
  return schedulers.includes('evict-slow-store') && isOnlySlowStore
    ? withExpectedRecovery('eviction', found)
    : found;
}

function groupOf(region: Region, { world }: CauseSearchContext): RaftGroup {
  const voters = region.peers.filter(isVoter).map(({ storeId }) => storeProcess(storeId, world));
  let bestVoter: { readonly voter: ProcessId; readonly term: number } | null = null;
  for (const voter of voters) {
    const process = world.process(voter);
    const replica = process.health === 'down' ? null : storeActor(process).replica(region.id);
    if (replica?.isLeader === true && replica.raft.term > (bestVoter?.term ?? -1))
      bestVoter = { voter, term: replica.raft.term };
  }
  return {
    voters,
    leader: bestVoter?.voter ?? null,
    isMajority: (some) => hasQuorum(region, ({ storeId }) => some.includes(storeProcess(storeId, world))),
  };
}
