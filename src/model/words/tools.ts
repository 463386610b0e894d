import type { ProcessId } from '../ids.ts';
import type { Ts } from '../ts.ts';
import type { BusyReason } from './clients.ts';
import type { StatementOf, TranslationsFor } from './statement.ts';

/** Messages for why a disaster recovery tool gives up, in the wording of the real tool if there is one. */
export type RecoveryToolSentences = {
  'tool.no-syncpoint': [];
  'tool.not-a-syncpoint': [tso: Ts, newest: Ts];
  'tool.future': [];
  'tool.collected': [wanted: Ts, safePoint: Ts];
  'tool.no-inverse': [verb: string, table: string, ts: Ts, primaryTs: Ts];
  'tool.job-under-way': [verb: string, table: string, tso: Ts];
  'tool.drill-ddl': [ts: Ts];
  'tool.sql-error': [error: string];
  'tool.no-redo-log': [storage: string];
  'tool.no-store': [];
  'tool.store-error': [error: string];
  'tool.no-database': [server: ProcessId];
  'tool.duplicate-entry': [key: string];
  'tool.backup-exists': [storage: string];
  'tool.backup-locked': [storage: string];
  'tool.no-backupmeta': [storage: string];
  'tool.not-backed-up': [];
  'tool.flush': [reason: BusyReason];
  'tool.checksum': [inFiles: number, inCluster: number];
};

export type RecoveryToolError = StatementOf<RecoveryToolSentences>;

export const recoveryToolWords: TranslationsFor<RecoveryToolSentences> = {
  'tool.no-syncpoint': 'no syncpoint was written downstream',
  'tool.not-a-syncpoint': (tso, newest) =>
    `expected the secondary_ts of a recent syncpoint, such as ${newest}, got ${tso}`,
  'tool.future': 'cannot set flashback timestamp to future time',
  'tool.collected': (wanted, safePoint) => (n) =>
    `snapshot is older than GC safe point ${n.ts(safePoint)}: the snapshot is at ${n.ts(wanted)}`,
  'tool.no-inverse': (verb, table, ts, primaryTs) => (n) =>
    `${verb} on ${table} at ${n.ts(ts)} was executed after the syncpoint at ${n.ts(primaryTs)}, and schema changes do not emit row changes, so undo has nothing to reverse`,
  'tool.job-under-way': (verb, table, tso) => (n) =>
    `Detected another DDL job at ${n.ts(tso)}, can't do flashback: ${verb} on ${table} ran while that syncpoint was written`,
  'tool.drill-ddl': (ts) => (n) =>
    `the log has a schema change at ${n.ts(ts)}, and after it the changefeed could not write its older rows: let the checkpoint pass it before a drill`,
  'tool.sql-error': (error) => `the database returned error ${error}`,
  'tool.no-redo-log': (storage) => `ErrRedoMetaFileNotFound: there is no redo log meta file in ${storage}`,
  'tool.no-store': 'the object store is not responding',
  'tool.store-error': (error) => `the object store returned ${error}`,
  'tool.no-database': (server) => (n) => `${n.process(server)} is not responding`,
  'tool.duplicate-entry': (key) => `ErrMySQLTxnError: Error 1062: Duplicate entry ${key}`,
  'tool.backup-exists': (storage) => `backup meta file exists in ${storage}: choose another folder`,
  'tool.backup-locked': (storage) =>
    `backup lock file and sst file exist in ${storage}: choose another folder`,
  'tool.no-backupmeta': (storage) => `load backupmeta failed: there is no finished backup in ${storage}`,
  'tool.not-backed-up': 'the backup does not cover the range to be restored',
  'tool.flush': (reason) => `fail to flush causal ts: ${reason}`,
  'tool.checksum': (inFiles, inCluster) =>
    `checksum mismatch: ${inFiles} in the files, ${inCluster} in the cluster`,
};
