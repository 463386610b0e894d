import type { ProcessId } from '../../model/ids.ts';
import { US_PER_MS } from '../../model/time.ts';
import { ETCD, etcdMembersOf } from '../servers/members.ts';
import { embeddedEtcd, pdLeader, pdMembers, pdOf } from '../servers/pd.ts';
import {
  withExpectedRecovery,
  createObstacle,
  worstObstacle,
  keepIfLateOrBlocking,
  blocksAllProgress,
  mildestObstacle,
  allMembersObstacle,
  prependCauseLink,
} from './wait-obstacle.ts';
import type { MaybeObstacle } from './wait-obstacle.ts';
import { leadershipOf, quorumObstacle, pathToLeaderObstacle } from './group.ts';
import type { RaftGroup, RaftLeadership } from './group.ts';
import { roundTripObstacle, clockObstacle, diskObstacle, processObstacle } from './obstacles.ts';
import type { CauseSearchContext } from './search-context.ts';

/** Returns what keeps `asker` from getting an answer from PD. `member` is the PD member that it talks to. */
export function pdRequestObstacle(
  asker: ProcessId,
  member: ProcessId,
  at: CauseSearchContext,
): MaybeObstacle {
  const found = at.once(`pd ${asker} ${member}`, () => {
    if (at.world.process(member).cluster !== 'upstream')
      return worstObstacle(
        roundTripObstacle(asker, member, at),
        pdOf(at.world, member).serving ? null : diskObstacle(member, at),
      );
    const leadership = pdLeadership(at);
    const { leader, lost } = leadership;
    const way = pathToLeaderObstacle(asker, leadership, at);
    if (leader === null) return worstObstacle(lost, way);
    if (member === leader) return way;
    return worstObstacle(
      way,
      withExpectedRecovery('timeout', roundTripObstacle(asker, member, at)),
      createObstacle(['cause.finding-pd', asker], [asker]),
    );
  });
  return prependCauseLink(['via.pd'], found);
}

/** Returns what keeps the upstream PD's timestamps from following the time, although PD answers. */
export function pdTimeObstacle(at: CauseSearchContext): MaybeObstacle {
  const { leader } = pdLeadership(at);
  return leader === null
    ? null
    : at.once('pd time hindered', () =>
        prependCauseLink(['via.pd'], worstObstacle(clockObstacle(leader, at), ofWindow(leader, at))),
      );
}

/** Returns what keeps `asker` from writing to etcd through `member`. */
export function etcdWriteObstacle(
  asker: ProcessId,
  member: ProcessId,
  at: CauseSearchContext,
): MaybeObstacle {
  const own = etcdObstacle(at);
  const { leader } = etcdLeadership(at);
  if (leader === null) return own;
  const through = worstObstacle(
    roundTripObstacle(asker, member, at),
    roundTripObstacle(member, leader, at),
    diskObstacle(member, at),
  );
  return worstObstacle(own, etcdPathObstacle(asker, at), withExpectedRecovery('timeout', through));
}

/** Returns what keeps `asker` from reaching any working member of etcd. */
export function etcdPathObstacle(asker: ProcessId, at: CauseSearchContext): MaybeObstacle {
  const { leader } = etcdLeadership(at);
  if (leader === null) return null;
  return mildestObstacle(
    etcdGroup(at).voters.map((member) =>
      worstObstacle(roundTripObstacle(asker, member, at), roundTripObstacle(member, leader, at)),
    ),
  );
}

export function etcdObstacle(at: CauseSearchContext): MaybeObstacle {
  const { leader, heirs, lost } = etcdLeadership(at);
  const group = etcdGroup(at);
  if (leader !== null) return quorumObstacle(group, leader, at, (voter) => diskObstacle(voter, at));
  if (heirs.length > 0) return electing(lost);
  return group.voters.length > 1 ? prependCauseLink(['via.pd-majority'], lost) : lost;
}

/** Returns what keeps PD from serving any client. */
export function pdObstacle(at: CauseSearchContext): MaybeObstacle {
  return prependCauseLink(['via.pd'], pdLeadership(at).lost);
}

function pdLeadership(at: CauseSearchContext): RaftLeadership {
  return at.once('pd leadership', () => {
    const { world } = at;
    const members = pdMembers(world);
    const leader = pdLeader(world);
    if (
      processObstacle(leader, at) === null &&
      pdOf(world, leader).serving &&
      !blocksAllProgress(ofLease(leader, at))
    )
      return { leader, heirs: [], lost: null };
    const obstacles = members.map(
      (member) => processObstacle(member, at) ?? worstObstacle(ofLease(member, at), ofWindow(member, at)),
    );
    const etcd = usesEtcd(at) ? etcdObstacle(at) : null;
    const heirs = members.filter((_, i) => !blocksAllProgress(obstacles[i] ?? null));
    if (heirs.length === 0)
      return {
        leader: null,
        heirs,
        lost: keepIfLateOrBlocking(false, etcd) ?? allMembersObstacle(obstacles),
      };
    return { leader: null, heirs, lost: worstObstacle(etcd, electing(worstObstacle(...obstacles))) };
  });
}

function electing(lost: MaybeObstacle): MaybeObstacle {
  return worstObstacle(
    withExpectedRecovery('pd-election', lost),
    createObstacle(['cause.no-pd-leader'], [], { end: 'pd-election' }),
  );
}

/** Returns what keeps a PD member from holding the leader's lease in etcd. */
function ofLease(member: ProcessId, at: CauseSearchContext): MaybeObstacle {
  if (!usesEtcd(at)) return null;
  return at.world.hasProcess(ETCD)
    ? roundTripObstacle(member, ETCD, at)
    : quorumObstacle(etcdGroup(at), member, at);
}

/** Returns what keeps PD from saving a new timestamp window. PD's time stops once the saved window is used up. */
function ofWindow(member: ProcessId, at: CauseSearchContext): MaybeObstacle {
  if (!hasUsedWindow(member, at)) return null;
  if (!usesEtcd(at)) return diskObstacle(member, at);
  return at.world.hasProcess(ETCD)
    ? etcdObstacle(at)
    : worstObstacle(etcdObstacle(at), withExpectedRecovery('pd-election', diskObstacle(member, at)));
}

function hasUsedWindow(member: ProcessId, { world }: CauseSearchContext): boolean {
  const pd = pdOf(world, member);
  return (
    !pd.serving || pd.status().savedMs * US_PER_MS <= world.now + world.wallOffsetUs(world.process(member))
  );
}

/** True if PD saves its state in etcd. A single PD beside a separate etcd uses its own disk instead. */
function usesEtcd({ run, world }: CauseSearchContext): boolean {
  return run.scenario.cluster.etcd === null || pdMembers(world).length > 1;
}

function etcdLeadership(at: CauseSearchContext): RaftLeadership {
  return at.once('etcd leadership', () => leadershipOf(etcdGroup(at), at));
}

function etcdGroup(at: CauseSearchContext): RaftGroup {
  return at.once('etcd', () => {
    const { world, run } = at;
    const voters = etcdMembersOf(run.scenario);
    const termOf = (member: ProcessId) => embeddedEtcd(world, member)?.term ?? 0;
    const [leader = null] = voters
      .filter(
        (member) => world.process(member).health !== 'down' && (embeddedEtcd(world, member)?.leads ?? true),
      )
      .sort((a, b) => termOf(b) - termOf(a));
    return { voters, leader, isMajority: (some) => 2 * some.length > voters.length };
  });
}
