import type { TraceKind } from '../../trace.ts';
import { captureLines } from './capture.ts';
import { cdcLines } from './cdc.ts';
import { ddlLines } from './ddl.ts';
import type { LogLinesFor } from './lines.ts';
import { pdLines } from './pd.ts';
import { processLines } from './process.ts';
import { raftLines } from './raft.ts';
import { rawLines } from './raw.ts';
import { readLines } from './reads.ts';
import { recoveryLines } from './recovery.ts';
import { regionLines } from './region.ts';
import { runLines } from './run.ts';
import { targetLines } from './target.ts';
import { txnLines } from './txn.ts';
import { streamLines } from './streaming.ts';

/** The English log line for every kind of trace event. */
export const englishLines: LogLinesFor<TraceKind> = {
  ...processLines,
  ...raftLines,
  ...regionLines,
  ...pdLines,
  ...rawLines,
  ...txnLines,
  ...readLines,
  ...cdcLines,
  ...captureLines,
  ...recoveryLines,
  ...targetLines,
  ...ddlLines,
  ...streamLines,
  ...runLines,
};
