/** The entry point of disaster recovery. Nothing else in this folder is imported from outside. */
export { AckedWrites } from './acked-writes.ts';
export { DISASTER_HANDLERS, whyNotDuringDrill, whyNotSinceSwitchover, whyNotToolAgain } from './actions.ts';
export { isRecovering, type Failover } from './failover.ts';
export { advanceFailover, followFailover } from './failover-steps.ts';
export { dataLossOf, Losses } from './losses.ts';
export {
  changefeedIntoDatabase,
  changefeedWithPoints,
  changefeedWithRedo,
  startReversedChangefeed,
  startSecondClient,
  toolsOf,
  undoRowOf,
  undoSqlOf,
} from './tools.ts';
