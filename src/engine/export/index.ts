/** Exports runs as files that other tools can open. The page loads this module only when an export is requested. */
export { jsonl, jsonOf } from './jsonl.ts';
export { perfetto } from './perfetto.ts';
export { recordForExport, type Recording } from './recording.ts';
export { shiviz, SHIVIZ_REGEX } from './shiviz.ts';
