import type { EntityRef, Inspection } from '../model/inspection.ts';
import type { Report } from '../model/report.ts';
import { buildRunReport } from './analysis/report.ts';
import type { WrittenFile } from './api.ts';
import type { EngineCore } from './core.ts';
import { inspect } from './frames/inspect.ts';
import { writtenFilesIn } from './frames/servers.ts';

/** The human-readable queries of a run: inspections, the report, files, and events in English. A run plays without this module. */

export { describe } from '../model/describe.ts';

export function inspectEntity(core: EngineCore, ref: EntityRef): Inspection | null {
  return inspect(ref, core.runAtCursor);
}

export function writtenFilesOf(core: EngineCore): readonly WrittenFile[] {
  return writtenFilesIn(core.runAtCursor.world);
}

export function reportAtCursor(core: EngineCore): Report {
  return buildRunReport(core.runAtCursor, core.analysisAtCursor());
}
