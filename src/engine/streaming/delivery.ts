import type { ChangefeedId } from '../../model/ids.ts';
import { suitsViews, parseSinkUri } from '../../model/sink-uri.ts';
import type { Ts } from '../../model/ts.ts';
import type { ViewHeld } from '../../model/words/streaming.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { World } from '../../sim/world.ts';
import type { Cluster } from './cluster.ts';
import { clustersOf } from './cluster.ts';
import { heldBy } from './held.ts';

/** What the outcome needs to know of a view. */
export interface ViewPosition {
  readonly id: string;
  /** `cluster/view`. */
  readonly path: string;
  readonly changefeed: ChangefeedId;
  /** The changefeed still writes what the cluster reads, and where it reads it. */
  readonly canReadSource: boolean;
  readonly visibleTs: Ts;
  /** Null while a query can read nothing. */
  readonly ageUs: number | null;
  /** The time from one checkpoint to the next. */
  readonly stepUs: number;
  readonly isTruncated: boolean;
  /** The innermost cause of its being late. */
  readonly heldBy: () => ViewHeld | null;
}

export function viewPositions(
  scenario: ScenarioDoc,
  world: World,
  sinks: ReadonlyMap<ChangefeedId, string>,
): ViewPosition[] {
  return clustersOf(scenario, world).flatMap((cluster, _, all) => {
    const { id, changefeed } = cluster.spec;
    const { views, params } = cluster.meta.version;
    const canReadSource = canRead(cluster, sinks.get(changefeed) ?? '');
    return views.map((view) => ({
      id: all.length > 1 ? `${id}/${view.name}` : view.name,
      path: `${id}/${view.name}`,
      changefeed,
      canReadSource,
      visibleTs: cluster.visibleTs(view),
      ageUs: cluster.ageUs(view),
      stepUs: params.barrierIntervalUs * params.checkpointFrequency,
      isTruncated: view.lost.length > 0,
      heldBy: () => heldBy(view, cluster).at(-1) ?? null,
    }));
  });
}

function canRead({ meta: { env } }: Cluster, sink: string): boolean {
  const parsed = parseSinkUri(sink);
  return (
    parsed.ok &&
    suitsViews(parsed.value) &&
    parsed.value.server === env.broker &&
    parsed.value.topic === env.topic
  );
}
