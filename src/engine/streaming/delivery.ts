import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import { canFeedMaterializedViews, parseSinkUri } from '../../model/sink-uri.ts';
import {
  frontendProcessOf,
  metaProcessOf,
  computeProcessesOf,
  storageProcessOf,
} from '../../model/streaming/spec.ts';
import type { Ts } from '../../model/ts.ts';
import type { ViewHoldReason } from '../../model/words/streaming.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { World } from '../../sim/world.ts';
import { isTable, upstreamsOf } from '../../systems/streaming/version.ts';
import type { StoredView } from '../../systems/streaming/version.ts';
import type { StreamingCluster } from './cluster.ts';
import { streamingClustersOf } from './cluster.ts';
import { whyViewIsLate, usualViewAgeUs } from './lateness.ts';

/** What the outcome needs to know about a materialized view. */
export interface ViewPosition {
  readonly id: string;
  /** The view's full name, as `cluster/view`. */
  readonly path: string;
  readonly changefeed: ChangefeedId;
  /** True while the changefeed still writes to the topic that the cluster reads, in a format that it can read. */
  readonly canReadSource: boolean;
  readonly visibleTs: Ts;
  /** The age of what a query would see, in µs; null while a query can read nothing. */
  readonly ageUs: number | null;
  /** The time between two checkpoints of the view. */
  readonly stepUs: number;
  readonly isTruncated: boolean;
  readonly process: ProcessId;
  readonly servers: Readonly<Record<'meta' | 'frontend' | 'storage' | 'broker', ProcessId>>;
  readonly nodes: readonly ProcessId[];
  readonly expiries: StreamingCluster['expiries'];
  /** Returns what the view waits for inside its cluster, outermost first; empty while it is on time. */
  readonly heldBy: () => readonly ViewHoldReason[];
  /** Returns the links that carry the rows of the view's graph, and of the views that it reads. */
  readonly channels: () => readonly (readonly [from: ProcessId, to: ProcessId])[];
}

export function viewPositions(
  scenario: ScenarioDoc,
  world: World,
  sinks: ReadonlyMap<ChangefeedId, string>,
): ViewPosition[] {
  return streamingClustersOf(scenario, world).flatMap((cluster, _, all) => {
    const { id, changefeed } = cluster.spec;
    const { views, params } = cluster.meta.version;
    const canReadSource = canRead(cluster, sinks.get(changefeed) ?? '');
    return views.map((view) => ({
      id: viewId(id, view.name, all.length),
      path: `${id}/${view.name}`,
      changefeed,
      canReadSource,
      visibleTs: cluster.visibleTs(view),
      ageUs: cluster.ageUs(view),
      stepUs: params.barrierIntervalUs * params.checkpointFrequency,
      isTruncated: view.lost.length > 0,
      process: cluster.processOf(view),
      servers: {
        meta: metaProcessOf(id),
        frontend: frontendProcessOf(id),
        storage: storageProcessOf(id),
        broker: cluster.meta.env.broker,
      },
      nodes: computeProcessesOf(cluster.spec),
      expiries: () => cluster.expiries(),
      heldBy: () => whyViewIsLate(view, cluster),
      channels: () => channelsOf(view, cluster),
    }));
  });
}

function channelsOf(view: StoredView, cluster: StreamingCluster): (readonly [ProcessId, ProcessId])[] {
  const { graphs, version, env } = cluster.meta;
  const views = new Set(graphs.find((graph) => graph.includes(view)) ?? [view]);
  for (const each of views) for (const upstream of upstreamsOf(each, version)) views.add(upstream);
  return [...views].flatMap((each) => {
    const sources = isTable(each)
      ? [env.broker]
      : upstreamsOf(each, version).map((upstream) => cluster.processOf(upstream));
    return sources.map((source) => [source, cluster.processOf(each)] as const);
  });
}

function canRead({ meta: { env } }: StreamingCluster, sink: string): boolean {
  const parsed = parseSinkUri(sink);
  return (
    parsed.ok &&
    canFeedMaterializedViews(parsed.value) &&
    parsed.value.server === env.broker &&
    parsed.value.topic === env.topic
  );
}

/** Returns each streaming cluster with its views, which carry the ids that they have in the outcome. */
export function streamingClusterSummaries(scenario: ScenarioDoc, world: World) {
  return streamingClustersOf(scenario, world).map((cluster, _, all) => {
    const { id } = cluster.spec;
    const { views, params } = cluster.meta.version;
    return {
      id,
      scope: params.scope,
      usualAgeUs: usualViewAgeUs(cluster),
      views: views.map((view) => ({
        ...view,
        id: viewId(id, view.name, all.length),
        process: cluster.processOf(view),
      })),
    };
  });
}

/** A number that changes when a frontend gets another version of its views. */
export function sumOfSqlFrontendVersions(scenario: ScenarioDoc, world: World): number {
  if (scenario.cluster.streaming === undefined) return 0;
  return streamingClustersOf(scenario, world).reduce(
    (sum, { frontend }) => sum + (frontend.version?.id ?? -1),
    0,
  );
}

function viewId(stream: string, view: string, streams: number): string {
  return streams > 1 ? `${stream}/${view}` : view;
}
