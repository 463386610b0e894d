import { Inflights, type InflightLimits } from './inflights.ts';
import type { PeerId } from './types.ts';

/** How a leader treats a follower; see {@link Progress}. */
export type ProgressState = 'probe' | 'replicate' | 'snapshot';

/** What a leader knows of a follower only where agents relay. */
export interface RelayProgress {
  /** The peer that was last asked to pass entries on to it; 0 when the leader sent them itself. */
  readonly agent: number;
  /** It was the last agent of its zone; kept only where that decides who is the next. */
  readonly serves: boolean;
  /** It missed entries that an agent had for it: for now the leader sends them itself. */
  readonly missed: boolean;
  /** What it had when a neighbour was asked to catch it up; −1 before. Still that much: the neighbour could not. */
  readonly askedAt: number;
  /** Heard from between the last quorum check and the one before. */
  readonly heardBefore: boolean;
  /** Last index sent to it, by whatever way, when the last heartbeat left that served no read. */
  readonly sentAtBeat: number;
  /** The same at the leader's last tick. */
  readonly sentAtTick: number;
  /** The same at the tick before: an agent has had a whole tick to pass that on. */
  readonly overdue: number;
  /** The index that the last follow-up asked it for; −1 before. */
  readonly followedUp: number;
}

/**
 * What a leader knows of one follower: `nextIndex` and `matchIndex` in the paper's figure 2, and the state of the flow to
 * it (etcd-io/raft: tracker/progress.go).
 *
 *                refused append, unreachable
 *              ┌───────────────────────────────┐
 *              ▼        accepted append        │
 *          ┌───────┐ ───────────────────► ┌───────────┐
 *     ───► │ probe │                      │ replicate │   invariant: match < next
 *          └───────┘                      └───────────┘
 *            ▲   │ log compacted                │ log compacted
 *   finished │   ▼                              │
 *   or failed┌──────────┐ ◄─────────────────────┘
 *            │ snapshot │
 *            └──────────┘
 *
 * In `probe` the leader does not know where the logs agree, so it sends one append and waits for the answer. In `replicate` it
 * knows, and sends further appends without waiting, as many as the window allows. In `snapshot` the follower needs entries that were
 * compacted away, and gets no appends until the snapshot has arrived or failed.
 */
export class Progress {
  readonly id: PeerId;
  /** The appends that were sent and not yet acknowledged. */
  readonly inflights: Inflights;
  /** Highest index known to be durable on the follower. */
  match = 0;
  /** Index of the next entry to send. */
  next: number;
  state: ProgressState = 'probe';
  /** Heard from since the last quorum check. */
  recentActive = false;
  /** No append until something is heard (probe: one is out; replicate: the window is full). */
  paused = false;
  /** Index of the snapshot being sent, 0 for none. */
  pendingSnapshot = 0;
  isLearner = false;
  /** Highest commit index sent to the follower. */
  sentCommit = 0;
  /** Its zone, as the leader was told; 0 for unknown. Used by group commit (raft-rs) and by relays. */
  zone = 0;
  /** What is known of it where agents relay, else null. Replaced, never changed. */
  relay: RelayProgress | null = null;
  /** The follower asked for a snapshot at or above this index, 0 if it did not (raft-rs). */
  requestedSnapshot = 0;
  /** Highest commit index the follower told of; 0 unless `responsesCarryCommit` (raft-rs `committed_index`). */
  committed = 0;
  /** An asynchronous fetch of cold entries is under way. */
  fetching = false;

  constructor(id: PeerId, next: number, limits: InflightLimits) {
    this.inflights = new Inflights(limits);
    this.id = id;
    this.next = next;
  }

  /** A copy that goes its own way. */
  clone(): Progress {
    const copy = new Progress(this.id, this.next, this.inflights.limits);
    copy.inflights.copyFrom(this.inflights);
    copy.match = this.match;
    copy.state = this.state;
    copy.recentActive = this.recentActive;
    copy.paused = this.paused;
    copy.pendingSnapshot = this.pendingSnapshot;
    copy.isLearner = this.isLearner;
    copy.sentCommit = this.sentCommit;
    copy.zone = this.zone;
    copy.relay = this.relay;
    copy.requestedSnapshot = this.requestedSnapshot;
    copy.committed = this.committed;
    copy.fetching = this.fetching;
    return copy;
  }

  private resetState(state: ProgressState): void {
    this.paused = false;
    this.pendingSnapshot = 0;
    this.state = state;
    this.fetching = false;
    this.inflights.reset();
  }

  /** Looks for where the logs agree: one append at a time, from `match + 1`, or from after the snapshot that was sent. */
  becomeProbe(): void {
    if (this.state === 'snapshot') {
      const pending = this.pendingSnapshot;
      this.resetState('probe');
      this.next = Math.max(this.match + 1, pending + 1);
    } else {
      this.resetState('probe');
      this.next = this.match + 1;
    }
    this.sentCommit = Math.min(this.sentCommit, this.next - 1);
  }

  /** The logs agree up to `match`: a window of appends from there. */
  becomeReplicate(): void {
    this.resetState('replicate');
    this.next = this.match + 1;
  }

  /** A snapshot as of `index` is on its way: nothing else is sent meanwhile. */
  becomeSnapshot(index: number): void {
    this.resetState('snapshot');
    this.pendingSnapshot = index;
    this.requestedSnapshot = 0;
    this.next = index + 1;
    this.sentCommit = index;
  }

  /**
   * The follower refused the append after `rejected` because it wants a snapshot at or above `index`. False where the
   * request is stale, or a snapshot is already on its way.
   */
  requestSnapshot(rejected: number, index: number): boolean {
    if (this.state === 'snapshot' || (this.state === 'replicate' && rejected < this.match)) return false;
    this.requestedSnapshot = index;
    this.paused = false;
    return true;
  }

  /**
   * Records an append of `count` entries with `bytes` payload bytes that was just sent. While replicating, `next` moves on at
   * once, on the assumption that the append arrives. While probing, `next` is only a guess, so it stays until the answer comes.
   */
  sentEntries(count: number, bytes: number): void {
    if (this.state === 'replicate') {
      if (count > 0) {
        this.next += count;
        this.inflights.add(this.next - 1, bytes);
      }
      this.paused = this.inflights.full();
    } else if (count > 0) {
      this.paused = true;
    }
  }

  /** Whether sending `commit` now could move the follower's commit index. */
  canBumpCommit(commit: number): boolean {
    return commit > this.sentCommit && this.sentCommit < this.next - 1;
  }

  /** The follower acknowledged `index`. Returns false if that was already known. */
  maybeUpdate(index: number): boolean {
    if (index <= this.match) return false;
    this.match = index;
    if (this.next <= index) this.next = index + 1;
    this.paused = false;
    return true;
  }

  /**
   * Lowers `next` after the follower rejected the append after index `rejected` and suggested `hint`. Responses can be late or
   * duplicated, so this returns false for a stale one: while replicating, one at or below `match`; otherwise, any that does not
   * answer the current probe.
   */
  maybeDecrease(rejected: number, hint: number): boolean {
    if (this.state === 'replicate') {
      if (rejected <= this.match) return false;
      this.next = this.match + 1;
    } else {
      if (this.next - 1 !== rejected) return false;
      this.next = Math.max(Math.min(rejected, hint + 1), this.match + 1);
      this.paused = false;
    }
    this.sentCommit = Math.min(this.sentCommit, this.next - 1);
    return true;
  }

  /** Whether nothing may be sent now. */
  isPaused(): boolean {
    return this.state === 'snapshot' || this.paused || this.fetching;
  }
}

const STATE_NAMES: Readonly<Record<ProgressState, string>> = {
  probe: 'StateProbe',
  replicate: 'StateReplicate',
  snapshot: 'StateSnapshot',
};

/** One line of text; what is not unusual is left out. */
export function describeProgress(pr: Progress): string {
  let text = `${STATE_NAMES[pr.state]} match=${pr.match} next=${pr.next}`;
  if (pr.isLearner) text += ' learner';
  if (pr.isPaused()) text += ' paused';
  if (pr.pendingSnapshot > 0) text += ` pendingSnap=${pr.pendingSnapshot}`;
  if (!pr.recentActive) text += ' inactive';
  if (pr.inflights.count > 0) {
    text += ` inflight=${pr.inflights.count}`;
    if (pr.inflights.full()) text += '[full]';
  }
  return text;
}
