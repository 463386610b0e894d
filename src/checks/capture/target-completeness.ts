import type { ChangefeedId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { isRowKey, tableOfKey } from '../../model/record-key.ts';
import { coveringRange, rangeContains } from '../../model/region.ts';
import type { KeyRange } from '../../model/region.ts';
import { parseSinkUri, takesRawKeys } from '../../model/sink-uri.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import { minTs } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { CausingCommand, Caveat } from '../../model/verdict.ts';
import { firstKeysSorted, formatFirstKeys } from '../../model/verdict.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { ForfeitedGuarantees } from '../shared/forfeited-guarantees.ts';
import { sinkTargetOf } from '../shared/forfeited-guarantees.ts';
import { CopyOnWriteNumbers } from '../shared/copy-on-write.ts';
import type { KeyIdTable } from '../shared/key-table.ts';
import { KeyStatusTally } from '../shared/key-tally.ts';
import type { ReplicatedTables } from '../shared/replicated-tables.ts';
import type {
  TargetBacklog,
  CheckInfo,
  CheckSpec,
  KeyComparison,
  CheckedRecord,
  ReportViolation,
  TargetComparison,
} from '../check.ts';
import { CheckBase, keyComparisonOf } from '../check.ts';
import type { AppliedWriteTracker, WriteProposal } from '../shared/applied-writes.ts';

const INFO = {
  id: 'target-completeness',
  title: 'Queues, files and databases get every change',
  words:
    'When a changefeed publishes a checkpoint, every change up to it has reached its queue, object storage or SQL database, or was handed to its blackhole. If an incremental scan skipped a change and sent a later version of the same key, that version is accepted instead.',
  source: 'tiflow: cdc/owner/ddl_sink.go (EmitCheckpointTs)',
  noticeable: true,
  only: 'changefeeds that write to a queue, to object storage, to a SQL database or to a blackhole',
  kinds: [
    'changefeed.writes-to',
    'changefeed.overwritten',
    'changefeed.state-changed',
    'cdc.subscribed',
    'cdc.sent',
    'queue.appended',
    'storage.put',
    'sql.committed',
    'sink.discarded',
    'changefeed.checkpoint',
  ],
} as const satisfies CheckInfo;

type Status = 'equal' | 'missing' | 'stale' | 'extra';

interface Skipped {
  readonly cause: CausingCommand;
  readonly changes: number;
  readonly keys: ReadonlySet<string>;
  readonly named: readonly string[];
}

/** The changes that one changefeed must deliver to its target, and those that have arrived. */
class ExpectedChanges {
  /** By key, the timestamp of the version that a reader of the target finds: the newest, or in a database the one that was written last. */
  shown = new CopyOnWriteNumbers();
  /** The upstream changes that the checkpoint has not passed yet, in the order in which they took effect. */
  expected: { readonly key: string; readonly ts: Ts }[] = [];
  /** By key, the timestamps of the changes that have reached the target. Those that the checkpoint has passed are dropped. */
  there = new Map<string, readonly Ts[]>();
  /** By key, the newest version that an incremental scan sent. Older versions no longer have to be delivered. */
  scanned = new Map<string, Ts>();
  /**
   * For each key, the oldest version that was never delivered although the checkpoint has passed it, because an incremental scan sent a
   * newer one. Removed when a version of the key arrives.
   */
  overtaken = new Map<string, Ts>();
  range: KeyRange | null = null;
  startTs: Ts | null = null;
  /** True once an operator has set the start ts, which older subscriptions then do not lower. */
  overwritten = false;
  /** The start ts that this changefeed, or an earlier one, had before an operator moved it forward and so skipped changes. */
  firstStartTs: Ts | null = null;
  /** The changes that the changefeed did not deliver because an operator made it skip them. */
  skipped: Skipped | null = null;
  readonly tally: KeyStatusTally<Status>;

  constructor(
    readonly sink: string,
    readonly tablesOnly: boolean,
    private readonly keys: KeyIdTable,
  ) {
    this.tally = new KeyStatusTally(keys);
  }

  clone(): ExpectedChanges {
    const copy = new ExpectedChanges(this.sink, this.tablesOnly, this.keys);
    copy.shown = this.shown.clone();
    copy.expected = this.expected.slice();
    copy.there = new Map(this.there);
    copy.scanned = new Map(this.scanned);
    copy.overtaken = new Map(this.overtaken);
    copy.range = this.range;
    copy.overwritten = this.overwritten;
    copy.startTs = this.startTs;
    copy.firstStartTs = this.firstStartTs;
    copy.skipped = this.skipped;
    return copy;
  }
}

class TargetCompleteness extends CheckBase {
  private expectedChanges = new Map<ChangefeedId, ExpectedChanges>();
  /**
   * By target, what a changefeed had not delivered when it was removed or pointed elsewhere. A successor that starts later skips those
   * changes.
   */
  private undeliveredByTarget = new Map<string, ExpectedChanges>();
  /** By request id, the changefeeds that subscribed with it. Each capture numbers its own requests. */
  private changefeeds = new Map<number, readonly ChangefeedId[]>();
  private readonly writes: AppliedWriteTracker;
  private readonly replicated: ReplicatedTables;
  private readonly keys: KeyIdTable;
  private readonly forfeited: ForfeitedGuarantees;
  /** By key, the timestamp of its newest upstream version; negated if that version is a delete. */
  private newest = new CopyOnWriteNumbers();
  /** The rows that exist upstream, by table. */
  private readonly rows: KeyStatusTally<number>;

  constructor({ keys, writes, forfeited, replicated }: SharedCheckState) {
    super(INFO, writes);
    this.keys = keys;
    this.writes = writes;
    this.replicated = replicated;
    this.forfeited = forfeited;
    this.rows = new KeyStatusTally(keys);
  }

  targets(): readonly TargetComparison[] {
    return [...this.expectedChanges].map(([changefeed, expected]) => ({
      changefeed,
      ...this.compare(changefeed, expected),
    }));
  }

  /** Returns how far each changefeed's target is from upstream. Leaves out changefeeds that have not subscribed yet, whose range is unknown. */
  arrivals(): readonly TargetBacklog[] {
    return this.targets()
      .filter(({ changefeed }) => this.expectedChanges.get(changefeed)?.range !== null)
      .map(({ changefeed, missing, stale, extra }) => {
        const overtakenTimestamps = [...(this.expectedChanges.get(changefeed)?.overtaken.values() ?? [])];
        return {
          changefeed,
          lacking: missing + stale + extra,
          ...(overtakenTimestamps.length > 0 && {
            overtaken: { keys: overtakenTimestamps.length, oldestTs: overtakenTimestamps.reduce(minTs) },
          }),
        };
      });
  }

  rowsByTable(): Readonly<Record<number, number>> {
    this.rows.update([], (id) => {
      const table = this.newest.get(id) > 0 ? tableOfKey(this.keys.keyOf(id)) : 0;
      return table === 0 ? null : table;
    });
    return Object.fromEntries(this.rows.counts());
  }

  caveats(): readonly Caveat[] {
    return [...this.expectedChanges].flatMap(([changefeed, { skipped }]): Caveat[] => {
      if (skipped === null) return [];
      const { cause, changes, named: keys } = skipped;
      const count = skipped.keys.size;
      return [
        {
          id: `${this.id}/skipped/${changefeed}`,
          kind: 'damage',
          check: this.id,
          cause,
          size: changes,
          unit: 'changes',
          keys,
          says: ['damage.skipped', changefeed, changes, count, formatFirstKeys(keys, count)],
        },
      ];
    });
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.writes.observe(record, (write) => this.onEffective(write));
    const { event } = record;
    switch (event.kind) {
      case 'changefeed.writes-to':
        this.onCreated(event);
        return;
      case 'changefeed.state-changed':
        if (event.state !== 'removed') return;
        this.end(event.changefeed);
        for (const [request, ids] of this.changefeeds)
          this.changefeeds.set(
            request,
            ids.filter((id) => id !== event.changefeed),
          );
        return;
      case 'changefeed.overwritten': {
        const expected = this.expectedChanges.get(event.changefeed);
        if (expected === undefined) return;
        expected.firstStartTs ??= expected.startTs;
        expected.startTs = event.checkpoint;
        expected.overwritten = true;
        expected.scanned = new Map();
        expected.overtaken.clear();
        return;
      }
      case 'cdc.subscribed':
        this.onSubscribed(event);
        return;
      case 'cdc.sent':
        if (event.from === 'scan') this.onScanned(event);
        return;
      case 'sink.discarded':
        this.onArrived(event.changefeed, [event.key], [event.ts], false);
        return;
      case 'queue.appended':
      case 'storage.put':
      case 'sql.committed':
        this.onArrived(event.changefeed, event.keys, event.tss, event.kind === 'sql.committed');
        return;
      case 'changefeed.checkpoint':
        this.onCheckpoint(event, record, report);
        return;
      default:
    }
  }

  clone(shared: SharedCheckState): TargetCompleteness {
    const copy = new TargetCompleteness(shared);
    copy.evaluations = this.evaluations;
    for (const [id, expected] of this.expectedChanges) copy.expectedChanges.set(id, expected.clone());
    for (const [target, expected] of this.undeliveredByTarget)
      copy.undeliveredByTarget.set(target, expected.clone());
    copy.changefeeds = new Map(this.changefeeds);
    copy.newest = this.newest.clone();
    return copy;
  }

  private compare(changefeed: ChangefeedId, expected: ExpectedChanges): KeyComparison {
    const { range, scanned, shown, tablesOnly, tally } = expected;
    const startTs = expected.firstStartTs ?? expected.startTs;
    tally.update([range?.startKey, range?.endKey, startTs, scanned, ...this.replicated.inputs], (id) => {
      const key = this.keys.keyOf(id);
      const newest = this.newest.get(id);
      const targetTs = shown.get(id);
      if (range === null || startTs === null || newest === 0) return null;
      if ((tablesOnly && !isRowKey(key)) || this.writes.isLate(key, Infinity)) return null;
      if (Math.abs(newest) <= startTs && !scanned.has(key)) return null;
      if (!this.holds(changefeed, range, key, Math.abs(newest))) return null;
      if (newest < 0) return targetTs > 0 && targetTs < -newest ? 'extra' : null;
      if (targetTs === 0) return 'missing';
      return targetTs < newest ? 'stale' : 'equal';
    });
    return keyComparisonOf((status) => tally.count(status));
  }

  private holds(changefeed: ChangefeedId, subscribed: KeyRange, key: string, ts: number): boolean {
    return this.replicated.row(changefeed, key, ts) ?? rangeContains(subscribed, encodeRawKey(key));
  }

  private onCreated({ changefeed, sink }: EventOf<'changefeed.writes-to'>): void {
    // The same sink is traced again when another setting of the changefeed is updated.
    if (this.expectedChanges.get(changefeed)?.sink === sink) return;
    this.end(changefeed);
    const spec = parseSinkUri(sink);
    if (!spec.ok || spec.value.kind === 'tikv') return;
    const expected = new ExpectedChanges(
      sink,
      spec.value.kind !== 'blackhole' && !takesRawKeys(spec.value),
      this.keys,
    );
    this.expectedChanges.set(changefeed, expected);
    const undeliveredChanges = this.undeliveredByTarget.get(sinkTargetOf(sink));
    if (undeliveredChanges === undefined || undeliveredChanges.range === null) return;
    const { range } = undeliveredChanges;
    this.undeliveredByTarget.delete(sinkTargetOf(sink));
    expected.expected = undeliveredChanges.expected.filter(
      ({ key }) => rangeContains(range, encodeRawKey(key)) && (!expected.tablesOnly || isRowKey(key)),
    );
    expected.there = undeliveredChanges.there;
    expected.shown = undeliveredChanges.shown;
    expected.firstStartTs = undeliveredChanges.firstStartTs ?? undeliveredChanges.startTs;
  }

  private end(changefeed: ChangefeedId): void {
    const expected = this.expectedChanges.get(changefeed);
    if (expected !== undefined) this.undeliveredByTarget.set(sinkTargetOf(expected.sink), expected);
    this.expectedChanges.delete(changefeed);
  }

  /**
   * Widens the changefeed's range to cover a subscription. Lowers its start ts to the smallest checkpoint subscribed from, unless an
   * operator has set the start ts.
   */
  private onSubscribed({
    changefeed,
    requestId,
    startKey,
    endKey,
    checkpointTs,
  }: EventOf<'cdc.subscribed'>): void {
    const expected = this.expectedChanges.get(changefeed);
    if (expected === undefined) return;
    this.changefeeds.set(requestId, [...new Set(this.changefeeds.get(requestId)).add(changefeed)]);
    const { range, startTs } = expected;
    expected.range = range === null ? { startKey, endKey } : coveringRange(range, { startKey, endKey });
    if (startTs === null || (checkpointTs < startTs && !expected.overwritten))
      expected.startTs = checkpointTs;
  }

  private onEffective({ cluster, key, ts, value }: WriteProposal): void {
    if (cluster !== 'upstream') return;
    const id = this.keys.idOf(key);
    if (ts >= Math.abs(this.newest.get(id))) this.newest.set(id, value === null ? 0 - ts : ts);
    this.rows.touch(id);
    for (const { tally } of this.expectedChanges.values()) tally.touch(id);
    for (const expectedChanges of [this.expectedChanges, this.undeliveredByTarget])
      for (const expected of expectedChanges.values())
        if (!expected.tablesOnly || isRowKey(key)) expected.expected.push({ key, ts });
  }

  private onScanned({ requestId, key, ts }: EventOf<'cdc.sent'>): void {
    for (const changefeed of this.changefeeds.get(requestId) ?? []) {
      const expected = this.expectedChanges.get(changefeed);
      if (ts > (expected?.scanned.get(key) ?? 0)) expected?.scanned.set(key, ts);
      expected?.tally.touch(this.keys.idOf(key));
    }
  }

  /** Records changes that reached a target. `replaces` is true if the target keeps the last write of a key, even an older one. */
  private onArrived(
    changefeed: ChangefeedId,
    keys: readonly string[],
    tss: readonly Ts[],
    replaces: boolean,
  ): void {
    const expected = this.expectedChanges.get(changefeed);
    if (expected === undefined) return;
    keys.forEach((key, i) => {
      const ts = tss[i];
      if (ts === undefined) return;
      expected.there.set(key, [...(expected.there.get(key) ?? []), ts]);
      expected.overtaken.delete(key);
      const id = this.keys.idOf(key);
      if (replaces || ts > expected.shown.get(id)) expected.shown.set(id, ts);
      expected.tally.touch(id);
    });
  }

  private countSkipped(
    changefeed: ChangefeedId,
    expected: ExpectedChanges,
    due: ExpectedChanges['expected'],
  ): void {
    const { range, startTs, firstStartTs, there, skipped } = expected;
    if (range === null || startTs === null || firstStartTs === null) return;
    const cause = this.forfeited.newestSkip(changefeed);
    const lostChanges = due.filter(
      ({ key, ts }) =>
        ts > firstStartTs &&
        ts <= startTs &&
        there.get(key)?.includes(ts) !== true &&
        this.holds(changefeed, range, key, ts),
    );
    if (cause === null || lostChanges.length === 0) return;
    const keys = new Set([...(skipped?.keys ?? []), ...lostChanges.map(({ key }) => key)]);
    expected.skipped = {
      cause,
      changes: (skipped?.changes ?? 0) + lostChanges.length,
      keys,
      named: firstKeysSorted(keys),
    };
  }

  private onCheckpoint(
    { changefeed, checkpoint }: EventOf<'changefeed.checkpoint'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const expected = this.expectedChanges.get(changefeed);
    if (expected === undefined) return;
    const dueChanges = expected.expected.filter(
      ({ key, ts }) => ts <= checkpoint && !this.writes.isLate(key, ts),
    );
    if (dueChanges.length === 0) return;
    expected.expected = expected.expected.filter(({ ts }) => ts > checkpoint);
    this.countSkipped(changefeed, expected, dueChanges);
    const missingChanges: ExpectedChanges['expected'] = [];
    for (const { key, ts } of dueChanges) {
      const { range, startTs } = expected;
      const isInScope =
        range !== null && startTs !== null && ts > startTs && this.holds(changefeed, range, key, ts);
      if (!isInScope) continue;
      if (ts < (expected.scanned.get(key) ?? 0)) {
        if (expected.shown.get(this.keys.idOf(key)) < ts && !expected.overtaken.has(key))
          expected.overtaken.set(key, ts);
        continue;
      }
      this.evaluations++;
      const deliveredTss = expected.there.get(key) ?? [];
      if (!deliveredTss.includes(ts)) missingChanges.push({ key, ts });
    }
    // Forget the delivered versions at or below the checkpoint: only later ones will be looked up again.
    for (const [key, tss] of expected.there) {
      const remainingTss = tss.filter((ts) => ts > checkpoint);
      if (remainingTss.length === 0) expected.there.delete(key);
      else if (remainingTss.length < tss.length) expected.there.set(key, remainingTss);
    }
    const [first] = missingChanges;
    if (first === undefined) return;
    const details = [changefeed, checkpoint, first.key, first.ts, missingChanges.length - 1] as const;
    report(this.violation(record, 0, 0, ['target-completeness.lacks', ...details]));
  }
}

export const targetCompletenessCheck: CheckSpec = {
  ...INFO,
  create: (shared) => new TargetCompleteness(shared),
};
