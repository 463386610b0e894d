import type { RegionId, StoreId } from '../ids.ts';
import type { ViolationStatement } from '../words/violations/index.ts';

/** Trace events of the run itself: its end, and violations that checks found. */
export type RunEvent =
  /**
   * The run is finished (drained): the workloads have ended, no command is left, and every changefeed's checkpoint has passed a TSO taken
   * at that time. The downstream must now equal the upstream.
   */
  | { kind: 'run.drained' }
  /** The cluster recovered, as the action `expectRecovery` demanded. Otherwise `run.stuck` is traced. */
  | { kind: 'run.recovered' }
  | { kind: 'run.stuck'; says: ViolationStatement; region: RegionId }
  | { kind: 'check.violated'; check: string; says: ViolationStatement; region: RegionId; store: StoreId };
