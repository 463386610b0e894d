import { workerTaskTagOfRegion } from '../../model/fault-effect.ts';
import type { FaultEffect } from '../../model/fault-effect.ts';
import type { ProcessId, RegionId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { CauseStatement } from '../../model/words/causes.ts';
import { matchesEndpoint } from '../../sim/condition.ts';
import { isReconnecting } from '../../sim/delivery-forecast.ts';
import { hasDisk } from '../servers/stores.ts';
import {
  createObstacle,
  worstObstacle,
  blocksAllProgress,
  OBSTACLE_WEIGHT_US,
  routineWorkObstacle,
} from './wait-obstacle.ts';
import type { WaitObstacle, MaybeObstacle } from './wait-obstacle.ts';
import type { CauseSearchContext } from './search-context.ts';

/** Functions that return what is wrong with one process, link, disk or worker, or null if nothing is. */

/** Roughly how many times a request or a Raft round passes through a slow link or disk. It scales a fault's delay when causes are ranked. */
const DELAY_MULTIPLIER = 4;
/**
 * Converts a message loss rate (in parts per million) to an equivalent delay in µs, for ranking causes. A loss breaks a connection and
 * causes a backoff, so 5 % loss counts as a second.
 */
const LOSS_US_PER_PPM = 20;
/** A fault that adds less delay than this is never named as the cause of a wait. */
const SLOW_MIN_US = 5_000;

export function processObstacle(id: ProcessId, { world, run }: CauseSearchContext): MaybeObstacle {
  const process = world.process(id);
  const { health, stoppedAt, cluster } = process;
  if (health === 'up') return null;
  const isGone = !hasDisk(process) || (run.schedule.lost && cluster === 'upstream');
  const wayBack = health === 'down' ? 'restart' : 'resume';
  return createObstacle([`cause.${health}`, id], [id], {
    weightUs: OBSTACLE_WEIGHT_US.stop,
    since: stoppedAt,
    end: isGone ? 'recovery' : wayBack,
  });
}

/** Returns what keeps `from` from getting an answer from `to`. */
export function roundTripObstacle(from: ProcessId, to: ProcessId, ctx: CauseSearchContext): MaybeObstacle {
  if (from === to) return processObstacle(to, ctx);
  return ctx.once(
    `${from}>${to}`,
    () => processObstacle(to, ctx) ?? worstObstacle(linkObstacle(from, to, ctx), linkObstacle(to, from, ctx)),
  );
}

/** Returns what is wrong with the link from `from` to `to`, in that direction only. */
export function linkObstacle(from: ProcessId, to: ProcessId, ctx: CauseSearchContext): MaybeObstacle {
  const [sender, receiver] = [ctx.world.process(from), ctx.world.process(to)];
  const broken = ofFaults([from, to], ctx, (effect, fault) => {
    if (
      !('from' in effect) ||
      !matchesEndpoint(effect.from, from, sender.zone) ||
      !matchesEndpoint(effect.to, to, receiver.zone)
    )
      return null;
    if (effect.type === 'link-slow')
      return [['cause.link-slow', from, to, effect.addUs], DELAY_MULTIPLIER * effect.addUs];
    if (effect.type === 'link-lossy')
      return [['cause.link-lossy', from, to], LOSS_US_PER_PPM * effect.lossPpm];
    const statement = ctx.run.schedule.faults.find(({ id }) => id === fault)?.says;
    if (statement?.[0] !== 'fault.zone-cut-off')
      return [['cause.link-cut', from, to], OBSTACLE_WEIGHT_US.stop];
    return [
      ['cause.zone-cut-off', statement[1], sender.zone === statement[1] ? from : to],
      OBSTACLE_WEIGHT_US.stop,
    ];
  });
  if (broken?.says[0] === 'cause.zone-cut-off') return { ...broken, who: [broken.says[2]] };
  const direction = sender.out.get(to);
  if (direction === undefined || broken?.says[0] === 'cause.link-lossy') return broken;
  const stopObstacle = (statement: CauseStatement, end: WaitObstacle['end']) =>
    worstObstacle(broken, createObstacle(statement, [from, to], { weightUs: OBSTACLE_WEIGHT_US.stop, end }));
  if (isReconnecting(ctx.world, sender, receiver, direction))
    return stopObstacle(['cause.reconnecting', from, to], 'retry');
  if (direction.state === 'dead' || direction.state === 'half-open')
    return stopObstacle(['cause.connection', from, to], 'timeout');
  const isDelayed =
    direction.backlog.length > 0 || direction.lastDueAt - ctx.world.now > ctx.run.watch.thresholds.waitsUs;
  return broken ?? (isDelayed ? routineWorkObstacle(['cause.in-transit', from, to], [from, to]) : null);
}

export function diskObstacle(process: ProcessId, ctx: CauseSearchContext): MaybeObstacle {
  return ofFaults([process], ctx, (effect) => {
    if (effect.type === 'disk-stalled' && effect.process === process)
      return [['cause.disk-stalled', process], OBSTACLE_WEIGHT_US.stop];
    if (effect.type !== 'disk-slow' || effect.process !== process) return null;
    return [['cause.disk-slow', process, effect.addUs], DELAY_MULTIPLIER * effect.addUs];
  });
}

/**
 * Returns what delays a store's worker for one Region, or for work of no Region if `region` is 0. If the worker only waits for a faulty
 * disk, the disk is named.
 */
export function workerObstacle(
  process: ProcessId,
  lane: string,
  region: RegionId,
  ctx: CauseSearchContext,
): MaybeObstacle {
  const obstacle = ofFaults([process], ctx, (effect) => {
    if (!('lane' in effect) || effect.process !== process || effect.lane !== lane) return null;
    if (effect.type === 'lane-slow')
      return [['cause.disk-slow', process, effect.addUs], DELAY_MULTIPLIER * effect.addUs];
    const appliesToRegion = effect.tag === undefined || effect.tag === workerTaskTagOfRegion(region);
    return appliesToRegion ? [['cause.worker-stalled', process, lane], OBSTACLE_WEIGHT_US.stop] : null;
  });
  const disk = obstacle && diskObstacle(process, ctx);
  return disk?.fault === obstacle?.fault ? disk : obstacle;
}

export function clockObstacle(process: ProcessId, ctx: CauseSearchContext): MaybeObstacle {
  const offsetUs = Math.abs(ctx.world.conditions.clockOffsetUs(process, ctx.world.now));
  // Cap the weight of a clock error below that of a recovery step, since timestamps continue from wherever the clock is.
  const weightUs = Math.min(offsetUs, 2 * OBSTACLE_WEIGHT_US.work);
  return ofFaults([process], ctx, (effect) =>
    effect.type === 'clock-skew' && effect.process === process ? [['cause.clock', process], weightUs] : null,
  );
}

/** Returns the obstacle for an error that a target answered with. Unless a fault causes the error, the next attempt may succeed. */
export function refusalObstacle(
  server: ProcessId,
  error: string,
  retryAt: SimTime | null,
  ctx: CauseSearchContext,
): WaitObstacle {
  const statement: CauseStatement = ['cause.refused', server, error];
  const faultObstacle = ofFaults([server], ctx, (effect) => {
    if (effect.type !== 'writes-refused' || effect.process !== server) return null;
    return [statement, effect.percent === 100 ? OBSTACLE_WEIGHT_US.stop : 2 * OBSTACLE_WEIGHT_US.step];
  });
  if (faultObstacle !== null && blocksAllProgress(faultObstacle)) return faultObstacle;
  return { ...(faultObstacle ?? createObstacle(statement, [server])), end: 'retry', endsAt: retryAt };
}

function ofFaults(
  who: readonly ProcessId[],
  { world }: CauseSearchContext,
  judge: (effect: FaultEffect, fault: string) => readonly [says: CauseStatement, weightUs: number] | null,
): MaybeObstacle {
  let obstacle: MaybeObstacle = null;
  for (const { id, since, effects } of world.conditions.active)
    for (const effect of effects) {
      const [says, weightUs = 0] = judge(effect, id) ?? [];
      if (says !== undefined && weightUs >= DELAY_MULTIPLIER * SLOW_MIN_US)
        obstacle = worstObstacle(
          obstacle,
          createObstacle(says, who, {
            fault: id,
            since,
            weightUs,
            end: weightUs === OBSTACLE_WEIGHT_US.stop ? 'heal' : 'heal-delay',
          }),
        );
    }
  return obstacle;
}
