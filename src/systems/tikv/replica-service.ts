import { must } from '../../base/assert.ts';
import type { ReplicaReads } from './replica-reads/service.ts';

/** Only a run with readers loads `replica-reads/`. Whoever does hands its class over here, and the store imports only its type. */
let provided: typeof ReplicaReads | undefined;

export function provideReplicaReads(service: typeof ReplicaReads): void {
  provided = service;
}

export function newReplicaReads(...given: ConstructorParameters<typeof ReplicaReads>): ReplicaReads {
  return new (must(provided, 'the code for reads on followers'))(...given);
}
