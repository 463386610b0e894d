import { ruleOn } from '../../model/config.ts';
import type { ChangefeedRow } from '../../model/frame.ts';
import type { CaptureId } from '../../model/ids.ts';
import type { Table } from '../../model/table-row.ts';
import { maxTs, minTs, TS_MAX, type Ts } from '../../model/ts.ts';
import type { ResolvedTsHoldReason } from '../../model/words/held.ts';
import type { ChangefeedStateReason } from '../../model/words/servers.ts';
import type { CaptureManager } from './capture-manager.ts';
import type { DdlManager } from './ddl/ddl-manager.ts';
import type { Placement } from './schedulers.ts';
import type { CaptureContext } from './capture-context.ts';
import type { ChangefeedSpec, Span, TableStatus } from './msg.ts';
import { ReplicationSet, type Order } from './replication-set.ts';
import { spansOf, spansOfTable } from './span.ts';

const R_CKPT_MIN = 'R-CKPT-MIN';
const R_REDISPATCH_FROM_CKPT = 'R-REDISPATCH-FROM-CKPT';
const R_WAIT_UNDETERMINED = 'R-WAIT-UNDETERMINED';

/** A request for a capture to add or remove a span, with the checkpoint from which to replicate. */
export interface Dispatch extends Order {
  readonly span: Span;
  readonly checkpoint: Ts;
}

/**
 * Manages one changefeed's spans, each with a replication set, and their combined progress (tiflow: cdc/scheduler/internal/v3/replication).
 * It sends nothing itself: the coordinator collects its requests and failures.
 */
export class ReplicationManager {
  /** The tables from which the current spans were derived. */
  private tables: readonly Table[] = [];
  private sets = new Map<string, ReplicationSet>();
  private heldBy = new Map<string, readonly ResolvedTsHoldReason[]>();
  /** By span, the error for which its sink is being rebuilt. */
  private warnings = new Map<string, ChangefeedStateReason>();
  /** The resolved ts that each span reported last. It is kept only if the rule R-REDO-MONOTONE is off. */
  private reported = new Map<string, Ts>();
  private dispatches: Dispatch[] = [];
  private failure: ChangefeedStateReason | null = null;

  constructor(
    private readonly spec: ChangefeedSpec,
    private spans: readonly Span[],
    private checkpointTs: Ts,
    private resolvedTs: Ts,
  ) {}

  get checkpoint(): Ts {
    return this.checkpointTs;
  }

  get resolved(): Ts {
    return this.resolvedTs;
  }

  /** The error for which a sink is being rebuilt, or null. */
  get warning(): ChangefeedStateReason | null {
    const [first = null] = this.warnings.values();
    return first;
  }

  all(): Iterable<ReplicationSet> {
    return this.sets.values();
  }

  setOf(span: string): ReplicationSet | undefined {
    return this.sets.get(span);
  }

  /** Returns the set with the lowest checkpoint, or null if there are no spans. */
  slowest(): ReplicationSet | null {
    let slowestSet: ReplicationSet | null = null;
    for (const replicationSet of this.sets.values())
      if (slowestSet === null || replicationSet.checkpoint < slowestSet.checkpoint)
        slowestSet = replicationSet;
    return slowestSet;
  }

  /** Returns the reasons that hold back a span, as its capture last reported them. */
  blame(span: string): readonly ResolvedTsHoldReason[] {
    return this.heldBy.get(span) ?? [];
  }

  /** Returns the ids of the spans in which a capture has a role. */
  spansOn(capture: CaptureId): readonly string[] {
    const spans: string[] = [];
    for (const replicationSet of this.sets.values())
      if (replicationSet.roleOf(capture) !== null) spans.push(replicationSet.span.id);
    return spans;
  }

  /** Creates a replication set for each span that has none, from the captures' reports. */
  addSets(captures: CaptureManager, context: CaptureContext): void {
    for (const span of this.spans) {
      if (this.sets.has(span.id)) continue;
      const replicationSet = this.newSet(span, context);
      this.change(replicationSet, context, () => {
        replicationSet.rebuild(captures.reportsOf(span.id));
        return [];
      });
      context.ctx.sometimes(
        'ticdc.new-owner-finds-span-in-transit',
        replicationSet.state !== 'Absent' && replicationSet.state !== 'Replicating',
      );
      this.sets.set(span.id, replicationSet);
    }
  }

  /** Updates the spans and their sets to match `tables`, the tables that exist at the checkpoint. */
  followTables(tables: readonly Table[], captures: CaptureManager, context: CaptureContext): void {
    if (tables === this.tables) return;
    this.tables = tables;
    this.spans = spansOf(this.spec, tables);
    const wantedSpanIds = new Set(this.spans.map(({ id }) => id));
    for (const [span, set] of this.sets) {
      if (wantedSpanIds.has(span)) continue;
      this.change(set, context, () => set.reset());
      for (const map of [this.sets, this.heldBy, this.warnings, this.reported]) map.delete(span);
    }
    this.addSets(captures, context);
  }

  /** Removes departed captures from each set, collects failures, and lets fully removed spans be added again. */
  followSets(captures: CaptureManager, context: CaptureContext): void {
    for (const replicationSet of this.sets.values()) {
      // Removing a departed capture could promote the span's secondary. That is a scheduling decision, so it waits until all captures have
      // reported.
      const mayChange = replicationSet.secondary === null || captures.haveReported;
      for (const capture of [...replicationSet.captures])
        if (mayChange && !captures.members.has(capture)) {
          context.ctx.sometimes(
            'ticdc.capture-gone-during-move',
            replicationSet.primary !== null && replicationSet.secondary !== null,
          );
          this.carryOut(replicationSet, context, () => replicationSet.captureGone(capture));
        }
      if (replicationSet.failure !== null) this.failure = replicationSet.failure;
      if (replicationSet.removed) this.change(replicationSet, context, () => replicationSet.becomeAddable());
    }
  }

  onReport(capture: CaptureId, table: TableStatus, ddl: DdlManager | null, context: CaptureContext): void {
    const replicationSet = this.sets.get(table.span);
    if (replicationSet === undefined) {
      this.removeIfGone(capture, table, ddl, context);
      return;
    }
    if (capture === (replicationSet.primary ?? replicationSet.secondary)) {
      this.heldBy.set(table.span, table.heldBy);
      if (table.warning === undefined) this.warnings.delete(table.span);
      else this.warnings.set(table.span, ['feed.sink-failed', capture, table.warning]);
    }
    if (table.state === 'Replicating' && !ruleOn(context.env.rules, 'R-REDO-MONOTONE'))
      this.reported.set(table.span, table.resolved);
    if (table.error !== undefined) this.failure = ['feed.sink-failed', capture, table.error];
    this.carryOut(replicationSet, context, () => replicationSet.onReport(capture, table));
  }

  add(placements: readonly Placement[], context: CaptureContext): void {
    for (const { set, to } of placements) this.carryOut(set, context, () => set.add(to));
  }

  move(placements: readonly Placement[], context: CaptureContext): void {
    for (const { set, to } of placements) this.carryOut(set, context, () => set.move(to));
  }

  takeDispatches(): readonly Dispatch[] {
    const { dispatches } = this;
    this.dispatches = [];
    return dispatches;
  }

  /** Returns the newest failure of a span since the last call, or null. */
  takeFailure(): ChangefeedStateReason | null {
    const { failure } = this;
    this.failure = null;
    return failure;
  }

  /** Sets the checkpoint and resolved ts to the minimum over all spans, including those that no capture has (R-CKPT-MIN). */
  advance(ddl: DdlManager | null, context: CaptureContext, syncpoint: Ts = TS_MAX): void {
    const countsAllSpans = ruleOn(context.env.rules, R_CKPT_MIN);
    let checkpoint = ddl?.checkpointMax ?? TS_MAX;
    let resolvedTs = ddl?.coveredTs ?? TS_MAX;
    for (const replicationSet of this.sets.values()) {
      if (!countsAllSpans && replicationSet.state !== 'Replicating') continue;
      checkpoint = minTs(checkpoint, replicationSet.checkpoint);
      resolvedTs = minTs(resolvedTs, replicationSet.resolved);
    }
    if (checkpoint === TS_MAX) return;
    // Spans stop at a syncpoint by themselves. With no spans, the checkpoint would pass the syncpoint, which would then never be written.
    if (this.sets.size === 0) checkpoint = minTs(checkpoint, maxTs(syncpoint, this.checkpointTs));
    this.checkpointTs = checkpoint;
    this.resolvedTs = maxTs(this.resolvedTs, resolvedTs);
  }

  /** Returns the ts up to which every span's rows are in the redo log. */
  logged(ddl: DdlManager | null, { env }: CaptureContext): Ts {
    const countsAllSpans = ruleOn(env.rules, 'R-REDO-ALL-SPANS');
    // The rows of a table that has no span yet are not being logged, so stop at the DDL job that creates the table (R-REDO-DDL).
    let loggedTs = (ruleOn(env.rules, 'R-REDO-DDL') ? ddl?.coveredTs : ddl?.resolvedTs) ?? TS_MAX;
    for (const [span, set] of this.sets)
      if (countsAllSpans || set.state === 'Replicating')
        loggedTs = minTs(loggedTs, this.reported.get(span) ?? set.resolved);
    return loggedTs === TS_MAX ? this.resolvedTs : loggedTs;
  }

  rows(): ChangefeedRow['spans'] {
    return this.spans.map((span) => {
      const replicationSet = this.sets.get(span.id);
      const table = this.tables.find(({ id }) => id === span.table);
      return {
        span: span.id,
        startWords: span.startKey === '' ? '−∞' : span.startKey,
        endWords: span.endKey === '' ? '+∞' : span.endKey,
        state: replicationSet?.state ?? 'Absent',
        primary: replicationSet?.primary ?? null,
        secondary: replicationSet?.secondary ?? null,
        checkpointTs: replicationSet?.checkpoint ?? this.checkpointTs,
        ...(table === undefined ? {} : { table: { id: table.id, name: table.name } }),
      };
    });
  }

  clone(): ReplicationManager {
    const copy = new ReplicationManager(this.spec, this.spans, this.checkpointTs, this.resolvedTs);
    copy.tables = this.tables;
    for (const [span, set] of this.sets) copy.sets.set(span, set.clone());
    copy.heldBy = new Map(this.heldBy);
    copy.warnings = new Map(this.warnings);
    copy.reported = new Map(this.reported);
    copy.dispatches = this.dispatches.slice();
    copy.failure = this.failure;
    return copy;
  }

  private newSet(span: Span, context: CaptureContext): ReplicationSet {
    const wait = ruleOn(context.env.rules, R_WAIT_UNDETERMINED);
    return new ReplicationSet(span, this.checkpointTs, this.resolvedTs, wait);
  }

  /** Tells a capture to stop the span of a dropped or truncated table, each time that the capture reports it. */
  private removeIfGone(
    to: CaptureId,
    { span: id, table, state }: TableStatus,
    ddl: DdlManager | null,
    context: CaptureContext,
  ): void {
    if (table === undefined || state === 'Stopped' || ddl?.isGone(table) !== true) return;
    const span = spansOfTable(table, this.spec).find((each) => each.id === id);
    if (span !== undefined)
      this.carryOut(this.newSet(span, context), context, () => [{ to, action: 'remove', secondary: false }]);
  }

  /** Changes a replication set by calling `act`, and queues the resulting requests to add or remove the span on captures. */
  private carryOut(set: ReplicationSet, context: CaptureContext, act: () => readonly Order[]): void {
    for (const order of this.change(set, context, act)) {
      // With the rule R-REDISPATCH-FROM-CKPT off, the span starts at its resolved ts, which loses rows that a dead capture received but did
      // not write.
      const checkpoint = ruleOn(context.env.rules, R_REDISPATCH_FROM_CKPT) ? set.checkpoint : set.resolved;
      this.dispatches.push({ ...order, span: set.span, checkpoint });
    }
  }

  /** Changes a replication set, and traces its new state. */
  private change(
    set: ReplicationSet,
    context: CaptureContext,
    act: () => readonly Order[],
  ): readonly Order[] {
    const { state: from, primary, secondary } = set;
    const orders = act();
    if (set.state !== from || set.primary !== primary || set.secondary !== secondary) {
      // The span has moved, so the reasons that its previous capture reported no longer apply.
      if ((set.primary ?? set.secondary) !== (primary ?? secondary)) this.heldBy.delete(set.span.id);
      context.ctx.trace({
        kind: 'span.state-changed',
        changefeed: this.spec.id,
        span: set.span.id,
        from,
        to: set.state,
        primary: set.primary,
        secondary: set.secondary,
      });
    }
    return orders;
  }
}
