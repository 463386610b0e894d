import { assert } from '../base/assert.ts';
import type { Rng } from '../base/rng.ts';
import type { RelaySettings } from './relay.ts';
import type { MemoryStorage } from './storage.ts';
import type { LogSink, PeerId } from './types.ts';

/**
 * Rules of the protocol that can be switched off to see what they are for. All hold unless `Config.rules.off` lists them.
 */
export type RuleId =
  /** A leader counts replicas only for entries of its own term (paper §5.4.2, figure 8). */
  | 'commit-own-term'
  /** A vote is sent only after term and vote are durable (paper figure 2, persistent state). */
  | 'vote-after-persist'
  /** An append is acknowledged only after it is durable. */
  | 'ack-after-persist'
  /** In a joint configuration both halves must agree to a commit (paper §6). */
  | 'joint-commit-both-halves'
  /** A voter refuses a candidate whose log is behind its own (paper §5.4.1). */
  | 'vote-log-check'
  /**
   * After a rejected append, the leader skips all its entries with a term above that of the follower's rejection hint, instead of going
   * back one entry per probe.
   */
  | 'leader-backtracking'
  /** In its rejection hint, a follower skips all its entries with a term above the rejected append's previous log term. */
  | 'follower-backtracking'
  /** A safe read waits until a quorum has confirmed the leader. */
  | 'read-quorum'
  /** A leader answers no read before it has committed an entry of its own term (etcd#7332). */
  | 'read-own-term'
  /** Each round of read heartbeats has its own context, so a late response cannot confirm a later read (etcd-io/raft#397). */
  | 'read-context-unique'
  /** A leader sends snapshots only to peers that were recently active. */
  | 'snapshot-if-active'
  /** A follower that forwards the leader's entries (agent) acknowledges only for itself, not for the peers that it forwards to. */
  | 'relay-own-ack'
  /** A follower that forwards the leader's entries (agent) forwards nothing once that leader's term has ended. */
  | 'relay-term';

/** Every rule, in the order of {@link RuleId}. */
export const RULE_IDS: readonly RuleId[] = [
  'commit-own-term',
  'vote-after-persist',
  'ack-after-persist',
  'joint-commit-both-halves',
  'vote-log-check',
  'leader-backtracking',
  'follower-backtracking',
  'read-quorum',
  'read-own-term',
  'read-context-unique',
  'snapshot-if-active',
  'relay-own-ack',
  'relay-term',
];

/** For each {@link RuleId}, whether the rule is on. These are plain booleans, because the hot path reads them. */
interface Rules {
  readonly commitOwnTerm: boolean;
  readonly voteAfterPersist: boolean;
  readonly ackAfterPersist: boolean;
  readonly jointCommitBothHalves: boolean;
  readonly voteLogCheck: boolean;
  readonly leaderBacktracking: boolean;
  readonly followerBacktracking: boolean;
  readonly readQuorum: boolean;
  readonly readOwnTerm: boolean;
  readonly readContextUnique: boolean;
  readonly snapshotIfActive: boolean;
  readonly relayOwnAck: boolean;
  readonly relayTerm: boolean;
}

/** How linearizable reads are confirmed: by a quorum of heartbeats, or by trusting the leader lease. */
type ReadOnlyOption = 'safe' | 'lease-based';

/** The part of the configuration that is specific to one peer. */
interface PeerConfig {
  /** This peer's id, a positive number. */
  readonly id: PeerId;
  /** The random stream for election timeouts. It belongs to this peer and is cloned with it. */
  readonly rng: Rng;
  /** The peer's durable state. The core reads it, and the application writes it. */
  readonly storage: MemoryStorage;
  /** The state machine's applied index at a restart. Default 0. */
  readonly applied?: number;
  /** Receives log lines. Without a logger, no line is formatted. */
  readonly logger?: LogSink;
}

/** A peer's configuration with settings that are already resolved, so that many peers can share them. */
export interface ResolvedConfig extends PeerConfig {
  /** The settings with every default filled in, as {@link resolveConfig} returns them. */
  readonly settings: Settings;
}

/** The configuration of a Raft peer. */
export interface Config extends PeerConfig, Tunables {}

/** Settings that many peers can share. Times are in ticks, sizes are in bytes, and `Infinity` means no limit. */
export interface Tunables {
  /** The base election timeout: a follower campaigns after this many ticks without a leader's message, plus a random number. */
  readonly electionTick: number;
  /** Ticks between a leader's heartbeats. Must be less than `electionTick`. */
  readonly heartbeatTick: number;
  /** The lower bound of the randomized election timeout (raft-rs). Default `electionTick`. */
  readonly minElectionTick?: number;
  /** The exclusive upper bound of the randomized election timeout. Default 2 × `electionTick`. */
  readonly maxElectionTick?: number;
  /** The limit on encoded bytes of entries per MsgApp. One entry is always allowed. Default no limit. */
  readonly maxSizePerMsg?: number;
  /** The limit on encoded bytes of committed entries that are being applied at once. Default `maxSizePerMsg`. */
  readonly maxCommittedSizePerReady?: number;
  /** The limit on appends in flight per follower. Default 256. */
  readonly maxInflightMsgs?: number;
  /** The soft limit on payload bytes in flight per follower. Default no limit. */
  readonly maxInflightBytes?: number;
  /** The limit on payload bytes of proposals that the leader has not applied yet. Default no limit. */
  readonly maxUncommittedSize?: number;
  /** True if a peer first asks whether it could win an election before it campaigns (thesis §9.6). Default false. */
  readonly preVote?: boolean;
  /**
   * True if a leader without an active quorum steps down, and a peer with a live leader ignores vote requests (thesis §6.2, §4.2.3).
   * Default false.
   */
  readonly checkQuorum?: boolean;
  /** How linearizable reads are confirmed. Default `safe`; `lease-based` requires `checkQuorum`. */
  readonly readOnly?: ReadOnlyOption;
  /** True if storage work is sent as messages to the append and apply threads. */
  readonly asyncStorageWrites?: boolean;
  /** True if a follower drops proposals instead of forwarding them to its leader. Default false. */
  readonly disableProposalForwarding?: boolean;
  /** True if proposed membership changes are not validated, so the application must ensure that they are safe. Default false. */
  readonly disableConfChangeValidation?: boolean;
  /** True if a leader steps down as soon as it applies its own removal or demotion. Default false. */
  readonly stepDownOnRemoval?: boolean;
  /** True if the leader sends no empty appends just to announce a new commit index (raft-rs; TiKV turns it on). */
  readonly skipBcastCommit?: boolean;
  /** True if an entry must reach two zones as well as a quorum to commit (raft-rs). Zones are set with `assignZone`. */
  readonly groupCommit?: boolean;
  /** The election priority: a voter rejects a candidate of lower priority unless the candidate's log is longer (raft-rs). Default 0. */
  readonly priority?: number;
  /** True if vote messages carry the sender's commit index, and receivers fast-forward to it (raft-rs). */
  readonly voteCarriesCommit?: boolean;
  /** True if reads that arrive before the term's first commit are dropped instead of postponed (raft-rs). */
  readonly dropEarlyReads?: boolean;
  /**
   * True if the leader of a group with one voter answers reads at once, as in etcd-io/raft: even before its term's first commit, and even
   * if that voter is another peer. Default false: as in raft-rs, the leader first commits an entry of its own term.
   */
  readonly singletonReadsAtOnce?: boolean;
  /** True if an append is merged into an unsent append to the same peer when their entries are contiguous (raft-rs). */
  readonly batchAppend?: boolean;
  /** True if append and heartbeat responses carry the follower's commit index, which the leader keeps in `Progress.committed` (raft-rs). */
  readonly responsesCarryCommit?: boolean;
  /**
   * With asynchronous storage writes: how many committed entries beyond the last durable one may be applied (raft-rs
   * `max_apply_unpersisted_log_limit`). Default 0. A crash can lose these entries, so with a limit above 0 the application must bring the
   * log up to its applied index before it restarts the peer.
   */
  readonly maxApplyUnpersisted?: number;
  /** True if cold entries, which are only on disk, are fetched asynchronously (raft-rs `on_entries_fetched`). */
  readonly asyncLogFetch?: boolean;
  /** Follower replication: entries are sent once to each remote zone and forwarded there. Default null: the leader sends to every peer. */
  readonly relay?: RelaySettings | null;
  /** Rules of the protocol to switch off. Default none. */
  readonly rules?: { readonly off?: readonly RuleId[] };
}

/** {@link Tunables} with every default filled in; shared by clones. */
export type Settings = Required<Omit<Tunables, 'rules' | 'priority' | 'skipBcastCommit'>> & {
  /** Starting values of the settings that the application can change later. The current values are fields of the peer. */
  readonly initial: { readonly priority: number; readonly skipBcastCommit: boolean };
  /** The protocol rules that are switched on. */
  readonly rules: Rules;
};

function resolveRules(off: readonly RuleId[]): Rules {
  return {
    commitOwnTerm: !off.includes('commit-own-term'),
    voteAfterPersist: !off.includes('vote-after-persist'),
    ackAfterPersist: !off.includes('ack-after-persist'),
    jointCommitBothHalves: !off.includes('joint-commit-both-halves'),
    voteLogCheck: !off.includes('vote-log-check'),
    leaderBacktracking: !off.includes('leader-backtracking'),
    followerBacktracking: !off.includes('follower-backtracking'),
    readQuorum: !off.includes('read-quorum'),
    readOwnTerm: !off.includes('read-own-term'),
    readContextUnique: !off.includes('read-context-unique'),
    snapshotIfActive: !off.includes('snapshot-if-active'),
    relayOwnAck: !off.includes('relay-own-ack'),
    relayTerm: !off.includes('relay-term'),
  };
}

const ALL_RULES = resolveRules([]);

/** Fills in the defaults and asserts that the settings make sense together (a wrong config is a caller's bug). */
export function resolveConfig(config: Tunables): Settings {
  const maxSizePerMsg = config.maxSizePerMsg ?? Infinity;
  const settings: Settings = {
    // The settings that every heartbeat reads come first, so that they are adjacent in memory.
    asyncStorageWrites: config.asyncStorageWrites === true,
    responsesCarryCommit: config.responsesCarryCommit === true,
    relay: config.relay ?? null,
    electionTick: config.electionTick,
    heartbeatTick: config.heartbeatTick,
    minElectionTick: config.minElectionTick ?? config.electionTick,
    maxElectionTick: config.maxElectionTick ?? 2 * config.electionTick,
    maxSizePerMsg,
    maxCommittedSizePerReady: config.maxCommittedSizePerReady ?? maxSizePerMsg,
    maxInflightMsgs: config.maxInflightMsgs ?? 256,
    maxInflightBytes: config.maxInflightBytes ?? Infinity,
    maxUncommittedSize: config.maxUncommittedSize ?? Infinity,
    preVote: config.preVote === true,
    checkQuorum: config.checkQuorum === true,
    readOnly: config.readOnly ?? 'safe',
    disableProposalForwarding: config.disableProposalForwarding === true,
    disableConfChangeValidation: config.disableConfChangeValidation === true,
    stepDownOnRemoval: config.stepDownOnRemoval === true,
    groupCommit: config.groupCommit === true,
    initial: { priority: config.priority ?? 0, skipBcastCommit: config.skipBcastCommit === true },
    voteCarriesCommit: config.voteCarriesCommit === true,
    dropEarlyReads: config.dropEarlyReads === true,
    singletonReadsAtOnce: config.singletonReadsAtOnce === true,
    batchAppend: config.batchAppend === true,
    maxApplyUnpersisted: config.maxApplyUnpersisted ?? 0,
    asyncLogFetch: config.asyncLogFetch === true,
    rules: config.rules?.off === undefined ? ALL_RULES : resolveRules(config.rules.off),
  };
  assert(settings.heartbeatTick > 0, 'heartbeatTick is positive');
  assert(settings.electionTick > settings.heartbeatTick, 'electionTick exceeds heartbeatTick');
  assert(settings.minElectionTick >= settings.electionTick, 'minElectionTick is at least electionTick');
  assert(settings.maxElectionTick > settings.minElectionTick, 'maxElectionTick exceeds minElectionTick');
  assert(settings.maxInflightMsgs > 0, 'maxInflightMsgs is positive');
  assert(settings.maxCommittedSizePerReady > 0, 'maxCommittedSizePerReady is positive');
  assert(settings.maxUncommittedSize > 0, 'maxUncommittedSize is positive');
  assert(settings.maxApplyUnpersisted >= 0, 'maxApplyUnpersisted is not negative');
  assert(
    settings.readOnly === 'safe' || settings.checkQuorum,
    'lease-based reads need checkQuorum: without it a cut-off leader never steps down',
  );
  return settings;
}
