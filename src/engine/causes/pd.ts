import type { ProcessId } from '../../model/ids.ts';
import { US_PER_MS } from '../../model/time.ts';
import { ETCD, etcdMembersOf } from '../servers/members.ts';
import { etcdInside, pdLeader, pdMembers, pdOf } from '../servers/pd.ts';
import { endedBy, finding, heaviest, ifStopOr, isStop, lightest, ofAll, via } from './finding.ts';
import type { Found } from './finding.ts';
import { leadershipOf, ofQuorum, wayToLeader } from './group.ts';
import type { Group, Leadership } from './group.ts';
import { between, ofClock, ofDisk, ofProcess } from './obstacles.ts';
import type { Present } from './present.ts';

/** Returns what keeps `asker` from getting an answer from PD. `member` is the PD member that it talks to. */
export function ofPd(asker: ProcessId, member: ProcessId, at: Present): Found {
  const found = at.once(`pd ${asker} ${member}`, () => {
    if (at.world.process(member).cluster !== 'upstream')
      return heaviest(between(asker, member, at), pdOf(at.world, member).serving ? null : ofDisk(member, at));
    const leadership = pdLeadership(at);
    const { leader, lost } = leadership;
    const way = wayToLeader(asker, leadership, at);
    if (leader === null) return heaviest(lost, way);
    if (member === leader) return way;
    return heaviest(
      way,
      endedBy('timeout', between(asker, member, at)),
      finding(['cause.finding-pd', asker], [asker]),
    );
  });
  return via(['via.pd'], found);
}

/** Returns what keeps the upstream PD's timestamps from following the time, although PD answers. */
export function ofPdTime(at: Present): Found {
  const { leader } = pdLeadership(at);
  return leader === null
    ? null
    : at.once('pd time hindered', () => via(['via.pd'], heaviest(ofClock(leader, at), ofWindow(leader, at))));
}

/** Returns what keeps `asker` from writing to etcd through `member`. */
export function ofEtcd(asker: ProcessId, member: ProcessId, at: Present): Found {
  const own = ofEtcdItself(at);
  const { leader } = etcdLeadership(at);
  if (leader === null) return own;
  const through = heaviest(between(asker, member, at), between(member, leader, at), ofDisk(member, at));
  return heaviest(own, ofReachingEtcd(asker, at), endedBy('timeout', through));
}

/** Returns what keeps `asker` from reaching any working member of etcd. */
export function ofReachingEtcd(asker: ProcessId, at: Present): Found {
  const { leader } = etcdLeadership(at);
  if (leader === null) return null;
  return lightest(
    etcdGroup(at).voters.map((member) => heaviest(between(asker, member, at), between(member, leader, at))),
  );
}

export function ofEtcdItself(at: Present): Found {
  const { leader, heirs, lost } = etcdLeadership(at);
  const group = etcdGroup(at);
  if (leader !== null) return ofQuorum(group, leader, at, (voter) => ofDisk(voter, at));
  if (heirs.length > 0) return electing(lost);
  return group.voters.length > 1 ? via(['via.pd-majority'], lost) : lost;
}

/** Returns what keeps PD from serving any client. */
export function ofPdItself(at: Present): Found {
  return via(['via.pd'], pdLeadership(at).lost);
}

function pdLeadership(at: Present): Leadership {
  return at.once('pd leadership', () => {
    const { world } = at;
    const members = pdMembers(world);
    const leader = pdLeader(world);
    if (ofProcess(leader, at) === null && pdOf(world, leader).serving && !isStop(ofLease(leader, at)))
      return { leader, heirs: [], lost: null };
    const obstacles = members.map(
      (member) => ofProcess(member, at) ?? heaviest(ofLease(member, at), ofWindow(member, at)),
    );
    const etcd = usesEtcd(at) ? ofEtcdItself(at) : null;
    const heirs = members.filter((_, i) => !isStop(obstacles[i] ?? null));
    if (heirs.length === 0)
      return {
        leader: null,
        heirs,
        lost: ifStopOr(false, etcd) ?? ofAll(obstacles),
      };
    return { leader: null, heirs, lost: heaviest(etcd, electing(heaviest(...obstacles))) };
  });
}

function electing(lost: Found): Found {
  return heaviest(endedBy('pd-election', lost), finding(['cause.no-pd-leader'], [], { end: 'pd-election' }));
}

/** Returns what keeps a PD member from holding the leader's lease in etcd. */
function ofLease(member: ProcessId, at: Present): Found {
  if (!usesEtcd(at)) return null;
  return at.world.hasProcess(ETCD) ? between(member, ETCD, at) : ofQuorum(etcdGroup(at), member, at);
}

/** Returns what keeps PD from saving a new timestamp window. PD's time stops once the saved window is used up. */
function ofWindow(member: ProcessId, at: Present): Found {
  if (!hasUsedWindow(member, at)) return null;
  if (!usesEtcd(at)) return ofDisk(member, at);
  return at.world.hasProcess(ETCD)
    ? ofEtcdItself(at)
    : heaviest(ofEtcdItself(at), endedBy('pd-election', ofDisk(member, at)));
}

function hasUsedWindow(member: ProcessId, { world }: Present): boolean {
  const pd = pdOf(world, member);
  return (
    !pd.serving || pd.status().savedMs * US_PER_MS <= world.now + world.wallOffsetUs(world.process(member))
  );
}

/** True if PD saves its state in etcd. A single PD beside a separate etcd uses its own disk instead. */
function usesEtcd({ run, world }: Present): boolean {
  return run.scenario.cluster.etcd === null || pdMembers(world).length > 1;
}

function etcdLeadership(at: Present): Leadership {
  return at.once('etcd leadership', () => leadershipOf(etcdGroup(at), at));
}

function etcdGroup(at: Present): Group {
  return at.once('etcd', () => {
    const { world, run } = at;
    const voters = etcdMembersOf(run.scenario);
    const termOf = (member: ProcessId) => etcdInside(world, member)?.term ?? 0;
    const [leader = null] = voters
      .filter(
        (member) => world.process(member).health !== 'down' && (etcdInside(world, member)?.leads ?? true),
      )
      .sort((a, b) => termOf(b) - termOf(a));
    return { voters, leader, isMajority: (some) => 2 * some.length > voters.length };
  });
}
