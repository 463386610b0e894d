/** Disaster recovery as the rest of the engine sees it. Nothing else of this folder is imported from outside. */
export { AckedWrites } from './acked-writes.ts';
export { DISASTER_HANDLERS, whyNotDuringDrill, whyNotSinceSwitchover, whyNotToolAgain } from './actions.ts';
export { enter, isRecovering, OPERATOR, type Failover } from './failover.ts';
export { dataLossOf, Losses } from './losses.ts';
export {
  changefeedIntoDatabase,
  changefeedWithPoints,
  changefeedWithRedo,
  flashbackJob,
  SECOND_CLIENT,
  startReversedChangefeed,
  startSecondClient,
  toolsOf,
  undoSqlOf,
  zoneOf,
} from './tools.ts';
