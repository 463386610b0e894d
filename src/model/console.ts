import type { TraceKind } from './trace.ts';

/** The trace events that answer a line typed into the console. They are rare, so the engine keeps them for the whole run. */
export const CONSOLE_KINDS: readonly TraceKind[] = [
  'client.answered',
  'recovery.began',
  'recovery.refused',
  'recovery.failed',
  'recovery.ended',
  'recovery.served',
  'redo.meta-read',
  'backup.ended',
  'backup.restored',
];
