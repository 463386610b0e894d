import type { CommittedDdlJob } from '../../model/catalogue.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { TargetError } from '../../model/target-errors.ts';
import type { Ts } from '../../model/ts.ts';
import type { Message } from '../../sim/actor.ts';

/** Messages to and from an object store: whole files under a path, the last one written counts. */

export interface PutObject extends Message {
  readonly kind: 's3.put';
  readonly id: number;
  readonly changefeed: ChangefeedId;
  readonly path: string;
  readonly body: string;
  /** What is in it, for the trace. */
  readonly changes: readonly { readonly key: string; readonly ts: Ts }[];
  /** The file promises that everything up to here has been written. */
  readonly upToTs?: Ts;
  /** The file is the definition that this schema change made. */
  readonly ddl?: CommittedDdlJob;
}

export interface GetObject extends Message {
  readonly kind: 's3.get';
  readonly id: number;
  readonly path: string;
}

export interface DeleteObject extends Message {
  readonly kind: 's3.delete';
  readonly id: number;
  readonly path: string;
}

/** Paths that begin with `prefix`, in order. */
export interface ListObjects extends Message {
  readonly kind: 's3.list';
  readonly id: number;
  readonly prefix: string;
}

export interface ObjectResponse extends Message {
  readonly kind: 's3.response';
  readonly id: number;
  /** Of a get; null where nothing is. */
  readonly body: string | null;
  /** Of a put that was refused. */
  readonly error?: TargetError<'object-store'>;
  /** Of a list. */
  readonly paths: readonly string[];
}

export type ObjectRequest = PutObject | GetObject | DeleteObject | ListObjects;
export type ObjectMessage = ObjectRequest | ObjectResponse;
