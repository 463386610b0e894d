import type { ImportedCluster } from '../cluster.ts';
import type { LogLine } from '../read/parsed-text.ts';
import { MINUTE, tsoPhysicalMs } from '../time.ts';
import type { ClusterFact } from './fact.ts';

/**
 * A log line older than this no longer describes the present. A lasting problem is logged at least every five minutes, so by then two
 * repeats are missing.
 */
const REPEAT_INTERVAL_MS = 11 * MINUTE;

/** Whether newer pasted data shows the problem in a log line to be `over`, or shows that it `lasts`; null if neither. */
export type LoggedProblemStatus = 'over' | 'lasts' | null;

/** Adjusts a finding for the age of its log line. A finding from an old line becomes a mere note, unless newer data confirms the problem. */
export function adjustFactForLogAge(
  found: ClusterFact | false,
  atMs: number | null,
  { latestMs }: ImportedCluster,
  status: LoggedProblemStatus = null,
  repeatMs = REPEAT_INTERVAL_MS,
): ClusterFact | false {
  if (found === false || atMs === null) return found;
  const ageMs = (latestMs ?? atMs) - atMs;
  if (status === 'over' || (status === null && ageMs > repeatMs)) {
    const says = status === 'over' ? (['log.over', atMs] as const) : (['log.earlier', atMs, ageMs] as const);
    return { ...found, state: 'note', says, more: [found.says, ...found.more] };
  }
  return ageMs > MINUTE ? { ...found, more: [...found.more, ['log.at', atMs]] } : found;
}

/**
 * Adjusts a finding about a stuck checkpoint for the age of its log line, like `adjustFactForLogAge`. If the line names no changefeed, the
 * problem counts as over once all running changefeeds have passed the line's time.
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
  const stuckAtMs = tsoPhysicalMs(checkpointts ?? committs ?? resolvedts) ?? 0;
  const isOver =
    changefeeds.length > 0 && changefeeds.every(({ checkpointMs }) => checkpointMs >= (atMs ?? Infinity));
  if (isOver) return adjustFactForLogAge(found, atMs, imported, 'over');
  const isStillStuck =
    changefeed !== undefined && changefeeds.some(({ checkpointMs }) => checkpointMs <= stuckAtMs);
  return adjustFactForLogAge(found, atMs, imported, isStillStuck ? 'lasts' : null);
}
