import type { ProcessId } from '../../model/ids.ts';
import { frontendOf, metaOf, storageOf } from '../../model/streaming/spec.ts';
import { clustersOf, viewPositions } from '../streaming/index.ts';
import { serverObstacle } from './awaited.ts';
import { heaviest, normalWork } from './wait-obstacle.ts';
import type { MaybeObstacle } from './wait-obstacle.ts';
import { roundTripObstacle, processObstacle } from './obstacles.ts';
import type { RunMoment } from './run-moment.ts';
import { viewObstacle } from './view.ts';

/** Returns what blocks the SQL statement that a front end runs, and so those queued behind it: the storage, the meta node or a view. */
export function statementObstacle(process: ProcessId, at: RunMoment): MaybeObstacle {
  const { scenario, watch } = at.run;
  const cluster = clustersOf(scenario, at.world).find(({ spec }) => frontendOf(spec.id) === process);
  const stopped = processObstacle(process, at);
  const running = cluster?.frontend.running ?? null;
  if (stopped !== null || cluster === undefined || running === null) return stopped;
  const { id } = cluster.spec;
  const inTransit = (server: ProcessId) =>
    normalWork(['cause.in-transit', process, server], [process, server]);
  if (running.query !== null)
    return heaviest(roundTripObstacle(process, storageOf(id), at), inTransit(storageOf(id)));
  const awaited = cluster.frontend.awaitedViews().map((name) => `${id}/${name}`);
  const views = viewPositions(scenario, at.world, watch.sinks).filter(({ path }) => awaited.includes(path));
  return heaviest(
    serverObstacle(process, metaOf(id), at),
    ...views.map((view) => viewObstacle(view, at)),
    views.length > 0 ? normalWork(['cause.view-checkpoint'], [metaOf(id)]) : inTransit(metaOf(id)),
  );
}
