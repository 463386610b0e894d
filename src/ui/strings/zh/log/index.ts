import type { TraceKind } from '../../../../model/trace.ts';
import { captureLines } from './capture.ts';
import { cdcLines } from './cdc.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';
import { ddlLines } from './ddl.ts';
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
import { streamLinesZh } from './streaming.ts';

/** The Chinese log line for every kind of trace event. */
export const eventLogLinesZh: LogLinesFor<TraceKind> = {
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
  ...runLines,
  ...streamLinesZh,
};
