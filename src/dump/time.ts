/** Times of real clusters, as milliseconds since 1970. Nothing here reads a clock. */

export const SECOND = 1_000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

/** The range of plausible times is from 2015 to 2100. A time outside it is a zero value or a typing error. */
const PLAUSIBLE_MIN_MS = 1_420_070_400_000;
const PLAUSIBLE_MAX_MS = 4_102_444_800_000;
const TSO_LOGICAL_RANGE = 262_144;

export const plausibleTimeOrNull = (ms: number): number | null =>
  ms >= PLAUSIBLE_MIN_MS && ms < PLAUSIBLE_MAX_MS ? ms : null;

/** Returns the physical part of a PD timestamp, which as a whole exceeds a safe integer; null if it is not plausible. */
export function tsoPhysicalMs(digits: string | undefined): number | null {
  if (digits === undefined || !/^\d{1,20}$/.test(digits)) return null;
  return plausibleTimeOrNull(Number(BigInt(digits) / BigInt(TSO_LOGICAL_RANGE)));
}

/** Returns the age of a PD timestamp at the time `atMs`, in milliseconds; null if either is unknown. */
export function tsoAgeMs(tso: string | undefined, atMs: number | null): number | null {
  const physicalTimeMs = tsoPhysicalMs(tso);
  return physicalTimeMs === null || atMs === null ? null : Math.max(0, atMs - physicalTimeMs);
}

const DATE_TIME_PATTERN =
  /^(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d):(\d\d):(\d\d)(?:\.(\d+))? ?(?:Z|([+-])(\d\d):?(\d\d))/;

/**
 * Parses a time in RFC 3339 or in the format of log lines. Null if the time is not plausible, or has no time zone, since the hour is then
 * unknown.
 */
export function parseTimeMs(text: string): number | null {
  const timeMatch = DATE_TIME_PATTERN.exec(text);
  if (timeMatch === null) return null;
  const numberInGroup = (i: number): number => Number(timeMatch[i] ?? 0);
  const zone = (timeMatch[8] === '-' ? -1 : 1) * (numberInGroup(9) * HOUR + numberInGroup(10) * MINUTE);
  const fractionMs = Number((timeMatch[7] ?? '').padEnd(3, '0').slice(0, 3));
  return plausibleTimeOrNull(
    Date.UTC(
      numberInGroup(1),
      numberInGroup(2) - 1,
      numberInGroup(3),
      numberInGroup(4),
      numberInGroup(5),
      numberInGroup(6),
      fractionMs,
    ) - zone,
  );
}

/** Formats a time as `2024-01-22 08:01:38 UTC`. */
export function formatUtc(ms: number): string {
  return `${new Date(ms).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
}

const MS_PER_UNIT: Readonly<Record<string, number>> = { h: HOUR, m: MINUTE, s: SECOND, ms: 1, ns: 1e-6 };

/** Parses a duration as Go and Rust print it, such as `5h15m47.1s` or `389.6ms`. A bare number is in milliseconds, as TiKV logs it. */
export function parseDurationMs(text = ''): number | null {
  if (/^\d{1,15}$/.test(text)) return Number(text);
  const parts = [...text.matchAll(/(\d{1,15}(?:\.\d+)?)(h|[mnuµμ]?s|m)/gy)];
  if (parts.length === 0) return null;
  return parts.reduce((sum, [, value, unit = '']) => sum + Number(value) * (MS_PER_UNIT[unit] ?? 1e-3), 0);
}
