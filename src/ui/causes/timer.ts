import type { TimerRow } from '../../model/waits.ts';
import { formatLongDuration } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import type { ReplicaCellMark } from './cell-mark.tsx';
import { isRepairWait } from './process-states.ts';
import { shortKey } from '../base/short-text.ts';

/** Formats a timer's remaining time, as `0.25 s`. Below 10 s it has two decimals, which distinguish the timers of one election. */
export function formatTimeLeft({ leftUs }: TimerRow): string {
  if (leftUs >= 60e6) return formatLongDuration(leftUs);
  return `${(leftUs / 1e6).toFixed(leftUs < 9_995_000 ? 2 : 1)} s`;
}

export function fractionLeft({ leftUs, fullUs }: TimerRow): number {
  return Math.min(1, leftUs / fullUs);
}

/** Returns a timer's cell mark, a bar that drains. `rivals` are the Region's timers; the first of each kind to expire is bold. */
export function timerCellMark(timer: TimerRow, rivals: readonly TimerRow[]): ReplicaCellMark {
  const left = formatTimeLeft(timer);
  const { what, of } = timer;
  const label = what === 'session' || isRepairWait(what) ? null : say.causes.timers[what];
  const isFirstToExpire = rivals.every((rival) => rival.what !== what || rival.leftUs >= timer.leftUs);
  return {
    is: 'timer',
    names: label === null ? [left] : [label.long(left, shortKey(of)), label.short(left), left],
    detail: '',
    dots: [],
    bar: { share: fractionLeft(timer), isFirst: isFirstToExpire },
  };
}
