import type { DdlJob } from '../../model/catalogue.ts';
import type { StoreId } from '../../model/ids.ts';
import type { ReadPolicy } from '../../model/reads.ts';
import type { TxnMode } from '../../model/txn.ts';
import type { Message } from '../../sim/actor.ts';
import type { Statement } from './operations/txn-program.ts';
import type { OpSpec } from './slot.ts';
import type { WorkloadSpec } from './workloads/index.ts';

/** What a person asks the client to do once, from the pseudo process `console`. */
export interface ClientDo extends Message {
  readonly kind: 'client.do';
  readonly spec: OpSpec;
  /** As it was typed: the answer names it. */
  readonly typed: string;
}

/** A statement of a named transaction. */
export interface ClientStatement extends Message {
  readonly kind: 'client.statement';
  readonly txn: string;
  readonly statement: Statement | { readonly type: 'begin'; readonly mode: TxnMode };
  readonly typed: string;
}

/** The bank begins no more transactions, also after a restart: its cluster becomes the standby. */
export interface ClientStop extends Message {
  readonly kind: 'client.stop';
}

/** These workloads go on for ever, also after a restart. A client without any begins `added`. */
export interface ClientContinue extends Message {
  readonly kind: 'client.continue';
  readonly workloads: readonly string[];
  readonly added: WorkloadSpec | null;
}

/** The workloads run at `times` their planned rate, also after a restart. */
export interface ClientLoad extends Message {
  readonly kind: 'client.load';
  readonly times: number;
}

/** Extra writes to a few keys with this prefix. A crash of the client ends them. */
export interface ClientBurst extends Message {
  readonly kind: 'client.burst';
  readonly prefix: string;
  readonly perSecond: number;
  readonly forUs: number;
}

/** A schema change, with its statement. */
export interface SubmitDdl extends Message {
  readonly kind: 'client.ddl';
  readonly job: DdlJob;
  readonly sql: string;
}

/** A person asks a reader for one key. */
export interface ReadOnce extends Message {
  readonly kind: 'client.read';
  readonly key: string;
  /** The replica whose own answer is wanted; 0: the reader chooses. */
  readonly store: StoreId;
  readonly typed: string;
}

/** The reader keeps the change through a restart, as it would its configuration. */
export interface SetReads extends Message {
  readonly kind: 'client.set-reads';
  readonly change: Partial<ReadPolicy>;
}
