import type { TraceRecord } from '../../model/trace.ts';
import { formatEventFields } from '../../model/words/event.ts';
import { english } from '../../model/words/index.ts';
import type { ExportRecording } from './recording.ts';

/** Formats the trace records as JSON, one per line, in trace order. */
export function formatTraceJsonl(
  recording: ExportRecording,
  kinds: ReadonlySet<string> | null,
): readonly string[] {
  const records: TraceRecord[] = [...recording.outside, ...recording.steps.flatMap((step) => step.records)];
  records.sort((a, b) => a.n - b.n);
  return records.flatMap((record) =>
    kinds === null || kinds.has(record.event.kind) ? [traceRecordJson(record)] : [],
  );
}

/** Formats a trace record as JSON, with its statements in English. */
export function traceRecordJson(record: TraceRecord): string {
  return JSON.stringify({ ...record, event: formatEventFields(record.event, english) });
}
