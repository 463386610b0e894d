import { RAW_IDS } from './names.ts';
import type { TraceEvent } from './trace.ts';
import { english } from './words/index.ts';
import { eventLogLinesEn } from './words/log/index.ts';
import { formatLogLine } from './words/log/lines.ts';

/** Describes a trace event in English, for the terminal, for files and for searching the log. */
export function describe(event: TraceEvent, names = RAW_IDS): string {
  return formatLogLine(event, eventLogLinesEn, english, names);
}
