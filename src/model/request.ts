import type { ProcessId } from './ids.ts';

/**
 * How a write ended. `aborted`: by a conflict, and not tried again, which counts as an answer. `failed`: given up, with no effect. `unknown`: it may have had an
 * effect.
 */
export type WriteResultKind = 'acked' | 'aborted' | 'failed' | 'unknown';

export function isAnswer(how: WriteResultKind): boolean {
  return how === 'acked' || how === 'aborted';
}

export type WriteOp = 'put' | 'delete' | 'cas' | 'txn';

/**
 * An event that a client reports so that its write availability can be measured. The trace is not enough for that: a transaction's first
 * record follows its timestamp, and one that finds nothing to write has no last record. These events are not in the trace or its
 * fingerprint.
 */
export type RequestEvent =
  | {
      readonly is: 'write-began';
      readonly client: ProcessId;
      readonly request: number;
      readonly op: WriteOp;
      /** The first user key of the write. */
      readonly key: string;
    }
  /**
   * One of a statement's several RPCs was answered. The write is making progress, so it does not count as time without service, however
   * long it takes.
   */
  | { readonly is: 'write-advanced'; readonly request: number }
  /** An attempt of a transaction was aborted, and its client begins another. Both belong to one write. */
  | { readonly is: 'write-restarted'; readonly request: number }
  /** A write ended. Only the first end after a beginning counts: a transaction is answered before its thread is free. */
  | { readonly is: 'write-ended'; readonly request: number; readonly how: WriteResultKind }
  | { readonly is: 'read-failed'; readonly client: ProcessId };
