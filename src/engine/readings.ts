import type { EntityRef, Inspection } from '../model/inspection.ts';
import type { Report } from '../model/report.ts';
import { reportOf } from './analysis/report.ts';
import type { WrittenFile } from './api.ts';
import type { EngineCore } from './core.ts';
import { inspect } from './frames/inspect.ts';
import { writtenFilesIn } from './frames/servers.ts';

/** The human-readable queries of a run: inspections, the report, files, and events in English. A run plays without this module. */

export { describe } from '../model/describe.ts';

export function details(core: EngineCore, ref: EntityRef): Inspection | null {
  return inspect(ref, core.runAtCursor);
}

export function written(core: EngineCore): readonly WrittenFile[] {
  return writtenFilesIn(core.runAtCursor.world);
}

export function report(core: EngineCore): Report {
  return reportOf(core.runAtCursor, core.analysisAtCursor());
}
