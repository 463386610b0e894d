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
  ctx: CauseSearchContext,
): MaybeObstacle {
  const obstacle = ctx.once(`pd ${asker} ${member}`, () => {
    if (ctx.world.process(member).cluster !== 'upstream')
      return worstObstacle(
        roundTripObstacle(asker, member, ctx),
        pdOf(ctx.world, member).serving ? null : diskObstacle(member, ctx),
      );
    const leadership = pdLeadership(ctx);
    const { leader, lost } = leadership;
    const pathObstacle = pathToLeaderObstacle(asker, leadership, ctx);
    if (leader === null) return worstObstacle(lost, pathObstacle);
    if (member === leader) return pathObstacle;
    return worstObstacle(
      pathObstacle,
      withExpectedRecovery('timeout', roundTripObstacle(asker, member, ctx)),
      createObstacle(['cause.finding-pd', asker], [asker]),
    );
  });
  return prependCauseLink(['via.pd'], obstacle);
}

/** Returns what keeps the upstream PD's timestamps from following the time, although PD answers. */
export function pdTimeObstacle(ctx: CauseSearchContext): MaybeObstacle {
  const { leader } = pdLeadership(ctx);
  return leader === null
    ? null
    : ctx.once('pd time hindered', () =>
        prependCauseLink(['via.pd'], worstObstacle(clockObstacle(leader, ctx), ofWindow(leader, ctx))),
      );
}

/** Returns what keeps `asker` from writing to etcd through `member`. */
export function etcdWriteObstacle(
  asker: ProcessId,
  member: ProcessId,
  ctx: CauseSearchContext,
): MaybeObstacle {
  const ownObstacle = etcdObstacle(ctx);
  const { leader } = etcdLeadership(ctx);
  if (leader === null) return ownObstacle;
  const pathObstacle = worstObstacle(
    roundTripObstacle(asker, member, ctx),
    roundTripObstacle(member, leader, ctx),
    diskObstacle(member, ctx),
  );
  return worstObstacle(
    ownObstacle,
    etcdPathObstacle(asker, ctx),
    withExpectedRecovery('timeout', pathObstacle),
  );
}

/** Returns what keeps `asker` from reaching any working member of etcd. */
export function etcdPathObstacle(asker: ProcessId, ctx: CauseSearchContext): MaybeObstacle {
  const { leader } = etcdLeadership(ctx);
  if (leader === null) return null;
  return mildestObstacle(
    etcdGroup(ctx).voters.map((member) =>
      worstObstacle(roundTripObstacle(asker, member, ctx), roundTripObstacle(member, leader, ctx)),
    ),
  );
}

export function etcdObstacle(ctx: CauseSearchContext): MaybeObstacle {
  const { leader, candidates, lost } = etcdLeadership(ctx);
  const group = etcdGroup(ctx);
  if (leader !== null) return quorumObstacle(group, leader, ctx, (voter) => diskObstacle(voter, ctx));
  if (candidates.length > 0) return electing(lost);
  return group.voters.length > 1 ? prependCauseLink(['via.pd-majority'], lost) : lost;
}

/** Returns what keeps PD from serving any client. */
export function pdObstacle(ctx: CauseSearchContext): MaybeObstacle {
  return prependCauseLink(['via.pd'], pdLeadership(ctx).lost);
}

function pdLeadership(ctx: CauseSearchContext): RaftLeadership {
  return ctx.once('pd leadership', () => {
    const { world } = ctx;
    const members = pdMembers(world);
    const leader = pdLeader(world);
    if (
      processObstacle(leader, ctx) === null &&
      pdOf(world, leader).serving &&
      !blocksAllProgress(ofLease(leader, ctx))
    )
      return { leader, candidates: [], lost: null };
    const obstacles = members.map(
      (member) => processObstacle(member, ctx) ?? worstObstacle(ofLease(member, ctx), ofWindow(member, ctx)),
    );
    const etcd = usesEtcd(ctx) ? etcdObstacle(ctx) : null;
    const candidates = members.filter((_, i) => !blocksAllProgress(obstacles[i] ?? null));
    if (candidates.length === 0)
      return {
        leader: null,
        candidates,
        lost: keepIfLateOrBlocking(false, etcd) ?? allMembersObstacle(obstacles),
      };
    return { leader: null, candidates, lost: worstObstacle(etcd, electing(worstObstacle(...obstacles))) };
  });
}

function electing(lost: MaybeObstacle): MaybeObstacle {
  return worstObstacle(
    withExpectedRecovery('pd-election', lost),
    createObstacle(['cause.no-pd-leader'], [], { end: 'pd-election' }),
  );
}

/** Returns what keeps a PD member from holding the leader's lease in etcd. */
function ofLease(member: ProcessId, ctx: CauseSearchContext): MaybeObstacle {
  if (!usesEtcd(ctx)) return null;
  return ctx.world.hasProcess(ETCD)
    ? roundTripObstacle(member, ETCD, ctx)
    : quorumObstacle(etcdGroup(ctx), member, ctx);
}

/** Returns what keeps PD from saving a new timestamp window. PD's time stops once the saved window is used up. */
function ofWindow(member: ProcessId, ctx: CauseSearchContext): MaybeObstacle {
  if (!hasUsedWindow(member, ctx)) return null;
  if (!usesEtcd(ctx)) return diskObstacle(member, ctx);
  return ctx.world.hasProcess(ETCD)
    ? etcdObstacle(ctx)
    : worstObstacle(etcdObstacle(ctx), withExpectedRecovery('pd-election', diskObstacle(member, ctx)));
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

function etcdLeadership(ctx: CauseSearchContext): RaftLeadership {
  return ctx.once('etcd leadership', () => leadershipOf(etcdGroup(ctx), ctx));
}

function etcdGroup(ctx: CauseSearchContext): RaftGroup {
  return ctx.once('etcd', () => {
    const { world, run } = ctx;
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
