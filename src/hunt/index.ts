/** The entry point of the hunt, a randomized search for failing runs. */
export {
  scenarioReseededAt,
  RERUNS_PER_BRANCH_POINT,
  branchTimesOfFailingRun,
  expectsRecovery,
} from './branched-reruns.ts';
export { faultEndingCommands } from './fault-repairs.ts';
export { hunt, initialHuntState } from './hunt.ts';
export * from './job.ts';
export * from './state.ts';
export { disabledRulesOf } from './trials.ts';
export * from './coverage.ts';
