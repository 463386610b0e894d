import type { CaptureId, ChangefeedId } from '../model/ids.ts';
import type { Ts } from '../model/ts.ts';

/**
 * The files of a changefeed's redo log, by the names that TiCDC gives them (tiflow: pkg/redo/config.go):
 *
 *     redo/{changefeed}/{capture}_{changefeed}_row_{largest commit ts}_{number}.log
 *     redo/{changefeed}/{capture}_default_{changefeed}_meta_{number}.meta
 *
 * What is in them is JSON here and MessagePack there. Only the tool of the same run reads them, so they have the timestamps of the run.
 */

export interface RedoRow {
  readonly commitTs: Ts;
  readonly startTs: Ts;
  readonly key: string;
  /** Null: deleted. */
  readonly value: string | null;
  /** The key was not there before. */
  readonly inserted: boolean;
  /** Of a deletion only: an SQL statement is made from it. */
  readonly oldValue?: string | null;
}

/** Everything up to `resolvedTs` is in the log, everything up to `checkpointTs` also downstream. */
export interface RedoMeta {
  readonly checkpointTs: Ts;
  readonly resolvedTs: Ts;
}

const LOG = /_row_(\d+)_\d+\.log$/;

export function redoFolder(changefeed: ChangefeedId): string {
  return `redo/${changefeed}/`;
}

export function logFile(capture: CaptureId, changefeed: ChangefeedId, maxTs: Ts, number: number): string {
  return `${redoFolder(changefeed)}${capture}_${changefeed}_row_${maxTs}_${number}.log`;
}

export function metaFile(capture: CaptureId, changefeed: ChangefeedId, number: number): string {
  return `${redoFolder(changefeed)}${capture}_default_${changefeed}_meta_${number}.meta`;
}

/** The changefeed whose log a folder holds; '' for another folder. */
export function changefeedOfFolder(folder: string): ChangefeedId {
  return /^redo\/([^/]+)\/$/.exec(folder)?.[1] ?? '';
}

export function isMetaFile(path: string): boolean {
  return path.endsWith('.meta');
}

/** The largest commit ts in a file of rows; null for other files. */
export function maxTsOf(path: string): Ts | null {
  const found = LOG.exec(path)?.[1];
  return found === undefined ? null : (Number(found) as Ts);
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

export function metaText({ checkpointTs, resolvedTs }: RedoMeta): string {
  return JSON.stringify({ checkpointTs, resolvedTs });
}

export function readMeta(text: string): RedoMeta {
  return JSON.parse(text) as RedoMeta;
}

/** A crash between writing a meta file and deleting the one before leaves two: of each field the largest counts. */
export function mergeMeta(a: RedoMeta, b: RedoMeta): RedoMeta {
  return {
    checkpointTs: Math.max(a.checkpointTs, b.checkpointTs) as Ts,
    resolvedTs: Math.max(a.resolvedTs, b.resolvedTs) as Ts,
  };
}
