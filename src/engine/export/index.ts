/** Exports runs as files that other tools can open. The page loads this module only when an export is requested. */
export { formatTraceJsonl, traceRecordJson } from './jsonl.ts';
export { formatPerfettoTrace } from './perfetto.ts';
export { recordForExport } from './recording.ts';
export { formatShivizLog, SHIVIZ_REGEX } from './shiviz.ts';
