import { databaseOfView, metaProcessOf } from '../../model/streaming/spec.ts';
import type { Epoch, ViewName } from '../../model/streaming/spec.ts';
import type { EventOf } from '../../model/trace.ts';
import { VIEW_EVENT_KINDS, ViewCatalogue } from './catalogue.ts';
import type { TracedView } from './catalogue.ts';
import { defineStreamCheck } from './stream-check.ts';
import type { CheckAssertion, EventOfKinds } from './stream-check.ts';

const OF_CLUSTER = [
  ...VIEW_EVENT_KINDS,
  'stream.configured',
  'stream.restarting',
  'stream.running',
  'stream.injected',
  'stream.collected',
  'stream.committing',
  'stream.published',
  'stream.merging',
  'stream.joined',
] as const;
/**
 * The trace events that this check reads. It uses the message queue's watermarks as its clock, because they keep arriving even if the meta
 * node is stuck.
 */
const EVENT_KINDS = [
  ...OF_CLUSTER,
  'process.crashed',
  'process.paused',
  'process.resumed',
  'queue.watermark',
] as const;

const TIMEOUT_INTERVALS = 3;

/** A running table of a streaming cluster, with the barriers that the meta node has yet to collect and commit. */
class Table {
  uncollected: Epoch[] = [];
  /** The collection time of each checkpoint that is not committed yet. */
  readonly uncommitted: number[] = [];

  /** `idleSince` is when the table's last barrier was collected or committed, or else when the table began to run. */
  constructor(public idleSince: number) {}
}

class Cluster {
  /** Since when the meta node has been running with the current settings; Infinity while it is down or paused. */
  ableSince = 0;
  private readonly views = new ViewCatalogue();
  private readonly tables = new Map<ViewName, Table>();
  private readonly restarting = new Set<ViewName>();
  private readonly merging = new Set<ViewName>();
  private committing = false;

  constructor(private params: EventOf<'stream.configured'>) {}

  observe(event: EventOfKinds<typeof OF_CLUSTER>, assertHolds: CheckAssertion, at: number): void {
    this.views.observe(event);
    if (event.kind === 'stream.configured') {
      this.params = event;
      this.ableSince = at;
      this.committing = false;
    } else if (event.kind === 'stream.committing' || event.kind === 'stream.published')
      this.committing = event.kind === 'stream.committing';
    else for (const view of 'view' in event ? [event.view] : event.views) this.follow(view, event, at);
    if (event.kind === 'stream.restarting') this.judgeRestart(event, assertHolds);
  }

  /**
   * With failure isolation on, checks that the meta node keeps injecting and committing barriers for running tables while other views
   * restart. Nothing is checked during a commit, or while a view is merging.
   */
  judgeProgress(assertHolds: CheckAssertion, at: number): void {
    const { stream, intervalUs, isolation } = this.params;
    const [other] = this.restarting;
    if (other === undefined || !isolation || this.committing || this.merging.size > 0) return;
    for (const [view, { uncollected, uncommitted, idleSince }] of this.tables) {
      const since = uncommitted[0] ?? (uncollected.length === 0 ? idleSince : at);
      const stalledUs = at - Math.max(since, this.ableSince);
      assertHolds(stalledUs <= TIMEOUT_INTERVALS * intervalUs, [
        'stream-isolation.stalled',
        stream,
        view,
        other,
        stalledUs,
      ]);
    }
  }

  private follow(view: ViewName, event: EventOfKinds<typeof OF_CLUSTER>, at: number): void {
    const table = this.tables.get(view);
    switch (event.kind) {
      case 'stream.restarting':
      case 'stream.dropped':
        for (const each of [this.tables, this.merging, this.restarting]) each.delete(view);
        if (event.kind === 'stream.restarting') this.restarting.add(view);
        return;
      case 'stream.running':
        this.restarting.delete(view);
        if (this.views.get(event.stream, view)?.inputs.length === 0) this.tables.set(view, new Table(at));
        return;
      case 'stream.merging':
        this.merging.add(view);
        return;
      case 'stream.joined':
        this.merging.delete(view);
        return;
      case 'stream.injected':
        table?.uncollected.push(event.epoch);
        return;
      case 'stream.collected':
      case 'stream.committed':
        if (table === undefined) return;
        table.idleSince = at;
        table.uncollected = table.uncollected.filter((epoch) => epoch > event.epoch);
        if (event.kind === 'stream.committed') table.uncommitted.shift();
        else if (event.checkpoint) table.uncommitted.push(at);
    }
  }

  private judgeRestart(
    { stream, views, cause, culprit }: EventOf<'stream.restarting'>,
    assertHolds: CheckAssertion,
  ): void {
    if (cause === 'commit') this.committing = false;
    if (!this.params.isolation || this.params.scope === 'global' || culprit === metaProcessOf(stream)) return;
    const allViews = this.views.all(stream);
    // Iterating a set also visits the elements added meanwhile, so this loop finds the transitive closure.
    const affectedViews = new Set(
      allViews.filter(({ name, process }) => name === culprit || process === culprit),
    );
    for (const view of affectedViews)
      for (const other of allViews)
        if (this.drags(view, other) || this.drags(other, view)) affectedViews.add(other);
    for (const view of views)
      assertHolds(
        [...affectedViews].some(({ name }) => name === view),
        ['stream-isolation.restarted', stream, view, culprit],
      );
  }

  private drags(view: TracedView, other: TracedView): boolean {
    const { scope } = this.params;
    if (scope === 'view' || databaseOfView(view.name) !== databaseOfView(other.name)) return false;
    return scope === 'database' || other.inputs.some(({ name }) => name === view.name);
  }
}

class Isolation {
  /** The streaming clusters, by the process id of their meta node. */
  private readonly clusters = new Map<string, Cluster>();

  observe(event: EventOfKinds<typeof EVENT_KINDS>, assertHolds: CheckAssertion, at: number): void {
    if ('stream' in event) {
      const meta = metaProcessOf(event.stream);
      if (event.kind === 'stream.configured' && !this.clusters.has(meta))
        this.clusters.set(meta, new Cluster(event));
      this.clusters.get(meta)?.observe(event, assertHolds, at);
    } else if (event.kind === 'queue.watermark') {
      for (const cluster of this.clusters.values()) cluster.judgeProgress(assertHolds, at);
    } else {
      const cluster = this.clusters.get(event.process);
      if (cluster !== undefined) cluster.ableSince = event.kind === 'process.resumed' ? at : Infinity;
    }
  }
}

export const failureIsolationCheck = defineStreamCheck(EVENT_KINDS, Isolation, {
  id: 'stream-isolation',
  title: 'A failure stays in its scope',
  words:
    'With isolation on, a failure restarts only the views in its scope. Meanwhile, the meta node keeps injecting and committing barriers for the other views.',
  source: 'risingwave#19173',
  noticeable: false,
  only: 'a restart of some materialized views',
});
