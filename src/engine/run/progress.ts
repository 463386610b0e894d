import type { ChangefeedId, RegionId, StoreId } from '../../model/ids.ts';
import { isSyncpointKey } from '../../model/record-key.ts';
import { changefeedIds } from '../../model/recovery.ts';
import type { EventOf, TraceEvent } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { maxTs, TS_ZERO } from '../../model/ts.ts';
import type { ScenarioDoc, WorkloadSpec } from '../../scenario/document/document.ts';
import { isEndless, readWorkloadsOf } from '../../scenario/workloads/traits.ts';
import { isBurst, keyOf } from '../../systems/client/index.ts';
import { FIRST_CLIENT_ID, workloadsPerClient } from '../servers/clients.ts';

/** The most written keys remembered: enough to read a small run back in full, and little overhead in a large one. */
const KEYS_WRITTEN_MAX = 128;

export interface RegionOperationCounts {
  readonly splits: number;
  readonly merges: number;
  readonly transfers: number;
  readonly whileWriting: number;
}

/**
 * Tracks a run's progress from the trace: which workloads have finished, which changefeeds have caught up, and how many splits, merges and
 * transfers there were.
 */
export class RunProgress {
  /** The ids of the workloads, if all of them end by themselves; null if one never ends, so that the run never drains. */
  private finite: readonly string[] | null;
  /** The ids of the read-only workloads. Each has a process of its own, and so does not restart with the first client. */
  private readonly readers: readonly string[];
  private finished = new Map<string, Ts>();
  private changefeeds: ReadonlySet<ChangefeedId>;
  private checkpoints = new Map<ChangefeedId, Ts>();
  /** The latest timestamp that every target must have: that of any proposed write, whether or not its client got an answer. */
  newestWrite: Ts = TS_ZERO;
  /** The latest timestamp that was acknowledged to a client. */
  private newestAcked: Ts = TS_ZERO;
  /** The first keys that clients have written upstream. The set is replaced, never mutated. */
  keysWritten: ReadonlySet<string> = new Set();
  /**
   * A progress counter: answers to clients, plus advances of a checkpoint that was behind. While it grows, the run may be slow but does not
   * hang.
   */
  steps = 0;
  private writesOutstanding = 0;
  private jobsOutstanding = 0;
  private burstsOutstanding = 0;
  /** The keys that have no answer yet in the workloads' first round of puts; null if no changefeed's start waits for that round. */
  private firstRound: Set<string> | null;

  private splitVersions = new Map<RegionId, number>();
  private merged = new Set<RegionId>();
  private transfersTo = new Map<RegionId, StoreId>();
  private operationsDone = { splits: 0, merges: 0, transfers: 0, whileWriting: 0 };

  constructor(scenario: ScenarioDoc) {
    const endless = scenario.workload.some(isEndless);
    this.finite = endless ? null : scenario.workload.map((spec) => spec.id);
    this.readers = readWorkloadsOf(scenario).map(({ id }) => id);
    this.changefeeds = changefeedIds(scenario.cluster.changefeeds);
    // A streaming cluster is waited for like one more changefeed.
    for (const { id } of scenario.cluster.streaming ?? []) this.expectChangefeed(`stream/${id}`);
    const waitsForFirstPuts = scenario.cluster.changefeeds.some(
      (changefeed) => changefeed.after === 'first-puts',
    );
    this.firstRound = waitsForFirstPuts
      ? new Set(workloadsPerClient(scenario).flatMap(keysOfFirstRound))
      : null;
  }

  /** Keeps the run from finishing until a changefeed is really removed, since its guarantees are checked until then. */
  expectRemoval(id: ChangefeedId): void {
    this.expectChangefeed(`removal/${id}`);
  }

  expectsRemoval(id: ChangefeedId): boolean {
    return this.changefeeds.has(`removal/${id}`);
  }

  /** Stops the run from waiting for this changefeed to catch up. */
  forgetChangefeed(id: ChangefeedId): void {
    this.changefeeds = new Set([...this.changefeeds].filter((each) => each !== id));
  }

  /** Registers a changefeed that a command created: the run drains only when it has caught up too. */
  expectChangefeed(id: ChangefeedId): void {
    this.changefeeds = new Set([...this.changefeeds, id]);
  }

  /** Registers a load that a command has added, and that ends by itself. */
  expectBurst(): void {
    this.burstsOutstanding++;
  }

  private onFinished(workload: string, ts: Ts): void {
    if (isBurst(workload)) {
      this.burstsOutstanding--;
      this.onAcked(ts);
    } else this.finished.set(workload, ts);
  }

  /** Marks the load as endless, so that the run never drains. */
  makeEndless(): void {
    this.finite = null;
  }

  /** Processes a trace event. Returns true if the event may have made the run idle. */
  observe(event: TraceEvent): boolean {
    switch (event.kind) {
      case 'client.invoked':
        if (event.op !== 'get') this.writesOutstanding++;
        return false;
      case 'txn.committed':
        this.steps++;
        return false;
      case 'client.acked':
        this.steps++;
        if (event.op !== 'get') this.onAcked(event.ts);
        this.onEnded(event);
        return true;
      case 'client.failed':
      case 'client.unknown':
        this.onEnded(event);
        return true;
      case 'raw.proposed':
      case 'txn.commit-proposed':
        if (event.cluster === 'upstream' && event.sourceTs === TS_ZERO && !isSyncpointKey(event.key))
          this.onProposed(event);
        return false;
      case 'process.crashed':
        if (event.process === FIRST_CLIENT_ID) {
          this.writesOutstanding = 0;
          this.burstsOutstanding = 0;
          this.finished = new Map([...this.finished].filter(([id]) => this.readers.includes(id)));
        }
        return false;
      case 'recovery.reversed':
        // After a switchover the workloads continue in the downstream cluster.
        this.finished = new Map();
        return false;
      case 'ddl.submitted':
        this.jobsOutstanding++;
        return false;
      case 'ddl.done':
        this.jobsOutstanding--;
        // Add 1, because a checkpoint equal to the schema change's ts has not passed it.
        this.onAcked((event.ts + 1) as Ts);
        return true;
      case 'workload.finished':
        this.onFinished(event.workload, event.ts);
        return true;
      case 'workload.resumed':
        this.finished.delete(event.workload);
        return false;
      case 'changefeed.checkpoint':
        this.advance(event.changefeed, event.checkpoint);
        return true;
      case 'stream.published':
        this.advance(`stream/${event.stream}`, event.upToTs);
        return true;
      case 'changefeed.state-changed':
        // A changefeed that is removed or finished owes no later writes.
        if (event.state === 'removed') {
          this.checkpoints.delete(event.changefeed);
          this.forgetChangefeed(`removal/${event.changefeed}`);
        } else if (event.state !== 'finished') return false;
        this.forgetChangefeed(event.changefeed);
        return true;
      case 'region.updated':
      case 'region.merge-committed':
      case 'raft.transfer-started':
      case 'raft.role-changed':
        this.onRegionEvent(event);
        return false;
      default:
        return false;
    }
  }

  checkpointOf(changefeed: ChangefeedId): Ts {
    return this.checkpoints.get(changefeed) ?? TS_ZERO;
  }

  /** A timestamp above everything that the workloads wrote; null while one of them runs. */
  endOfWrites(scenario: ScenarioDoc): Ts | null {
    return this.finished.size < scenario.workload.length || this.burstsOutstanding > 0
      ? null
      : [...this.finished.values()].reduce(maxTs, this.newestAcked);
  }

  /** True if no workload runs and no schema change is open. Also true in a run without workloads. */
  get haveWritesEnded(): boolean {
    return (
      this.finite !== null &&
      this.finished.size >= this.finite.length &&
      this.jobsOutstanding + this.burstsOutstanding === 0
    );
  }

  /** True if every changefeed and streaming cluster has passed the end of the writes. */
  get isDelivered(): boolean {
    return this.behind === undefined;
  }

  /** The first changefeed or streaming cluster that has not passed the end of the writes. */
  get behind(): ChangefeedId | undefined {
    return [...this.changefeeds].find((id) => !this.hasCaughtUp(id));
  }

  /** True if the changefeed's checkpoint has passed the last write, or the run no longer waits for this changefeed. */
  hasCaughtUp(id: ChangefeedId): boolean {
    return (
      !this.changefeeds.has(id) ||
      this.checkpointOf(id) >= [...this.finished.values()].reduce(maxTs, this.newestWrite)
    );
  }

  get workloadsFinished(): boolean {
    return this.finite !== null && this.finite.length > 0 && this.finished.size >= this.finite.length;
  }

  /** True once the first put of every key of every counter workload has ended. Always false if no changefeed waits for these puts. */
  get firstPutsDone(): boolean {
    return this.firstRound !== null && this.firstRound.size === 0;
  }

  get operations(): RegionOperationCounts {
    return this.operationsDone;
  }

  clone(scenario: ScenarioDoc): RunProgress {
    const copy = new RunProgress({ ...scenario, cluster: { ...scenario.cluster, changefeeds: [] } });
    copy.finite = this.finite;
    copy.finished = new Map(this.finished);
    copy.changefeeds = this.changefeeds;
    copy.checkpoints = new Map(this.checkpoints);
    copy.newestWrite = this.newestWrite;
    copy.steps = this.steps;
    copy.keysWritten = this.keysWritten;
    copy.writesOutstanding = this.writesOutstanding;
    copy.newestAcked = this.newestAcked;
    copy.burstsOutstanding = this.burstsOutstanding;
    copy.jobsOutstanding = this.jobsOutstanding;
    copy.firstRound = this.firstRound === null ? null : new Set(this.firstRound);

    copy.splitVersions = new Map(this.splitVersions);
    copy.merged = new Set(this.merged);
    copy.transfersTo = new Map(this.transfersTo);
    copy.operationsDone = { ...this.operationsDone };
    return copy;
  }

  private advance(id: ChangefeedId, checkpoint: Ts): void {
    if (checkpoint > this.checkpointOf(id) && !this.hasCaughtUp(id)) this.steps++;
    this.checkpoints.set(id, checkpoint);
  }

  private onEnded(event: EventOf<'client.acked' | 'client.failed' | 'client.unknown'>): void {
    if (event.op === 'get') return;
    this.writesOutstanding--;
    if (this.firstRound !== null && this.firstRound.size > 0) this.firstRound.delete(event.key);
  }

  private onProposed({ key, ts }: EventOf<'raw.proposed' | 'txn.commit-proposed'>): void {
    this.newestWrite = maxTs(this.newestWrite, ts);
    if (this.keysWritten.size < KEYS_WRITTEN_MAX && !this.keysWritten.has(key))
      this.keysWritten = new Set([...this.keysWritten, key]);
  }

  private onAcked(ts: Ts): void {
    this.newestAcked = maxTs(this.newestAcked, ts);
    this.newestWrite = maxTs(this.newestWrite, ts);
  }

  private onRegionEvent(
    event: EventOf<
      'region.updated' | 'region.merge-committed' | 'raft.transfer-started' | 'raft.role-changed'
    >,
  ): void {
    switch (event.kind) {
      case 'region.updated':
        // Every peer traces the split; only the first counts.
        if (event.reason !== 'split' || (this.splitVersions.get(event.region) ?? 0) >= event.version) return;
        this.splitVersions.set(event.region, event.version);
        this.count('splits');
        return;
      case 'region.merge-committed':
        if (this.merged.has(event.source)) return;
        this.merged.add(event.source);
        this.count('merges');
        return;
      case 'raft.transfer-started':
        this.transfersTo.set(event.region, event.to);
        return;
      case 'raft.role-changed':
        if (event.role !== 'leader') return;
        if (this.transfersTo.get(event.region) === event.store) this.count('transfers');
        this.transfersTo.delete(event.region);
    }
  }

  private count(what: 'splits' | 'merges' | 'transfers'): void {
    this.operationsDone[what]++;
    if (this.writesOutstanding > 0) this.operationsDone.whileWriting++;
  }
}

/** Returns the keys that one client's counter workloads put in their first round. Each client numbers its threads from 0. */
function keysOfFirstRound(workloads: readonly WorkloadSpec[]): string[] {
  const keys: string[] = [];
  let firstThread = 0;
  for (const spec of workloads) {
    const keysEach = spec.kind === 'counter' ? spec.keys : 0;
    for (let thread = 0; thread < spec.threads; thread++) {
      for (let i = 0; i < keysEach; i++) keys.push(keyOf(firstThread + thread, i));
    }
    firstThread += spec.threads;
  }
  return keys;
}
