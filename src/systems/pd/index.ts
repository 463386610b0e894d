/** The entry point of the placement driver for the engine. Other systems import `msg.ts` only. */
export { PdActor } from './actor.ts';
export type { PdOptions } from './actor.ts';
export * from './msg.ts';
export type { InitialClusterState as Known, PdDisk } from './disk.ts';
export { requested } from './operators.ts';
export type { LivenessDeadlines } from './store-stats.ts';
