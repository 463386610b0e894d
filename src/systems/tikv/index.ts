/** The entry point of TiKV: the store actor, and the plain data types that describe its state. */
export { StoreActor } from './store.ts';
export type { StoreOptions } from './raftstore/state.ts';
export type { LedRegion, PeerDetail, StoreStatus } from './status.ts';
export { STORAGE_LANE } from './rawkv/service.ts';
export { termsOfWritesAfter } from './replicas.ts';
export type { Replica } from './replicas.ts';
export type { RoundWaits } from './resolved-ts/rounds.ts';
export type { ReplicaWaits, Subscriber } from './waits.ts';
export type { LogRead } from './raftstore/state.ts';
