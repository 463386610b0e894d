/** The entry point of the client for the engine. Other systems import `msg.ts` only. */
export { ClientActor } from './actor.ts';
export { isBurst } from './burst.ts';
export { keyOf } from './keys.ts';
export type { BatchItem, BatchSpec } from './operations/batch.ts';
export type { CasSpec } from './operations/cas.ts';
export type { ScanSpec } from './operations/scan.ts';
export type { SingleSpec } from './operations/single.ts';
export type { TxnSpec } from './operations/txn-program.ts';
export type { OpSpec } from './client-thread.ts';
export type { BankSpec, CounterSpec, WorkloadSpec } from './workloads/index.ts';
export * from './msg.ts';
