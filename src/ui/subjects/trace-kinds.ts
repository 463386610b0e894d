import type { TraceKind } from '../../model/trace.ts';
import type { StoryId } from '../../scenario/library/catalogue.ts';
import type { StoryDiagramSubject } from './subject.ts';

export const CLIENT_TRACE_KINDS: readonly TraceKind[] = ['client.invoked', 'client.acked'];
export const MERGE_TRACE_KINDS = ['region.merge-committed', 'region.merge-rolled-back'] as const;
const GRANT_KINDS: readonly TraceKind[] = ['tso.granted', 'ts.flushed'];

/** By story id, the kinds of trace record from which `story-answers.ts` computes a story's result. */
export const STORY_RESULT_TRACE_KINDS: Readonly<Record<string, readonly TraceKind[] | undefined>> = {
  'h9-cas-order': CLIENT_TRACE_KINDS,
  'one-batch-twice': CLIENT_TRACE_KINDS,
  'ckpt-query-epoch': ['stream.read'],
} satisfies Partial<Record<StoryId, readonly TraceKind[]>>;

const KINDS: Partial<Readonly<Record<StoryDiagramSubject['is'], readonly TraceKind[]>>> = {
  clocks: [...CLIENT_TRACE_KINDS, ...GRANT_KINDS],
  sink: ['queue.appended', 'queue.watermark', 'storage.put', 'sql.committed'],
  gate: [
    'txn.commit-proposed',
    'sql.committed',
    'queue.appended',
    'storage.put',
    'ddl.applied',
    'changefeed.checkpoint',
    'check.violated',
    'recovery.began',
    'recovery.refused',
  ],
  accounts: [
    'txn.prewrite-proposed',
    'txn.commit-proposed',
    'txn.rollback-proposed',
    'txn.rollback-record-proposed',
    'txn.read',
    'command.applied',
    'recovery.reversed',
    'syncpoint.written',
    'redo.durable',
    'check.violated',
  ],
  histories: [
    'txn.commit-proposed',
    'syncpoint.written',
    'recovery.began',
    'recovery.ended',
    'recovery.refused',
    'recovery.failed',
  ],
  log: [
    'raft.appended',
    'raft.persisted',
    'raft.committed',
    'raft.recovered',
    'raft.snapshot-applied',
    'raft.role-changed',
    'raw.proposed',
    'txn.prewrite-proposed',
    'txn.commit-proposed',
    'client.acked',
    'process.crashed',
    'process.started',
  ],
};

/** Returns the kinds of trace record that a story's picture needs besides the frame. */
export function traceKindsFor(subject: StoryDiagramSubject): readonly TraceKind[] {
  if (subject.is === 'spans') return subject.isFenced ? ['sink.sent', 'raw.refused'] : [];
  if (subject.is === 'copies') return subject.isCounted ? CLIENT_TRACE_KINDS : [];
  return subject.is === 'clocks' && subject.key === null ? GRANT_KINDS : (KINDS[subject.is] ?? []);
}
