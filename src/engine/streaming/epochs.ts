import type { ViewEpochStatus } from '../../model/streaming/rows.ts';
import { databaseOfView, type Epoch } from '../../model/streaming/spec.ts';
import { US_PER_MS } from '../../model/time.ts';
import { cursorOn, readersOf, isTable, type StoredView } from '../../systems/streaming/version.ts';
import type { StreamingCluster } from './cluster.ts';

const CELLS_MAX = 8;

/**
 * Chooses the epochs that the UI shows for a materialized view: those that it and its peer views have committed, those of the last query,
 * and then the newest.
 */
export function displayedEpochsOf(view: StoredView, cluster: StreamingCluster): ViewEpochStatus[] {
  const { meta, frontend } = cluster;
  const { views, params } = meta.version;
  const peers = views.filter(
    ({ name }) => params.scope !== 'database' || databaseOfView(name) === databaseOfView(view.name),
  );
  const pinnedBy = ({ name, committed }: StoredView) => [
    committed,
    ...(frontend.answer?.read ?? []).flatMap(([read, epoch]) => (read === name ? epoch : [])),
  ];
  const pinnedEpochs = [view, ...peers].flatMap(pinnedBy).filter((epoch) => epoch > 0);
  const knownEpochs = peers.flatMap((each) =>
    [...each.history, ...meta.job(each).pending].map(({ epoch }) => epoch),
  );
  const allEpochs = [...new Set([...knownEpochs, ...pinnedEpochs])]
    .filter((epoch) => epoch > 0)
    .sort((a, b) => a - b);
  const shownEpochs = [...new Set([...pinnedEpochs, ...allEpochs.toReversed()])]
    .slice(0, CELLS_MAX)
    .sort((a, b) => a - b);
  return shownEpochs.map((epoch, i) => {
    const previousEpoch = shownEpochs[i - 1] ?? epoch;
    // Also mark omitted epochs if two listed epochs are far apart in time, since no view keeps every old epoch.
    const hasEpochGap =
      (epoch - previousEpoch) * US_PER_MS > 1.5 * params.barrierIntervalUs * params.checkpointFrequency;
    return {
      epoch,
      state: stateOf(epoch, view, cluster),
      followsGap: hasEpochGap || allEpochs.indexOf(epoch) - allEpochs.indexOf(previousEpoch) > 1,
    };
  });
}

function stateOf(epoch: Epoch, view: StoredView, cluster: StreamingCluster): ViewEpochStatus['state'] {
  const { meta } = cluster;
  if (epoch <= view.committed) {
    const isUnread = readersOf(view, meta.version).some((reader) => cursorOn(view, reader) < epoch);
    return epoch > view.logFrom && isUnread ? 'logged' : 'committed';
  }
  const { restart, pending } = meta.job(view);
  const actor = cluster.actorOf(view);
  if (restart !== null || actor === undefined) return 'none';
  if (pending.some((each) => each.epoch >= epoch && each.collected)) return 'ready';
  const queuedBarriers = isTable(view)
    ? actor.barriers
    : actor.inputs.flatMap(({ items }) => items.filter((item) => item.is === 'barrier'));
  return queuedBarriers.some((barrier) => barrier.epoch === epoch) ? 'waits' : 'none';
}
