import { unreachable } from '../../base/assert.ts';
import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import { DEFAULT_SINK } from '../../model/sink-uri.ts';
import { TS_MAX } from '../../model/ts.ts';
import type { Message } from '../../sim/actor.ts';
import type { ScanRegionsResponse } from '../pd/msg.ts';
import { pdTimeoutUs } from '../tikv-client/pd-link.ts';
import type { CdcEventBatch, CdcResolved } from '../tikv/msg.ts';
import { Agent } from './agent.ts';
import type { JobPuller } from './ddl/job-puller.ts';
import { infoKey, isRunning } from './keys.ts';
import { setTimer, type CaptureTimer, type CaptureContext } from './capture-context.ts';
import type { Subscription } from './subscription.ts';
import { LockResolver } from './lock-resolver.ts';
import type { Mirror } from './mirror.ts';
import type { AgentToOwner, OwnerToAgent } from './msg.ts';
import type { Table } from './table.ts';
import type { CaptureWaits } from './waits.ts';

/** A component that subscribes to Regions: a table pipeline or the DDL job puller. */
type Puller = Table | JobPuller;

/** The most ticks over which the event rate is averaged. Fewer are used if they would last longer than one second. */
const RATE_TICKS_MAX = 50;

/** A timer that the processor handles, as opposed to the session or the owner. */
export type WorkTimer = CaptureTimer & {
  readonly kind:
    | 'ticdc.sorter-flush'
    | 'ticdc.sink-tick'
    | 'ticdc.kv-retry'
    | 'ticdc.sink'
    | 'ticdc.resolve-locks'
    | 'ticdc.lock-resolver';
};

/**
 * The replication work of one capture incarnation: an agent with its tables for each running changefeed, and a shared lock resolver.
 *
 *   stores ──rows, resolved ts──> table by request id ──> its sink ──> target
 *      └── lock resolver <── resolved ts that stand still
 */
export class Processor {
  /** Maps each CDC request id to the key of its table pipeline. */
  readonly router = new Map<number, string>();
  /** Rows received in each of the last ticks. */
  rowsPerTick: readonly number[] = [];
  private agents = new Map<ChangefeedId, Agent>();
  private resolver = new LockResolver();

  *tables(): Iterable<Table> {
    for (const agent of this.agents.values()) yield* agent.tables;
  }

  /** Returns the changefeed's DDL job puller. Null until this processor runs the changefeed, and in a scenario without tables. */
  jobsOf(changefeed: ChangefeedId): JobPuller | null {
    return this.agents.get(changefeed)?.jobs ?? null;
  }

  runs(changefeed: ChangefeedId): boolean {
    return this.agents.has(changefeed);
  }

  waits(changefeed: ChangefeedId): Pick<CaptureWaits, 'spans' | 'jobs' | 'redo' | 'connection'> {
    const agent = this.agents.get(changefeed);
    return {
      spans: [...(agent?.tables ?? [])].map(({ waits }) => waits),
      jobs: agent?.jobs?.client.awaited ?? [],
      redo: agent?.redo?.awaited ?? [],
      connection: agent?.connection?.awaited ?? [],
    };
  }

  start(context: CaptureContext): void {
    const { ticdc } = context.env.config;
    setTimer(context, ticdc.sorterFlushUs, 'ticdc.sorter-flush');
    setTimer(context, ticdc.sinkTickUs, 'ticdc.sink-tick');
    this.resolver.start(context);
  }

  /** Starts and stops agents to match the changefeeds in etcd, then ticks each agent and yields its responses. */
  *tick(
    mirror: Mirror,
    context: CaptureContext,
  ): Iterable<{ readonly to: ProcessId; readonly messages: readonly AgentToOwner[] }> {
    this.followChangefeeds(mirror, context);
    for (const agent of this.agents.values()) yield agent.tick(context);
    const { config } = context.env;
    let rows = 0;
    for (const table of this.tables()) rows += table.takeRowsIn();
    for (const { client } of this.pullers()) client.checkTimeouts(pdTimeoutUs(config.client), context);
    const ticks = Math.floor(1_000_000 / config.ticdc.processorTickUs);
    this.rowsPerTick = [...this.rowsPerTick, rows].slice(-Math.max(1, Math.min(RATE_TICKS_MAX, ticks)));
  }

  onOrder(from: ProcessId, message: OwnerToAgent): void {
    this.agents.get(message.changefeed)?.receive(from, message);
  }

  timer({ kind, table, id, due = {} }: WorkTimer, context: CaptureContext): void {
    const { ticdc } = context.env.config;
    switch (kind) {
      case 'ticdc.sorter-flush':
        setTimer(context, ticdc.sorterFlushUs, kind);
        for (const agent of this.agents.values()) agent.flushSorters(context);
        return;
      case 'ticdc.sink-tick':
        setTimer(context, ticdc.sinkTickUs, kind);
        for (const each of this.tables()) each.sinkTick(context);
        return;
      case 'ticdc.kv-retry':
        this.pullerByKey(table)?.client.onRetry(id, context);
        return;
      case 'ticdc.sink':
        this.agentOf(table)?.tableByKey(table)?.onSinkTimer(due, context);
        return;
      case 'ticdc.lock-resolver':
        this.resolver.timer(due, this.subscriptions(), context);
        return;
      case 'ticdc.resolve-locks':
        this.resolver.tick(this.subscriptions(), context);
        return;
      default:
        unreachable(kind);
    }
  }

  /* ---- stores and PD ------------------------------------------------------------------------------------------ */

  /** True if the changefeed can accept more events. Always true for one that does not run here, because its events are dropped. */
  hasRoom(changefeed: ChangefeedId, context: CaptureContext): boolean {
    return this.agents.get(changefeed)?.hasRoom(context) ?? true;
  }

  onEvents(message: CdcEventBatch, context: CaptureContext): void {
    this.pullerByKey(this.router.get(message.requestId))?.onEvents(message, context);
  }

  onResolved(message: CdcResolved, context: CaptureContext): void {
    const touchedPullers = new Set<Puller>();
    let key: string | undefined;
    let table: Puller | null = null;
    for (const requestId of message.requestIds) {
      const owner = this.router.get(requestId);
      if (owner === undefined) continue;
      if (owner !== key) table = this.pullerByKey(owner);
      key = owner;
      if (table === null) continue;
      table.onResolved(requestId, message.ts, context);
      touchedPullers.add(table);
    }
    for (const each of touchedPullers) each.publish(context);
  }

  /** Passes a server's response to the redo writer, lock resolver or table sink that made the request. */
  receive(from: ProcessId, message: Message, context: CaptureContext): void {
    for (const { redo, connection } of this.agents.values())
      if (redo?.receive(from, message, context) === true || connection?.takes(from, message) === true) return;
    if (this.resolver.receive(from, message, this.subscriptions(), context)) return;
    for (const table of this.tables()) if (table.receive(from, message, context)) return;
  }

  onScanRegions(from: ProcessId, message: ScanRegionsResponse, context: CaptureContext): void {
    for (const { client } of this.pullers()) if (client.onScanRegions(message, context)) return;
    this.receive(from, message, context);
  }

  onDisconnected(peer: ProcessId, context: CaptureContext): void {
    for (const { redo, connection } of this.agents.values()) {
      redo?.disconnected(peer, context);
      connection?.disconnected(peer, context);
    }
    for (const table of this.tables()) table.onDisconnected(peer, context);
    for (const { jobs } of this.agents.values()) jobs?.client.onDisconnected(peer, context);
    this.resolver.disconnected(peer, this.subscriptions(), context);
  }

  /** Resends all unanswered Region scans after a switch to another member of the upstream PD. */
  onPdChanged(context: CaptureContext): void {
    for (const { client } of this.pullers()) client.onPdChanged(context);
  }

  /** Drops the work of all agents at once, without waiting for writes in flight. */
  abandon(context: CaptureContext): void {
    for (const agent of this.agents.values()) agent.abandon(context);
  }

  clone(): Processor {
    const copy = new Processor();
    for (const [request, table] of this.router) copy.router.set(request, table);
    copy.rowsPerTick = this.rowsPerTick;
    for (const [id, agent] of this.agents) copy.agents.set(id, agent.clone());
    copy.resolver = this.resolver.clone();
    return copy;
  }

  /** Keeps one agent for each running changefeed. When the epoch changes, the old agent is dropped with all its tables. */
  private followChangefeeds(mirror: Mirror, context: CaptureContext): void {
    for (const [id, agent] of [...this.agents]) {
      if (mirror.has(infoKey(id))) continue;
      agent.abandon(context);
      this.agents.delete(id);
    }
    for (const {
      id,
      sink = DEFAULT_SINK,
      targetTs = TS_MAX,
      redo,
      bdrMode,
      filter,
    } of mirror.changefeeds()) {
      const status = mirror.status(id)?.status;
      if (status === undefined) continue;
      const agent = this.agents.get(id);
      if (agent !== undefined && (agent.changefeedEpoch !== status.epoch || !isRunning(status.state))) {
        agent.abandon(context);
        this.agents.delete(id);
      }
      const sinkOptions = { sink, targetTs, bdrMode, filter, ...(redo === undefined ? {} : { redo }) };
      if (isRunning(status.state) && !this.agents.has(id))
        this.agents.set(id, new Agent(id, status.epoch, sinkOptions, context));
    }
  }

  private *pullers(): Iterable<Puller> {
    for (const { tables, jobs } of this.agents.values()) {
      yield* tables;
      if (jobs !== null) yield jobs;
    }
  }

  private *subscriptions(): Iterable<Subscription> {
    for (const { client } of this.pullers()) yield* client.subscriptions;
  }

  /** Returns the agent for a pipeline key, which starts with the changefeed's id. */
  private agentOf(key: string): Agent | undefined {
    return this.agents.get(key.slice(0, key.indexOf('/')));
  }

  private pullerByKey(key = ''): Puller | null {
    const agent = this.agentOf(key);
    return agent?.jobs?.key === key ? agent.jobs : (agent?.tableByKey(key) ?? null);
  }
}
