/** The entry point of disaster recovery for the rest of the engine. */
export { AckedWrites } from './acked-writes.ts';
export {
  DISASTER_HANDLERS,
  whyRefusedInRedoDrill,
  whyRefusedAfterSwitchover,
  whyToolCannotRestart,
} from './actions.ts';
export { isRecovering, type Failover } from './failover.ts';
export { advanceFailover, updateFailoverOnRecord } from './failover-steps.ts';
export { dataLossOf, DisasterLosses } from './losses.ts';
export {
  changefeedIntoDatabase,
  changefeedWithSyncpoints,
  changefeedWithRedo,
  startReversedChangefeed,
  startDownstreamClient,
  recoveryToolsOf,
  undoProgressOf,
  undoSqlOf,
} from './tools.ts';
