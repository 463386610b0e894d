/** Simulated time in whole microseconds since the start of the run. */
export type SimTime = number;

export const US_PER_MS = 1_000;
export const US_PER_S = 1_000_000;
export const US_PER_MIN = 60 * US_PER_S;

const DURATION_UNITS: readonly (readonly [RegExp, number])[] = [
  // Accepts both the micro sign and the Greek letter mu, which look alike.
  [/^[u\u00b5\u03bc]s$/, 1],
  [/^ms$/, US_PER_MS],
  [/^(s|secs?|seconds?)$/, US_PER_S],
  [/^(m|mins?|minutes?)$/, US_PER_MIN],
  [/^(h|hours?)$/, 3_600 * US_PER_S],
];
/** Matches one number and unit of a duration. A comma before three digits could be a thousands separator, so it is not accepted. */
const DURATION_PART_PATTERN = /^(\d+(?:\.\d+|,\d\d?)?|\.\d+)\s*(\p{L}*)\s*/u;

/** Parses `12.5s`, `12,5s`, `300ms`, `1m30s`, `3 min 20 s` or a bare number of seconds; null when it is none of them. */
export function parseDuration(text: string): SimTime | null {
  let rest = text.trim();
  let total = 0;
  let previousUnitUs = Infinity;
  do {
    const [part = '', number = '', unit = ''] = DURATION_PART_PATTERN.exec(rest) ?? [];
    const isUnitless = unit === '' && part !== '' && part === text.trim();
    const usPerUnit = isUnitless ? US_PER_S : DURATION_UNITS.find(([names]) => names.test(unit))?.[1];
    if (usPerUnit === undefined || usPerUnit >= previousUnitUs) return null;
    total += Math.round(Number(number.replace(',', '.')) * usPerUnit);
    previousUnitUs = usPerUnit;
    rest = rest.slice(part.length);
  } while (rest !== '');
  return Number.isSafeInteger(total) ? total : null;
}

/** {@link parseDuration} for a text that has a unit and may begin with a minus. */
export function parseSignedDuration(text: string): number | null {
  if (!/[a-zµ]$/.test(text)) return null;
  if (!text.startsWith('-')) return parseDuration(text);
  const length = parseDuration(text.slice(1));
  return length === null ? null : -length;
}

/** Formats a simulated time as the page and the log do, always with three decimals: `12.480 s`. */
export function formatTimeToMs(at: SimTime): string {
  return `${(at / US_PER_S).toFixed(3)} s`;
}

/** Formats a simulated time to the microsecond, `12.480031 s`, for times too close together for {@link formatTimeToMs}. */
export function formatTimeToUs(at: SimTime): string {
  return `${(at / US_PER_S).toFixed(6)} s`;
}

/** A length of time in the unit that reads best: `850 µs`, `12.3 ms`, `2.41 s`, `3 min 20 s`. */
export function formatDuration(us: number): string {
  if (us < 0) return `-${formatDuration(-us)}`;
  if (us < 1_000) return `${Math.round(us)} µs`;
  if (us < 10_000) return `${(us / 1_000).toFixed(2)} ms`;
  if (us < 100_000) return `${(us / 1_000).toFixed(1)} ms`;
  if (us < 1_000_000) return `${Math.round(us / 1_000)} ms`;
  if (us < 10_000_000) return `${(us / 1_000_000).toFixed(2)} s`;
  if (us < 120_000_000) return `${(us / 1_000_000).toFixed(1)} s`;
  const seconds = Math.round(us / 1_000_000);
  return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

/** A length of time as a server's configuration writes it, without rounding: `200ms`, `1.5s`, `30m`. */
export function exactDurationText(us: number): string {
  if (us < US_PER_S) return `${us / US_PER_MS}ms`;
  return us % (60 * US_PER_S) === 0 ? `${us / (60 * US_PER_S)}m` : `${us / US_PER_S}s`;
}
