import { isDdlSubscriptionId } from '../../model/catalogue.ts';
import type { ActionKind } from '../../model/command.ts';
import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import { decodeRawKey } from '../../model/key.ts';
import { isRecordKey } from '../../model/record-key.ts';
import { coveringRange, rangesOverlap } from '../../model/region.ts';
import type { KeyRange } from '../../model/region.ts';
import { DEFAULT_SINK, parseSinkUri, canFeedMaterializedViews } from '../../model/sink-uri.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { CausingCommand } from '../../model/verdict.ts';
import type { PlannedChangefeed } from './shared-state.ts';
import type { ReplicatedTables } from './replicated-tables.ts';

/** A command that makes a changefeed skip changes: it moves the checkpoint forward, or starts a changefeed after its predecessor's end. */
interface Skip {
  /** The destination of the changefeed's sink, as {@link sinkTargetOf} names it. */
  readonly target: string;
  readonly cause: CausingCommand;
}

/** A disk that acknowledges writes without keeping them. */
interface LyingDisk {
  readonly fault: string;
  readonly process: ProcessId;
  readonly cause: CausingCommand;
}

/** A changefeed for as long as it writes to one target. */
export interface Writer {
  readonly changefeed: ChangefeedId;
  readonly target: string;
  readonly suitsViews?: boolean;
  /** The command that pointed the changefeed at this sink target; null if the scenario defined the changefeed that way. */
  readonly cause: CausingCommand | null;
  /** The smallest key range that covers all subscriptions of the changefeed; null before the first. */
  readonly range: KeyRange | null;
  readonly checkpoint: Ts;
  /** The checkpoint of the changefeed's first subscription. */
  readonly startTs: Ts;
}

const DEFAULT_SINK_TARGET = sinkTargetOf(DEFAULT_SINK);

/**
 * Tracks the commands of a run that give up a guarantee, so that a later violation can name them as possible causes. Its lists and maps are
 * replaced, never mutated, so that clones share them.
 */
export class ForfeitedGuarantees {
  /** The commands that have forfeited a guarantee so far. A later violation names them as its possible causes. */
  causes: readonly CausingCommand[] = [];
  /** True if an unsafe recovery has begun and not finished: it is under way, has failed, or ended with PD's leader. */
  isRecovering = false;
  /** The command that started the newest unsafe recovery. */
  unsafeRecovery: CausingCommand | null = null;
  /** The newest command of each action kind, keyed both by the kind alone and by the kind with its first argument. */
  private commands: ReadonlyMap<string, CausingCommand> = new Map();
  private writers: ReadonlyMap<ChangefeedId, Writer> = new Map();
  /** Changefeeds that were removed, have finished or were pointed at another target, with the target that they had. */
  private formerWriters: readonly Writer[] = [];
  private skips: readonly Skip[] = [];
  private lyingDisks: readonly LyingDisk[] = [];

  /** `planned` has the changefeeds that the scenario defines. */
  constructor(private readonly planned: readonly PlannedChangefeed[] = []) {}

  /** Tracks operator actions and faults that give up a guarantee. Call with each trace record, before any check sees it. */
  observe(record: TraceRecord, replicated: ReplicatedTables): void {
    const { at, event } = record;
    switch (event.kind) {
      case 'command.applied': {
        const { id, action, says } = event;
        const cause = { at, command: Number(id.slice(1)) - 1, says };
        this.commands = new Map(this.commands).set(action, cause).set(`${action} ${String(says[1])}`, cause);
        return;
      }
      case 'changefeed.writes-to':
        this.onSink(event);
        return;
      case 'cdc.subscribed':
        if (!event.capture.startsWith('tool-') && !isDdlSubscriptionId(event.changefeed))
          this.onSubscribed(event, replicated);
        return;
      case 'changefeed.checkpoint': {
        const writer = this.writers.get(event.changefeed);
        if (writer !== undefined) this.set({ ...writer, checkpoint: event.checkpoint });
        return;
      }
      case 'changefeed.overwritten': {
        const writer = this.writerOf(event.changefeed);
        if (event.checkpoint > writer.checkpoint)
          this.addSkip(writer, this.command('resumeChangefeed', event.changefeed));
        return;
      }
      case 'changefeed.state-changed':
        if (event.state === 'removed' || event.state === 'finished') this.end(event.changefeed);
        return;
      case 'pd.unsafe-recovery':
        this.isRecovering = event.says[0] !== 'recovery.finished';
        if (event.named !== undefined) this.unsafeRecovery = this.command('removeFailedStores');
        this.add(this.unsafeRecovery);
        return;
      case 'fault.began':
        this.onFault(event);
        return;
      case 'fault.healed':
        this.lyingDisks = this.lyingDisks.filter(({ fault }) => fault !== event.id);
        return;
      case 'process.crashed':
        this.add(this.lyingDiskOf(event.process));
        return;
      case 'recovery.began':
        // A recovery without a disaster writes to a target whose changefeed is still running, which gives up that target's consistency.
        if (this.command('disaster') === null) this.add(this.command('recover'));
        return;
      case 'recovery.reversed':
        this.writers = new Map();
        this.formerWriters = [];
    }
  }

  /**
   * Returns the newest command of an action. With `subject`, such as a changefeed, returns the newest one that names it as its first
   * argument.
   */
  command(action: ActionKind, subject?: string | number): CausingCommand | null {
    return this.commands.get(subject === undefined ? action : `${action} ${subject}`) ?? null;
  }

  /** Returns the newest command that skipped changes for the destination of `changefeed`, or by default for the downstream cluster. */
  newestSkip(changefeed?: ChangefeedId): CausingCommand | null {
    const target = changefeed === undefined ? DEFAULT_SINK_TARGET : this.writerOf(changefeed).target;
    return this.skips.findLast((skip) => skip.target === target)?.cause ?? null;
  }

  /** Returns the command that currently makes the process's disk drop acknowledged writes; null if its disk is honest. */
  lyingDiskOf(process: ProcessId): CausingCommand | null {
    return this.lyingDisks.find((disk) => disk.process === process)?.cause ?? null;
  }

  clone(): ForfeitedGuarantees {
    return Object.assign(new ForfeitedGuarantees(), this);
  }

  private onFault({ id: fault, says }: EventOf<'fault.began'>): void {
    const cause = this.command('fault');
    if (says[0] === 'fault.disk-lies' && cause !== null)
      this.lyingDisks = [...this.lyingDisks, { fault, process: says[1], cause }];
  }

  private onSink({ changefeed, sink }: EventOf<'changefeed.writes-to'>): void {
    const target = sinkTargetOf(sink);
    const knownWriter = this.writers.get(changefeed);
    const parsed = parseSinkUri(sink);
    const canFeedViews = parsed.ok && canFeedMaterializedViews(parsed.value);
    if (knownWriter?.target === target) {
      if (knownWriter.suitsViews === true && !canFeedViews)
        this.add(this.command('updateChangefeed', changefeed));
      return;
    }
    this.end(changefeed);
    const cause = this.command(
      knownWriter === undefined ? 'createChangefeed' : 'updateChangefeed',
      changefeed,
    );
    this.set({
      changefeed,
      target,
      suitsViews: canFeedViews,
      cause,
      range: null,
      checkpoint: TS_ZERO,
      startTs: TS_ZERO,
    });
    // A new changefeed that shares a topic with one of the scenario's would emit watermarks for keys that it may not replicate.
    if (this.planned.some((each) => each.sink !== undefined && sinkTargetOf(each.sink) === target))
      this.add(cause);
  }

  private onSubscribed(
    { changefeed, startKey, endKey, checkpointTs }: EventOf<'cdc.subscribed'>,
    replicated: ReplicatedTables,
  ): void {
    // Ignore a subscription that was in flight when its changefeed ended.
    const formerWriter = this.formerWriters.findLast((each) => each.changefeed === changefeed);
    const writer = this.writerOf(changefeed);
    if (!this.writers.has(changefeed) && formerWriter !== undefined && !isNewer(writer, formerWriter)) return;
    const range =
      writer.range === null ? { startKey, endKey } : coveringRange(writer.range, { startKey, endKey });
    // A table filter leaves holes in a changefeed's key range, and a new filter may fill them.
    const isSameRange = writer.range?.startKey === range.startKey && writer.range.endKey === range.endKey;
    if (isSameRange && !replicated.hasFilter(changefeed)) return;
    this.set({ ...writer, range, startTs: writer.range === null ? checkpointTs : writer.startTs });
    const isTable = isRecordKey(decodeRawKey(startKey));
    const sharesTarget = (other: Writer) =>
      other.target === writer.target &&
      other.range !== null &&
      rangesOverlap(other.range, range) &&
      (!isTable || !replicated.areApart(changefeed, other.changefeed));
    for (const other of this.writers.values()) {
      if (other.changefeed !== changefeed && sharesTarget(other))
        this.onSecondWriter(writer, other, replicated);
    }
    const predecessor = this.formerWriters.findLast(sharesTarget);
    if (!isSameRange && predecessor !== undefined && predecessor.checkpoint < checkpointTs)
      this.addSkip(writer, writer.cause);
  }

  private onSecondWriter(writer: Writer, other: Writer, replicated: ReplicatedTables): void {
    const { changefeed } = writer;
    const newerWriter = isNewer(other, writer) ? other : writer;
    const cause =
      newerWriter.cause ??
      (replicated.hasFilter(changefeed) ? this.command('updateChangefeed', changefeed) : null);
    this.add(cause);
  }

  /** Returns the changefeed with its target. A changefeed that has named no sink writes to the downstream cluster. */
  writerOf(changefeed: ChangefeedId): Writer {
    return (
      this.writers.get(changefeed) ?? {
        changefeed,
        target: DEFAULT_SINK_TARGET,
        range: null,
        checkpoint: TS_ZERO,
        startTs: TS_ZERO,
        cause: this.command('createChangefeed', changefeed),
      }
    );
  }

  private set(writer: Writer): void {
    this.writers = new Map(this.writers).set(writer.changefeed, writer);
  }

  private end(changefeed: ChangefeedId): void {
    const writer = this.writers.get(changefeed);
    if (writer === undefined) return;
    this.formerWriters = [...this.formerWriters, writer];
    this.writers = new Map([...this.writers].filter(([id]) => id !== changefeed));
  }

  private addSkip({ target }: Writer, cause: CausingCommand | null): void {
    if (cause === null || this.skips.some((skip) => skip.cause === cause)) return;
    this.skips = [...this.skips, { target, cause }];
    this.add(cause);
  }

  private add(cause: CausingCommand | null): void {
    if (cause !== null && !this.causes.includes(cause)) this.causes = [...this.causes, cause];
  }
}

function isNewer(a: Writer, b: Writer): boolean {
  return (a.cause?.command ?? -1) > (b.cause?.command ?? -1);
}

/** Names the destination of a sink URI, equally for all sinks that write to the same place: `tikv`, `mysql mysql-1`, `kafka kafka-1 bank`. */
export function sinkTargetOf(sink: string): string {
  const parsed = parseSinkUri(sink);
  if (!parsed.ok) return sink;
  const spec = parsed.value;
  if (!('server' in spec)) return spec.kind;
  const server = `${spec.kind} ${spec.server}`;
  if ('topic' in spec) return `${server} ${spec.topic}`;
  return 'root' in spec ? `${server} ${spec.root}` : server;
}
