import type { ProcessId } from '../../model/ids.ts';
import { frontendOf, metaOf, storageOf } from '../../model/streaming/spec.ts';
import { clustersOf, viewPositions } from '../streaming/index.ts';
import { ofServer } from './awaited.ts';
import { heaviest, work } from './finding.ts';
import type { Found } from './finding.ts';
import { between, ofProcess } from './obstacles.ts';
import type { Present } from './present.ts';
import { ofView } from './view.ts';

/** Returns what blocks the SQL statement that a front end runs, and so those queued behind it: the storage, the meta node or a view. */
export function ofStatement(process: ProcessId, at: Present): Found {
  const { scenario, watch } = at.run;
  const cluster = clustersOf(scenario, at.world).find(({ spec }) => frontendOf(spec.id) === process);
  const stopped = ofProcess(process, at);
  const running = cluster?.frontend.running ?? null;
  if (stopped !== null || cluster === undefined || running === null) return stopped;
  const { id } = cluster.spec;
  const inTransit = (server: ProcessId) => work(['cause.in-transit', process, server], [process, server]);
  if (running.query !== null) return heaviest(between(process, storageOf(id), at), inTransit(storageOf(id)));
  const awaited = cluster.frontend.awaitedViews().map((name) => `${id}/${name}`);
  const views = viewPositions(scenario, at.world, watch.sinks).filter(({ path }) => awaited.includes(path));
  return heaviest(
    ofServer(process, metaOf(id), at),
    ...views.map((view) => ofView(view, at)),
    views.length > 0 ? work(['cause.view-checkpoint'], [metaOf(id)]) : inTransit(metaOf(id)),
  );
}
