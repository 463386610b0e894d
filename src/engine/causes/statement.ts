import type { ProcessId } from '../../model/ids.ts';
import { frontendProcessOf, metaProcessOf, storageProcessOf } from '../../model/streaming/spec.ts';
import { streamingClustersOf, viewPositions } from '../streaming/index.ts';
import { serverObstacle } from './awaited.ts';
import { worstObstacle, routineWorkObstacle } from './wait-obstacle.ts';
import type { MaybeObstacle } from './wait-obstacle.ts';
import { roundTripObstacle, processObstacle } from './obstacles.ts';
import type { CauseSearchContext } from './search-context.ts';
import { viewObstacle } from './view.ts';

/** Returns what blocks the SQL statement that a front end runs, and so those queued behind it: the storage, the meta node or a view. */
export function statementObstacle(process: ProcessId, ctx: CauseSearchContext): MaybeObstacle {
  const { scenario, watch } = ctx.run;
  const cluster = streamingClustersOf(scenario, ctx.world).find(
    ({ spec }) => frontendProcessOf(spec.id) === process,
  );
  const stopObstacle = processObstacle(process, ctx);
  const runningStatement = cluster?.frontend.running ?? null;
  if (stopObstacle !== null || cluster === undefined || runningStatement === null) return stopObstacle;
  const { id } = cluster.spec;
  const inTransit = (server: ProcessId) =>
    routineWorkObstacle(['cause.in-transit', process, server], [process, server]);
  if (runningStatement.query !== null)
    return worstObstacle(
      roundTripObstacle(process, storageProcessOf(id), ctx),
      inTransit(storageProcessOf(id)),
    );
  const awaitedPaths = cluster.frontend.awaitedViews().map((name) => `${id}/${name}`);
  const views = viewPositions(scenario, ctx.world, watch.sinks).filter(({ path }) =>
    awaitedPaths.includes(path),
  );
  return worstObstacle(
    serverObstacle(process, metaProcessOf(id), ctx),
    ...views.map((view) => viewObstacle(view, ctx)),
    views.length > 0
      ? routineWorkObstacle(['cause.view-checkpoint'], [metaProcessOf(id)])
      : inTransit(metaProcessOf(id)),
  );
}
