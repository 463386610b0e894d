import type { RuleSet, SystemConfig } from '../../model/config.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { Table } from '../../model/table-row.ts';
import type { WorkloadSpec } from './workloads/index.ts';

export interface ClientOptions {
  readonly process: ProcessId;
  /** The PD of the cluster that the client writes to. */
  readonly pd: ProcessId;
  /** All members of that PD, if there is more than one. */
  readonly pdMembers?: readonly ProcessId[];
  /** The settings. Without `pd` the client does not hold back garbage collection, and without `txn` it runs no pessimistic transaction. */
  readonly config: Pick<SystemConfig, 'client'> & Partial<Pick<SystemConfig, 'pd' | 'txn'>>;
  readonly rules: RuleSet;
  readonly workloads: readonly WorkloadSpec[];
  /**
   * An offset to the thread numbers of `locks` workloads, which keeps their lock keys apart from the keys of other clients. Keys are named
   * after threads, and every client numbers its threads from 0, so clients would otherwise share keys. That would break the locks, because
   * compare-and-swap is not atomic with respect to plain puts.
   */
  readonly lockThreadOffset?: number;
  /** The initial tables, if the scenario document has `cluster.tables`. */
  readonly tables?: readonly Table[];
}

/** The counts of operations by outcome since the client started, including one-off operations. */
export interface ClientTotals {
  readonly issued: number;
  readonly acked: number;
  readonly failed: number;
  readonly unknown: number;
  readonly inFlight: number;
}
