import type { ProcessId, RegionId } from '../../model/ids.ts';
import { hasQuorum, isVoter, sameEpoch } from '../../model/region.ts';
import type { Region } from '../../model/region.ts';
import { STORAGE_LANE } from '../../systems/tikv/index.ts';
import type { ReplicaWaits } from '../../systems/tikv/index.ts';
import { pdOf } from '../servers/pd.ts';
import { storeActor, storeProcess } from '../servers/stores.ts';
import { endedBy, finding, heaviest, isStop, via, work } from './finding.ts';
import type { Found } from './finding.ts';
import { leadershipOf, ofQuorum, wayToLeader } from './group.ts';
import type { Group, Leadership } from './group.ts';
import { between, ofDisk, ofWorker } from './obstacles.ts';
import { ofPd } from './pd.ts';
import type { Present } from './present.ts';

/** Returns a Region's leader, or else why it has none. */
export function regionLeadership(region: Region, at: Present): Leadership {
  return at.once(`region ${region.id}`, () => {
    const leadership = leadershipOf(groupOf(region, at), at);
    const { leader, heirs, lost } = leadership;
    const { id } = region;
    if (leader !== null) return leadership;
    if (heirs.length === 0) return { ...leadership, lost: via(['via.majority', id], lost) };
    const timers = heirs.flatMap((heir) => waitsAt(heir, id, at)?.electionLeftUs ?? []);
    const endsAt = timers.length === 0 ? null : at.world.now + Math.min(...timers);
    const election = finding(['cause.no-leader', id], [], { end: 'election', endsAt });
    return {
      ...leadership,
      lost: heaviest(via(['via.leader', id], endedBy('election', lost, endsAt)), election),
    };
  });
}

/**
 * Returns what delays a request that needs the Region's leader. `asker` has sent it to `store`, or to no store if null. `atLeader` returns
 * what hinders the work at the leader.
 */
export function ofRequest(
  asker: ProcessId,
  store: ProcessId | null,
  region: Region,
  at: Present,
  atLeader: (leader: ProcessId) => Found,
): Found {
  const leadership = regionLeadership(region, at);
  const { leader, lost } = leadership;
  const way = wayToLeader(asker, leadership, at);
  if (leader === null) return heaviest(lost, way);
  const found = heaviest(way, atLeader(leader));
  if (store === null || store === leader) return found;
  const astray = endedBy(
    'timeout',
    heaviest(between(asker, store, at), between(store, leader, at), ofApplying(store, region.id, at)),
  );
  const isDeposed = storeActor(at.world.process(store)).replica(region.id)?.isLeader === true;
  return heaviest(
    found,
    astray,
    isDeposed ? finding(['cause.former-leader', store, region.id], [store], { end: 'timeout' }) : null,
  );
}

/** Returns what keeps a leader from timestamping, committing and applying a write. */
export function ofWriting(leader: ProcessId, region: Region, at: Present): Found {
  const { id } = region;
  const waits = waitsAt(leader, id, at);
  return heaviest(
    via(
      ['via.majority', id],
      ofQuorum(groupOf(region, at), leader, at, (voter) => ofDisk(voter, at)),
    ),
    ofWorker(leader, STORAGE_LANE, id, at),
    evictable(ofApplying(leader, id, at), at),
    waits?.lacksTimestamps === true ? ofPd(leader, waits.pd, at) : null,
    ofMerge(leader, id, at),
  );
}

export function ofApplying(store: ProcessId, region: RegionId, at: Present): Found {
  const waits = waitsAt(store, region, at);
  const worker = ofWorker(store, 'apply', region, at);
  if (waits?.isApplying !== true) return isStop(worker) ? null : worker;
  const isAtWork = at.world.process(store).lanes.get('apply')?.busy === true;
  return (
    heaviest(worker, waits.waitsForDisk ? ofDisk(store, at) : null) ??
    (isAtWork ? work(['cause.applying', store, region], [store]) : null)
  );
}

/** If a store's replica has an outdated epoch, returns what keeps it from applying the split, merge or peer change that it lacks. */
export function ofOutdated(store: ProcessId | null, id: RegionId, at: Present): Found {
  if (store === null) return null;
  const process = at.world.process(store);
  const own = storeActor(process).replica(id)?.region;
  const newest = at.regions(process.cluster).byId(id)?.region;
  return own === undefined || (newest !== undefined && sameEpoch(own.epoch, newest.epoch))
    ? null
    : ofApplying(store, id, at);
}

/** Returns what delays a Region's merge, which proceeds only while both Regions apply their logs. */
export function ofMerge(store: ProcessId, region: RegionId, at: Present): Found {
  const otherId = waitsAt(store, region, at)?.mergesWith ?? 0;
  if (otherId === 0) return null;
  const other = at.regions(at.world.process(store).cluster).byId(otherId)?.region;
  return heaviest(
    other === undefined ? null : regionLeadership(other, at).lost,
    ofApplying(store, otherId, at),
    finding(['cause.merging', region], []),
  );
}

/** Returns what keeps a leader from having its leadership confirmed. */
export function ofConfirming(leader: ProcessId, region: Region, at: Present): Found {
  const worker = (voter: ProcessId) =>
    voter === leader
      ? null
      : heaviest(ofWorker(voter, 'check-leader', 0, at), ofOutdated(voter, region.id, at));
  return (
    ofOutdated(leader, region.id, at) ??
    via(['via.majority', region.id], ofQuorum(groupOf(region, at), leader, at, worker))
  );
}

export function waitsAt(store: ProcessId, region: RegionId, { world }: Present): ReplicaWaits | null {
  return storeActor(world.process(store)).waits(region, world.now);
}

/** Records that an eviction will end the obstacle, if it is on a store with a stalled disk and PD has the evict-slow-store scheduler. */
export function evictable(found: Found, at: Present): Found {
  const [store = ''] = found?.who ?? [];
  if (found === null || at.world.process(store).cluster !== 'upstream' || !isStop(ofDisk(store, at)))
    return found;
  const { schedulers } = pdOf(at.world).saved.schedule ?? at.run.scenario.config.pd;
  return schedulers.includes('evict-slow-store') ? endedBy('eviction', found) : found;
}

function groupOf(region: Region, { world }: Present): Group {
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
