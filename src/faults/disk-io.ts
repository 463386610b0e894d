import type { FaultParams } from './fault.ts';
import { choiceParam } from './fault.ts';

/**
 * The parameter that says whether a disk fault affects only the Raft log or all writes. A leader may apply entries before its own log is on
 * disk, so with only the log stuck it serves a light load for minutes. But applying entries writes to the disk too (tikv:
 * components/raftstore/src/store/fsm/apply.rs, write_to_db).
 */
export const AFFECTED_WRITES_PARAM = choiceParam(
  'io',
  'which writes are affected: log writes only, or on a store also apply writes',
  ['log', 'all'],
  'log',
);

/** Returns `items` if the disk fault affects the whole device (`io=all`), and otherwise an empty list. */
export function itemsIfWholeDiskAffected<const T extends unknown[]>(given: FaultParams, ...items: T): T | [] {
  return given['io'] === 'all' ? items : [];
}
