import type { DdlJob } from '../../model/catalogue.ts';
import type { StoreId } from '../../model/ids.ts';
import type { ReadPolicy } from '../../model/reads.ts';
import type { TxnMode } from '../../model/txn.ts';
import type { Message } from '../../sim/actor.ts';
import type { Statement } from './operations/txn-program.ts';
import type { OpSpec } from './client-thread.ts';
import type { WorkloadSpec } from './workloads/index.ts';

/** Asks the client to run one operation for the user. The sender is the pseudo process `console`. */
export interface ClientDo extends Message {
  readonly kind: 'client.do';
  readonly spec: OpSpec;
  /** The command as the user typed it. The answer repeats it. */
  readonly typed: string;
}

/** One statement, such as BEGIN or COMMIT, of a transaction that the user has named and drives statement by statement. */
export interface ClientStatement extends Message {
  readonly kind: 'client.statement';
  readonly txn: string;
  readonly statement: Statement | { readonly type: 'begin'; readonly mode: TxnMode };
  readonly typed: string;
}

/** Stops the client's workloads, even after a restart, because its cluster becomes the standby. A `counter` workload ignores this. */
export interface ClientStop extends Message {
  readonly kind: 'client.stop';
}

/**
 * Makes the workloads with the ids `workloads` run indefinitely, even after a restart. A client without a workload starts the workload
 * `added`.
 */
export interface ClientContinue extends Message {
  readonly kind: 'client.continue';
  readonly workloads: readonly string[];
  readonly added: WorkloadSpec | null;
}

/** Makes the workloads run at `times` their planned rate, even after a restart. */
export interface ClientLoad extends Message {
  readonly kind: 'client.load';
  readonly times: number;
}

/** Starts a burst of extra writes to a few keys with `prefix`. A crash of the client ends the burst. */
export interface ClientBurst extends Message {
  readonly kind: 'client.burst';
  readonly prefix: string;
  readonly perSecond: number;
  readonly forUs: number;
}

/** Submits a schema change, with its SQL statement. */
export interface SubmitDdl extends Message {
  readonly kind: 'client.ddl';
  readonly job: DdlJob;
  readonly sql: string;
}

/** Asks a read-only client to read one key for the user. */
export interface ReadOnce extends Message {
  readonly kind: 'client.read';
  readonly key: string;
  /** The store whose replica must serve the read, or 0 to let the client choose. */
  readonly store: StoreId;
  readonly typed: string;
}

/** Changes the read policy of a read-only client. The change survives a restart, as configuration would. */
export interface SetReads extends Message {
  readonly kind: 'client.set-reads';
  readonly change: Partial<ReadPolicy>;
}
