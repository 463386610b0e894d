import type { TraceKind } from '../../model/trace.ts';
import { eventLogLinesEn, isNewEventKind } from '../../model/words/log/index.ts';

/** Every kind of trace event. The list is taken from the table of log lines, which the compiler forces to be complete. */
export const TRACE_KINDS: readonly string[] = Object.keys(eventLogLinesEn);

export function isTraceKind(text: string): text is TraceKind {
  return !isNewEventKind(text);
}
