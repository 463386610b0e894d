/** Disaster recovery as the rest of the engine sees it. Nothing else of this folder is imported from outside. */
export { AckedWrites } from './acked-writes.ts';
export { DISASTER_HANDLERS, whyNotDuringDrill, whyNotSinceSwitchover, whyNotToolAgain } from './actions.ts';
export { advanceFailover, followFailover, isRecovering, type Failover } from './failover.ts';
export { Losses } from './losses.ts';
export { Prospects } from './prospects.ts';
export {
  changefeedIntoDatabase,
  changefeedWithPoints,
  changefeedWithRedo,
  flashbackJob,
  startReversedChangefeed,
  startSecondClient,
  toolsOf,
  undoSqlOf,
  zoneOf,
} from './tools.ts';
