import { deepCopyState } from '../../base/copy.ts';
import { QuantileSketch } from '../../base/quantile-sketch.ts';
import type { StreamEvent } from '../../model/events/streaming.ts';
import type { StreamReport } from '../../model/streaming/rows.ts';
import { metaProcessOf } from '../../model/streaming/spec.ts';
import type { Epoch, ViewName } from '../../model/streaming/spec.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf, TraceEvent } from '../../model/trace.ts';
import { physicalMs } from '../../model/ts.ts';
import { formatCauseChain } from '../../model/words/statement.ts';
import type { MessageTexts } from '../../model/words/statement.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { World } from '../../sim/world.ts';
import type { MetricSeries } from '../analysis/series.ts';
import { streamingClustersOf } from './cluster.ts';
import type { StreamingCluster } from './cluster.ts';
import { viewRows } from './rows.ts';

const RESTARTS_MAX = 500;

class ViewStats {
  readonly age = new QuantileSketch();
  readonly changefeedLag = new QuantileSketch();
  /**
   * The rows that the view's actor has processed: in total (`taken`), up to each uncommitted barrier (`marks`), and up to the last commit
   * (`saved`).
   */
  taken = 0;
  marks: readonly { readonly epoch: Epoch; readonly taken: number }[] = [];
  saved = 0;
  /** When each barrier that is not yet collected was injected into the view. */
  readonly injectedAt = new Map<Epoch, SimTime>();
}

class ClusterStats {
  readonly views = new Map<ViewName, ViewStats>();
  readonly restarts: StreamReport['restarts'][number][] = [];
  readonly barrierUs = new QuantileSketch();
  /** The largest size that the views' logs have had. */
  logKeptBytes = 0;
  rowsRepeated = 0;
  private readonly down = new Set<ViewName>();

  observe(at: SimTime, event: StreamEvent): void {
    if (event.kind === 'stream.published') {
      this.logKeptBytes = Math.max(this.logKeptBytes, event.logBytes);
    } else if (event.kind === 'stream.restarting') this.onRestarting(at, event);
    else if (event.kind === 'stream.injected')
      for (const view of event.views) this.views.get(view)?.injectedAt.set(event.epoch, at);
    else if (event.kind === 'stream.collected') this.onCollected(at, event);
    else if (event.kind === 'stream.running') this.onBack(at, event.views);
    else if (event.kind === 'stream.dropped') this.onBack(at, [event.view]);
    else if (event.kind === 'stream.defined') this.views.set(event.view, new ViewStats());
    else if ('view' in event) this.onWork(event, this.views.get(event.view) ?? new ViewStats());
  }

  private onCollected(at: SimTime, { views, epoch }: EventOf<'stream.collected'>): void {
    this.barrierUs.add(at - (this.views.get(views[0] ?? '')?.injectedAt.get(epoch) ?? at));
    for (const view of views) this.views.get(view)?.injectedAt.delete(epoch);
  }

  /** Records a restart of materialized views. Further attempts count as part of the restart that is under way. */
  private onRestarting(at: SimTime, { cause, views }: EventOf<'stream.restarting'>): void {
    if (views.some((view) => !this.down.has(view)) && this.restarts.length < RESTARTS_MAX)
      this.restarts.push({ cause, atMs: at / US_PER_MS, tookMs: null, affected: views, waiting: views });
    for (const view of views) this.down.add(view);
  }

  private onBack(at: SimTime, views: readonly ViewName[]): void {
    for (const view of views) this.down.delete(view);
    for (const [i, restart] of this.restarts.entries()) {
      if (restart.tookMs !== null) continue;
      const waitingViews = restart.waiting.filter((view) => this.down.has(view));
      const tookMs = waitingViews.length > 0 ? null : Math.round(at - restart.atMs * US_PER_MS) / US_PER_MS;
      this.restarts[i] = { ...restart, waiting: waitingViews, tookMs };
    }
  }

  private onWork(event: StreamEvent, view: ViewStats): void {
    if (event.kind === 'stream.took') view.taken += event.rows;
    else if (event.kind === 'stream.passed')
      view.marks = [...view.marks, { epoch: event.epoch, taken: view.taken }];
    else if (event.kind === 'stream.opening') {
      this.rowsRepeated += view.taken - view.saved;
      view.taken = view.saved;
      view.marks = [];
      view.injectedAt.clear();
    } else if (event.kind === 'stream.committed' || event.kind === 'stream.backfilled') {
      const committedEpoch = 'epoch' in event ? event.epoch : 0;
      view.saved = view.marks.find(({ epoch }) => epoch === committedEpoch)?.taken ?? view.saved;
      view.marks = view.marks.filter(({ epoch }) => epoch > committedEpoch);
    }
  }
}

/** Counts the uncollected barriers from meta's state, because the trace does not show a barrier that a DROP completes or a restart discards. */
function openBarriersOf({ meta, spec, world }: StreamingCluster): StreamReport['openBarriers'] {
  const openBarriers = [...meta.jobs.values()].flatMap(({ pending }) =>
    pending.filter(({ collected }) => !collected),
  );
  if (openBarriers.length === 0 || world.process(metaProcessOf(spec.id)).health === 'down') return null;
  const oldestInjectedUs = openBarriers.reduce((us, { injectedUs }) => Math.min(us, injectedUs), world.now);
  return {
    count: new Set(openBarriers.map(({ epoch }) => epoch)).size,
    oldestMs: (world.now - oldestInjectedUs) / US_PER_MS,
  };
}

/** Statistics of the streaming clusters over a whole run. */
export class StreamStats {
  private readonly clusters: ReadonlyMap<string, ClusterStats>;

  constructor(private readonly scenario: ScenarioDoc) {
    this.clusters = new Map(scenario.cluster.streaming?.map(({ id }) => [id, new ClusterStats()]));
  }

  observe(at: SimTime, event: TraceEvent): void {
    if ('stream' in event) this.clusters.get(event.stream)?.observe(at, event);
  }

  sample(world: World, series: MetricSeries): void {
    for (const cluster of streamingClustersOf(this.scenario, world)) {
      const { id } = cluster.spec;
      for (const view of cluster.meta.version.views) {
        const ageUs = cluster.ageUs(view);
        const stats = this.clusters.get(id)?.views.get(view.name);
        if (ageUs === null || stats === undefined) continue;
        stats.age.add(ageUs);
        stats.changefeedLag.add(world.now - ageUs - physicalMs(cluster.visibleTs(view)) * US_PER_MS);
        series.onPeak(world.now, `age:${id}/${view.name}`, ageUs);
      }
    }
  }

  report(world: World, words: MessageTexts): StreamReport[] {
    return streamingClustersOf(this.scenario, world).map((cluster) => {
      const { id, barrierRpc } = cluster.spec;
      const { views, restarts, barrierUs, logKeptBytes, rowsRepeated } =
        this.clusters.get(id) ?? new ClusterStats();
      const quantileMs = (sketch: QuantileSketch, percent: number) =>
        (sketch.quantile(percent) ?? 0) / US_PER_MS;
      const rows = viewRows(cluster).map(({ name, process, state, committed, safe, heldBy }) => {
        const { age, changefeedLag } = views.get(name) ?? new ViewStats();
        return {
          name,
          process,
          state,
          committedEpoch: committed === 0 ? null : committed,
          safeEpoch: safe === 0 ? null : safe,
          lagMs: age.count === 0 ? null : { p50: quantileMs(age, 50), p99: quantileMs(age, 99) },
          feedLagMs: age.count === 0 ? null : quantileMs(changefeedLag, 50),
          heldBy: heldBy.length === 0 ? null : formatCauseChain(heldBy, words),
        };
      });
      return {
        id,
        scope: cluster.meta.version.params.scope,
        barrierRpc,
        barrierMs:
          barrierUs.count === 0 ? null : { p50: quantileMs(barrierUs, 50), p99: quantileMs(barrierUs, 99) },
        openBarriers: openBarriersOf(cluster),
        views: rows,
        restarts: [...restarts],
        logKeptBytes,
        rowsRepeated,
      };
    });
  }

  clone(): StreamStats {
    return deepCopyState(this);
  }
}
