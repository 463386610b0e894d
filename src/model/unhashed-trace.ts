import type { EventOf, TraceKind } from './trace.ts';

/**
 * The trace records and fields that only explain a run, and are left out of its fingerprint. Links carry digits of the fingerprint, and a
 * better explanation must not make the page report a different run.
 *
 * Listing a kind or a field that is already hashed changes the fingerprint of every run that has it.
 */
export const UNHASHED_TRACE_PARTS: {
  readonly [K in TraceKind]?: 'record' | readonly Exclude<keyof EventOf<K>, 'kind'>[];
} = {
  'cdc.sent': ['oldValue'],
  'cdc.sent-txn': ['oldValue'],
  'changefeed.checkpoint': ['heldBy'],
  'gc.rows-collected': 'record',
  'queue.appended': ['request'],
  'quorum.answered': 'record',
  'raft.agent-changed': 'record',
  'raft.appended': ['kinds'],
  'raft.role-changed': ['leadStore'],
  'raft.voted': ['candidateStore'],
  'sink.discarded': 'record',
  'sql.committed': ['request'],
  'storage.put': ['request'],
  'txn.committed': ['protocol'],
  'txn.rollback-record-proposed': 'record',
  'workload.loaded': 'record',
};
