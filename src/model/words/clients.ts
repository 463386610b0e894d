import type { RegionId, StoreId } from '../ids.ts';
import type { ReadMethod } from '../reads.ts';
import type { Ts } from '../ts.ts';
import { TS_ZERO } from '../ts.ts';
import type { CommitProtocol } from '../txn.ts';
import type { NoTimestampReason } from './servers.ts';
import type { StatementOf, TranslationsFor } from './statement.ts';

/** Messages for why a client's operation was retried or given up. Errors of the real system keep their names. */
type ClientFailureSentences = {
  'failure.timed-out': [];
  'failure.connection-lost': [];
  'failure.no-route': [];
  'failure.no-replica': [];
  'failure.no-timestamp': [];
  /** A client's RPC was cancelled, because its operation ended first. */
  'failure.cancelled': [];
  /** A client's RPC is sent later, because other calls go first. */
  'failure.held-back': [];
  /** The transaction failed because the application asked for a rollback. */
  'failure.rolled-back': [];
  /** An error given only by its name, such as `NotLeader`. */
  'failure.error': [name: string];
  /** The name of an error for a write that may be committed nevertheless. */
  'failure.undetermined': [name: string];

  // Errors with their details, for the user who typed the operation.
  'failure.not-leader': [region: RegionId, leader: StoreId];
  'failure.epoch-not-match': [regions: readonly VersionStatement[]];
  'failure.region-not-found': [region: RegionId];
  'failure.key-not-in-region': [region: RegionId];
  'failure.server-is-busy': [reason: BusyReason];
  'failure.no-timestamps': [reason: BusyReason];
  'failure.merging': [region: RegionId];
  'failure.fenced': [scope: string];
  'failure.stale-command': [];
  'failure.proposal-dropped': [];
  'failure.max-ts-not-synced': [];
  'failure.gc-too-early': [safePoint: Ts];
  'failure.read-index-not-ready': [];
  /** The error for a stale read above the replica's safe ts. `safeTs` is 0 if the replica has none. */
  'failure.data-is-not-ready': [safeTs: Ts];
  'failure.safe-point-unknown': [];
  'failure.no-such-store': [store: StoreId];
  'failure.key-too-large': [bytes: number, max: number];
  'failure.invalid-key-mode': [command: string, key: string];
  'failure.entry-too-large': [bytes: number, max: number];
  'failure.scan-too-long': [limit: number, max: number];
};

type VersionSentences = { 'region.at-version': [region: RegionId, version: number] };

/** Messages for why a store rejects a request as busy. */
type StoreBusySentences = {
  'busy.timestamps-used-up': [];
  'busy.no-timestamps': [why: NoTimestampReason];
  'busy.clock-not-set': [];
};

/** Messages with which the console answers a typed operation. `found` has as many rows as fit; `more` is 1 if there are others. */
type ConsoleAnswerSentences = {
  'answer.written': [ts: Ts];
  'answer.read': [value: string, ts: Ts];
  /** The console's answer for a missing key. `ts` is when it was deleted, or the version that has expired; 0 if the key never existed. */
  'answer.not-found': [ts: Ts];
  'answer.served': [value: string | null, readTs: Ts, store: StoreId, way: ReadMethod];
  'answer.swapped': [ts: Ts];
  'answer.not-swapped': [value: string | null];
  'answer.txn-begun': [startTs: Ts];
  'answer.txn-updated': [rows: number];
  /** A transfer has locked its rows, and moved nothing. `balance` is the payer's; null if one of the accounts is not open yet. */
  'answer.txn-not-moved': [balance: number | null];
  /** The console's answer to a commit. `protocol` is null for a transaction that had nothing to write. */
  'answer.txn-committed': [commitTs: Ts, protocol: CommitProtocol | null];
  'answer.txn-rolled-back': [];
  'answer.txn-failed': [error: ClientFailure];
  'answer.txn-skipped': [txn: string];
  'answer.failed': [error: ClientFailure];
  'answer.unknown': [error: ClientFailure];
  'answer.all-written': [keys: number, regions: number];
  'answer.all-read': [found: readonly RowStatement[], more: number];
  'answer.some-failed': [done: number, keys: number, error: ClientFailure];
  'answer.some-unknown': [done: number, keys: number, error: ClientFailure];
  'answer.scanned': [keys: number, regions: number, found: readonly RowStatement[], more: number];
};

type RowSentences = {
  'row.version': [key: string, value: string | null, ts: Ts];
  'row.pair': [key: string, value: string];
  'row.key': [key: string];
};

/** Messages that describe the purpose of a workload's transaction. */
type TxnPurposeSentences = {
  'append.steps': [reads: number, appends: number];
  'bank.open': [];
  'ddl.job': [verb: string, table: string];
  'ddl.reload': [];
  'journal.write': [rows: number, table: string];
  'bank.probe': [];
  'probe.region': [];
  'bank.add-up': [];
  'bank.read': [accounts: number];
  'bank.move': [amount: number, from: number, to: number];
  'bank.named': [txn: string];
};

type VersionStatement = StatementOf<VersionSentences>;
export type BusyReason = StatementOf<StoreBusySentences>;
export type ClientFailure = StatementOf<ClientFailureSentences>;
export type RowStatement = StatementOf<RowSentences>;
export type ConsoleAnswer = StatementOf<ConsoleAnswerSentences>;
export type TxnPurpose = StatementOf<TxnPurposeSentences>;

export type ClientSentences = ClientFailureSentences &
  VersionSentences &
  StoreBusySentences &
  ConsoleAnswerSentences &
  RowSentences &
  TxnPurposeSentences;

export const READ_METHOD_TEXT: Readonly<Record<ReadMethod, string>> = {
  lease: 'under the leader’s lease',
  readIndex: 'after the leader’s read index',
  follower: 'by a follower read',
  stale: 'by a stale read',
};

export const COMMIT_PROTOCOL_TEXT: Readonly<Record<CommitProtocol, string>> = {
  onePc: 'one-phase commit',
  async: 'async commit',
  twoPc: 'two-phase commit',
};

/**
 * Returns the English console answers that mention a key's version, formatted with `spell`. The command line prints a version as a number,
 * and the page like any other timestamp.
 */
export function keyVersionAnswerTexts(spell: (ts: Ts) => string) {
  return {
    'answer.written': (ts) => `ok, version ${spell(ts)}`,
    'answer.read': (value, ts) => `${JSON.stringify(value)}, version ${spell(ts)}`,
    'answer.not-found': (ts) =>
      ts === TS_ZERO ? 'not found' : `not found: deleted or expired, version ${spell(ts)}`,
    'answer.swapped': (ts) => `swapped, version ${spell(ts)}`,
    'row.version': (key, value, ts) =>
      `${key}: ${value === null ? 'not found' : `${JSON.stringify(value)}, version ${spell(ts)}`}`,
  } satisfies Partial<TranslationsFor<ClientSentences>>;
}

export const clientWords: TranslationsFor<ClientSentences> = {
  'failure.timed-out': 'timed out',
  'failure.connection-lost': 'connection lost',
  'failure.no-route': 'no route',
  'failure.no-replica': 'no replica could respond',
  'failure.no-timestamp': 'no timestamp',
  'failure.cancelled': 'cancelled',
  'failure.held-back': 'blocked',
  'failure.rolled-back': 'rolled back on request',
  'failure.error': (name) => name,
  'failure.undetermined': (name) => `${name}, but it may have committed`,

  'failure.not-leader': (region, leader) =>
    leader === 0
      ? `NotLeader: this store does not know the leader of Region ${region}`
      : `NotLeader: the leader of Region ${region} is on store ${leader}`,
  'failure.epoch-not-match': (regions) => `EpochNotMatch: ${regions.join(', ')}`,
  'region.at-version': (region, version) => `Region ${region} is at version ${version}`,
  'failure.region-not-found': (region) => `RegionNotFound: this store has no peer of Region ${region}`,
  'failure.key-not-in-region': (region) => `KeyNotInRegion: Region ${region} does not contain this key`,
  'failure.no-timestamps': (reason) => `Fail to get ts: ${reason}`,
  'failure.server-is-busy': (reason) => `ServerIsBusy: ${reason}`,
  'failure.merging': (region) => `ProposalInMergingMode: Region ${region} is being merged`,
  'failure.fenced': (scope) => `Fenced: a later writer has taken over ${scope}`,
  'failure.stale-command': 'StaleCommand: the leader changed before it was applied',
  'failure.proposal-dropped': 'ProposalDropped: a leader transfer is in progress',
  'failure.max-ts-not-synced': 'MaxTimestampNotSynced: the new leader has not flushed its TSO cache yet',
  'failure.gc-too-early': (safePoint) => (n) =>
    `error 9006: GC life time is shorter than transaction duration, the safe point is ${n.ts(safePoint)}`,
  'failure.read-index-not-ready': 'ReadIndexNotReady: the Region is being merged',
  'failure.data-is-not-ready': (safeTs) => (n) =>
    `DataIsNotReady: ${safeTs === TS_ZERO ? 'there is no safe ts' : `the safe ts is ${n.ts(safeTs)}`}`,
  'failure.safe-point-unknown': 'PD server timeout: the timestamp may be below the GC safe point',
  'failure.no-such-store': (store) => `StoreNotMatch: there is no store ${store}`,
  'failure.key-too-large': (bytes, max) =>
    `KeyTooLarge: the key has ${bytes} bytes, the limit is ${max} (storage.max-key-size)`,
  'failure.invalid-key-mode': (command, key) =>
    `InvalidKeyMode: ${command} in storage API V2 accepts only RawKV keys, and ${JSON.stringify(key)} is a table key`,
  'failure.entry-too-large': (bytes, max) =>
    `RaftEntryTooLarge: the entry has at least ${bytes} bytes, the limit is ${max} (raftstore.raft-entry-max-size)`,
  'failure.scan-too-long': (limit, max) => `MaxScanLimitExceeded: ${limit}, the limit is ${max}`,

  'busy.timestamps-used-up': 'TsoBatchUsedUp',
  'busy.no-timestamps': (why) => `TsoBatchUsedUp: ${why}`,
  'busy.clock-not-set': 'the clock is not set yet',

  ...keyVersionAnswerTexts(String),
  'answer.served': (value, readTs, store, way) => (n) =>
    `${value === null ? 'not found' : JSON.stringify(value)} as of ${n.ts(readTs)}, from store ${store} ${READ_METHOD_TEXT[way]}`,
  'answer.not-swapped': (value) =>
    `not swapped: the current value is ${value === null ? 'absent' : JSON.stringify(value)}`,
  'answer.txn-begun': (startTs) => (n) => `begun at ${n.ts(startTs)}`,
  'answer.txn-updated': (rows) => `ok, ${counted(rows, 'row')}`,
  'answer.txn-not-moved': (balance) =>
    `nothing transferred: ${balance === null ? 'an account is not open yet' : `the payer has only ${balance}`}`,
  'answer.txn-committed': (commitTs, protocol) => (n) =>
    protocol === null
      ? 'ok, nothing to write'
      : `committed at ${n.ts(commitTs)}, by ${COMMIT_PROTOCOL_TEXT[protocol]}`,
  'answer.txn-rolled-back': 'rolled back',
  'answer.txn-failed': (error) => `${error}: the transaction is rolled back`,
  'answer.txn-skipped': (txn) => `skipped: transaction ${txn} has ended`,
  'answer.failed': (error) => error,
  'answer.unknown': (error) => `outcome unknown: ${error}`,
  'answer.all-written': (keys, regions) => `ok, ${keys} of ${keys} keys, ${counted(regions, 'Region')}`,
  'answer.all-read': (found, more) => listed(found, more),
  'answer.some-failed': (done, keys, error) => `${done} of ${keys} keys; the rest failed: ${error}`,
  'answer.some-unknown': (done, keys, error) =>
    `${done} of ${keys} keys; the outcome of the rest is unknown: ${error}`,
  'answer.scanned': (keys, regions, found, more) =>
    `${counted(keys, 'key')}, ${counted(regions, 'Region')}${found.length === 0 ? '' : `: ${listed(found, more)}`}`,
  'row.pair': (key, value) => `${key}: ${JSON.stringify(value)}`,
  'row.key': (key) => key,

  'append.steps': (reads, appends) =>
    `do ${counted(reads, 'read')} and ${counted(appends, 'append')} on lists`,
  'probe.region': 'check whether a Region is available',
  'bank.probe': 'read all accounts and write one back unchanged',
  'ddl.job': (verb, table) => `finish ${verb} on ${table}`,
  'ddl.reload': 'reload the schema',
  'journal.write': (rows, table) => `write ${counted(rows, 'row')} of ${table}`,
  'bank.open': 'open the accounts',
  'bank.add-up': 'sum all accounts',
  'bank.read': (accounts) => `read ${counted(accounts, 'account')}`,
  'bank.move': (amount, from, to) => `transfer ${amount} from account ${from} to account ${to}`,
  'bank.named': (txn) => `run the statements of “${txn}”`,
};

function counted(count: number, what: string): string {
  return count === 1 ? `one ${what}` : `${count} ${what}s`;
}

function listed(found: readonly string[], more: number): string {
  return found.join('; ') + (more > 0 ? '; …' : '');
}
