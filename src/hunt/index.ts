/** The entry point of the hunt, a randomized search for failing runs. */
export { futureScenario, FUTURES_PER_MOMENT, branchMomentsOf, mustRecover } from './futures.ts';
export { faultEndsOf } from './healing.ts';
export { hunt, initialHuntState } from './hunt.ts';
export * from './job.ts';
export * from './state.ts';
export { disabledRulesOf } from './trials.ts';
export * from './coverage.ts';
