import type { Rng } from '../../base/rng.ts';
import type { EtcdRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import { serverLimitValue, type LoweredLimits } from '../../model/server-limits.ts';
import type {
  Entry,
  HardState,
  Message as RaftMessage,
  Payload,
  PeerId,
  RawNode,
  Ready,
  Settings,
} from '../../raft/index.ts';
import {
  EMPTY_CONF_STATE,
  entriesSize,
  MemoryStorage,
  NONE,
  resolveConfig,
  startNode,
} from '../../raft/index.ts';
import type { ActorContext, Message, Timer, QueuedWork } from '../../sim/actor.ts';
import type { EtcdFailed, EtcdKeepAlive, EtcdPeerMessage, EtcdRange, EtcdRequest, EtcdTap } from './msg.ts';
import type { Lease } from './leases.ts';
import type { Change } from './state.ts';
import { answer, EtcdState, HEADER_BYTES } from './state.ts';

export interface EtcdMemberOptions {
  readonly process: ProcessId;
  /** All members of the cluster. Every member lists them in the same order. */
  readonly members: readonly ProcessId[];
  /** The interval between the leader's heartbeats (PD: tick-interval). */
  readonly tickUs: number;
  /** The election timeout: a member campaigns after this long without a heartbeat, plus a random time (PD: election-interval). */
  readonly electionUs: number;
  readonly rng: Rng;
  readonly tap: EtcdTap | null;
  readonly limits?: LoweredLimits | undefined;
}

const TICK: Timer = { kind: 'etcd.tick' };
/** The minimum ticks per election timeout. Real etcd refuses to start with fewer (etcd: server/embed/config.go). */
const TICKS_PER_ELECTION_MIN = 5;
/** A request times out after this many ticks, 5 s by default, plus two election timeouts (etcd: server/config/config.go, ReqTimeout). */
const REQUEST_TICKS = 10;
/** The number of election timeouts without a leader after which a member ends its watches (etcd: …/v3rpc/interceptor.go). */
const LEADERLESS_TIMEOUTS = 3;

/** The payload of a log entry: a change, the member that replies to the client, and that member's number for the request. */
interface Proposal extends Payload {
  readonly member: PeerId;
  readonly ask: number;
  readonly change: Change;
}

type ClientRequest = Extract<Change, { type: 'request' }>['request'] | EtcdRange | EtcdKeepAlive;

/** A client request that this member has not answered yet. */
interface PendingRequest {
  readonly from: ProcessId;
  readonly request: ClientRequest;
  /** The tick at which the request times out. */
  readonly untilTick: number;
}

/** A keep-alive that waits for the leader to confirm its leadership. It is encoded as the context of a read index request. */
interface Renewal {
  readonly from: ProcessId;
  readonly ask: number;
  readonly lease: number;
}

function renewalOf({ from, ask, lease }: Renewal): string {
  return `renew ${ask} ${lease} ${from}`;
}

function readRenewal(context: string): Renewal | null {
  const [requestKind, ask, lease, from = ''] = context.split(' ');
  return requestKind === 'renew' ? { from, ask: Number(ask), lease: Number(lease) } : null;
}

interface WalWork extends QueuedWork {
  readonly kind: 'etcd.wal';
  readonly entries: readonly Entry[];
  readonly hardState: HardState | null;
  /** Raft messages that depend on this WAL write. They are sent once it is durable. */
  readonly messages: readonly RaftMessage[];
}

/**
 * One member of a replicated etcd, embedded in another process. Any member accepts requests. The Raft log orders the changes, and the
 * member that received a request replies after applying it.
 *
 *     change     ──▶ leader's log ──▶ on a majority ──▶ applied by each member ──▶ reply
 *     range      ──▶ read index from the leader ──▶ applied up to that index ────▶ reply
 *     keep-alive ──▶ leader, which alone expires leases ──▶ quorum confirms it ──▶ reply
 *
 * A request forwarded to a leader that dies is silently lost, so each request has a timeout. No request is proposed twice. After a crash,
 * keys and leases are rebuilt from the log. The log is never compacted, since real etcd takes its first snapshot after 100,000 entries.
 */
export class EtcdMember {
  private readonly options: EtcdMemberOptions;
  private readonly id: PeerId;
  private readonly settings: Settings;
  /** The parent random stream. Each time the member starts, it forks a new stream from this one for its Raft node. */
  private rng: Rng;
  private node: RawNode;
  private state: EtcdState;
  private applied = 0;
  /** The highest commit index that this member saw while it was leader. It traces only the changes up to this index. */
  private committedAsLeader = 0;
  /** The last term in which this member, as leader, took over the expiry of leases. */
  private lessorTerm = 0;
  private writing = false;
  private ticks = 0;
  private leaderlessSince = 0;
  private startCount = 0;
  /** During a shutdown, the tick at which the process exits even if no other member leads yet. Otherwise null. */
  private exitAtTick: number | null = null;
  /** The number of the last request. It survives a crash, so that a response to an earlier request cannot be mistaken for a new one's. */
  private lastRequestId = 0;
  private pending = new Map<number, PendingRequest>();
  /** The numbers of the requests whose proposal was dropped. They are proposed again once a leader is known. */
  private unsent: number[] = [];
  /** The read index of each confirmed read, by request number. The read is answered once that index is applied. */
  private reads = new Map<number, number>();

  constructor(options: EtcdMemberOptions) {
    this.options = options;
    this.rng = options.rng.clone();
    this.id = options.members.indexOf(options.process) + 1;
    this.settings = resolveConfig({
      heartbeatTick: 1,
      electionTick: this.electionTicks,
      preVote: true,
      checkQuorum: true,
      maxSizePerMsg: serverLimitValue(options.limits, 'etcd.message-bytes'),
      maxCommittedSizePerReady: Infinity,
      maxInflightMsgs: serverLimitValue(options.limits, 'etcd.inflight'),
    });
    const storage = new MemoryStorage();
    storage.setConfState({ ...EMPTY_CONF_STATE, voters: options.members.map((_, i) => i + 1) });
    this.node = this.nodeOn(storage);
    this.state = new EtcdState(options.tap);
  }

  /** True if this member is the Raft leader. */
  get leads(): boolean {
    return this.node.role === 'leader';
  }

  /** The leader as far as this member knows, or '' if it knows none. */
  get leader(): ProcessId {
    return this.processOf(this.node.lead);
  }

  get term(): number {
    return this.node.term;
  }

  get revision(): number {
    return this.state.revision;
  }

  status(electionPrefix: string, nowUs: number): EtcdRow {
    return { ...this.state.status(this.options.process, electionPrefix, nowUs), insidePd: true };
  }

  start(ctx: ActorContext): void {
    this.startCount++;
    // A new cluster elects a leader at once, as its Regions do. A restarted member waits less than a full timeout (etcd: adjustTicks).
    if (this.startCount === 1 && this.id === 1) this.node.campaign();
    else if (this.startCount > 1) for (let i = 0; i < this.electionTicks - 2; i++) this.node.tick();
    // Members that ticked in step would split the vote whenever two of them drew the same timeout.
    ctx.setTimer(ctx.rng('tick').below(this.options.tickUs) + 1, TICK);
    this.handleReadies(ctx);
  }

  receive(from: ProcessId, message: Message, ctx: ActorContext): void {
    const typedMessage = message as EtcdRequest | EtcdPeerMessage;
    switch (typedMessage.kind) {
      case 'etcd.raft':
        this.node.step(typedMessage.message);
        break;
      case 'etcd.renew':
        if (this.isLessor)
          this.node.readIndex(renewalOf({ from, ask: typedMessage.id, lease: typedMessage.lease }));
        break;
      case 'etcd.renew-response':
        this.onRenewed(typedMessage.id, typedMessage.ttlUs, ctx);
        return;
      case 'etcd.watch':
        this.state.onWatch(from, typedMessage, ctx);
        return;
      case 'etcd.watch-cancel':
        this.state.cancelWatch(from, typedMessage.watch);
        return;
      default: {
        if (typedMessage.kind === 'etcd.range' && typedMessage.serializable === true)
          return this.state.onRange(from, typedMessage, ctx);
        const untilTick = this.ticks + this.requestTicks;
        this.pending.set(++this.lastRequestId, { from, request: typedMessage, untilTick });
        this.submit(this.lastRequestId, ctx);
      }
    }
    this.handleReadies(ctx);
  }

  timer(ctx: ActorContext): void {
    ctx.setTimer(this.options.tickUs, TICK);
    this.ticks++;
    const isSucceeded = !this.leads && this.node.lead !== NONE;
    if (this.exitAtTick !== null && (isSucceeded || this.ticks >= this.exitAtTick)) return ctx.exit();
    this.node.tick();
    this.expireLeases(ctx);
    this.retryReads(ctx);
    this.failTimedOut(ctx);
    this.handleReadies(ctx);
  }

  written(work: QueuedWork, ctx: ActorContext): void {
    const { entries, hardState, messages } = work as WalWork;
    this.save(entries, hardState);
    this.writing = false;
    this.send(messages, ctx);
    this.node.advance();
    this.handleReadies(ctx);
  }

  disconnected(peer: ProcessId, ctx: ActorContext): void {
    const member = this.options.members.indexOf(peer) + 1;
    if (member > 0) this.node.reportUnreachable(member);
    this.forget(peer);
    this.handleReadies(ctx);
  }

  /** Transfers leadership to a random other member. */
  resign(ctx: ActorContext): void {
    const otherMembers = this.options.members.filter((member) => member !== this.options.process);
    if (!this.leads || otherMembers.length === 0) return;
    const next = otherMembers[ctx.rng('etcd').below(otherMembers.length)] ?? '';
    this.node.transferLeader(this.options.members.indexOf(next) + 1);
    this.handleReadies(ctx);
  }

  /**
   * Begins a graceful shutdown. A leader first hands over to a member that it still hears from, and looks at each tick whether that has
   * happened (etcd: server/etcdserver/server.go, Stop).
   */
  stop(ctx: ActorContext): void {
    let successor = { id: NONE, match: -1 };
    if (this.leads)
      this.node.forEachProgress((id, { match, state }) => {
        if (id !== this.id && state === 'replicate' && match > successor.match) successor = { id, match };
      });
    if (successor.id === NONE) return ctx.exit();
    this.exitAtTick = this.ticks + this.requestTicks;
    this.node.transferLeader(successor.id);
    this.handleReadies(ctx);
  }

  /** Asks the leader to hand leadership to this member (etcd: server/etcdserver/server.go, MoveLeader). */
  askToLead(ctx: ActorContext): void {
    this.node.transferLeader(this.options.members.indexOf(this.options.process) + 1);
    this.handleReadies(ctx);
  }

  streams(): Iterable<Rng> {
    return [this.rng, this.node.rng];
  }

  clone(): EtcdMember {
    const copy = new EtcdMember(this.options);
    copy.rng = this.rng.clone();
    copy.node = this.node.clone();
    copy.state = this.state.clone();
    copy.applied = this.applied;
    copy.committedAsLeader = this.committedAsLeader;
    copy.lessorTerm = this.lessorTerm;
    copy.writing = this.writing;
    copy.ticks = this.ticks;
    copy.leaderlessSince = this.leaderlessSince;
    copy.exitAtTick = this.exitAtTick;
    copy.startCount = this.startCount;
    copy.lastRequestId = this.lastRequestId;
    copy.pending = new Map(this.pending);
    copy.unsent = this.unsent.slice();
    copy.reads = new Map(this.reads);
    return copy;
  }

  /** Returns the member after a crash. Term, vote and log survive on disk. */
  afterCrash(): EtcdMember {
    const next = new EtcdMember(this.options);
    next.rng = this.rng.clone();
    next.startCount = this.startCount;
    next.lastRequestId = this.lastRequestId;
    next.node = next.nodeOn(this.node.storage.clone());
    return next;
  }

  /* ---- the log ---------------------------------------------------------------------------------------- */

  /** Handles Readies until there are none left, or one has to wait for the disk. */
  private handleReadies(ctx: ActorContext): void {
    this.noteCommitted();
    if (this.unsent.length > 0 && this.node.lead !== NONE) {
      const { unsent } = this;
      this.unsent = [];
      for (const requestId of unsent) this.submit(requestId, ctx);
    }
    while (!this.writing && this.node.hasReady()) {
      const ready = this.node.ready();
      for (const entry of ready.committedEntries) this.apply(entry, ctx);
      for (const { index, context } of ready.readStates) {
        const renewal = readRenewal(context);
        if (renewal === null) this.reads.set(Number(context), index);
        else this.onLeadershipConfirmed(renewal, ctx);
      }
      this.answerReads(ctx);
      this.persistAndSend(ready, ctx);
      this.noteCommitted();
    }
  }

  /** Persists a Ready and sends its messages. A leader sends appends and heartbeats while its disk still writes. Other messages wait. */
  private persistAndSend(ready: Ready, ctx: ActorContext): void {
    const { entries, hardState, messages } = ready;
    const earlyMessages = this.leads
      ? messages.filter(({ type }) => type === 'MsgApp' || type === 'MsgHeartbeat')
      : [];
    const messagesAfterWal =
      earlyMessages.length === 0 ? messages : messages.filter((message) => !earlyMessages.includes(message));
    this.send(earlyMessages, ctx);
    if (ready.mustSync) {
      this.writing = true;
      const work: WalWork = { kind: 'etcd.wal', entries, hardState, messages: messagesAfterWal };
      ctx.write(work, HEADER_BYTES + entriesSize(entries));
      return;
    }
    this.save(entries, hardState);
    this.send(messagesAfterWal, ctx);
    this.node.advance();
  }

  private save(entries: readonly Entry[], hardState: HardState | null): void {
    const { storage } = this.node;
    storage.append(entries);
    if (hardState !== null) storage.setHardState(hardState);
  }

  private noteCommitted(): void {
    if (this.leads) this.committedAsLeader = this.node.committed;
    if (this.node.lead !== NONE) this.leaderlessSince = this.ticks;
  }

  private apply({ index, term, data }: Entry, ctx: ActorContext): void {
    this.applied = index;
    if (data === null) {
      // This is the empty first entry of a term. All earlier entries are applied, so a new leader now knows every lease.
      if (!this.leads || term !== this.node.term) return;
      this.lessorTerm = term;
      this.state.leases.restartAll(ctx.monotonicUs(), this.options.electionUs);
      return;
    }
    const { member, ask, change } = data as Proposal;
    const shouldReply = member === this.id && this.pending.delete(ask);
    this.state.apply(change, { replies: shouldReply, traces: index <= this.committedAsLeader }, ctx);
  }

  private send(messages: readonly RaftMessage[], ctx: ActorContext): void {
    for (const message of messages) {
      const bytes = HEADER_BYTES + entriesSize(message.entries);
      if (message.entries.length > 0) this.markLimits(message, ctx);
      const raftMessage: EtcdPeerMessage = { kind: 'etcd.raft', bytes, message };
      ctx.send(this.processOf(message.to), raftMessage);
    }
  }

  private markLimits({ to, entries }: RaftMessage, ctx: ActorContext): void {
    ctx.reaches('etcd.message-bytes', entriesSize(entries));
    this.node.forEachProgress((id, { inflights }) =>
      ctx.sometimes('limit.etcd.inflight', id === to && inflights.full()),
    );
  }

  /* ---- requests --------------------------------------------------------------------------------------- */

  private submit(ask: number, ctx: ActorContext): void {
    const pendingRequest = this.pending.get(ask);
    if (pendingRequest === undefined) return;
    const { from, request } = pendingRequest;
    if (request.kind === 'etcd.range') this.node.readIndex(String(ask));
    else if (request.kind === 'etcd.keep-alive') this.renew(ask, request.lease, ctx);
    else if (!this.propose({ type: 'request', from, request }, ask, request.bytes)) this.unsent.push(ask);
  }

  private propose(change: Change, ask: number, bytes: number): boolean {
    const proposal: Proposal = { bytes: bytes + HEADER_BYTES, member: this.id, ask, change };
    return this.node.propose(proposal) === 'ok';
  }

  private answerReads(ctx: ActorContext): void {
    for (const [ask, index] of this.reads) {
      if (index > this.applied) continue;
      this.reads.delete(ask);
      const pendingRequest = this.pending.get(ask);
      if (pendingRequest?.request.kind !== 'etcd.range') continue;
      this.pending.delete(ask);
      this.state.onRange(pendingRequest.from, pendingRequest.request, ctx);
    }
  }

  private renew(ask: number, lease: number, ctx: ActorContext): void {
    const from = this.options.process;
    if (this.isLessor) this.node.readIndex(renewalOf({ from, ask, lease }));
    else if (this.node.lead !== NONE && !this.leads) {
      const renew: EtcdPeerMessage = { kind: 'etcd.renew', bytes: HEADER_BYTES, id: ask, lease };
      ctx.send(this.leader, renew);
    }
  }

  /**
   * Renews a lease after a quorum has confirmed this leader. A paused or partitioned leader must not renew leases that its successor now
   * manages (etcd#15247).
   */
  private onLeadershipConfirmed({ from, ask, lease }: Renewal, ctx: ActorContext): void {
    if (!this.isLessor) return;
    const ttlUs = this.state.leases.keepAlive(lease, ctx.monotonicUs());
    if (from === this.options.process) {
      this.onRenewed(ask, ttlUs, ctx);
      return;
    }
    const renewResponse: EtcdPeerMessage = {
      kind: 'etcd.renew-response',
      bytes: HEADER_BYTES,
      id: ask,
      ttlUs,
    };
    ctx.send(from, renewResponse);
  }

  private onRenewed(ask: number, ttlUs: number, ctx: ActorContext): void {
    const pendingRequest = this.pending.get(ask);
    if (pendingRequest?.request.kind !== 'etcd.keep-alive') return;
    this.pending.delete(ask);
    const { id, lease } = pendingRequest.request;
    answer(
      pendingRequest.from,
      { kind: 'etcd.keep-alive-response', bytes: HEADER_BYTES, id, lease, ttlUs },
      ctx,
    );
  }

  /** Retries pending reads and keep-alives, which is safe because they do not change the log. */
  private retryReads(ctx: ActorContext): void {
    for (const [ask, { request }] of this.pending)
      if ((request.kind === 'etcd.range' && !this.reads.has(ask)) || request.kind === 'etcd.keep-alive')
        this.submit(ask, ctx);
  }

  /**
   * Sends `etcd.failed` to each client that has a timed-out request, and drops that client's requests and watches. After a long time
   * without a leader, it does so for all clients, including watchers.
   */
  private failTimedOut(ctx: ActorContext): void {
    const leaderless = this.ticks - this.leaderlessSince >= LEADERLESS_TIMEOUTS * this.electionTicks;
    const timedOutClients = new Set<ProcessId>();
    for (const { from, untilTick } of this.pending.values())
      if (leaderless || this.ticks >= untilTick) timedOutClients.add(from);
    if (leaderless) for (const process of this.state.watching()) timedOutClients.add(process);
    const error = leaderless ? 'etcdserver: no leader' : 'etcdserver: request timed out';
    const failureResponse: EtcdFailed = { kind: 'etcd.failed', bytes: HEADER_BYTES, error };
    for (const process of timedOutClients) {
      ctx.sometimes('etcd.request-given-up');
      this.forget(process);
      answer(process, failureResponse, ctx);
    }
  }

  /** Drops a client's pending requests and watches. */
  private forget(client: ProcessId): void {
    this.state.forgetWatcher(client);
    for (const [ask, { from }] of this.pending) if (from === client) this.pending.delete(ask);
  }

  /* ---- leases ------------------------------------------------------------------------------------------- */

  get leases(): readonly Lease[] {
    return this.state.leases.all();
  }

  get isLessor(): boolean {
    return this.leads && this.lessorTerm === this.node.term;
  }

  private expireLeases(ctx: ActorContext): void {
    if (!this.isLessor) return;
    const { leases } = this.state;
    for (const { id } of leases.takeExpired(ctx.monotonicUs()))
      if (!this.propose({ type: 'expire', lease: id }, 0, 0)) leases.cancelRevocation(id);
  }

  /* ---- helpers ------------------------------------------------------------------------------------------ */

  private get electionTicks(): number {
    return Math.max(TICKS_PER_ELECTION_MIN, Math.floor(this.options.electionUs / this.options.tickUs));
  }

  private get requestTicks(): number {
    return REQUEST_TICKS + 2 * this.electionTicks;
  }

  private processOf(member: PeerId): ProcessId {
    return this.options.members[member - 1] ?? '';
  }

  private nodeOn(storage: MemoryStorage): RawNode {
    const rng = this.rng.fork(`raft/${this.startCount}`);
    return startNode({ id: this.id, rng, storage, settings: this.settings });
  }
}
