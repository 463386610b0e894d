import { LOGICAL_PER_TICK, logicalOf, physicalMs, TS_ZERO } from './ts.ts';
import type { Ts } from './ts.ts';

/** The UNIX time of simulated time 0, 2026-01-01T00:00:00Z. Simulated clocks begin near 0, and a file dated 1970 would look like a mistake. */
const EPOCH_MS = 1_767_225_600_000;
const MILLION = 1_000_000;
const DAY_MS = 86_400_000;

/** Converts milliseconds of a simulated clock to UNIX time. */
export function toUnixMs(ms: number): number {
  return EPOCH_MS + ms;
}

/** Formats a timestamp as a real TSO in decimal digits. That exceeds the safe integers, so it is computed in two halves. */
export function formatRealTso(ts: Ts): string {
  const ms = toUnixMs(physicalMs(ts));
  const low = (ms % MILLION) * LOGICAL_PER_TICK + logicalOf(ts);
  const high = Math.floor(ms / MILLION) * LOGICAL_PER_TICK + Math.floor(low / MILLION);
  return `${high}${String(low % MILLION).padStart(6, '0')}`;
}

/** A TSO in decimal digits, as {@link formatRealTso} writes it. It stays text, because a number cannot hold it. */
export type RealTsoText = `${number}`;

/** The largest timestamp that an action may name: 44 days into a run. */
const TS_NAMED_MAX = 999_999_999_999_999;

/** The inverse of {@link formatRealTso}; null for anything that no run can have written. */
export function parseRealTso(digits: string): Ts | null {
  if (!/^\d{18}$/.test(digits)) return null;
  const zero = formatRealTso(TS_ZERO);
  const high = Number(digits.slice(0, -6)) - Number(zero.slice(0, -6));
  const ts = high * MILLION + Number(digits.slice(-6)) - Number(zero.slice(-6));
  return ts >= 0 && ts <= TS_NAMED_MAX ? (ts as Ts) : null;
}

/** Returns the calendar day of a simulated clock's time, such as `2026-01-01`. */
export function formatCalendarDay(ms: number): string {
  let year = 2026;
  let daysLeft = Math.floor(ms / DAY_MS);
  while (daysLeft >= daysOf(year)) daysLeft -= daysOf(year++);
  let month = 0;
  while (daysLeft >= monthDays(year, month)) daysLeft -= monthDays(year, month++);
  return `${year}-${String(month + 1).padStart(2, '0')}-${String(daysLeft + 1).padStart(2, '0')}`;
}

function isLeap(year: number): boolean {
  return year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
}

function daysOf(year: number): number {
  return isLeap(year) ? 366 : 365;
}

function monthDays(year: number, month: number): number {
  return month === 1 && isLeap(year) ? 29 : ([31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month] ?? 31);
}
