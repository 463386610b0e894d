import type { MemberConfig } from '../membership-config.ts';
import type { RawNode } from '../raw-node.ts';
import { NONE, type Entry, type Message, type PeerId } from '../types.ts';

/** A property of Raft that a history can violate (paper figure 3, and its consequences). */
export type Property =
  | 'election-safety'
  | 'leader-append-only'
  | 'log-matching'
  | 'leader-completeness'
  | 'state-machine-safety'
  | 'one-vote-per-term'
  | 'commit-monotone'
  | 'linearizable-read'
  | 'probe-count'
  | 'snapshot-to-the-silent'
  | 'no-progress'
  | 'assertion';

/** Thrown by the oracle at the moment a property breaks. */
export class PropertyViolation extends Error {
  override readonly name = 'Broken';
  readonly property: Property;

  constructor(property: Property, message: string) {
    super(message);
    this.property = property;
  }
}

/** The oracle's record of one peer since the peer's last start. */
interface PeerRecord {
  term: number;
  committed: number;
  /** The last term in which the peer was seen as leader. */
  ledTerm: number;
  /** The peer's last index while it led `ledTerm`. */
  ledLast: number;
}

/** The oracle's record of one leader's term: the configuration at its election, and the messages that reached it. */
interface LeaderTerm {
  readonly term: number;
  readonly config: MemberConfig;
  /** By peer, the leader's tick count when it last received a message from that peer. */
  readonly lastMessageTick: Map<PeerId, number>;
  ticks: number;
  /** The target of the leader transfer in progress, or 0. */
  transferee: PeerId;
  /** Tick at which the last transfer began. */
  transferAt: number;
}

/** A leader's probing for the last index at which a follower's log matches its own. */
interface Search {
  readonly leader: PeerId;
  readonly term: number;
  readonly follower: PeerId;
  /** The most rejections allowed: one for each term in each of the two logs, plus one. */
  readonly refusalsMax: number;
  readonly refused: Set<number>;
}

/**
 * Checks a cluster from outside, without knowing how the core works. It compares logs, leaders, votes, applied states and read results with
 * everything that it saw before on any peer.
 */
export class Oracle {
  private readonly leaders = new Map<number, PeerId>();
  private readonly votes = new Map<string, PeerId>();
  private readonly peerRecords = new Map<PeerId, PeerRecord>();
  /** The entry at each committed index, as first seen on any peer. */
  private readonly committedLog: (Entry | undefined)[] = [];
  private readonly digests = new Map<number, number>();
  private readonly leaderTerms = new Map<PeerId, LeaderTerm>();
  private search: Search | null = null;
  /** The index of the group's initial snapshot. Only later entries can be compared. */
  private readonly base: number;
  /**
   * A member counts as inactive once the leader has not heard from it for more than this many ticks. If null, only members that the leader
   * has never heard from in its term are inactive.
   */
  private readonly silentTicks: number | null;
  /** Highest index known to be committed anywhere. */
  maxCommitted: number;

  constructor(base: number, silentTicks: number | null) {
    this.base = base;
    this.silentTicks = silentTicks;
    this.maxCommitted = base;
  }

  /** Resets the record of a peer that starts or restarts, since a restart can lose state that was not durable. */
  onRestart(raw: RawNode): void {
    this.peerRecords.set(raw.id, { term: raw.term, committed: raw.committed, ledTerm: 0, ledLast: 0 });
  }

  /** Checks a peer's state. Call this after every change to `raw`. */
  observe(raw: RawNode): void {
    const peerRecord = this.peerRecords.get(raw.id) as PeerRecord;
    if (raw.term < peerRecord.term)
      throw new PropertyViolation('commit-monotone', `${raw.id} went back to term ${raw.term}`);
    peerRecord.term = raw.term;
    if (raw.committed < peerRecord.committed) {
      throw new PropertyViolation(
        'commit-monotone',
        `${raw.id} took back commit ${peerRecord.committed} to ${raw.committed}`,
      );
    }
    if (raw.applied > raw.committed)
      throw new PropertyViolation('commit-monotone', `${raw.id} applied beyond its commit`);
    if (raw.committed > peerRecord.committed) this.observeCommit(raw, peerRecord);
    if (raw.role === 'leader') this.observeLeader(raw, peerRecord);
    const leader = this.leaders.get(raw.term);
    if (leader !== undefined && raw.lead !== NONE && raw.lead !== leader) {
      throw new PropertyViolation(
        'election-safety',
        `${raw.id} follows ${raw.lead} in term ${raw.term}, which ${leader} leads`,
      );
    }
  }

  private observeCommit(raw: RawNode, seen: PeerRecord): void {
    for (let index = Math.max(seen.committed + 1, raw.firstIndex); index <= raw.committed; index++) {
      const entry = raw.entryAt(index);
      if (entry === null)
        throw new PropertyViolation('state-machine-safety', `${raw.id} committed ${index} without having it`);
      const first = this.committedLog[index];
      if (first === undefined) this.committedLog[index] = entry;
      else if (first !== entry) {
        throw new PropertyViolation(
          'state-machine-safety',
          `${raw.id} committed entry ${index} of term ${entry.term}, another peer that of term ${first.term}`,
        );
      }
    }
    seen.committed = raw.committed;
    if (raw.committed > this.maxCommitted) this.maxCommitted = raw.committed;
  }

  private observeLeader(raw: RawNode, seen: PeerRecord): void {
    const leader = this.leaders.get(raw.term);
    if (leader === undefined) {
      this.leaders.set(raw.term, raw.id);
      this.leaderTerms.set(raw.id, {
        term: raw.term,
        config: raw.config,
        lastMessageTick: new Map(),
        ticks: 0,
        transferee: NONE,
        transferAt: 0,
      });
      this.checkComplete(raw);
    } else if (leader !== raw.id) {
      throw new PropertyViolation('election-safety', `${leader} and ${raw.id} both lead term ${raw.term}`);
    }
    if (seen.ledTerm === raw.term && raw.lastIndex < seen.ledLast) {
      throw new PropertyViolation(
        'leader-append-only',
        `leader ${raw.id} shortened its log to ${raw.lastIndex}`,
      );
    }
    seen.ledTerm = raw.term;
    seen.ledLast = raw.lastIndex;
    const leaderTerms = this.leaderTerms.get(raw.id) as LeaderTerm;
    if (raw.leadTransferee !== NONE && raw.leadTransferee !== leaderTerms.transferee)
      leaderTerms.transferAt = leaderTerms.ticks;
    leaderTerms.transferee = raw.leadTransferee;
  }

  private checkComplete(raw: RawNode): void {
    for (let index = Math.max(this.base + 1, raw.firstIndex); index <= this.maxCommitted; index++) {
      const committedEntry = this.committedLog[index];
      if (committedEntry !== undefined && raw.entryAt(index) !== committedEntry) {
        throw new PropertyViolation(
          'leader-completeness',
          `leader ${raw.id} of term ${raw.term} lacks committed entry ${index}`,
        );
      }
    }
  }

  /** Checks Log Matching across all peers: entries with the same index and term are identical, and so are their predecessors. */
  checkLogMatching(peers: readonly RawNode[]): void {
    const seenEntries = new Map<number, { entry: Entry; previous: number; id: PeerId }>();
    for (const raw of peers) {
      for (let index = raw.firstIndex; index <= raw.lastIndex; index++) {
        const entry = raw.entryAt(index);
        if (entry === null) continue;
        const key = index * 0x100000 + entry.term;
        const previous = raw.termAt(index - 1);
        const seenEntry = seenEntries.get(key);
        if (seenEntry === undefined) seenEntries.set(key, { entry, previous, id: raw.id });
        else if (
          seenEntry.entry !== entry ||
          (previous >= 0 && seenEntry.previous >= 0 && seenEntry.previous !== previous)
        ) {
          throw new PropertyViolation(
            'log-matching',
            `${seenEntry.id} and ${raw.id} differ at or before ${index} of term ${entry.term}`,
          );
        }
      }
    }
  }

  /** Checks a message that a peer has sent. */
  observeSent(m: Message, from: RawNode): void {
    if (m.type === 'MsgVoteResp' && !m.reject) this.observeVote(m);
    else if (m.type === 'MsgSnap') this.observeSnapshot(m, from);
    else if (m.type === 'MsgAppResp') this.observeAnswer(m);
  }

  /** Counts a tick of `raw`, if it leads its current term. */
  observeTick(raw: RawNode): void {
    const leaderTerms = this.leaderTerms.get(raw.id);
    if (leaderTerms !== undefined && leaderTerms.term === raw.term) leaderTerms.ticks++;
  }

  /** Records that a message was delivered. */
  observeDelivered(m: Message): void {
    const leaderTerms = this.leaderTerms.get(m.to);
    if (leaderTerms !== undefined && m.term === leaderTerms.term)
      leaderTerms.lastMessageTick.set(m.from, leaderTerms.ticks);
  }

  /**
   * Starts counting the probes with which `leader` finds where the log of `follower` matches its own. The caller must inject no faults
   * meanwhile. Both peers skip whole terms, so the leader needs no more probes than there are terms in the two logs.
   */
  countProbes(leader: RawNode, follower: RawNode): void {
    this.search = {
      leader: leader.id,
      term: leader.term,
      follower: follower.id,
      refusalsMax: termsIn(leader) + termsIn(follower) + 1,
      refused: new Set(),
    };
  }

  /** Stops counting the leader's probes of a follower's log, so that the caller may inject faults again. */
  endProbes(): void {
    this.search = null;
  }

  private observeAnswer(m: Message): void {
    const { search } = this;
    if (search === null || m.term !== search.term || m.from !== search.follower || m.to !== search.leader)
      return;
    if (!m.reject) {
      // The leader has found where the logs match.
      this.search = null;
      return;
    }
    search.refused.add(m.index);
    if (search.refused.size > search.refusalsMax) {
      throw new PropertyViolation(
        'probe-count',
        `${m.from} refused ${search.refused.size} appends of leader ${m.to}; the terms of their logs allow ${search.refusalsMax}`,
      );
    }
  }

  /** Checks that a snapshot goes only to a recently active peer. Skipped if the configuration has changed since the election. */
  private observeSnapshot(m: Message, from: RawNode): void {
    const leaderTerms = this.leaderTerms.get(m.from);
    if (
      leaderTerms === undefined ||
      leaderTerms.term !== m.term ||
      from.term !== m.term ||
      from.config !== leaderTerms.config
    )
      return;
    const lastMessageTick = leaderTerms.lastMessageTick.get(m.to);
    // A leader transfer resets the leader's election timer, which delays the quorum check that would mark the peer inactive.
    const ticksSinceMessage = leaderTerms.ticks - Math.max(lastMessageTick ?? 0, leaderTerms.transferAt);
    if (
      lastMessageTick === undefined ||
      (this.silentTicks !== null && ticksSinceMessage > this.silentTicks)
    ) {
      throw new PropertyViolation(
        'snapshot-to-the-silent',
        `leader ${m.from} sent ${m.to} a snapshot ${lastMessageTick === undefined ? 'and never heard' : `${leaderTerms.ticks - lastMessageTick} ticks after it last heard`} from it in term ${m.term}`,
      );
    }
  }

  private observeVote(m: Message): void {
    const key = `${m.from}/${m.term}`;
    const previousVote = this.votes.get(key);
    if (previousVote === undefined) this.votes.set(key, m.to);
    else if (previousVote !== m.to) {
      throw new PropertyViolation(
        'one-vote-per-term',
        `${m.from} voted for ${previousVote} and for ${m.to} in term ${m.term}`,
      );
    }
  }

  /** Checks that all state machines have the same digest at `index`. */
  observeApplied(id: PeerId, index: number, digest: number): void {
    const previousDigest = this.digests.get(index);
    if (previousDigest === undefined) this.digests.set(index, digest);
    else if (previousDigest !== digest)
      throw new PropertyViolation('state-machine-safety', `${id} has another state at index ${index}`);
  }

  /** Checks that a read's `index` is at least `floor`, the highest commit index on any peer when the read began. */
  observeRead(id: PeerId, floor: number, index: number): void {
    if (index < floor)
      throw new PropertyViolation(
        'linearizable-read',
        `${id} answered a read at ${index}, committed was ${floor}`,
      );
  }
}

function termsIn(raw: RawNode): number {
  const terms = new Set<number>();
  for (let index = raw.firstIndex - 1; index <= raw.lastIndex; index++) terms.add(raw.termAt(index));
  return terms.size;
}
