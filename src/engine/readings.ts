import type { EntityRef, Inspection } from '../model/inspection.ts';
import type { Report } from '../model/report.ts';
import { buildRunReport } from './analysis/report.ts';
import type { WrittenFile } from './api.ts';
import type { EngineCore } from './core.ts';
import { inspect } from './frames/inspect.ts';
import { inspectTxn } from './frames/inspect-txn.ts';
import { writtenFilesIn } from './frames/servers.ts';

/** The human-readable queries of a run: inspections, the report, files, and events in English. A run plays without this module. */

export { describe } from '../model/describe.ts';

export function inspectEntity(core: EngineCore, ref: EntityRef): Inspection | null {
  const run = core.runAtCursor;
  if (!ref.startsWith('txn:')) return inspect(ref, run);
  // The run forgets a transaction's name with its client; the analysis keeps it.
  const { named = [] } = core.analysisAtCursor().transactions.report(run.world.now) ?? {};
  return inspectTxn(ref.slice('txn:'.length), named, run);
}

export function writtenFilesOf(core: EngineCore): readonly WrittenFile[] {
  return writtenFilesIn(core.runAtCursor.world);
}

export function reportAtCursor(core: EngineCore): Report {
  return buildRunReport(core.runAtCursor, core.analysisAtCursor());
}
