import type { TimerRow } from '../../model/waits.ts';
import { longSpan } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import type { CellMark } from './cell-mark.tsx';
import { shortKey } from '../base/short.ts';

/** `0.25 s`: two digits tell the timers of one election apart. */
export function timeLeft({ leftUs }: TimerRow): string {
  if (leftUs >= 60e6) return longSpan(leftUs);
  return `${(leftUs / 1e6).toFixed(leftUs < 9_995_000 ? 2 : 1)} s`;
}

export function shareLeft({ leftUs, fullUs }: TimerRow): number {
  return Math.min(1, leftUs / fullUs);
}

/** The Timer: a bar that drains. `rivals` are the other timers of its Region; the first of its kind to run out is bold. */
export function timerOf(timer: TimerRow, rivals: readonly TimerRow[]): CellMark {
  const left = timeLeft(timer);
  const { what, of } = timer;
  const words = what === 'session' || what === 'store-down' ? null : say.causes.timers[what];
  const isFirst = rivals.every((rival) => rival.what !== what || rival.leftUs >= timer.leftUs);
  return {
    is: 'timer',
    names: words === null ? [left] : [words.long(left, shortKey(of)), words.short(left), left],
    detail: '',
    dots: [],
    bar: { share: shareLeft(timer), isFirst },
  };
}
