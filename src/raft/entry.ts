import type { AnyConfChange, Entry, EntryType, Payload } from './types.ts';

/** The encoded size of an entry without its payload: type, term, index and lengths. */
const ENTRY_OVERHEAD_BYTES = 12;
/** The encoded size of one change in a membership entry. */
const CHANGE_BYTES = 6;

/** Builds a log entry. All entries are built here, so that they have the same object shape. */
export function makeEntry(
  term: number,
  index: number,
  type: EntryType,
  data: Payload | null,
  conf: AnyConfChange | null,
): Entry {
  return { term, index, type, data, conf };
}

/** Returns an entry's payload bytes, without overhead. Quotas and inflight limits count these. */
function payloadSize(entry: Entry): number {
  if (entry.data !== null) return entry.data.bytes;
  const conf = entry.conf;
  if (conf === null) return 0;
  if (conf.v === 1) return CHANGE_BYTES + (conf.context?.bytes ?? 0);
  // An empty V2 change has size 0, so no quota can block leaving a joint configuration.
  return (
    CHANGE_BYTES * conf.changes.length + (conf.transition === 'auto' ? 0 : 2) + (conf.context?.bytes ?? 0)
  );
}

/** Returns the total payload bytes of the entries. */
export function payloadsSize(entries: readonly Entry[]): number {
  let size = 0;
  for (let i = 0; i < entries.length; i++) size += payloadSize(entries[i] as Entry);
  return size;
}

/** Returns an entry's encoded bytes. Message and apply limits count these. */
export function entrySize(entry: Entry): number {
  return ENTRY_OVERHEAD_BYTES + payloadSize(entry);
}

/** Returns the total encoded bytes of the entries. */
export function entriesSize(entries: readonly Entry[]): number {
  let size = 0;
  for (let i = 0; i < entries.length; i++) size += entrySize(entries[i] as Entry);
  return size;
}
