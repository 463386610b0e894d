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
  /** A vote leaves only after term and vote are durable (paper figure 2, persistent state). */
  | 'vote-after-persist'
  /** An append is acknowledged only after it is durable. */
  | 'ack-after-persist'
  /** In a joint configuration both halves must agree to a commit (paper §6). */
  | 'joint-commit-both-halves'
  /** A voter refuses a candidate whose log is behind its own (paper §5.4.1). */
  | 'vote-log-check'
  /** A leader skips its whole run of too-new terms after a refusal. */
  | 'leader-backtracking'
  /** A follower skips its whole run of too-new terms in its hint. */
  | 'follower-backtracking'
  /** A safe read waits until a quorum confirmed the leader. */
  | 'read-quorum'
  /** A leader answers no read before it has committed an entry of its own term (etcd#7332). */
  | 'read-own-term'
  /** Each round of read heartbeats has a context of its own: a late answer confirms no later read (reference PR #397). */
  | 'read-context-unique'
  /** No snapshot to a peer that has not been heard from lately. */
  | 'snapshot-if-active'
  /** An agent acknowledges for itself only. */
  | 'relay-own-ack'
  /** An agent passes nothing on in the name of a leader whose term is over. */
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

/** The rules as booleans: what the hot path reads. */
export interface Rules {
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
export type ReadOnlyOption = 'safe' | 'lease-based';

/** What belongs to one peer alone. */
export interface PeerConfig {
  /** This peer; positive. */
  readonly id: PeerId;
  /** Draws the election timeouts; belongs to this peer and is cloned with it. */
  readonly rng: Rng;
  /** The peer's durable state: read here, written by the owner. */
  readonly storage: MemoryStorage;
  /** Index the caller's state machine has applied when restarting. Default 0. */
  readonly applied?: number;
  /** Where log lines go. Default nowhere, and then none is formatted. */
  readonly logger?: LogSink;
}

/** A peer whose settings are resolved: many peers may share them. */
export interface SettledConfig extends PeerConfig {
  /** As {@link resolveConfig} makes them. */
  readonly settings: Settings;
}

/** How a raft peer is set up. */
export interface Config extends PeerConfig, Tunables {}

/** What may be the same for many peers. Times are ticks, sizes are bytes, `Infinity` means "no limit". */
export interface Tunables {
  /** Followers campaign after this many silent ticks, plus chance. */
  readonly electionTick: number;
  /** A leader sends heartbeats this often. Less than `electionTick`. */
  readonly heartbeatTick: number;
  /** Randomized timeout is drawn from `[min, max)`; default `[electionTick, 2 × electionTick)` (raft-rs option). */
  readonly minElectionTick?: number;
  /** Exclusive end of that range. */
  readonly maxElectionTick?: number;
  /** Encoded bytes of entries per MsgApp; at least one entry always fits. Default no limit. */
  readonly maxSizePerMsg?: number;
  /** Encoded bytes of committed entries being applied at once. Default `maxSizePerMsg`. */
  readonly maxCommittedSizePerReady?: number;
  /** Appends in flight per follower. Default 256. */
  readonly maxInflightMsgs?: number;
  /** Payload bytes in flight per follower (soft). Default no limit. */
  readonly maxInflightBytes?: number;
  /** Payload bytes of proposals not yet applied on the leader. Default no limit. */
  readonly maxUncommittedSize?: number;
  /** Ask before campaigning whether an election could be won (thesis §9.6). Default false. */
  readonly preVote?: boolean;
  /** A leader without a quorum steps down; a peer that hears a leader refuses votes (thesis §6.2, §4.2.3). Default false. */
  readonly checkQuorum?: boolean;
  /** Default `safe`; `lease-based` needs `checkQuorum`. */
  readonly readOnly?: ReadOnlyOption;
  /** Storage work leaves as messages to the append and apply threads. */
  readonly asyncStorageWrites?: boolean;
  /** A follower refuses proposals instead of passing them to its leader. Default false. */
  readonly disableProposalForwarding?: boolean;
  /** Propose membership changes unchecked; the owner vouches for them. Default false. */
  readonly disableConfChangeValidation?: boolean;
  /** A leader that applied its own removal or demotion steps down at once. Default false. */
  readonly stepDownOnRemoval?: boolean;
  /** No empty appends only to spread the commit index (raft-rs; TiKV turns it on). */
  readonly skipBcastCommit?: boolean;
  /** A commit must reach two zones as well as a quorum (raft-rs). Zones are set with `assignZone`. */
  readonly groupCommit?: boolean;
  /** A voter refuses candidates of lower priority than its own unless their log is longer (raft-rs). Default 0. */
  readonly priority?: number;
  /** Votes carry the sender's commit index, and receivers fast-forward to it (raft-rs). */
  readonly voteCarriesCommit?: boolean;
  /** Reads before the first commit of a term are dropped, not postponed (raft-rs). */
  readonly dropEarlyReads?: boolean;
  /**
   * A leader in a group of one voter answers reads at once: before the first commit of its term, and even where that
   * voter is another peer (as in etcd-io/raft). Default false, which is raft-rs's order: the own term first.
   */
  readonly singletonReadsAtOnce?: boolean;
  /** An append joins the one to the same peer that has not left yet, if it continues it (raft-rs). */
  readonly batchAppend?: boolean;
  /** Answers to appends and heartbeats carry the follower's commit index, shown as `committed` of its progress (raft-rs). */
  readonly responsesCarryCommit?: boolean;
  /**
   * With asynchronous storage writes: how many committed entries beyond the last durable one may be applied (raft-rs
   * `max_apply_unpersisted_log_limit`). Default 0. They may be gone from the log after a crash, so with a limit above 0
   * the owner must bring the log up to what its state machine has applied before it restarts the peer.
   */
  readonly maxApplyUnpersisted?: number;
  /** Entries that storage holds cold are fetched asynchronously (raft-rs `on_entries_fetched`). */
  readonly asyncLogFetch?: boolean;
  /** Entries travel once to each other zone and are passed on there. Default null: the leader sends everybody everything. */
  readonly relay?: RelaySettings | null;
  /** Rules of the protocol to switch off. Default none. */
  readonly rules?: { readonly off?: readonly RuleId[] };
}

/** {@link Tunables} with every default filled in; shared by clones. */
export type Settings = Required<Omit<Tunables, 'rules' | 'priority' | 'skipBcastCommit'>> & {
  /** Starting values of the settings that an owner can change later. The current values are fields of the peer. */
  readonly initial: { readonly priority: number; readonly skipBcastCommit: boolean };
  /** Which rules hold. */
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
    // What every heartbeat reads stands together.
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
