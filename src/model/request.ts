import type { ProcessId } from './ids.ts';

/** `aborted`: by a conflict, which is an answer. `failed`: given up without an effect. `unknown`: it may have had one. */
export type WriteEnding = 'acked' | 'aborted' | 'failed' | 'unknown';

export type WriteOp = 'put' | 'delete' | 'cas' | 'txn';

/**
 * What a client tells whoever measures its service. The trace cannot do that: a transaction's first record follows its timestamp,
 * and one that finds nothing to write has no last record. These events are no part of the trace or of its fingerprint.
 */
export type RequestEvent =
  | {
      readonly is: 'write-began';
      readonly client: ProcessId;
      readonly request: number;
      readonly op: WriteOp;
      /** The first of its user keys. */
      readonly key: string;
    }
  /** A statement of many calls has got one answered, so it is being served however long it takes. */
  | { readonly is: 'write-advanced'; readonly request: number }
  /** Only the first end after a beginning counts. A transaction is answered before its thread is free. */
  | { readonly is: 'write-ended'; readonly request: number; readonly how: WriteEnding }
  | { readonly is: 'read-failed'; readonly client: ProcessId };
