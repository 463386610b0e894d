import type { Frame } from '../../model/frame.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { LIMITS } from '../../scenario/document/limits.ts';

/** Room for an answer before the run reaches its limit again. */
const BEFORE_LIMIT_US = 60 * US_PER_S;

/** After a disaster no load is left to continue, and no Region to click. */
function isUpstreamLost({ recovery }: Pick<Frame, 'recovery'>): boolean {
  return recovery !== null && recovery.way !== 'switchover';
}

/** The run has ended, and `continueRun` would take it further. */
export function canContinue(frame: Frame): boolean {
  return frame.run === 'ended' && frame.at < LIMITS.untilUs && !isUpstreamLost(frame);
}

export function takesClicks(frame: Frame): boolean {
  return frame.run === 'running' || canContinue(frame);
}

export interface WayBack {
  readonly why: 'disaster' | 'violation' | 'limit';
  readonly to: SimTime;
}

/** Where a verb goes back to if the run cannot go on; null if it can. */
export function wayBackOf(frame: Frame): WayBack | null {
  const before = (at: SimTime, us: number) => Math.floor(Math.max(at / 2, at - us));
  if (isUpstreamLost(frame))
    return { why: 'disaster', to: before((frame.recovery?.disasterAtMs ?? 0) * US_PER_MS, US_PER_S) };
  if (takesClicks(frame)) return null;
  return frame.run === 'violated'
    ? { why: 'violation', to: before(frame.at, US_PER_S) }
    : { why: 'limit', to: before(frame.at, BEFORE_LIMIT_US) };
}
