import { isDdlSubscriptionId } from '../../model/catalogue.ts';
import type { ActionKind } from '../../model/command.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { decodeRawKey, encodeRawKey } from '../../model/key.ts';
import { isRecordKey } from '../../model/record-key.ts';
import { coveringRange, rangesOverlap, intersectKeyRanges, rangeContains } from '../../model/region.ts';
import type { KeyRange } from '../../model/region.ts';
import { DEFAULT_SINK, parseSinkUri, canFeedMaterializedViews } from '../../model/sink-uri.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { CausingCommand } from '../../model/verdict.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import type { Violation } from '../check.ts';
import type { RegionStateTable } from './region-state-table.ts';
import type { PlannedChangefeed } from './shared-state.ts';
import type { ReplicatedTables } from './replicated-tables.ts';
import { LostHistory } from './lost-history.ts';
import { violatedKey } from './violated-key.ts';

/**
 * Something an operator did that the real system allows and that forfeits a guarantee.
 *
 * - `skip`: a changefeed leaves changes out. Its checkpoint was moved forward, or it starts later than its predecessor ended.
 * - `second-writer`: a changefeed writes keys to a target to which another one writes them too.
 * - `foreign-feed`: a changefeed is pointed at the target of one of the document's changefeeds. In a topic its watermarks then cover keys
 * that it may not replicate.
 * - `other-format`: a changefeed that views can read is updated to a protocol that they cannot.
 */
export interface ForfeitedGuarantee {
  readonly kind: 'skip' | 'second-writer' | 'foreign-feed' | 'other-format';
  readonly changefeed: ChangefeedId;
  /** The destination of the changefeed's sink, as {@link sinkTargetOf} names it. */
  readonly target: string;
  readonly cause: CausingCommand;
}

/** The keys that two changefeeds both write to the downstream cluster. */
interface SharedKeys {
  readonly pair: string;
  readonly range: KeyRange;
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

/** Tracks the operator actions of a run that forfeit a guarantee. Its lists and maps are replaced, never mutated, so that clones share them. */
export class ForfeitedGuarantees {
  all: readonly ForfeitedGuarantee[] = [];
  /** True if an unsafe recovery has begun and not finished: it is under way, has failed, or ended with PD's leader. */
  isRecovering = false;
  /** The newest command of each action kind, keyed both by the kind alone and by the kind with its first argument. */
  private commands: ReadonlyMap<string, CausingCommand> = new Map();
  private writers: ReadonlyMap<ChangefeedId, Writer> = new Map();
  /** Changefeeds that were removed, have finished or were pointed at another target, with the target that they had. */
  private formerWriters: readonly Writer[] = [];
  private shared: readonly SharedKeys[] = [];
  readonly history: LostHistory;

  /** `planned` has the changefeeds that the scenario defines. */
  constructor(
    rows: RegionStateTable,
    private readonly planned: readonly PlannedChangefeed[] = [],
  ) {
    this.history = new LostHistory(rows);
  }

  /** Tracks operator actions and faults that give up a guarantee. Call with each trace record, before any check sees it. */
  observe(record: TraceRecord, replicated: ReplicatedTables): void {
    const { at, event } = record;
    this.history.observe(record, this);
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
          this.add('skip', writer, this.command('resumeChangefeed', event.changefeed));
        return;
      }
      case 'changefeed.state-changed':
        if (event.state === 'removed' || event.state === 'finished') this.end(event.changefeed);
        return;
      case 'pd.unsafe-recovery':
        this.isRecovering = event.says[0] !== 'recovery.finished';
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

  /**
   * Returns the newest operator action of this kind that gave up a guarantee for the destination of `changefeed`. Without `changefeed`, the
   * destination is the downstream cluster.
   */
  newest(kind: ForfeitedGuarantee['kind'], changefeed?: ChangefeedId): ForfeitedGuarantee | null {
    const target = changefeed === undefined ? DEFAULT_SINK_TARGET : this.writerOf(changefeed).target;
    return this.all.findLast((choice) => choice.kind === kind && choice.target === target) ?? null;
  }

  /** Returns the command after which two changefeeds write this key to the downstream cluster; null if none did. */
  secondWriterOf(key: string): CausingCommand | null {
    return this.shared.find(({ range }) => rangeContains(range, encodeRawKey(key)))?.cause ?? null;
  }

  /** Returns the command that can have caused a violation by giving its guarantee up; null if there is none. */
  forfeiting({ check, says, region, store }: Violation): CausingCommand | null {
    const subject = { check, region, store, key: violatedKey(says), names: says };
    return this.ofViews(says) ?? this.history.causeOf(subject);
  }

  /**
   * Splits the keys that a check found wrong by the command that can have caused that, so that an excused key never stands for the others.
   * `ownCause` is what the check itself knows of a key, and `names` has the server that the check read.
   */
  splitByCause<Wrong extends { readonly key: string }>(
    check: string,
    wrong: readonly Wrong[],
    ownCause: (each: Wrong) => CausingCommand | null = () => null,
    names: readonly string[] = [],
  ): { readonly cause: CausingCommand | null; readonly wrong: readonly [Wrong, ...Wrong[]] }[] {
    const groups = new Map<CausingCommand | null, [Wrong, ...Wrong[]]>();
    for (const each of wrong) {
      const cause =
        ownCause(each) ?? this.history.causeOf({ check, region: 0, store: 0, key: each.key, names });
      const group = groups.get(cause);
      if (group === undefined) groups.set(cause, [each]);
      else group.push(each);
    }
    return [...groups].map(([cause, group]) => ({ cause, wrong: group }));
  }

  clone(rows: RegionStateTable): ForfeitedGuarantees {
    return Object.assign(new ForfeitedGuarantees(rows), this, { history: this.history.clone(rows) });
  }

  /** Returns the command that spoiled the topic of a streaming cluster whose rows are wrong. */
  private ofViews([id, stream]: ViolationStatement): CausingCommand | null {
    if (id !== 'stream-content.differs' && id !== 'stream-answer.differs') return null;
    const sink = this.planned.find(({ streams }) => streams?.some((each) => each === stream))?.sink;
    return this.all.find(({ target }) => target === sinkTargetOf(sink ?? ''))?.cause ?? null;
  }

  private onSink({ changefeed, sink }: EventOf<'changefeed.writes-to'>): void {
    const target = sinkTargetOf(sink);
    const knownWriter = this.writers.get(changefeed);
    const parsed = parseSinkUri(sink);
    const canFeedViews = parsed.ok && canFeedMaterializedViews(parsed.value);
    if (knownWriter?.target === target) {
      if (knownWriter.suitsViews === true && !canFeedViews)
        this.add('other-format', knownWriter, this.command('updateChangefeed', changefeed));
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
    if (this.planned.some((each) => each.sink !== undefined && sinkTargetOf(each.sink) === target))
      this.add('foreign-feed', this.writerOf(changefeed), cause);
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
        this.onSecondWriter({ ...writer, range }, other, replicated);
    }
    const predecessor = this.formerWriters.findLast(sharesTarget);
    if (!isSameRange && predecessor !== undefined && predecessor.checkpoint < checkpointTs)
      this.add('skip', writer, writer.cause);
  }

  private onSecondWriter(writer: Writer, other: Writer, replicated: ReplicatedTables): void {
    const { changefeed, range, target } = writer;
    const newerWriter = isNewer(other, writer) ? other : writer;
    const cause =
      newerWriter.cause ??
      (replicated.hasFilter(changefeed) ? this.command('updateChangefeed', changefeed) : null);
    this.add('second-writer', newerWriter, cause);
    const overlap = range && other.range && intersectKeyRanges(other.range, range);
    if (cause === null || overlap === null || target !== DEFAULT_SINK_TARGET) return;
    const pairKey = [cause.command, ...[changefeed, other.changefeed].sort()].join();
    this.shared = [
      ...this.shared.filter((each) => each.pair !== pairKey),
      { pair: pairKey, range: overlap, cause },
    ];
  }

  /** Returns the changefeed with its target. A changefeed that has named no sink writes to the downstream cluster. */
  writerOf(changefeed: ChangefeedId): Writer {
    return (
      this.writers.get(changefeed) ?? {
        ...{ changefeed, target: DEFAULT_SINK_TARGET, range: null, checkpoint: TS_ZERO, startTs: TS_ZERO },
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

  private add(
    kind: ForfeitedGuarantee['kind'],
    { changefeed, target }: Writer,
    cause: CausingCommand | null,
  ): void {
    if (cause === null || this.all.some((each) => each.kind === kind && each.cause === cause)) return;
    this.all = [...this.all, { kind, changefeed, target, cause }];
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
