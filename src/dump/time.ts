/** Times of real clusters, as milliseconds since 1970. Nothing here reads a clock. */

export const SECOND = 1_000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

/** The range of plausible times is from 2015 to 2100. A time outside it is a zero value or a typing error. */
const EARLIEST = 1_420_070_400_000;
const LATEST = 4_102_444_800_000;
const LOGICAL = 262_144;

export const plausibleTimeOrNull = (ms: number): number | null => (ms >= EARLIEST && ms < LATEST ? ms : null);

/**
 * Returns the physical part of a PD timestamp; null if it is not plausible. The timestamp exceeds a safe integer, so this uses long
 * division.
 */
export function tsoPhysicalMs(digits: string | undefined): number | null {
  if (digits === undefined || !/^\d{1,20}$/.test(digits)) return null;
  let ms = 0;
  let rest = 0;
  for (const digit of digits) {
    rest = rest * 10 + Number(digit);
    ms = ms * 10 + Math.floor(rest / LOGICAL);
    rest %= LOGICAL;
  }
  return plausibleTimeOrNull(ms);
}

/** Returns the age of a PD timestamp at the time `atMs`, in milliseconds; null if either is unknown. */
export function tsoAgeMs(tso: string | undefined, atMs: number | null): number | null {
  const ms = tsoPhysicalMs(tso);
  return ms === null || atMs === null ? null : Math.max(0, atMs - ms);
}

/** Returns the days from 1970 to the start of a month, correct up to 2099. Months count from 0 and may exceed 11. */
function daysTo(year: number, month: number): number {
  const years = year - 1970 + Math.floor(month / 12);
  const before = [0, 31, 59, 90, 120, 151, 181, 212, 243, 273, 304, 334][month % 12] ?? 0;
  return years * 365 + Math.floor((years + (month % 12 > 1 ? 2 : 1)) / 4) + before;
}

const MOMENT = /^(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d):(\d\d):(\d\d)(?:\.(\d+))? ?(?:Z|([+-])(\d\d):?(\d\d))/;

/**
 * Parses a time in RFC 3339 or in the format of log lines. Null if the time is not plausible, or has no time zone, since the hour is then
 * unknown.
 */
export function parseTimeMs(text: string): number | null {
  const found = MOMENT.exec(text);
  if (found === null) return null;
  const part = (i: number): number => Number(found[i] ?? 0);
  const zone = (found[8] === '-' ? -1 : 1) * (part(9) * HOUR + part(10) * MINUTE);
  const days = daysTo(part(1), part(2) - 1) + part(3) - 1;
  const ms = Number((found[7] ?? '').padEnd(3, '0').slice(0, 3));
  return plausibleTimeOrNull(days * DAY + part(4) * HOUR + part(5) * MINUTE + part(6) * SECOND + ms - zone);
}

/** Formats a time as `2024-01-22 08:01:38 UTC`. */
export function formatUtc(ms: number): string {
  const days = Math.floor(ms / DAY);
  let month = Math.floor(days / 31);
  while (daysTo(1970, month + 1) <= days) month++;
  const two = (value: number): string => String(Math.floor(value)).padStart(2, '0');
  const date = [1970 + month / 12, (month % 12) + 1, days - daysTo(1970, month) + 1].map(two).join('-');
  return `${date} ${[(ms % DAY) / HOUR, (ms % HOUR) / MINUTE, (ms % MINUTE) / SECOND].map(two).join(':')} UTC`;
}

const UNITS: Readonly<Record<string, number>> = { h: HOUR, m: MINUTE, s: SECOND, ms: 1, ns: 1e-6 };

/** Parses a duration as Go and Rust print it, such as `5h15m47.1s` or `389.6ms`. A bare number is in milliseconds, as TiKV logs it. */
export function parseDurationMs(text = ''): number | null {
  if (/^\d{1,15}$/.test(text)) return Number(text);
  const parts = [...text.matchAll(/(\d{1,15}(?:\.\d+)?)(h|[mnuµμ]?s|m)/gy)];
  if (parts.length === 0) return null;
  return parts.reduce((sum, [, value, unit = '']) => sum + Number(value) * (UNITS[unit] ?? 1e-3), 0);
}
