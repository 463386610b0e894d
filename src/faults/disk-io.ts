import type { FaultParams } from './fault.ts';
import { choiceParam } from './fault.ts';

/**
 * The parameter that says whether a disk fault hits only the Raft log or all writes. A leader may apply ahead of its own log, so a store
 * whose log alone is stuck serves a light load for minutes. Applying writes to the device too (tikv:
 * components/raftstore/src/store/fsm/apply.rs, write_to_db).
 */
export const AFFECTED_WRITES_PARAM = choiceParam(
  'io',
  'which writes: those of the log, or on a store also those that apply it',
  ['log', 'all'],
  'log',
);

/** Returns `items` if the disk fault affects the whole device (`io=all`), and otherwise an empty list. */
export function ifWholeDiskAffected<const T extends unknown[]>(given: FaultParams, ...items: T): T | [] {
  return given['io'] === 'all' ? items : [];
}
