import type { ProcessId } from './ids.ts';
import { REDO_STORE } from './recovery.ts';
import type { ProcessKind } from './servers.ts';

/** The errors that a fault can make a target answer with, as each kind of server calls them. */
const ERRORS = {
  'access-denied': {
    'sql-server': '1045 (access denied)',
    broker: 'TOPIC_AUTHORIZATION_FAILED',
    'object-store': '403 AccessDenied',
  },
  full: {
    'sql-server': '1114 (table is full)',
    broker: 'KAFKA_STORAGE_ERROR',
    'object-store': '403 QuotaExceeded',
  },
  'too-large': {
    'sql-server': '1153 (packet too large)',
    broker: 'MESSAGE_TOO_LARGE',
    'object-store': '400 EntityTooLarge',
  },
  busy: {
    'sql-server': '1205 (lock wait timeout)',
    broker: 'REQUEST_TIMED_OUT',
    'object-store': '503 SlowDown',
  },
  missing: {
    'sql-server': '1049 (unknown database)',
    broker: 'UNKNOWN_TOPIC_OR_PARTITION',
    'object-store': '404 NoSuchBucket',
  },
  deadlock: { 'sql-server': '1213 (deadlock)' },
  'read-only': { 'sql-server': '1290 (read-only)' },
  syntax: { 'sql-server': '1064 (syntax error)' },
  /** The topic's `min.insync.replicas` was raised above its replication factor. */
  'min-insync-replicas': { broker: 'NOT_ENOUGH_REPLICAS' },
} as const satisfies Record<string, Partial<Record<ProcessKind, string>>>;

export type TargetErrorId = keyof typeof ERRORS;

/** The errors of one kind of target server, under the names that it uses. */
export type TargetError<K extends ProcessKind> = {
  [Id in TargetErrorId]: (typeof ERRORS)[Id] extends Record<K, infer Name> ? Name : never;
}[TargetErrorId];

export const TARGET_ERRORS = Object.keys(ERRORS) as readonly TargetErrorId[];

/** The kinds of writes to a target. `metadata`: watermarks, index files, and the table definitions stored next to rows. */
export const WRITE_KINDS = ['rows', 'schema-changes', 'metadata'] as const;
export type WriteKind = (typeof WRITE_KINDS)[number];

/** Which writes a target refuses, and with which error. */
export interface WriteRefusal {
  readonly error: TargetErrorId;
  readonly on: WriteKind | 'all';
  readonly percent: number;
  readonly aboveBytes: number;
}

/** Returns an error's name on the given kind of server; null if that kind has no such error. */
export function nameOfError<K extends ProcessKind>(error: TargetErrorId, kind: K): TargetError<K> | null {
  const names: Partial<Record<ProcessKind, string>> = ERRORS[error];
  return (names[kind] ?? null) as TargetError<K> | null;
}

/** Returns the errors that a process can be made to answer with; none if no changefeed can write to it, like a streaming cluster's storage. */
export function injectableErrorsOf({
  id,
  kind,
}: {
  readonly id: ProcessId;
  readonly kind: ProcessKind;
}): readonly TargetErrorId[] {
  if (kind === 'object-store' && id !== REDO_STORE) return [];
  return TARGET_ERRORS.filter((error) => nameOfError(error, kind) !== null);
}
