/** The command `add-nodes` and the settings a script may give. */
import type { RelaySettings } from '../relay.ts';
import type { Payload, PeerId, Snapshot } from '../types.ts';
import { ScriptError, type Cluster, type NodeOptions } from './cluster.ts';
import type { Argument, Directive } from './datadriven.ts';
import { booleanOf, idOf } from './values.ts';

/** Ticks of an election timeout in scripts. */
export const ELECTION_TICK = 3;
/** Ticks between heartbeats in scripts. */
export const HEARTBEAT_TICK = 1;

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

type Switch = {
  [K in keyof NodeOptions]-?: NonNullable<NodeOptions[K]> extends boolean ? K : never;
}[keyof NodeOptions];
type Limit = {
  [K in keyof NodeOptions]-?: NonNullable<NodeOptions[K]> extends number ? K : never;
}[keyof NodeOptions];

/** The boolean arguments of `add-nodes`, with the option that each sets. */
const BOOLEAN_OPTIONS: Readonly<Record<string, Switch>> = {
  'async-storage-writes': 'asyncStorageWrites',
  prevote: 'preVote',
  checkquorum: 'checkQuorum',
  'disable-conf-change-validation': 'disableConfChangeValidation',
  'step-down-on-removal': 'stepDownOnRemoval',
  // The remaining switches are Raftide's additions: options that the scripts of etcd-io/raft do not use, and options of raft-rs.
  'disable-proposal-forwarding': 'disableProposalForwarding',
  'skip-bcast-commit': 'skipBcastCommit',
  'group-commit': 'groupCommit',
  'vote-carries-commit': 'voteCarriesCommit',
  'drop-early-reads': 'dropEarlyReads',
  'singleton-reads-at-once': 'singletonReadsAtOnce',
  'batch-append': 'batchAppend',
  'responses-carry-commit': 'responsesCarryCommit',
};

/** The numeric arguments of `add-nodes`, with the option that each sets. */
const LIMITS: Readonly<Record<string, Limit>> = {
  inflight: 'maxInflightMsgs',
  'max-committed-size-per-ready': 'maxCommittedSizePerReady',
  // The remaining limits are Raftide's additions to the script language.
  'max-size-per-msg': 'maxSizePerMsg',
  'max-inflight-bytes': 'maxInflightBytes',
  'max-uncommitted-size': 'maxUncommittedSize',
  'max-apply-unpersisted': 'maxApplyUnpersisted',
  priority: 'priority',
};

/**
 * The default follower replication in scripts. An argument such as `relay=(append,ranges,sticky,nearest)` overrides fields, in any order.
 */
const RELAY: RelaySettings = {
  mode: 'broadcast',
  agent: 'first',
  after: 'append',
  onReject: 'empty-append',
  afterMiss: 'direct',
  snapshotFrom: 'leader',
};

/** Returns the payload for a text that a script proposes, at one byte per character. */
export function payload(text: string): Payload {
  return { bytes: text.length, text };
}

/** Runs `add-nodes 3 voters=(1,2,3) index=2 …`: adds identical nodes with the next ids. Without members, their configuration is empty. */
export function addNodes(cluster: Cluster, directive: Directive): void {
  const count = idOf(directive.args[0]?.key ?? '');
  const options: Mutable<NodeOptions> = {
    electionTick: ELECTION_TICK,
    heartbeatTick: HEARTBEAT_TICK,
    maxInflightMsgs: 0x7fffffff,
    singletonReadsAtOnce: true,
  };
  const voters: PeerId[] = [];
  const learners: PeerId[] = [];
  let index = 0;
  let content: string | null = null;
  for (const arg of directive.args.slice(1)) {
    const value = arg.values[0] ?? '';
    switch (arg.key) {
      case 'voters':
        voters.push(...arg.values.map(idOf));
        break;
      case 'learners':
        learners.push(...arg.values.map(idOf));
        break;
      case 'index':
        index = Number(value);
        break;
      case 'content':
        content = value;
        break;
      default:
        setOption(options, arg, value);
    }
  }
  let first: Snapshot | null = null;
  if (voters.length > 0 || learners.length > 0 || index > 0 || content !== null) {
    const confState = { voters, learners, votersOutgoing: [], learnersNext: [], autoLeave: false };
    first = { index, term: 1, confState, data: payload(content ?? '') };
    options.applied = index;
  }
  for (let i = 0; i < count; i++) cluster.addNode(options, first);
}

/** Returns `relay` changed by one word of a script's `relay=(…)` argument. Each word, such as `fsync`, is a value of exactly one setting. */
function relayWith(relay: RelaySettings, word: string): RelaySettings {
  switch (word) {
    case 'append':
    case 'fsync':
      return { ...relay, after: word };
    case 'broadcast':
    case 'ranges':
    case 'forward':
    case 'pull':
      return { ...relay, mode: word };
    case 'sticky':
      return { ...relay, agent: word };
    case 'agent':
    case 'nearest':
      return { ...relay, snapshotFrom: word };
    default:
      throw new ScriptError(`invalid relay option "${word}"`);
  }
}

function setOption(options: Mutable<NodeOptions>, arg: Argument, value: string): void {
  const toggle = BOOLEAN_OPTIONS[arg.key];
  const limit = LIMITS[arg.key];
  if (toggle !== undefined) {
    options[toggle] = booleanOf(value);
  } else if (limit !== undefined) {
    options[limit] = Number(value);
  } else if (arg.key === 'relay') {
    options.relay = arg.values.reduce(relayWith, RELAY);
  } else if (arg.key === 'read-only') {
    if (value !== 'safe' && value !== 'lease-based') {
      throw new ScriptError(`invalid read-only option "${value}"`);
    }
    options.readOnly = value;
  } else {
    throw new ScriptError(`unknown argument ${arg.key}`);
  }
}
