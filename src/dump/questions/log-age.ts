import type { ImportedCluster } from '../cluster.ts';
import type { LogLine } from '../read/reading.ts';
import { MINUTE, tsoPhysicalMs } from '../time.ts';
import type { ClusterFact } from './fact.ts';

/**
 * A log line older than this no longer describes the present. A lasting problem is logged at least every five minutes, so by then two
 * repeats are missing.
 */
const REPEAT_MS = 11 * MINUTE;

/** What newer data says about the problem in a log line; null if it says nothing. */
export type NewerEvidence = 'over' | 'lasts' | null;

/** Adjusts a finding for the age of its log line. A finding from an old line becomes a mere note, unless newer data confirms the problem. */
export function adjustFactForLogAge(
  found: ClusterFact | false,
  atMs: number | null,
  { latestMs }: ImportedCluster,
  evidence: NewerEvidence = null,
  repeatMs = REPEAT_MS,
): ClusterFact | false {
  if (found === false || atMs === null) return found;
  const ms = (latestMs ?? atMs) - atMs;
  if (evidence === 'over' || (evidence === null && ms > repeatMs)) {
    const says = evidence === 'over' ? (['log.over', atMs] as const) : (['log.earlier', atMs, ms] as const);
    return { ...found, state: 'note', says, more: [found.says, ...found.more] };
  }
  return ms > MINUTE ? { ...found, more: [...found.more, ['log.at', atMs]] } : found;
}

/**
 * Like `adjustFactForLogAge`, for a log line on what holds a checkpoint back. If the line names no changefeed, its problem is over once all running
 * changefeeds have passed its time.
 */
export function adjustFactForCheckpoints(
  found: ClusterFact | false,
  { atMs, fields }: LogLine,
  imported: ImportedCluster,
): ClusterFact | false {
  const { changefeed, checkpointts, committs, resolvedts } = fields;
  const changefeeds = imported.changefeeds.filter(({ id, state }) =>
    changefeed === undefined ? state === 'normal' || state === 'warning' : id === changefeed,
  );
  const stuckMs = tsoPhysicalMs(checkpointts ?? committs ?? resolvedts) ?? 0;
  const isOver =
    changefeeds.length > 0 && changefeeds.every(({ checkpointMs }) => checkpointMs >= (atMs ?? Infinity));
  if (isOver) return adjustFactForLogAge(found, atMs, imported, 'over');
  const lasts = changefeed !== undefined && changefeeds.some(({ checkpointMs }) => checkpointMs <= stuckMs);
  return adjustFactForLogAge(found, atMs, imported, lasts ? 'lasts' : null);
}
