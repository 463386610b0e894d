import type { TraceKind } from '../../model/trace.ts';
import { englishLines } from '../../model/words/log/index.ts';

/** Every kind of trace event. The compiler demands a log line for each, so the table of those lines is the list. */
export const TRACE_KINDS: readonly string[] = Object.keys(englishLines);

export function isTraceKind(text: string): text is TraceKind {
  return Object.hasOwn(englishLines, text);
}
