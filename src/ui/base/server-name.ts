import { parseStoreId } from '../../model/ids.ts';
import type { ProcessId, StoreId } from '../../model/ids.ts';
import { processDisplayName, briefProcessName } from '../../model/names.ts';
import { sentenceCase } from '../strings/format.ts';
import { say } from '../strings/index.ts';

/** Returns a process's display name in the page's language: "store 3", "the downstream store". */
export function processName(process: ProcessId): string {
  return processDisplayName(process, say.names);
}

/** Returns a process's name as the title of a card or a lane: "Store 3", "Capture A", "pd-1". */
export function serverName(process: ProcessId): string {
  return asLine(briefProcessName(process));
}

/** Capitalizes text that stands on a line of its own, unless it begins with an ID such as `client-1`. */
export function asLine(text: string): string {
  return /^[a-z]+[-.]\w/.test(text) ? text : sentenceCase(text);
}

/** Returns the store id of a process; 0 if the process is not a store of the upstream cluster. */
export function storeIdOf(process: ProcessId): StoreId {
  return parseStoreId(/^store-(\d+)$/.exec(process)?.[1] ?? '0');
}
