/** The entry point of the hunt, a randomized search for failing runs. */
export {
  rerolledScenarioFrom,
  FUTURES_PER_MOMENT,
  branchTimesOfFailingRun,
  expectsRecovery,
} from './futures.ts';
export { faultEndingCommands } from './healing.ts';
export { hunt, initialHuntState } from './hunt.ts';
export * from './job.ts';
export * from './state.ts';
export { disabledRulesOf } from './trials.ts';
export * from './coverage.ts';
