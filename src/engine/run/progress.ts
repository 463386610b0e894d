import type { ChangefeedId, RegionId, StoreId } from '../../model/ids.ts';
import { isSyncpointKey } from '../../model/record-key.ts';
import { changefeedIds } from '../../model/recovery.ts';
import type { EventOf, TraceEvent } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { maxTs, TS_ZERO } from '../../model/ts.ts';
import type { ScenarioDoc, WorkloadSpec } from '../../scenario/document/document.ts';
import { isEndless, readersOf } from '../../scenario/workloads/traits.ts';
import { isBurst, keyOf } from '../../systems/client/index.ts';
import { CLIENT, dealWorkloads } from '../servers/clients.ts';

/** Enough for a small run to be read back whole, and little to carry in a large one. */
const KEYS_WRITTEN_MAX = 128;

export interface Operations {
  readonly splits: number;
  readonly merges: number;
  readonly transfers: number;
  readonly whileWriting: number;
}

/**
 * How far the run is, read from the trace: which workloads have finished, which
 * changefeed has caught up, and what was done to Regions meanwhile.
 */
export class Progress {
  /** Workloads that end by themselves; null when one never does, so the run never drains. */
  private finite: readonly string[] | null;
  /** Those with a process of their own, which do not begin anew with the first client. */
  private readonly readers: readonly string[];
  private finished = new Map<string, Ts>();
  private changefeeds: ReadonlySet<ChangefeedId>;
  private checkpoints = new Map<ChangefeedId, Ts>();
  /** The latest timestamp that every target must have: of any write that was proposed, whether or not its client heard of it. */
  newestWrite: Ts = TS_ZERO;
  /** The latest timestamp that a client was told. */
  private newestAcked: Ts = TS_ZERO;
  /** The first keys that clients have written upstream. Replaced, never changed. */
  keysWritten: ReadonlySet<string> = new Set();
  /** Answers to clients, and moves of a checkpoint that was behind. While this grows, a run is slow and does not hang. */
  steps = 0;
  private writesOutstanding = 0;
  private jobsOutstanding = 0;
  private burstsOutstanding = 0;
  /** Keys of the first round of puts without an answer; null when nobody waits for that. */
  private firstRound: Set<string> | null;

  private splitVersions = new Map<RegionId, number>();
  private merged = new Set<RegionId>();
  private transfersTo = new Map<RegionId, StoreId>();
  private operationsDone = { splits: 0, merges: 0, transfers: 0, whileWriting: 0 };

  constructor(scenario: ScenarioDoc) {
    const endless = scenario.workload.some(isEndless);
    this.finite = endless ? null : scenario.workload.map((spec) => spec.id);
    this.readers = readersOf(scenario).map(({ id }) => id);
    this.changefeeds = changefeedIds(scenario.cluster.changefeeds);
    // A streaming cluster is waited for like one more changefeed.
    for (const { id } of scenario.cluster.streaming ?? []) this.expectChangefeed(`stream/${id}`);
    const waited = scenario.cluster.changefeeds.some((changefeed) => changefeed.after === 'first-puts');
    this.firstRound = waited ? new Set(dealWorkloads(scenario).flatMap(keysOfFirstRound)) : null;
  }

  /** The checks hold a changefeed to its promises until it is really gone, so the run does not drain before. */
  expectRemoval(id: ChangefeedId): void {
    this.expectChangefeed(`removal/${id}`);
  }

  expectsRemoval(id: ChangefeedId): boolean {
    return this.changefeeds.has(`removal/${id}`);
  }

  /** Nothing more is owed by it. */
  forgetChangefeed(id: ChangefeedId): void {
    this.changefeeds = new Set([...this.changefeeds].filter((each) => each !== id));
  }

  /** A changefeed that was created by a command: the run drains only when it has caught up too. */
  expectChangefeed(id: ChangefeedId): void {
    this.changefeeds = new Set([...this.changefeeds, id]);
  }

  /** A command has added a load that ends by itself. */
  expectBurst(): void {
    this.burstsOutstanding++;
  }

  private onFinished(workload: string, ts: Ts): void {
    if (isBurst(workload)) {
      this.burstsOutstanding--;
      this.onAcked(ts);
    } else this.finished.set(workload, ts);
  }

  /** The load goes on for ever. */
  makeEndless(): void {
    this.finite = null;
  }

  /** True where the event may have brought the run to rest. */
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
        if (event.process === CLIENT) {
          this.writesOutstanding = 0;
          this.burstsOutstanding = 0;
          this.finished = new Map([...this.finished].filter(([id]) => this.readers.includes(id)));
        }
        return false;
      case 'recovery.reversed':
        // The workloads go on in the second cluster.
        this.finished = new Map();
        return false;
      case 'ddl.submitted':
        this.jobsOutstanding++;
        return false;
      case 'ddl.done':
        this.jobsOutstanding--;
        // A checkpoint that equals it has not passed it.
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
        // What comes later is no concern of one that has reached its end.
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

  /** Above all that the workloads wrote; null while one of them runs. */
  endOfWrites(scenario: ScenarioDoc): Ts | null {
    return this.finished.size < scenario.workload.length || this.burstsOutstanding > 0
      ? null
      : [...this.finished.values()].reduce(maxTs, this.newestAcked);
  }

  /** No workload runs and no schema change is open. A run needs no workload for this. */
  get haveWritesEnded(): boolean {
    return (
      this.finite !== null &&
      this.finished.size >= this.finite.length &&
      this.jobsOutstanding + this.burstsOutstanding === 0
    );
  }

  /** Every changefeed and streaming cluster has passed the end of the writes. */
  get isDelivered(): boolean {
    return this.behind === undefined;
  }

  /** The first that has not. */
  get behind(): ChangefeedId | undefined {
    return [...this.changefeeds].find((id) => !this.hasCaughtUp(id));
  }

  /** It has passed the end of the writes, or owes nothing more. */
  hasCaughtUp(id: ChangefeedId): boolean {
    return (
      !this.changefeeds.has(id) ||
      this.checkpointOf(id) >= [...this.finished.values()].reduce(maxTs, this.newestWrite)
    );
  }

  get workloadsFinished(): boolean {
    return this.finite !== null && this.finite.length > 0 && this.finished.size >= this.finite.length;
  }

  /** Every key of every counter workload has its first answer. */
  get firstPutsDone(): boolean {
    return this.firstRound !== null && this.firstRound.size === 0;
  }

  get operations(): Operations {
    return this.operationsDone;
  }

  clone(scenario: ScenarioDoc): Progress {
    const copy = new Progress({ ...scenario, cluster: { ...scenario.cluster, changefeeds: [] } });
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
        // Every peer tells of it; the first one counts.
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

/** Of one client, which numbers its threads from 0. */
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
