import { assert } from '../base/assert.ts';
import { SHARED_EMPTY_LIST } from '../base/lists.ts';
import { resolveConfig, type Config, type ResolvedConfig } from './config.ts';
import { Raft, type LogFetch } from './core.ts';
import { whyNoVote, type VoteRefusal } from './election.ts';
import { makeEntry } from './entry.ts';
import { endForce, forceCampaign } from './force.ts';
import type { MemberConfig } from './membership-config.ts';
import { applyConfChange } from './membership.ts';
import { isLocalThread, isLocalType, isResponseType, makeMessage, proposal } from './message.ts';
import type { Progress } from './progress.ts';
import { confChangeEntry } from './propose.ts';
import { hasReady, hasWork, PendingAdvance, takeMessages, takeReady, type Ready } from './ready.ts';
import { onRelayRead } from './relay-agent.ts';
import { sendRequestedSnapshots } from './relay-snapshots.ts';
import { whyDirect, type DirectReason } from './relay.ts';
import { onEntriesFetched } from './replication.ts';
import { requestSnapshot } from './snapshot-request.ts';
import { startRaft } from './start.ts';
import { statusOf, type Status } from './status.ts';
import { confirmAppend, confirmApplied, step } from './step.ts';
import type { MemoryStorage } from './storage.ts';
import { tick } from './tick.ts';
import {
  NONE,
  type AnyConfChange,
  type ConfState,
  type Entry,
  type LogSink,
  type Message,
  type Payload,
  type PeerId,
  type ProposeResult,
  type SnapshotRequestResult,
  type StepResult,
} from './types.ts';

/** Replacements for parts of a peer when it is cloned. */
interface CloneOverrides {
  /** The clone's storage; default a clone of the original's. */
  readonly storage?: MemoryStorage;
  /** The clone's log sink; default the original's. */
  readonly logger?: LogSink | null;
}

/** The fields and methods of {@link Raft} that the application may use. */
type PublicMember =
  | 'id'
  | 'role'
  | 'term'
  | 'lead'
  | 'leadTransferee'
  | 'pendingConfIndex'
  | 'electionElapsed'
  | 'randomizedElectionTimeout'
  | 'rng'
  | 'hardState'
  | 'committedInTerm';

/**
 * One peer of a Raft group, as the application sees it: messages and ticks go in, and {@link Ready} comes out. A peer reads no clock, does
 * no I/O and uses only seeded randomness, so equal inputs give equal outputs.
 */
export type RawNode = Readonly<Omit<Node, Exclude<keyof Raft, PublicMember>>>;

/** A peer's state with its public methods. The application sees it as a {@link RawNode}. */
class Node extends Raft {
  private pendingAdvance = new PendingAdvance();
  /** True if the last Ready has work that `advance()` must confirm. */
  private needsAdvance = false;

  /** The durable part of the log. */
  get storage(): MemoryStorage {
    return this.log.storage;
  }

  /** The commit index. */
  get committed(): number {
    return this.log.committed;
  }

  /** Highest index confirmed as applied. */
  get applied(): number {
    return this.log.applied;
  }

  /** First index that is not compacted away. */
  get firstIndex(): number {
    return this.log.firstIndex;
  }

  /** Index of the last entry. */
  get lastIndex(): number {
    return this.log.lastIndex;
  }

  /** Returns the term at `index`, or a negative number if the entry is compacted or not written yet. */
  termAt(index: number): number {
    return this.log.termAt(index);
  }

  /** Returns the entry at `index`, or null if it is compacted or not written yet. */
  entryAt(index: number): Entry | null {
    return this.log.entryAt(index);
  }

  /** The current membership configuration. */
  get config(): MemberConfig {
    return this.trk.config;
  }

  /** True if the log may hold an unapplied membership change, so that another would be rejected. */
  get confChangePending(): boolean {
    return this.pendingConfIndex > this.log.applied;
  }

  /** The index of a received snapshot that is not yet durable, or 0. */
  get restoringTo(): number {
    return this.log.unstable.snapshot?.index ?? 0;
  }

  /** Returns the highest index known to be durable on `id`, or -1 if `id` is not a member. Only meaningful on a leader. */
  matchOf(id: PeerId): number {
    return this.progressOf(id)?.match ?? -1;
  }

  /** Advances the logical clock by one tick. Ticks drive election timeouts, heartbeats and quorum checks. */
  tick(): void {
    tick(this);
  }

  /** Campaigns as if the election timeout had passed. */
  campaign(): void {
    step(this, makeMessage('MsgHup', NONE, NONE));
  }

  /** Campaigns among `survivors` only, who then replace the quorum (`force.ts`). */
  forceCampaign(survivors: readonly PeerId[]): void {
    forceCampaign(this, survivors);
  }

  /** True from {@link forceCampaign} until {@link endForce}, or until this peer becomes a follower. */
  get isForced(): boolean {
    return this.trk.survivors !== null;
  }

  /** Ends forced leadership, so that quorums are majorities again. */
  endForce(): void {
    endForce(this);
  }

  /**
   * Proposes one entry. Returns `ok` if it was appended or forwarded to the leader, which does not mean committed, or else why it was
   * dropped.
   */
  propose(data: Payload): ProposeResult {
    return this.proposeEntries([makeEntry(0, 0, 'normal', data, null)]);
  }

  /** Proposes several entries in one message, so that each follower gets one append. */
  proposeBatch(data: readonly Payload[]): ProposeResult {
    return this.proposeEntries(data.map((item) => makeEntry(0, 0, 'normal', item, null)));
  }

  /** Proposes a membership change. Even if the result is `ok`, the leader may have replaced an invalid change with an empty entry. */
  proposeConfChange(change: AnyConfChange): ProposeResult {
    return this.proposeEntries([confChangeEntry(change)]);
  }

  private proposeEntries(entries: readonly Entry[]): ProposeResult {
    return step(this, proposal(this.id, entries)) as ProposeResult;
  }

  /** Installs a membership change and returns the new membership. Call this when applying a committed membership entry. */
  applyConfChange(change: AnyConfChange): ConfState {
    return applyConfChange(this, change);
  }

  /** Handles a message from another peer or from a storage thread. */
  step(m: Message): StepResult {
    if (!isLocalThread(m.from)) {
      if (isLocalType(m.type)) return 'local-message';
      if (isResponseType(m.type) && this.progressOf(m.from) === undefined) return 'peer-not-found';
    }
    return step(this, m);
  }

  /** True if {@link ready} would return any work. */
  hasReady(): boolean {
    return hasReady(this);
  }

  /** Returns the pending work and marks it as taken, so that the next call returns only newer work. */
  ready(): Ready {
    assert(!this.needsAdvance, 'ready() again before advance()');
    if (!hasWork(this)) return takeMessages(this);
    const ready = takeReady(this, this.pendingAdvance);
    this.needsAdvance = !this.settings.asyncStorageWrites && !this.pendingAdvance.isEmpty();
    return ready;
  }

  /** Confirms that the last {@link Ready} has been handled. Not allowed with asynchronous storage writes. */
  advance(): void {
    assert(!this.settings.asyncStorageWrites, 'advance() with asynchronous storage writes');
    if (this.needsAdvance) this.confirm();
  }

  private confirm(): void {
    const { pendingAdvance } = this;
    this.needsAdvance = false;
    const { responses, index, snapshot, applied } = pendingAdvance;
    pendingAdvance.responses = SHARED_EMPTY_LIST;
    pendingAdvance.index = 0;
    pendingAdvance.snapshot = null;
    pendingAdvance.applied = SHARED_EMPTY_LIST;
    for (let i = 0; i < responses.length; i++) step(this, responses[i] as Message);
    if (index !== 0 || snapshot !== null)
      confirmAppend(this, pendingAdvance.term, index, pendingAdvance.logTerm, snapshot);
    if (applied.length > 0) confirmApplied(this, applied);
  }

  /**
   * Appends entries that are known to be committed but do not come from this group's leader. TiKV uses this to catch up the source peer of
   * a merge. Role, term and leader are unchanged. Returns false if the log lacks `prevIndex` with `prevTerm`.
   */
  appendCommitted(prevIndex: number, prevTerm: number, entries: readonly Entry[], commit: number): boolean {
    assert(this.role !== 'leader', 'a leader already holds what is committed');
    return this.log.maybeAppend(prevIndex, prevTerm, entries, commit);
  }

  /** Requests a read index for a linearizable read. The result is a ReadState with this `ctx` in a later Ready. */
  readIndex(ctx: string): StepResult {
    return step(this, makeMessage('MsgReadIndex', this.id, this.id, { context: ctx }));
  }

  /** Asks the leader to transfer leadership to `to`. A follower forwards the request. */
  transferLeader(to: PeerId): StepResult {
    return step(this, makeMessage('MsgTransferLeader', to, this.id));
  }

  /** Makes a follower forget its leader, so that it may vote at once. */
  forgetLeader(): StepResult {
    return step(this, makeMessage('MsgForgetLeader', NONE, NONE));
  }

  /** Reports that the last message to `id` could not be delivered. */
  reportUnreachable(id: PeerId): void {
    step(this, makeMessage('MsgUnreachable', id, NONE));
  }

  /** Reports whether the snapshot sent to `id` was delivered. */
  reportSnapshot(id: PeerId, ok: boolean): void {
    step(this, makeMessage('MsgSnapStatus', id, NONE, { reject: !ok }));
  }

  /**
   * Asks the leader for a snapshot at least as new as this peer's log, for example because the state machine is damaged. Appends are
   * rejected until the snapshot arrives (raft-rs `request_snapshot`).
   */
  requestSnapshot(): SnapshotRequestResult {
    return requestSnapshot(this);
  }

  /** Overrides the election timeout, in ticks, until the next change of term or role draws a new one. */
  setRandomizedElectionTimeout(ticks: number): void {
    this.randomizedElectionTimeout = ticks;
  }

  /** Sets the election priority (raft-rs). */
  setPriority(priority: number): void {
    this.priority = priority;
  }

  /** Sets whether followers learn a new commit index only with the next append or heartbeat (raft-rs). */
  setSkipBcastCommit(skip: boolean): void {
    this.skipBcastCommit = skip;
  }

  /**
   * Sets how many committed entries beyond the last durable one a leader may apply (raft-rs). Stepping down restores `maxApplyUnpersisted`.
   */
  setMaxApplyUnpersisted(limit: number): void {
    this.log.maxUnpersisted = limit;
  }

  /** Sets a member's zone, or 0 for unknown. Used by `groupCommit` (raft-rs) and `relay`. */
  assignZone(id: PeerId, zone: number): void {
    const pr = this.progressOf(id);
    if (pr !== undefined) pr.zone = zone;
  }

  /**
   * Returns why this leader sends entries to `id` directly. Returns null if `id` forwards entries within its zone, or receives forwarded
   * ones.
   */
  whyDirect(id: PeerId): DirectReason | null {
    return whyDirect(this, id);
  }

  /** Returns why this peer would not grant the vote request, or null if it would. Changes no state. */
  whyNoVote(request: Message): VoteRefusal | null {
    return whyNoVote(this, request);
  }

  /** True if `id` has confirmed this peer's leadership for the oldest waiting read. */
  hasConfirmedRead(id: PeerId): boolean {
    return this.readOnly?.isConfirmedBy(id) ?? false;
  }

  /** Removes and returns the fetches of cold entries that the application must start (raft-rs async log fetch). */
  takeLogFetches(): readonly LogFetch[] {
    const { fetches } = this;
    this.fetches = SHARED_EMPTY_LIST;
    return fetches;
  }

  /** Reports the end of a log fetch for the follower `to`. `entries` is null if the fetch failed. */
  entriesFetched(to: PeerId, entries: readonly Entry[] | null): void {
    onEntriesFetched(this, to, entries);
  }

  /** Reports the end of a log fetch that this follower started in order to forward the entries on the leader's behalf. */
  relayFetched(fetch: LogFetch): void {
    onRelayRead(this, fetch);
  }

  /**
   * Reports that the application has created the requested snapshot. If the leader asked this peer to send a snapshot to other peers, it
   * does so now.
   */
  snapshotMade(): void {
    sendRequestedSnapshots(this);
  }

  /** Calls `visit` with each member's progress, in order of id. Does nothing unless this peer is the leader. */
  forEachProgress(visit: (id: PeerId, pr: Progress) => void): void {
    if (this.role !== 'leader') return;
    for (const pr of this.trk.progress) visit(pr.id, pr);
  }

  /** Returns the peer's status as plain data. It allocates, so avoid it on hot paths. */
  status(): Status {
    return statusOf(this);
  }

  /** Returns an independent copy. Containers are copied; entries, payloads and settings are shared. */
  clone(overrides?: CloneOverrides): RawNode {
    const storage = overrides?.storage ?? this.log.storage.clone();
    const sink = overrides?.logger === undefined ? this.sink : overrides.logger;
    const copy = new Node(this.id, this.settings, this.rng, storage, sink).copyFrom(this);
    copy.pendingAdvance = this.pendingAdvance.clone();
    copy.needsAdvance = this.needsAdvance;
    return copy;
  }
}

/** Starts or restarts a peer. Term, vote, log and membership come from `config.storage`. */
export function startNode(config: Config | ResolvedConfig): RawNode {
  assert(config.id > 0, 'a peer id is positive');
  const settings = 'settings' in config ? config.settings : resolveConfig(config);
  const node = new Node(config.id, settings, config.rng, config.storage, config.logger ?? null);
  startRaft(node, config.applied ?? 0);
  return node;
}
