import type { TraceKind } from './trace.ts';

/**
 * The rare trace events that change the course of a run, such as crashes and elections. Code that describes a run requests all of them from
 * its start.
 */
export const MAJOR_EVENT_KINDS: readonly TraceKind[] = [
  'check.violated',
  'command.applied',
  'fault.began',
  'fault.healed',
  'owner.elected',
  'pd.elected',
  'pd.store-state',
  'process.crashed',
  'process.paused',
  'process.resumed',
  'process.started',
  'raft.role-changed',
  'region.merge-committed',
  'region.split-proposed',
  'run.drained',
];
