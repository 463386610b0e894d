import { parseStoreId } from '../../model/ids.ts';
import type { ProcessId, StoreId } from '../../model/ids.ts';
import { withDisplayNames } from '../../model/log.ts';
import { sentenceCase } from '../strings/format.ts';

/** Returns a process's display name for the start of a line: "Store 3", "Capture A". An id without a display name is returned unchanged. */
export function serverName(process: ProcessId): string {
  return withDisplayNames(process) === process ? process : capitaliseWithServerNames(process);
}

/** Formats text as a line of its own: with display names for servers, and capitalised unless it begins with an id such as `client-1`. */
export function capitaliseWithServerNames(words: string): string {
  const displayText = withDisplayNames(words);
  return /^[a-z]+[-.]\w/.test(displayText) ? displayText : sentenceCase(displayText);
}

/** Returns the store id of a process; 0 if the process is not a store of the upstream cluster. */
export function storeIdOf(process: ProcessId): StoreId {
  return parseStoreId(/^store-(\d+)$/.exec(process)?.[1] ?? '0');
}
