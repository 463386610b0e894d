import SortedBTree from 'sorted-btree';
import type { ChangefeedId, ClusterName } from '../../model/ids.ts';
import { clusterOf } from '../../model/ids.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { DownstreamFinding } from '../../model/words/violations/capture.ts';
import { ChangefeedScopes, isChangefeedRemoval, scopeCoversChange } from '../shared/changefeed-scopes.ts';
import type { ChangefeedScope } from '../shared/changefeed-scopes.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import { CopyOnWriteNumbers } from '../shared/copy-on-write.ts';
import type { AppliedWriteTracker, WriteProposal } from '../shared/applied-writes.ts';
import type { KeyIdTable } from '../shared/key-table.ts';
import type { ReplicatedTables } from '../shared/replicated-tables.ts';

const INFO = {
  id: 'checkpoint-soundness',
  title: 'Checkpoint soundness',
  words:
    'When a changefeed publishes a checkpoint, the downstream cluster has every upstream change up to it, or a later change of the same key. If an incremental scan skipped a change because a newer one had replaced it, only the newer one is required.',
  source: 'rfcs: text/0083-rawkv-change-data-capture.md; tikv: components/cdc/src/initializer.rs',
  noticeable: true,
  kinds: [...ChangefeedScopes.kinds, 'cdc.sent'],
} as const satisfies CheckInfo;

// `sorted-btree` is CommonJS: bundlers import its class directly, while Node's own loader wraps it in `default`.
const BTree = ((SortedBTree as { default?: typeof SortedBTree }).default ??
  SortedBTree) as typeof SortedBTree;

/** The upstream writes that a changefeed's checkpoint has not passed yet: for each timestamp, the keys written at it. */
type Due = SortedBTree<number, readonly number[]>;

class CheckpointSoundness extends CheckBase {
  private readonly keys: KeyIdTable;
  private readonly writes: AppliedWriteTracker;
  private readonly replicated: ReplicatedTables;
  private scopes = new ChangefeedScopes();
  private dueWritesByFeed = new Map<ChangefeedId, Due>();
  /** Per key: the newest upstream timestamp. */
  private upstream = new CopyOnWriteNumbers();
  /**
   * Per key: the timestamp of the newest version in the downstream cluster. `carried` has the upstream timestamp that this version is a
   * copy of.
   */
  private downstream = new CopyOnWriteNumbers();
  private carried = new CopyOnWriteNumbers();
  /** Per key: the newest version an incremental scan has sent; older ones may never be sent. */
  private scanned = new CopyOnWriteNumbers();

  private readonly bdrMode: boolean;

  constructor({ keys, writes, replicated, bdrMode }: SharedCheckState, source: ClusterName = 'upstream') {
    super(INFO, writes);
    this.bdrMode = bdrMode;
    this.scopes.source = source;
    this.keys = keys;
    this.writes = writes;
    this.replicated = replicated;
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.writes.observe(record, (write) => this.onEffective(write));
    if (this.bdrMode && clusterOf(record.by) !== this.scopes.source) return;
    const event = record.event;
    if (event.kind === 'cdc.subscribed') {
      if (this.scopes.observe(event)) this.begin(event.changefeed);
    } else if (event.kind === 'cdc.sent') {
      if (event.from === 'scan') this.onScanned(event);
    } else if (event.kind === 'changefeed.checkpoint') {
      if (this.scopes.observe(event)) this.begin(event.changefeed);
      this.onCheckpoint(event, record, report);
    } else if (event.kind === 'changefeed.writes-to' || event.kind === 'changefeed.overwritten') {
      this.scopes.observe(event);
    } else if (event.kind === 'changefeed.state-changed') {
      this.scopes.observe(event);
      if (isChangefeedRemoval(event)) this.dueWritesByFeed.delete(event.changefeed);
    } else if (event.kind === 'recovery.reversed') {
      this.scopes.observe(event);
      this.dueWritesByFeed.clear();
      [this.upstream, this.downstream] = [this.downstream, this.upstream];
      this.carried = new CopyOnWriteNumbers();
      this.scanned = new CopyOnWriteNumbers();
    }
  }

  clone(shared: SharedCheckState): CheckpointSoundness {
    const copy = new CheckpointSoundness(shared);
    copy.evaluations = this.evaluations;
    copy.scopes = this.scopes.clone();
    for (const [changefeed, dueWrites] of this.dueWritesByFeed)
      copy.dueWritesByFeed.set(changefeed, dueWrites.clone());
    copy.upstream = this.upstream.clone();
    copy.downstream = this.downstream.clone();
    copy.carried = this.carried.clone();
    copy.scanned = this.scanned.clone();
    return copy;
  }

  private onEffective(write: WriteProposal): void {
    const key = this.keys.idOf(write.key);
    const isDownstream = write.cluster !== this.scopes.source;
    // In two-way replication, copies in the source cluster and clients' writes in the target cluster belong to the other direction.
    if (this.bdrMode && (write.sourceTs > 0 || 'source' in write) !== isDownstream) return;
    if (isDownstream) {
      // Rows of one sink batch share a downstream timestamp; the last row of a key wins.
      if (write.ts >= this.downstream.get(key)) {
        this.downstream.set(key, write.ts);
        // In BDR mode, a reader that commits a sink's lock on its behalf does not know which upstream version the row copies, so assume the
        // newest.
        this.carried.set(key, this.bdrMode && write.sourceTs === 0 ? this.upstream.get(key) : write.sourceTs);
      }
      return;
    }
    if (write.ts > this.upstream.get(key)) this.upstream.set(key, write.ts);
    for (const dueWrites of this.dueWritesByFeed.values()) add(dueWrites, write.ts, key);
  }

  private onScanned(event: EventOf<'cdc.sent'>): void {
    const key = this.keys.idOf(event.key);
    if (event.ts > this.scanned.get(key)) this.scanned.set(key, event.ts);
  }

  /**
   * Starts tracking a changefeed. The newest existing version of each key becomes due too, since the changefeed's start ts may be before
   * it.
   */
  private begin(changefeed: ChangefeedId): void {
    const dueWrites: Due = new BTree<number, readonly number[]>();
    for (let key = 0; key < this.keys.size; key++) {
      const ts = this.upstream.get(key);
      if (ts > 0) add(dueWrites, ts, key);
    }
    this.dueWritesByFeed.set(changefeed, dueWrites);
  }

  private onCheckpoint(
    event: EventOf<'changefeed.checkpoint'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const dueWrites = this.dueWritesByFeed.get(event.changefeed);
    const scope = this.scopes.get(event.changefeed);
    if (dueWrites === undefined || scope === null || (dueWrites.minKey() ?? Infinity) > event.checkpoint)
      return;
    const missingWrites: { key: string; id: number; ts: Ts }[] = [];
    dueWrites.forRange(0, event.checkpoint, true, (ts, keys) => {
      for (const key of keys) {
        if (!this.mustDeliver(scope, ts, key)) continue;
        this.evaluations++;
        if (this.carried.get(key) < ts)
          missingWrites.push({ key: this.keys.keyOf(key), id: key, ts: ts as Ts });
      }
    });
    dueWrites.deleteRange(0, event.checkpoint, true);
    const [first] = missingWrites;
    if (first === undefined) return;
    const { key, id, ts } = first;
    const details = [key, ts, this.insteadOf(id), missingWrites.length - 1] as const;
    const statement = ['checkpoint-soundness.lacks', event.changefeed, event.checkpoint, ...details] as const;
    report(this.violation(record, 0, 0, statement));
  }

  private mustDeliver(scope: ChangefeedScope, ts: number, key: number): boolean {
    const name = this.keys.keyOf(key);
    return (
      ts > scope.startTs &&
      ts >= this.scanned.get(key) &&
      scopeCoversChange(scope, name, ts, this.replicated) &&
      !this.writes.isLate(name, ts)
    );
  }

  /** Describes what the downstream cluster holds for the key in place of the missing change. */
  private insteadOf(key: number): DownstreamFinding {
    if (this.downstream.get(key) === 0) return ['instead.nothing'];
    const carriedSourceTs = this.carried.get(key);
    return carriedSourceTs === 0 ? ['instead.unknown-value'] : ['instead.version', carriedSourceTs as Ts];
  }
}

/** Runs the check once per direction, because in bidirectional (BDR) mode each cluster is the upstream of one changefeed. */
class BothDirections extends CheckBase {
  constructor(
    shared: SharedCheckState,
    private readonly directions: readonly CheckpointSoundness[],
  ) {
    super(INFO, shared.writes);
    this.count();
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    for (const direction of this.directions) direction.observe(record, report);
    this.count();
  }

  clone(shared: SharedCheckState): BothDirections {
    return new BothDirections(
      shared,
      this.directions.map((direction) => direction.clone(shared)),
    );
  }

  private count(): void {
    this.evaluations = this.directions.reduce((sum, { evaluations }) => sum + evaluations, 0);
  }
}

function add(due: Due, ts: number, key: number): void {
  const otherDueKeys = due.get(ts);
  due.set(ts, otherDueKeys === undefined ? [key] : [...otherDueKeys, key]);
}

export const checkpointSoundnessCheck: CheckSpec = {
  ...INFO,
  create: (shared) =>
    shared.bdrMode
      ? new BothDirections(shared, [
          new CheckpointSoundness(shared),
          new CheckpointSoundness(shared, 'recovery'),
        ])
      : new CheckpointSoundness(shared),
};
