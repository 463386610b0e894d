import { hash32 } from '../../../base/hash.ts';
import type { EntryKind } from '../../../model/events/raft.ts';
import type { PeerId, RegionId, StoreId } from '../../../model/ids.ts';
import type { Region, RegionEpoch } from '../../../model/region.ts';
import { maxTs, TS_ZERO } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import { simulatedSizeOf } from '../../../model/value.ts';
import type { Entry, Payload } from '../../../raft/index.ts';
import type { Modify, TxnChange } from '../txn-changes.ts';
import type { Caller } from '../msg.ts';

/** A command that TiKV writes to the Raft log. Immutable, because replicas, keyframes and messages share it. */
export type Command =
  | WriteCommand
  | TxnCommand
  | SplitCommand
  | PrepareMergeCommand
  | CommitMergeCommand
  | RollbackMergeCommand
  | ChangePeersCommand
  | CompactLogCommand;

interface CommandBase extends Payload {
  /** The Region version under which the command was proposed. Apply rejects most commands under another version (see `epoch.ts`). */
  readonly version: number;
  /** A 32-bit hash of the content, computed once by the proposer. */
  readonly digest: number;
}

export interface WriteCommand extends CommandBase {
  readonly type: 'write';
  readonly request: number;
  readonly ts: Ts;
  readonly pairs: readonly StoredPair[];
}

/** The writes of a transaction's command, to any of the column families. */
export interface TxnCommand extends CommandBase {
  readonly type: 'txn';
  readonly request: number;
  /** The largest commit ts in the command, or TS_ZERO if it commits nothing. */
  readonly ts: Ts;
  readonly modifies: readonly Modify[];
  /** The command's effect on each key, for the trace. */
  readonly changes: readonly TxnChange[];
  /** True if the command starts a flashback of the Region, false if it ends one. Absent otherwise. */
  readonly inFlashback?: boolean;
}

/** A key and value, both as the client sent them and as they are stored. */
export interface StoredPair {
  readonly key: string;
  readonly value: string | null;
  readonly storageKey: string;
  readonly storageValue: string;
  /** The Unix time in seconds at which the value expires. Absent if it never does. */
  readonly expireS?: number;
}

/** Admin commands also depend on the Region's membership (TiKV checks confVer for all of them). */
interface AdminBase extends CommandBase {
  readonly confVer: number;
}

/** Splits a Region. The parent keeps the rightmost part (TiKV's `right_derive`). */
export interface SplitCommand extends AdminBase {
  readonly type: 'split';
  /** The encoded split keys in ascending order, all inside the Region. */
  readonly splitKeys: readonly string[];
  /** The ids of the new Regions, one per split key, in key order. Peer ids follow the parent's peer order. */
  readonly children: readonly { readonly regionId: RegionId; readonly peerIds: readonly PeerId[] }[];
}

export interface PrepareMergeCommand extends AdminBase {
  readonly type: 'prepare-merge';
  /** The merge's target Region, as the source Region's leader knew it. */
  readonly target: Region;
  /** The index up to which every peer of the merge's source Region has the log. */
  readonly minIndex: number;
}

export interface CommitMergeCommand extends AdminBase {
  readonly type: 'commit-merge';
  readonly source: Region;
  /** The index of this merge's PrepareMerge in the source's log (R-MERGE-CATCHUP-BY-INDEX). */
  readonly commit: number;
  /** The source's log entries that its slowest peer may lack, up to `commit`. */
  readonly entries: readonly Entry[];
}

export interface RollbackMergeCommand extends AdminBase {
  readonly type: 'rollback-merge';
  readonly target: RegionId;
  readonly commit: number;
}

/** A membership change for one peer: add it as a learner, promote it, demote it, or remove it. */
export interface PeerChange {
  readonly change: 'add-learner' | 'promote' | 'demote' | 'remove';
  readonly peer: PeerId;
  readonly store: StoreId;
}

/** The context of a raft membership change (TiKV's ChangePeerV2). `leave-joint` carries no changes. */
export interface ChangePeersCommand extends AdminBase {
  readonly type: 'change-peers';
  readonly mode: 'simple' | 'enter-joint' | 'leave-joint';
  readonly changes: readonly PeerChange[];
}

/** Truncates the Raft log up to an index. Valid under any epoch. */
export interface CompactLogCommand extends CommandBase {
  readonly type: 'compact-log';
  readonly upTo: number;
}

/** A write that the storage layer passes to the raftstore. A raw write has its timestamp by then, unless `Store.stampsAtPropose`. */
export interface PendingWrite extends Caller {
  /** The id of the atomic command that waits for this write, or 0 for a plain write. */
  readonly atomic: number;
  /** The peer's term when the storage layer queued the write. With `version`, it forms the request's header (R-TERM-CHECK). */
  readonly term: number;
  readonly version: number;
  readonly command: WriteCommand | TxnCommand;
  /** The id of the transaction scheduler's task that made the write. Absent for a raw write. */
  readonly task?: number;
  readonly sourceTs: readonly Ts[];
  /** The time at which the write reached the storage layer (monotonic µs). */
  readonly receivedUs: number;
  /** The number of times that the raftstore had no timestamp for the write. */
  readonly attempts?: number;
}

/** A write, and the peer that is to propose it. */
export interface ProposalWork {
  readonly region: RegionId;
  readonly peer: PeerId;
  readonly write: PendingWrite;
}

/** A write that the storage layer's worker passes to the raftstore (docs/protocols/raw-writes.md#steps-of-a-raw-write, S5). */
export interface StorageWork extends ProposalWork {
  readonly kind: 'storage';
  /**
   * With the rule R-LOCK-BEFORE-TS off: the ts of the write's memory lock, which is then taken only when the write is passed to the
   * raftstore. TS_ZERO if no lock is to be taken then.
   */
  readonly lateGuardTs: Ts;
}

/** Bytes of a command besides keys and values. */
const COMMAND_OVERHEAD_BYTES = 48;

export function writeCommand(
  version: number,
  request: number,
  ts: Ts,
  pairs: readonly StoredPair[],
): WriteCommand {
  let digest = hash32('write', request);
  let bytes = COMMAND_OVERHEAD_BYTES;
  for (const pair of pairs) {
    digest = hash32(pair.storageKey, digest) ^ hash32(pair.storageValue);
    bytes += pair.storageKey.length + simulatedSizeOf(pair.storageValue);
  }
  return { type: 'write', version, request, ts, pairs, digest: digest >>> 0, bytes };
}

export function txnCommand(
  version: number,
  request: number,
  modifies: readonly Modify[],
  changes: readonly TxnChange[],
  inFlashback?: boolean,
): TxnCommand {
  let digest = hash32('txn', request);
  let bytes = COMMAND_OVERHEAD_BYTES;
  for (const { cf, key, value } of modifies) {
    digest = hash32(key, digest) ^ hash32(`${cf}${value ?? ''}`);
    bytes += 1 + key.length + simulatedSizeOf(value);
  }
  let ts: Ts = TS_ZERO;
  for (const change of changes) if (change.type === 'commit') ts = maxTs(ts, change.commitTs);
  const command: TxnCommand = {
    type: 'txn',
    version,
    request,
    ts,
    modifies,
    changes,
    digest: digest >>> 0,
    bytes,
  };
  return inFlashback === undefined ? command : { ...command, inFlashback };
}

export function splitCommand(
  { version, confVer }: RegionEpoch,
  splitKeys: readonly string[],
  children: SplitCommand['children'],
): SplitCommand {
  const payloadText =
    splitKeys.join('|') + children.map((c) => `${c.regionId}:${c.peerIds.join(',')}`).join('|');
  return {
    type: 'split',
    version,
    confVer,
    splitKeys,
    children,
    digest: hash32(payloadText),
    bytes: COMMAND_OVERHEAD_BYTES + payloadText.length,
  };
}

export function prepareMergeCommand(
  { version, confVer }: RegionEpoch,
  target: Region,
  minIndex: number,
): PrepareMergeCommand {
  const digest = hash32(`prepare ${target.id} ${target.epoch.version} ${minIndex}`);
  return {
    type: 'prepare-merge',
    version,
    confVer,
    target,
    minIndex,
    digest,
    bytes: COMMAND_OVERHEAD_BYTES * 2,
  };
}

export function commitMergeCommand(
  { version, confVer }: RegionEpoch,
  source: Region,
  commit: number,
  entries: readonly Entry[],
): CommitMergeCommand {
  let bytes = COMMAND_OVERHEAD_BYTES * 2;
  for (const entry of entries) bytes += 16 + (entry.data?.bytes ?? 0);
  const digest = hash32(`commit ${source.id} ${source.epoch.version} ${commit} ${entries.length}`);
  return { type: 'commit-merge', version, confVer, source, commit, entries, digest, bytes };
}

export function rollbackMergeCommand(
  { version, confVer }: RegionEpoch,
  target: RegionId,
  commit: number,
): RollbackMergeCommand {
  return {
    type: 'rollback-merge',
    version,
    confVer,
    target,
    commit,
    digest: hash32(`rollback ${target} ${commit}`),
    bytes: COMMAND_OVERHEAD_BYTES,
  };
}

export function changePeersCommand(
  { version, confVer }: RegionEpoch,
  mode: ChangePeersCommand['mode'],
  changes: readonly PeerChange[],
): ChangePeersCommand {
  const payloadText = `${mode} ${confVer} ${changes.map((c) => `${c.change} ${c.peer}@${c.store}`).join(',')}`;
  return {
    type: 'change-peers',
    version,
    confVer,
    mode,
    changes,
    digest: hash32(payloadText),
    bytes: COMMAND_OVERHEAD_BYTES + 16 * changes.length,
  };
}

export function compactLogCommand(version: number, upTo: number): CompactLogCommand {
  return {
    type: 'compact-log',
    version,
    upTo,
    digest: hash32(`compact ${upTo}`),
    bytes: COMMAND_OVERHEAD_BYTES,
  };
}

/** Returns an entry's command, which a membership change carries as its context. Returns null for a new leader's empty entry. */
export function commandOf(entry: Entry): Command | null {
  const command = entry.data ?? entry.conf?.context ?? null;
  return command === null ? null : (command as Command);
}

export function kindOf(entry: Entry): EntryKind {
  const command = commandOf(entry);
  if (entry.conf !== null || command?.type === 'change-peers') return 'conf-change';
  return command?.type === 'txn' ? txnKindOf(command) : (command?.type ?? 'empty');
}

/** Returns the kind of a transaction's entry by its effect, so resolving a lock counts as a commit or a rollback. */
export function txnKindOf({ changes, modifies, inFlashback }: TxnCommand): EntryKind {
  if (inFlashback !== undefined) return 'flashback';
  for (const { type } of changes) if (type !== 'unlock') return type;
  // Two commands list no change to a key: a rollback that finds no lock writes only a rollback record, and a status check only raises a
  // lock's min commit ts.
  if (modifies.some(({ cf }) => cf === 'write')) return 'rollback';
  return changes.length > 0 ? 'unlock' : 'check-txn-status';
}

/** Returns the hash that identifies an entry's content in the trace. */
export function digestOf(entry: Entry): number {
  return commandOf(entry)?.digest ?? 0;
}
