import { innermostChainLink } from '../../model/cause.ts';
import type { Cause } from '../../model/cause.ts';
import type { RegionId } from '../../model/ids.ts';
import type { GapCause, Service } from '../../model/outcome.ts';
import { readOutageThresholdUs } from '../../model/read-rows.ts';
import type { Process } from '../../sim/process.ts';
import { readerActor } from '../reads/readers.ts';
import { isRecovering } from '../recovery/index.ts';
import { clientActor, clientProcesses } from '../servers/clients.ts';
import { awaitedRepliesObstacle } from './awaited.ts';
import {
  causeOfObstacle,
  createObstacle,
  worstObstacle,
  keepIfLateOrBlocking,
  blocksAllProgress,
  OBSTACLE_WEIGHT_US,
  routineWorkObstacle,
} from './wait-obstacle.ts';
import type { WaitObstacle, MaybeObstacle } from './wait-obstacle.ts';
import { processObstacle } from './obstacles.ts';
import { pdRequestObstacle } from './pd.ts';
import type { CauseSearchContext } from './search-context.ts';
import { writeObstacle, regionLeadership, whatReplicaWaitsFor } from './region.ts';

/** The most requests examined per client. Only the oldest determine the cause, and an overloaded client has thousands. */
const REQUESTS_MAX = 32;

/** Returns why writes wait, with the Regions that share each cause. A stopped Region counts even if no client writes to it. */
export function writeWaitCauses(ctx: CauseSearchContext): Service['waits'] {
  const { service } = ctx.run.watch;
  const { recoveryGap } = service;
  if (recoveryGap !== null)
    return [{ regions: [], cause: causeOfObstacle(ofMoving(recoveryGap.cause, ctx), recoveryGap.from) }];
  const clients = clientProcesses(ctx.world).filter((process) => service.counts(process));
  const waitsByKey = new Map<string, { regions: Set<RegionId>; cause: Cause; refused: boolean }>();
  for (const [region, cause, refused = false] of [
    ...refusingRegions(ctx),
    ...stoppedRegions(ctx),
    ...clients.flatMap((client) => lateWrites(client, ctx)),
  ]) {
    const key = `${cause.says.join()} ${cause.end} ${refused} ${region === null} ${innermostChainLink(cause, 'via.lock') === undefined}`;
    const wait = waitsByKey.get(key) ?? { regions: new Set(), cause, refused };
    waitsByKey.set(key, wait);
    if (region !== null) wait.regions.add(region);
  }
  return [...waitsByKey.values()].map(({ regions, cause, refused }) => ({
    regions: [...regions].sort((a, b) => a - b),
    cause,
    ...(refused && { refused }),
  }));
}

function ofMoving(why: GapCause, { run, world }: CauseSearchContext): WaitObstacle {
  if (why === 'switchover') return createObstacle(['cause.switchover'], []);
  return createObstacle(['cause.disaster'], [], {
    end: isRecovering(run.schedule.failover, world) ? 'step' : 'recovery',
  });
}

type Waiting = readonly [region: RegionId | null, cause: Cause, refused?: boolean];

function refusingRegions(ctx: CauseSearchContext): Waiting[] {
  return ctx.run.watch.service.refusals.flatMap(({ key, cluster, from }): Waiting[] => {
    const region = ctx.regions(cluster).find(key)?.region;
    const leader = region === undefined ? null : regionLeadership(region, ctx).leader;
    if (region === undefined || leader === null) return [];
    const replicaWaits = whatReplicaWaitsFor(leader, region.id, ctx);
    // Check that the store still lacks timestamps, because the list of Regions that refuse writes is only as recent as the last sample.
    if (replicaWaits?.isOutOfTimestamps !== true) return [];
    const obstacle =
      pdRequestObstacle(leader, replicaWaits.pd, ctx) ??
      createObstacle(['cause.finding-pd', leader], [leader]);
    return [[region.id, causeOfObstacle(obstacle, from), true]];
  });
}

function stoppedRegions(ctx: CauseSearchContext): Waiting[] {
  const { service } = ctx.run.watch;
  if (!service.isServedUpstream || (!ctx.expectsWaits && service.outages.gaps.length === 0)) return [];
  const stoppedAt = new Map(
    service.outages.gaps.flatMap(({ regions, from }) => regions.map((id) => [id, from] as const)),
  );
  return [...ctx.regions('upstream').all()].flatMap(({ region }): Waiting[] => {
    const stoppedSince = stoppedAt.get(region.id);
    const { leader, lost } = regionLeadership(region, ctx);
    const obstacle =
      leader !== null && stoppedSince !== undefined ? writeObstacle(leader, region, ctx) : lost;
    // Require an obstacle that exists now, because the list of outages is only as recent as the last sample.
    return keepIfLateOrBlocking(
      stoppedSince !== undefined && (obstacle?.weightUs ?? 0) >= OBSTACLE_WEIGHT_US.work,
      obstacle,
    ) === null
      ? []
      : [[region.id, causeOfObstacle(obstacle, stoppedSince ?? ctx.world.now)]];
  });
}

function lateWrites(client: Process, ctx: CauseSearchContext): Waiting[] {
  const { world, run } = ctx;
  const clientObstacle = processObstacle(client.id, ctx);
  if (clientObstacle !== null)
    return clientActor(client).hasWorkLeft ? [[null, causeOfObstacle(clientObstacle, world.now)]] : [];
  return slowRequests(client, ctx).flatMap(({ request, since, found }): Waiting[] => {
    const isHindered =
      world.now - since > readOutageThresholdUs(run.watch.thresholds.waitsUs) &&
      (found?.weightUs ?? 0) > OBSTACLE_WEIGHT_US.work;
    // Lock waits are normal in a healthy cluster, so a slow request alone is not reported.
    if (!blocksAllProgress(found) && !isHindered && !run.watch.service.isUnserved(request, world.now))
      return [];
    const [first] = found?.chain ?? [];
    const locked = first?.[0] === 'via.lock' ? first[2] : null;
    return [[first?.[0] === 'via.region' ? first[1] : locked, causeOfObstacle(found, since)]];
  });
}

/** Returns a client's requests that have taken longer than distance explains, oldest first, and at most `REQUESTS_MAX` of them. */
export function slowRequests(client: Process, ctx: CauseSearchContext) {
  const actor = clientActor(client);
  const lateAt = ctx.world.now - ctx.run.watch.thresholds.waitsUs;
  return actor
    .busyThreads()
    .filter(({ thread }) => thread.invokedAtUs < lateAt)
    .sort((a, b) => a.thread.invokedAtUs - b.thread.invokedAtUs)
    .slice(0, REQUESTS_MAX)
    .map(({ thread, workload }) => {
      const awaitedReplies = actor.awaited(thread);
      const isMoving =
        awaitedReplies.length > 0 &&
        awaitedReplies.every((each) => 'sentAt' in each && each.sentAt >= lateAt);
      const obstacle = worstObstacle(
        awaitedRepliesObstacle(client.id, awaitedReplies, ctx),
        isMoving ? routineWorkObstacle(['cause.retrying', client.id], [client.id]) : null,
      );
      return {
        request: thread.request,
        since: thread.invokedAtUs,
        isOfWorkload: workload !== null,
        found: obstacle,
      };
    });
}

/** Returns why a read client gets no answer; null while it gets answers, or has nothing left to read. */
export function readClientWaitCause(reader: Process, ctx: CauseSearchContext): Cause | null {
  const { world, run } = ctx;
  const actor = readerActor(reader);
  const readerObstacle = processObstacle(reader.id, ctx);
  if (readerObstacle !== null) return actor.hasWorkLeft ? causeOfObstacle(readerObstacle, world.now) : null;
  const slow = slowRequests(reader, ctx);
  const since = Math.min(
    slow[0]?.since ?? world.now,
    actor.hasWorkLeft ? (actor.tally.outageSinceUs ?? world.now) : world.now,
  );
  const obstacle = worstObstacle(...slow.map((each) => each.found), ofLastRead(reader, ctx));
  return blocksAllProgress(obstacle) ||
    world.now - since > readOutageThresholdUs(run.watch.thresholds.waitsUs)
    ? causeOfObstacle(obstacle, since)
    : null;
}

/** Returns why a read client's last read failed. A read that is rejected at once leaves no open request to examine. */
function ofLastRead(reader: Process, ctx: CauseSearchContext): MaybeObstacle {
  const actor = readerActor(reader);
  const failure = actor.recent.ended.at(-1)?.trouble ?? null;
  if (failure === null || !actor.hasWorkLeft) return null;
  const obstacle = routineWorkObstacle(['cause.read-fails', failure], [reader.id]);
  const needsPd = failure[0] === 'failure.safe-point-unknown' || failure[0] === 'failure.no-timestamp';
  return worstObstacle(needsPd ? pdRequestObstacle(reader.id, actor.pdMember, ctx) : null, {
    ...obstacle,
    end: failure[0] === 'failure.gc-too-early' ? 'change' : 'retry',
  });
}
