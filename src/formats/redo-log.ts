import type { CommittedDdlJob } from '../model/catalogue.ts';
import type { Table } from '../model/table-row.ts';
import type { CaptureId, ChangefeedId } from '../model/ids.ts';
import type { Ts } from '../model/ts.ts';

/**
 * The files of a changefeed's redo log, by the names that TiCDC gives them (tiflow: pkg/redo/config.go):
 *
 *     redo/{changefeed}/{capture}_{changefeed}_row_{largest commit ts}_{number}.log
 *     redo/{changefeed}/{capture}_{changefeed}_ddl_{commit ts}_{number}.log
 *     redo/{changefeed}/{capture}_default_{changefeed}_meta_{number}.meta
 *
 * They hold JSON here, and MessagePack in TiCDC. Only the redo tool of the same run reads them, so they use the run's own timestamps.
 */

export interface RedoRow {
  readonly commitTs: Ts;
  readonly startTs: Ts;
  readonly key: string;
  /** The row's new value; null if the row was deleted. */
  readonly value: string | null;
  /** True if the key did not exist before this change. */
  readonly inserted: boolean;
  /** The row's previous value. Present only for a deletion, whose SQL statement is built from it. */
  readonly oldValue?: string | null;
  /** The table definition that TiCDC's mounter chose for the row. Absent in a scenario whose tables cannot change. */
  readonly table?: Table;
}

/** A redo log's progress: everything up to `resolvedTs` is in the log, and everything up to `checkpointTs` is also downstream. */
export interface RedoMeta {
  readonly checkpointTs: Ts;
  readonly resolvedTs: Ts;
}

const LOG_FILE_PATTERN = /_(?:row|ddl)_(\d+)_\d+\.log$/;

export function redoFolder(changefeed: ChangefeedId): string {
  return `redo/${changefeed}/`;
}

export function rowLogFilePath(
  capture: CaptureId,
  changefeed: ChangefeedId,
  maxTs: Ts,
  number: number,
): string {
  return `${redoFolder(changefeed)}${capture}_${changefeed}_row_${maxTs}_${number}.log`;
}

/** Returns the path of a redo log file that holds one schema change. */
export function ddlLogFilePath(capture: CaptureId, changefeed: ChangefeedId, ts: Ts, number: number): string {
  return `${redoFolder(changefeed)}${capture}_${changefeed}_ddl_${ts}_${number}.log`;
}

export function isDdlFile(path: string): boolean {
  return /_ddl_\d+_\d+\.log$/.test(path);
}

export function metaFilePath(capture: CaptureId, changefeed: ChangefeedId, number: number): string {
  return `${redoFolder(changefeed)}${capture}_default_${changefeed}_meta_${number}.meta`;
}

/** Returns the changefeed whose redo log is in `folder`; '' for any other folder. */
export function changefeedOfFolder(folder: string): ChangefeedId {
  return /^redo\/([^/]+)\/$/.exec(folder)?.[1] ?? '';
}

export function isMetaFile(path: string): boolean {
  return path.endsWith('.meta');
}

/** Returns the largest commit ts in a redo log file, read from its name; null for other files. */
export function maxCommitTsOfFile(path: string): Ts | null {
  const commitTsText = LOG_FILE_PATTERN.exec(path)?.[1];
  return commitTsText === undefined ? null : (Number(commitTsText) as Ts);
}

export function rowsText(rows: readonly RedoRow[]): string {
  return rows.map((row) => `${JSON.stringify(row)}\n`).join('');
}

export function readRows(text: string): readonly RedoRow[] {
  return text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as RedoRow);
}

export function ddlJobText(job: CommittedDdlJob): string {
  return `${JSON.stringify(job)}\n`;
}

export function readDdlJob(text: string): CommittedDdlJob {
  return JSON.parse(text) as CommittedDdlJob;
}

export function metaText({ checkpointTs, resolvedTs }: RedoMeta): string {
  return JSON.stringify({ checkpointTs, resolvedTs });
}

export function readMeta(text: string): RedoMeta {
  return JSON.parse(text) as RedoMeta;
}

/** Merges two meta files by taking each field's maximum. A crash between writing one and deleting the previous one leaves both. */
export function mergeMeta(a: RedoMeta, b: RedoMeta): RedoMeta {
  return {
    checkpointTs: Math.max(a.checkpointTs, b.checkpointTs) as Ts,
    resolvedTs: Math.max(a.resolvedTs, b.resolvedTs) as Ts,
  };
}
