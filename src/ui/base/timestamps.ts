import type { Frame } from '../../model/frame.ts';
import type { SimTime } from '../../model/time.ts';
import { LOGICAL_PER_TICK, TS_MAX, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';

/** Converts a timestamp to milliseconds, with the logical part as a fraction, so that timestamps within one millisecond stay distinct. */
export function tsMs(ts: Ts): number {
  return ts / LOGICAL_PER_TICK;
}

/** Returns PD's clock at the playhead, in ms: what "now" means for timestamps. */
export function pdNowMs(frame: Frame, cursor: SimTime): number {
  const pd = frame.pd.find((row) => row.cluster === 'upstream');
  const offsetUs =
    pd === undefined ? 0 : (frame.processes.find((row) => row.id === pd.process)?.clockOffsetUs ?? 0);
  const wallClockMs = (cursor + offsetUs) / 1_000;
  const grantedTsoMs = pd === undefined ? 0 : tsMs(pd.tso);
  // The TSO may run ahead of the wall clock (a window saved by a predecessor); it never runs behind for long.
  return Math.max(wallClockMs, grantedTsoMs);
}

export function isNonSentinelTs(ts: Ts): boolean {
  return ts > TS_ZERO && ts < TS_MAX;
}
