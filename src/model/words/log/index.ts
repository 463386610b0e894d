import type { TraceKind } from '../../trace.ts';
import { captureLogLines } from './capture.ts';
import { cdcLogLines } from './cdc.ts';
import { ddlLogLines } from './ddl.ts';
import type { LogLinesFor } from './lines.ts';
import { pdLogLines } from './pd.ts';
import { processLogLines } from './process.ts';
import { raftLogLines } from './raft.ts';
import { rawLogLines } from './raw.ts';
import { readLogLines } from './reads.ts';
import { recoveryLogLines } from './recovery.ts';
import { regionLogLines } from './region.ts';
import { runLogLines } from './run.ts';
import { targetLogLines } from './target.ts';
import { txnLogLines } from './txn.ts';
import { streamLogLines } from './streaming.ts';

/** The English log line for every kind of trace event. */
export const eventLogLinesEn: LogLinesFor<TraceKind> = {
  ...processLogLines,
  ...raftLogLines,
  ...regionLogLines,
  ...pdLogLines,
  ...rawLogLines,
  ...txnLogLines,
  ...readLogLines,
  ...cdcLogLines,
  ...captureLogLines,
  ...recoveryLogLines,
  ...targetLogLines,
  ...ddlLogLines,
  ...streamLogLines,
  ...runLogLines,
};

/**
 * True for an event kind that has no log line yet, as while a design is being prototyped. The page lists all such events, since it cannot
 * tell which of them matter.
 */
export function isNewEventKind(kind: string): boolean {
  return !Object.hasOwn(eventLogLinesEn, kind);
}
