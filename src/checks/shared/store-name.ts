import type { ProcessId } from '../../model/ids.ts';

/** `store-N` for a store of either cluster, whose ids do not overlap. Other processes keep their names. */
export function storeName(process: ProcessId): ProcessId {
  return process.startsWith('r-store-') ? process.slice('r-'.length) : process;
}
