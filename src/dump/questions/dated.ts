import type { ImportedCluster } from '../cluster.ts';
import type { LogLine } from '../read/reading.ts';
import { MINUTE, tsoMs } from '../time.ts';
import type { Fact } from './fact.ts';

/** While a trouble lasts, its line comes again: every five minutes at the slowest. Two rounds may be missing. */
const REPEAT_MS = 11 * MINUTE;

/** What newer figures say of the trouble in a line; null: nothing. */
export type Evidence = 'over' | 'lasts' | null;

/** A log line speaks of its own time. The fact of an old line becomes a note, unless newer figures bear it out. */
export function dated(
  found: Fact | false,
  atMs: number | null,
  { latestMs }: ImportedCluster,
  evidence: Evidence = null,
  repeatMs = REPEAT_MS,
): Fact | false {
  if (found === false || atMs === null) return found;
  const ms = (latestMs ?? atMs) - atMs;
  if (evidence === 'over' || (evidence === null && ms > repeatMs)) {
    const says = evidence === 'over' ? (['log.over', atMs] as const) : (['log.earlier', atMs, ms] as const);
    return { ...found, state: 'note', says, more: [found.says, ...found.more] };
  }
  return ms > MINUTE ? { ...found, more: [...found.more, ['log.at', atMs]] } : found;
}

/** The same for a line on what holds a checkpoint. One that names no changefeed is over when all have passed its time. */
export function datedByCheckpoints(
  found: Fact | false,
  { atMs, fields }: LogLine,
  imported: ImportedCluster,
): Fact | false {
  const { changefeed, checkpointts, committs, resolvedts } = fields;
  const changefeeds = imported.changefeeds.filter(({ id, state }) =>
    changefeed === undefined ? state === 'normal' || state === 'warning' : id === changefeed,
  );
  const stuckMs = tsoMs(checkpointts ?? committs ?? resolvedts) ?? 0;
  const isOver =
    changefeeds.length > 0 && changefeeds.every(({ checkpointMs }) => checkpointMs >= (atMs ?? Infinity));
  if (isOver) return dated(found, atMs, imported, 'over');
  const lasts = changefeed !== undefined && changefeeds.some(({ checkpointMs }) => checkpointMs <= stuckMs);
  return dated(found, atMs, imported, lasts ? 'lasts' : null);
}
