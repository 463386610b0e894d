import type { InputQueueRow, StreamRow, ViewRow } from '../../model/streaming/rows.ts';
import { FEED_SOURCE_NAME } from '../../model/streaming/spec.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { World } from '../../sim/world.ts';
import { namesOf } from '../../systems/streaming/meta/state.ts';
import {
  cursorOn,
  isTable,
  logBytesOf,
  readersOf,
  safeEpochOf,
  upstreamsOf,
} from '../../systems/streaming/version.ts';
import type { StoredView } from '../../systems/streaming/version.ts';
import { streamingClustersOf, streamingProcessesOf } from './cluster.ts';
import type { StreamingCluster } from './cluster.ts';
import { displayedEpochsOf } from './epochs.ts';
import { whyViewIsLate } from './lateness.ts';
import { balanceAlongPipeline } from './pipeline-balance.ts';

export function streamRows(scenario: ScenarioDoc, world: World): StreamRow[] {
  return streamingClustersOf(scenario, world).map((cluster, _, all) => {
    const { spec, meta, frontend } = cluster;
    return {
      id: spec.id,
      params: meta.version.params,
      barrierRpc: spec.barrierRpc,
      policy: frontend.session.policy,
      processes: streamingProcessesOf(spec).map((id) => ({ id, health: world.process(id).health })),
      views: viewRows(cluster),
      way: all.length === 1 ? balanceAlongPipeline(cluster) : null,
      answer: frontend.answer,
      running: frontend.running?.text ?? '',
    };
  });
}

export function viewRows(cluster: StreamingCluster): ViewRow[] {
  const { version, graphs } = cluster.meta;
  return version.views.map((view) => ({
    name: view.name,
    sql: view.sql,
    process: cluster.processOf(view),
    ...(view.movedFrom !== undefined && { movedFrom: view.movedFrom }),
    rowUs: cluster.nodeOf(view).rowUsOf(view),
    graph: graphs.find((graph) => graph.includes(view))?.[0]?.name ?? view.name,
    state: stateOf(view, cluster),
    ...(cluster.actorOf(view) === undefined && { lacksActor: true }),
    committed: view.committed,
    safe: safeEpochOf(view),
    ready: cluster.meta.job(view).pending.filter(({ collected }) => collected).length,
    rows: view.history.at(-1)?.rows ?? 0,
    ageUs: cluster.ageUs(view),
    heldBy: whyViewIsLate(view, cluster),
    logBytes: logBytesOf(view),
    logFor: namesOf(readersOf(view, version).filter((reader) => cursorOn(view, reader) < view.committed)),
    inputs: pipesOf(view, cluster),
    epochs: displayedEpochsOf(view, cluster),
  }));
}

function stateOf(view: StoredView, { meta }: StreamingCluster): ViewRow['state'] {
  const { restart, joined } = meta.job(view);
  if (view.lost.length > 0) return 'truncated';
  if (restart !== null) return 'restarting';
  if (view.creating) return 'creating';
  return joined || view.committed === 0 ? 'running' : 'catching-up';
}

function pipesOf(view: StoredView, cluster: StreamingCluster): InputQueueRow[] {
  const { meta } = cluster;
  const actor = cluster.actorOf(view);
  if (isTable(view))
    return [
      {
        from: FEED_SOURCE_NAME,
        kind: 'feed',
        rows: actor?.backlog ?? 0,
        barriers: actor?.barriers.length ?? 0,
      },
    ];
  return upstreamsOf(view, meta.version).map((upstream, i) => ({
    from: upstream.name,
    kind: meta.hasChannel(upstream, view) ? 'channel' : 'log',
    rows: actor?.inputs[i]?.rows ?? 0,
    barriers: actor?.inputs[i]?.items.filter(({ is }) => is === 'barrier').length ?? 0,
  }));
}
