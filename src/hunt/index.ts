/** The hunt's entry point. */
export { futureScenario, FUTURES_PER_MOMENT, momentsOf, mustRecover } from './futures.ts';
export { endsOf } from './healing.ts';
export { hunt, startOf } from './hunt.ts';
export * from './job.ts';
export * from './state.ts';
export { rulesOf } from './trials.ts';
export * from './tried.ts';
