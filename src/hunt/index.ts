/** The entry point of the hunt, a randomized search for failing runs. */
export {
  scenarioReseededAt,
  RERUNS_PER_BRANCH_POINT,
  branchTimesOfFailingRun,
  expectsRecovery,
} from './futures.ts';
export { faultEndingCommands } from './healing.ts';
export { hunt, initialHuntState } from './hunt.ts';
export * from './job.ts';
export * from './state.ts';
export { disabledRulesOf } from './trials.ts';
export * from './coverage.ts';
