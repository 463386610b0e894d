import { isDdlSubscriptionId } from '../../model/catalogue.ts';
import type { ActionKind } from '../../model/command.ts';
import type { ChangefeedId, StoreId } from '../../model/ids.ts';
import { decodeRawKey } from '../../model/key.ts';
import { isRecordKey } from '../../model/record-key.ts';
import { coveringRange, rangesOverlap } from '../../model/region.ts';
import type { KeyRange } from '../../model/region.ts';
import { DEFAULT_SINK, parseSinkUri, canFeedMaterializedViews } from '../../model/sink-uri.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { CausingCommand } from '../../model/verdict.ts';
import type { ReplicatedTables } from './replicated-tables.ts';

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

/**
 * The checks whose guarantee an operator gives up, by the kind of action and the prefix of the sink's destination. Later violations of
 * those checks are reported as expected, and do not fail the run.
 */
const FORFEITS: readonly { kind: ForfeitedGuarantee['kind']; target: string; checks: readonly string[] }[] = [
  { kind: 'skip', target: 'kafka', checks: ['stream-content', 'stream-answer'] },
  { kind: 'second-writer', target: 'kafka', checks: ['stream-content', 'stream-answer'] },
  { kind: 'foreign-feed', target: 'kafka', checks: ['stream-content', 'stream-answer'] },
  { kind: 'other-format', target: 'kafka', checks: ['stream-content', 'stream-answer'] },
  // With two changefeeds on the same keys, the one that lags writes old versions over new ones.
  {
    kind: 'second-writer',
    target: 'tikv',
    checks: ['point-in-time', 'redo-coverage', 'checkpoint-soundness', 'sink-order', 'downstream-equality'],
  },
];

/**
 * The checks that stay in force after an unsafe recovery has lost log entries. The checks of Raft and Regions judge the surviving history,
 * and the others do not depend on what was written.
 */
const OUTLIVE_LOST_HISTORY: readonly string[] = [
  ...[
    'election-safety',
    'log-matching',
    'log-kept',
    'leader-completeness',
    'state-machine-safety',
    'commit-order',
  ],
  ...[
    'leader-calm',
    'lease-disjoint',
    'range-partition',
    'epoch-arithmetic',
    'split-keys',
    'merge-completeness',
  ],
  ...[
    'merge-rollback',
    'tso-monotonic',
    'tso-window',
    'tso-single-issuer',
    'provider-order',
    'write-availability',
  ],
  ...[
    'stamped-under-leadership',
    'key-guard',
    'resolved-ts-quorum',
    'sink-memory',
    'single-writer',
    'owner-writes',
  ],
  ...['gc-safe-point', 'store-id', 'no-loop', 'not-drained', 'replicas-differ'],
];

/** A changefeed for as long as it writes to one target. */
interface Writer {
  readonly changefeed: ChangefeedId;
  readonly target: string;
  readonly suitsViews?: boolean;
  /** The command that pointed the changefeed at this sink target; null if the scenario defined the changefeed that way. */
  readonly cause: CausingCommand | null;
  /** The smallest key range that covers all subscriptions of the changefeed; null before the first. */
  readonly range: KeyRange | null;
  readonly checkpoint: Ts;
}

const DOWNSTREAM = sinkTargetOf(DEFAULT_SINK);

/** Tracks the operator actions of a run that forfeit a guarantee. Its lists and maps are replaced, never mutated, so that clones share them. */
export class ForfeitedGuarantees {
  all: readonly ForfeitedGuarantee[] = [];
  /** True if an unsafe recovery has begun and not finished: it is under way, has failed, or ended with PD's leader. */
  isRecovering = false;
  /** The newest command of each action kind, keyed both by the kind alone and by the kind with its first argument. */
  private commands: ReadonlyMap<string, CausingCommand> = new Map();
  private lying: readonly {
    readonly id: string;
    readonly process: string;
    readonly cause: CausingCommand | null;
  }[] = [];
  /** The command that made a disk acknowledge writes falsely, once a crash has lost those writes. Every guarantee assumes honest disks. */
  private forgetful: CausingCommand | null = null;
  private writers: ReadonlyMap<ChangefeedId, Writer> = new Map();
  /** Changefeeds that were removed, have finished or were pointed at another target, with the target that they had. */
  private former: readonly Writer[] = [];
  private failed: readonly StoreId[] = [];
  /**
   * The command that started the newest unsafe recovery. `lostHistory` is the first unsafe recovery that lost log entries, and `splitBrain`
   * the first whose removed stores kept running.
   */
  private recovery: CausingCommand | null = null;
  private lostHistory: CausingCommand | null = null;
  private splitBrain: CausingCommand | null = null;

  /** `planned` has the sink URIs of the changefeeds that the scenario defines. */
  constructor(private readonly planned: readonly string[] = []) {}

  /** Tracks operator actions and faults that give up a guarantee. Call with each trace record, before any check sees it. */
  observe({ at, event }: TraceRecord, owed: ReplicatedTables): void {
    switch (event.kind) {
      case 'command.applied': {
        const { id, action, says } = event;
        const cause = { at, command: Number(id.slice(1)) - 1, says };
        this.commands = new Map(this.commands).set(action, cause).set(`${action} ${String(says[1])}`, cause);
        return;
      }
      case 'fault.began':
        if (event.says[0] === 'fault.disk-lies')
          this.lying = [
            ...this.lying,
            { id: event.id, process: event.says[1], cause: this.command('fault') },
          ];
        return;
      case 'fault.healed':
        this.lying = this.lying.filter(({ id }) => id !== event.id);
        return;
      case 'process.crashed':
        this.forgetful ??= this.lying.find(({ process }) => process === event.process)?.cause ?? null;
        return;
      case 'changefeed.writes-to':
        this.onSink(event);
        return;
      case 'cdc.subscribed':
        if (!event.capture.startsWith('tool-') && !isDdlSubscriptionId(event.changefeed))
          this.onSubscribed(event, owed);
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
        if (event.named === undefined) return;
        this.failed = [...this.failed, ...event.named];
        this.recovery = this.command('removeFailedStores');
        return;
      case 'raft.committed':
      case 'raft.lease-read':
        if (this.recovery !== null && this.failed.includes(event.store)) this.splitBrain ??= this.recovery;
        return;
      case 'recovery.reversed':
        this.writers = new Map();
        this.former = [];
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
    const target = changefeed === undefined ? DOWNSTREAM : this.writerOf(changefeed).target;
    return this.all.findLast((choice) => choice.kind === kind && choice.target === target) ?? null;
  }

  /** Records that the current unsafe recovery has lost applied entries, and returns that recovery's command. */
  giveUpHistory(): CausingCommand | null {
    this.lostHistory ??= this.recovery;
    return this.recovery;
  }

  /** Returns the command that forfeited the guarantee of a check, or null if the guarantee still holds. */
  forfeiting(check: string): CausingCommand | null {
    if (this.splitBrain !== null) return this.splitBrain;
    if (this.lostHistory !== null && !OUTLIVE_LOST_HISTORY.includes(check)) return this.lostHistory;
    const forfeits = (choice: ForfeitedGuarantee) =>
      FORFEITS.some(
        ({ kind, target, checks }) =>
          kind === choice.kind && choice.target.startsWith(target) && checks.includes(check),
      );
    return this.all.find(forfeits)?.cause ?? this.forgetful;
  }

  clone(): ForfeitedGuarantees {
    return Object.assign(new ForfeitedGuarantees(), this);
  }

  private onSink({ changefeed, sink }: EventOf<'changefeed.writes-to'>): void {
    const target = sinkTargetOf(sink);
    const known = this.writers.get(changefeed);
    const parsed = parseSinkUri(sink);
    const suits = parsed.ok && canFeedMaterializedViews(parsed.value);
    if (known?.target === target) {
      if (known.suitsViews === true && !suits)
        this.add('other-format', known, this.command('updateChangefeed', changefeed));
      return;
    }
    this.end(changefeed);
    const cause = this.command(known === undefined ? 'createChangefeed' : 'updateChangefeed', changefeed);
    this.set({ changefeed, target, suitsViews: suits, cause, range: null, checkpoint: TS_ZERO });
    if (this.planned.some((each) => sinkTargetOf(each) === target))
      this.add('foreign-feed', this.writerOf(changefeed), cause);
  }

  private onSubscribed(
    { changefeed, startKey, endKey, checkpointTs }: EventOf<'cdc.subscribed'>,
    owed: ReplicatedTables,
  ): void {
    // Ignore a subscription that was in flight when its changefeed ended.
    const ended = this.former.findLast((each) => each.changefeed === changefeed);
    const writer = this.writerOf(changefeed);
    if (!this.writers.has(changefeed) && ended !== undefined && !isNewer(writer, ended)) return;
    const range =
      writer.range === null ? { startKey, endKey } : coveringRange(writer.range, { startKey, endKey });
    // A table filter leaves holes in a changefeed's key range, and a new filter may fill them.
    const isKnown = writer.range?.startKey === range.startKey && writer.range.endKey === range.endKey;
    if (isKnown && !owed.hasFilter(changefeed)) return;
    this.set({ ...writer, range });
    const isTable = isRecordKey(decodeRawKey(startKey));
    const shares = (other: Writer) =>
      other.target === writer.target &&
      other.range !== null &&
      rangesOverlap(other.range, range) &&
      (!isTable || !owed.areApart(changefeed, other.changefeed));
    for (const other of this.writers.values()) {
      if (other.changefeed === changefeed || !shares(other)) continue;
      const second = isNewer(other, writer) ? other : writer;
      this.add(
        'second-writer',
        second,
        second.cause ?? (owed.hasFilter(changefeed) ? this.command('updateChangefeed', changefeed) : null),
      );
    }
    const predecessor = this.former.findLast(shares);
    if (!isKnown && predecessor !== undefined && predecessor.checkpoint < checkpointTs)
      this.add('skip', writer, writer.cause);
  }

  /** Returns the changefeed with its target. A changefeed that has named no sink writes to the downstream cluster. */
  private writerOf(changefeed: ChangefeedId): Writer {
    return (
      this.writers.get(changefeed) ?? {
        ...{ changefeed, target: DOWNSTREAM, range: null, checkpoint: TS_ZERO },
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
    this.former = [...this.former, writer];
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
