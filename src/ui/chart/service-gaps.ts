import type { Gap, Outcome } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS } from '../../model/time.ts';
import { say } from '../strings/index.ts';
import type { PlotLayer } from './chart.ts';
import { isLockWaitGap } from '../../model/outcome.ts';

const GAP_OPACITY = 0.16;

/** A period in which some keys had no service. */
export interface MergedGap {
  readonly from: SimTime;
  readonly to: SimTime;
  readonly state: 'open' | 'over';
}

/** Merges gaps in service that overlap in time, so that the shade does not darken with the number of Regions. An open gap lasts until `now`. */
export function mergeGaps(gaps: readonly Gap[], now: SimTime): MergedGap[] {
  const mergedGaps: MergedGap[] = [];
  for (const { fromMs, untilMs } of gaps.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const from = fromMs * US_PER_MS;
    const gapFields =
      untilMs === null
        ? ({ to: now, state: 'open' } as const)
        : ({ to: untilMs * US_PER_MS, state: 'over' } as const);
    const last = mergedGaps.at(-1);
    if (last === undefined || from > last.to) mergedGaps.push({ from, ...gapFields });
    else if (last.state === 'over' && gapFields.to >= last.to)
      mergedGaps[mergedGaps.length - 1] = { ...last, ...gapFields };
  }
  return mergedGaps;
}

export function gapLayers({ service }: Outcome, now: SimTime, colour: string): PlotLayer[] {
  return mergeGaps(service.gaps, now).map(({ from, to, state }) => ({
    is: 'band',
    from,
    to,
    colour,
    opacity: GAP_OPACITY,
    title: service.gaps.every(
      (gap) => isLockWaitGap(gap) || gap.fromMs * US_PER_MS < from || gap.fromMs * US_PER_MS > to,
    )
      ? say.outcome.lockWait
      : say.outcome.gap,
    data: { 'data-gap': state },
  }));
}

/**
 * Returns the start time of the oldest waiting write during a gap in service; null if no open gap keeps a write waiting. A write that is
 * merely in flight opens no gap.
 */
export function oldestWaitingWriteStart({
  atMs,
  service: { oldestWaitingMs, gaps },
}: Outcome): SimTime | null {
  const isKeptWaiting = gaps.some(
    ({ untilMs, cause }) => untilMs === null && (cause === 'silence' || cause === 'wait'),
  );
  return isKeptWaiting && oldestWaitingMs !== null ? Math.round((atMs - oldestWaitingMs) * US_PER_MS) : null;
}
