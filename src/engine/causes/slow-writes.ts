import type { WaiterWithCause } from '../../model/cause.ts';
import { workerTaskTagOfRegion } from '../../model/fault-effect.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { Region } from '../../model/region.ts';
import { STORAGE_LANE } from '../../systems/tikv/index.ts';
import { clientProcesses } from '../servers/clients.ts';
import { roundTripObstacle } from './obstacles.ts';
import { regionLeadership, writeObstacle } from './region.ts';
import type { CauseSearchContext } from './search-context.ts';
import { causeOfObstacle, createObstacle, worstObstacle, type MaybeObstacle } from './wait-obstacle.ts';

/** A worker counts as saturated by a Region once that Region alone has queued this much work for it. */
const SATURATED_BACKLOG_US = 20_000;

/**
 * Returns what makes writes slow, even if none takes long enough to count as a wait: a fault on their path, or a worker that a hot Region
 * saturates. Returns null if there is neither.
 */
export function slowWritesCause(ctx: CauseSearchContext): WaiterWithCause | null {
  const clients = clientProcesses(ctx.world);
  const slowed = [...ctx.regions('upstream').all()].flatMap(({ region }) => {
    const { leader } = regionLeadership(region, ctx);
    if (leader === null) return [];
    const onPath = [
      writeObstacle(leader, region, ctx),
      ...clients.map(({ id }) => roundTripObstacle(id, leader, ctx)),
    ];
    const faults = onPath.filter((each) => each !== null && each.fault !== null);
    const obstacle = worstObstacle(...faults) ?? saturatedWorker(leader, region, ctx);
    return obstacle === null ? [] : [{ id: region.id, obstacle }];
  });
  const worst = worstObstacle(...slowed.map(({ obstacle }) => obstacle));
  if (worst === null) return null;
  const regions = slowed
    .filter(({ obstacle }) => obstacle === worst || (worst.fault !== null && obstacle.fault === worst.fault))
    .map(({ id }) => id);
  return {
    what: ['waiter.writes', regions.toSorted((a, b) => a - b)],
    cause: causeOfObstacle(worst, ctx.world.now),
  };
}

function saturatedWorker(leader: ProcessId, { id }: Region, { world }: CauseSearchContext): MaybeObstacle {
  return worstObstacle(
    ...[STORAGE_LANE, 'apply'].map((lane) => {
      const weightUs = world.process(leader).lanes.get(lane)?.costOf(workerTaskTagOfRegion(id)) ?? 0;
      return weightUs < SATURATED_BACKLOG_US
        ? null
        : createObstacle(['cause.hot-region', id, leader, lane], [leader], { weightUs, end: 'capacity' });
    }),
  );
}
