import type { RuleSet, SystemConfig } from '../../model/config.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { Table } from '../../model/table-row.ts';
import type { WorkloadSpec } from './workloads/index.ts';

export interface ClientOptions {
  readonly process: ProcessId;
  /** The PD of the cluster it writes to. */
  readonly pd: ProcessId;
  /** All its members, where there are more than `pd`. */
  readonly pdMembers?: readonly ProcessId[];
  /** Without `pd` it does not hold garbage collection back, and without `txn` it runs no pessimistic transaction. */
  readonly config: Pick<SystemConfig, 'client'> & Partial<Pick<SystemConfig, 'pd' | 'txn'>>;
  readonly rules: RuleSet;
  readonly workloads: readonly WorkloadSpec[];
  /**
   * Every client numbers its threads from 0, so clients share the keys that are named after threads. Compare-and-swap is not atomic
   * beside plain puts, so this moves the keys of locks past those of other clients.
   */
  readonly lockThreadOffset?: number;
  /** Of a document with `cluster.tables`. */
  readonly tables?: readonly Table[];
}

/** What operations came to, one-off ones included, since the client started. */
export interface ClientTotals {
  readonly issued: number;
  readonly acked: number;
  readonly failed: number;
  readonly unknown: number;
  readonly inFlight: number;
}
