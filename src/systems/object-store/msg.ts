import type { CommittedDdlJob } from '../../model/catalogue.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { TargetError } from '../../model/target-errors.ts';
import type { Ts } from '../../model/ts.ts';
import type { Message } from '../../sim/actor.ts';

/** Messages to and from an object store, which keeps whole files by path. The last write to a path wins. */

export interface PutObject extends Message {
  readonly kind: 's3.put';
  readonly id: number;
  readonly changefeed: ChangefeedId;
  readonly path: string;
  readonly body: string;
  /** The key and commit ts of each change in the file, for the trace. */
  readonly changes: readonly { readonly key: string; readonly ts: Ts }[];
  /** Set if a span's sink writes the file: the id of its flush, for the trace. */
  readonly flush?: number;
  /** Set if the file is a checkpoint: every change up to this ts has been written. */
  readonly upToTs?: Ts;
  /** Set if the file is the table definition that results from this schema change. */
  readonly ddl?: CommittedDdlJob;
}

interface GetObject extends Message {
  readonly kind: 's3.get';
  readonly id: number;
  readonly path: string;
}

export interface DeleteObject extends Message {
  readonly kind: 's3.delete';
  readonly id: number;
  readonly path: string;
}

/** A request for the sorted list of paths that begin with `prefix`. */
interface ListObjects extends Message {
  readonly kind: 's3.list';
  readonly id: number;
  readonly prefix: string;
}

export interface ObjectResponse extends Message {
  readonly kind: 's3.response';
  readonly id: number;
  /** The object that a get has found; otherwise null. */
  readonly body: string | null;
  /** The error of a rejected put. */
  readonly error?: TargetError<'object-store'>;
  /** The result of a list request. */
  readonly paths: readonly string[];
}

export type ObjectRequest = PutObject | GetObject | DeleteObject | ListObjects;
export type ObjectMessage = ObjectRequest | ObjectResponse;
