import { assert } from '../base/assert.ts';
import { SHARED_EMPTY_LIST } from '../base/lists.ts';
import { resolveConfig, type Config, type SettledConfig } from './config.ts';
import { Raft, type LogFetch } from './core.ts';
import { whyNoVote, type VoteRefusal } from './election.ts';
import { makeEntry } from './entry.ts';
import { endForce, forceCampaign } from './force.ts';
import type { MemberConfig } from './membership-config.ts';
import { applyConfChange } from './membership.ts';
import { isLocalThread, isLocalType, isResponseType, makeMessage, proposal } from './message.ts';
import type { Progress } from './progress.ts';
import { confChangeEntry } from './propose.ts';
import { hasReady, hasWork, Owed, takeMessages, takeReady, type Ready } from './ready.ts';
import { onRelayRead } from './relay-agent.ts';
import { sendOwedSnapshots } from './relay-snapshots.ts';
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

/** What a clone does not share with its original. */
export interface CloneParts {
  /** The clone's storage; default a clone of the original's. */
  readonly storage?: MemoryStorage;
  /** The clone's log sink; default the original's. */
  readonly logger?: LogSink | null;
}

/** What an owner may read of a peer's state. */
type Shown =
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
 * One peer of a raft group, as its owner handles it: messages and ticks go in, {@link Ready} comes out. Nothing in here
 * reads a clock, draws unseeded chance or does I/O: equal inputs give equal outputs.
 */
export type RawNode = Readonly<Omit<Node, Exclude<keyof Raft, Shown>>>;

/** The state of a peer with the methods for its owner, who sees it as a {@link RawNode}. */
class Node extends Raft {
  private owed = new Owed();
  /** A Ready with more than messages waits for `advance()`. */
  private owes = false;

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

  /** Term at `index`; negative where the entry is compacted or not written yet. */
  termAt(index: number): number {
    return this.log.termAt(index);
  }

  /** The entry at `index`, or null where it is compacted or not written yet. */
  entryAt(index: number): Entry | null {
    return this.log.entryAt(index);
  }

  /** The membership in force. */
  get config(): MemberConfig {
    return this.trk.config;
  }

  /** A membership change is in the log, or may be, and is not applied: another would be refused. */
  get confChangePending(): boolean {
    return this.pendingConfIndex > this.log.applied;
  }

  /** Index of a snapshot that was taken in and is not durable yet, 0 without one. */
  get restoringTo(): number {
    return this.log.unstable.snapshot?.index ?? 0;
  }

  /** Highest index known to be durable on `id`; -1 for strangers. Only meaningful on a leader. */
  matchOf(id: PeerId): number {
    return this.progressOf(id)?.match ?? -1;
  }

  /** One tick passes: timeouts, heartbeats and quorum checks are counted in them. */
  tick(): void {
    tick(this);
  }

  /** Campaigns as if the election timeout had passed. */
  campaign(): void {
    step(this, makeMessage('MsgHup', NONE, NONE));
  }

  /** Campaigns among `survivors` alone, and leads with them in place of a quorum (`force.ts`). */
  forceCampaign(survivors: readonly PeerId[]): void {
    forceCampaign(this, survivors);
  }

  /** From {@link forceCampaign} until {@link endForce}, or until this peer becomes a follower. */
  get isForced(): boolean {
    return this.trk.survivors !== null;
  }

  /** Majorities count again. */
  endForce(): void {
    endForce(this);
  }

  /** Offers one entry. `ok` means taken in or passed on to the leader, not committed; else why it was dropped. */
  propose(data: Payload): ProposeResult {
    return this.proposeEntries([makeEntry(0, 0, 'normal', data, null)]);
  }

  /** Several proposals in one message: one append to each follower. */
  proposeBatch(data: readonly Payload[]): ProposeResult {
    return this.proposeEntries(data.map((item) => makeEntry(0, 0, 'normal', item, null)));
  }

  /** Taken in does not mean carried out: an ill-timed change is replaced by an empty entry. */
  proposeConfChange(change: AnyConfChange): ProposeResult {
    return this.proposeEntries([confChangeEntry(change)]);
  }

  private proposeEntries(entries: readonly Entry[]): ProposeResult {
    return step(this, proposal(this.id, entries)) as ProposeResult;
  }

  /** To be called when a committed membership entry is applied; gives the new membership. */
  applyConfChange(change: AnyConfChange): ConfState {
    return applyConfChange(this, change);
  }

  /** A message from another peer or from a storage thread. */
  step(m: Message): StepResult {
    if (!isLocalThread(m.from)) {
      if (isLocalType(m.type)) return 'local-message';
      if (isResponseType(m.type) && this.progressOf(m.from) === undefined) return 'peer-not-found';
    }
    return step(this, m);
  }

  /** Whether {@link ready} has anything to say. */
  hasReady(): boolean {
    return hasReady(this);
  }

  /** What is to be done now; taken out, so that the next call gives what comes after. */
  ready(): Ready {
    assert(!this.owes, 'ready() again before advance()');
    if (!hasWork(this)) return takeMessages(this);
    const ready = takeReady(this, this.owed);
    this.owes = !this.settings.asyncStorageWrites && !this.owed.isEmpty();
    return ready;
  }

  /** Everything of the last {@link Ready} is done (only without asynchronous storage writes). */
  advance(): void {
    assert(!this.settings.asyncStorageWrites, 'advance() with asynchronous storage writes');
    if (this.owes) this.confirm();
  }

  private confirm(): void {
    const { owed } = this;
    this.owes = false;
    const { promises, index, snapshot, applied } = owed;
    owed.promises = SHARED_EMPTY_LIST;
    owed.index = 0;
    owed.snapshot = null;
    owed.applied = SHARED_EMPTY_LIST;
    for (let i = 0; i < promises.length; i++) step(this, promises[i] as Message);
    if (index !== 0 || snapshot !== null) confirmAppend(this, owed.term, index, owed.logTerm, snapshot);
    if (applied.length > 0) confirmApplied(this, applied);
  }

  /**
   * Takes in entries that are known to be committed, from somebody who is not this group's leader (TiKV hands a merge's
   * source peer what it lacks this way). Role, term and leader stay. False when the log does not hold `prevIndex` with
   * `prevTerm`.
   */
  appendCommitted(prevIndex: number, prevTerm: number, entries: readonly Entry[], commit: number): boolean {
    assert(this.role !== 'leader', 'a leader already holds what is committed');
    return this.log.maybeAppend(prevIndex, prevTerm, entries, commit);
  }

  /** Asks for an index from which a linearizable read is safe; it comes back as a ReadState with this `ctx`. */
  readIndex(ctx: string): StepResult {
    return step(this, makeMessage('MsgReadIndex', this.id, this.id, { context: ctx }));
  }

  /** Asks the leader (wherever it is) to hand leadership to `to`. */
  transferLeader(to: PeerId): StepResult {
    return step(this, makeMessage('MsgTransferLeader', to, this.id));
  }

  /** Makes a follower forget its leader, so that it may vote at once. */
  forgetLeader(): StepResult {
    return step(this, makeMessage('MsgForgetLeader', NONE, NONE));
  }

  /** The last message to `id` did not get through. */
  reportUnreachable(id: PeerId): void {
    step(this, makeMessage('MsgUnreachable', id, NONE));
  }

  /** How sending a snapshot to `id` ended. */
  reportSnapshot(id: PeerId, ok: boolean): void {
    step(this, makeMessage('MsgSnapStatus', id, NONE, { reject: !ok }));
  }

  /**
   * Asks the leader for a snapshot although the log would do, as a peer does whose state machine is damaged. It must be
   * at least as new as this peer's log. Until it comes, appends are refused (raft-rs `request_snapshot`).
   */
  requestSnapshot(): SnapshotRequestResult {
    return requestSnapshot(this);
  }

  /** The timeout of the running term, in ticks; the next change of term or role draws anew. */
  setRandomizedElectionTimeout(ticks: number): void {
    this.randomizedElectionTimeout = ticks;
  }

  /** Election priority (raft-rs). */
  setPriority(priority: number): void {
    this.priority = priority;
  }

  /** Whether followers hear of a new commit index only with the next append or heartbeat (raft-rs). */
  setSkipBcastCommit(skip: boolean): void {
    this.skipBcastCommit = skip;
  }

  /**
   * How many committed entries beyond the last durable one a leader may apply (raft-rs). Its next step down brings
   * `maxApplyUnpersisted` back.
   */
  setMaxApplyUnpersisted(limit: number): void {
    this.log.maxUnpersisted = limit;
  }

  /** Tells in which zone a member is; 0 for unknown. Used by `groupCommit` (raft-rs) and `relay`. */
  assignZone(id: PeerId, zone: number): void {
    const pr = this.progressOf(id);
    if (pr !== undefined) pr.zone = zone;
  }

  /** Why this leader sends `id` its entries itself; null where they travel by an agent, or to one. */
  whyDirect(id: PeerId): DirectReason | null {
    return whyDirect(this, id);
  }

  /** Why this peer would not grant that request for a vote; null if it would. Changes nothing. */
  whyNoVote(request: Message): VoteRefusal | null {
    return whyNoVote(this, request);
  }

  /** Whether `id` has confirmed this leader for the oldest read that waits. */
  hasConfirmedRead(id: PeerId): boolean {
    return this.readOnly?.isConfirmedBy(id) ?? false;
  }

  /** Fetches of cold entries that the owner is to start; taken out (raft-rs async log fetch). */
  takeLogFetches(): readonly LogFetch[] {
    const { fetches } = this;
    this.fetches = SHARED_EMPTY_LIST;
    return fetches;
  }

  /** A fetch for `to` ended; null when it failed. */
  entriesFetched(to: PeerId, entries: readonly Entry[] | null): void {
    onEntriesFetched(this, to, entries);
  }

  /** A fetch for a relay ended. */
  relayFetched(fetch: LogFetch): void {
    onRelayRead(this, fetch);
  }

  /** The owner made the snapshot that was wanted: who waits for it at the leader's request gets it. */
  snapshotMade(): void {
    sendOwedSnapshots(this);
  }

  /** Visits what a leader knows of each member, ascending; nothing on others. */
  forEachProgress(visit: (id: PeerId, pr: Progress) => void): void {
    if (this.role !== 'leader') return;
    for (const pr of this.trk.progress) visit(pr.id, pr);
  }

  /** Everything worth showing, as plain data (allocates: not for hot paths). */
  status(): Status {
    return statusOf(this);
  }

  /** A copy that goes its own way from here. Containers are copied; entries, payloads and settings are shared. */
  clone(parts?: CloneParts): RawNode {
    const storage = parts?.storage ?? this.log.storage.clone();
    const sink = parts?.logger === undefined ? this.sink : parts.logger;
    const copy = new Node(this.id, this.settings, this.rng, storage, sink).copyFrom(this);
    copy.owed = this.owed.clone();
    copy.owes = this.owes;
    return copy;
  }
}

/** A new or restarted peer: term, vote, log and membership come from `config.storage`. */
export function startNode(config: Config | SettledConfig): RawNode {
  assert(config.id > 0, 'a peer id is positive');
  const settings = 'settings' in config ? config.settings : resolveConfig(config);
  const node = new Node(config.id, settings, config.rng, config.storage, config.logger ?? null);
  startRaft(node, config.applied ?? 0);
  return node;
}
