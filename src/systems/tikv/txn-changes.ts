import type { Ts } from '../../model/ts.ts';
import type { ColumnFamily, Lock } from './txn-records.ts';

/** One change to one column family, as stored in the Raft log. A null `value` deletes. */
export interface Modify {
  readonly cf: ColumnFamily;
  /** The storage key, which has a ts suffix except in the `lock` column family. */
  readonly key: string;
  readonly value: string | null;
}

/** A command's effect on one encoded key, for the trace. */
export type TxnChange =
  | { readonly type: 'prewrite'; readonly key: string; readonly lock: Lock; readonly value: string | null }
  | {
      readonly type: 'commit';
      readonly key: string;
      readonly lock: Pick<Lock, 'type' | 'startTs' | 'source'>;
      readonly value: string | null;
      readonly commitTs: Ts;
      readonly sourceTs: Ts;
      readonly onePc?: true;
    }
  /** A pessimistic lock is taken, or removed without a record. */
  | { readonly type: 'lock' | 'unlock'; readonly key: string; readonly startTs: Ts }
  | { readonly type: 'rollback'; readonly key: string; readonly startTs: Ts }
  /** A transaction heartbeat: the primary lock with an extended TTL. */
  | { readonly type: 'heart-beat'; readonly key: string; readonly lock: Lock };
