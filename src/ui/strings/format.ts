import { textsDiffer } from '../../model/excerpt.ts';
import { formatDuration, US_PER_S } from '../../model/time.ts';

/** Formats a whole number as `48,212`. It ignores the locale, so that every page and exported image looks the same. */
export function formatCount(value: number): string {
  return formatDecimal(Math.round(value), 0);
}

/** Formats a number with thousands separators and fixed decimals: `48,212.5`. */
export function formatDecimal(value: number, decimals: number): string {
  const [whole = '', rest] = value.toFixed(decimals).split('.');
  const groupedDigits = whole.replace(/\B(?=(\d{3})+$)/g, ',');
  return rest === undefined ? groupedDigits : `${groupedDigits}.${rest}`;
}

/** Formats milliseconds in the most readable unit: `850 µs`, `12.3 ms`, `2.41 s`. */
export function ms(value: number): string {
  return formatDuration(Math.round(value * 1_000));
}

/** Formats an age or lag briefly: `240 ms`, `2.5 s`, `12 s`, `3 min`. */
export function formatAge(valueMs: number): string {
  if (valueMs < 1_000) return `${Math.round(valueMs)} ms`;
  if (valueMs < 10_000) return `${(valueMs / 1_000).toFixed(1)} s`;
  if (valueMs < 120_000) return `${Math.round(valueMs / 1_000)} s`;
  return `${Math.round(valueMs / 60_000)} min`;
}

/** Formats a duration briefly, for use in a sentence: `7.8 ms`, `110 ms`, `2.4 s`. */
export function briefDuration(us: number): string {
  if (us < 9_950) return `${(us / 1_000).toFixed(1)} ms`;
  return us < 999_500 ? `${Math.round(us / 1_000)} ms` : secondsWithTenths(us);
}

const UNIT_PAIRS = [
  { belowS: 3_600, large: 'min', small: 's', smallS: 1, per: 60 },
  // The last half minute of a day rounds up to 24 h.
  { belowS: 86_370, large: 'h', small: 'min', smallS: 60, per: 60 },
];
const DAY_HOUR_UNITS = { large: 'd', small: 'h', smallS: 3_600, per: 24 };

/** Formats a duration of up to days, in at most two units: `40 s`, `2 min 30 s`, `1 h 42 min`, `3 d 4 h`. */
export function formatLongDuration(us: number): string {
  const wholeSeconds = Math.round(us / US_PER_S);
  if (wholeSeconds < 60) return wholeSeconds < 10 ? seconds(us) : `${wholeSeconds} s`;
  const { large, small, smallS, per } =
    UNIT_PAIRS.find(({ belowS }) => wholeSeconds < belowS) ?? DAY_HOUR_UNITS;
  const smallUnitCount = Math.round(wholeSeconds / smallS);
  return `${Math.floor(smallUnitCount / per)} ${large}${smallUnitCount % per === 0 ? '' : ` ${smallUnitCount % per} ${small}`}`;
}

/**
 * Formats a duration as seconds with one decimal. It rounds to milliseconds first, so that a lag of 1.25 s, give or take a microsecond,
 * does not flicker between two values.
 */
export function secondsWithTenths(us: number): string {
  return `${(Math.round(Math.round(us / 1_000) / 100) / 10).toFixed(1)} s`;
}

/** Formats a data rate: `940 B/s`, `12.4 kB/s`, `3.1 MB/s`. */
export function bytesPerS(value: number): string {
  return `${bytes(value)}/s`;
}

/** Formats US dollars without the currency sign: `0.42`, `1,284`. */
export function usd(value: number): string {
  return formatDecimal(value, value < 10 ? 2 : 0);
}

export function bytes(value: number): string {
  if (value < 1_000) return `${Math.round(value)} B`;
  if (value < 1_000_000) return `${(value / 1_000).toFixed(1)} kB`;
  return `${(value / 1_000_000).toFixed(1)} MB`;
}

function trim(value: number): string {
  return String(Math.round(value * 10) / 10);
}

/** Formats a duration as seconds with at most one decimal: `120 s`, `2.5 s`. */
export function seconds(us: number): string {
  return `${trim(us / US_PER_S)} s`;
}

/** Formats a clock offset with its sign: `+38 ms`. */
export function formatClockOffset(us: number): string {
  if (us > 0) return `+${formatDuration(us)}`;
  return us < 0 ? `−${formatDuration(-us)}` : '±0';
}

/** Formats a run's fingerprint as two groups of eight hex digits. */
export function fingerprint(hex: string): string {
  return hex.length === 16 ? `${hex.slice(0, 8)} ${hex.slice(8)}` : hex;
}

/** Formats milliseconds as the tick label of an axis or gauge: `1 ms`, `100 ms`, `10 s`. */
export function formatAxisTickMs(value: number): string {
  if (value < 1) return `${Math.round(value * 1_000)} µs`;
  if (value < 1_000) return `${trim(value)} ms`;
  if (value < 60_000) return `${trim(value / 1_000)} s`;
  return `${trim(value / 60_000)} min`;
}

/** Returns a text's width in Latin letters. A Chinese character counts as two. */
export function widthInLetters(text: string): number {
  return text.length + (text.match(/[\u3000-\u9fff\uff00-\uffef]/g)?.length ?? 0);
}

/**
 * Returns a text up to and including its first full stop: a Chinese one, or an English one before a space. Without one, returns the whole
 * text.
 */
export function firstSentence(text: string): string {
  return /^.*?(\.(?= )|。)/.exec(text)?.[0] ?? text;
}

/** Capitalizes the first letter, for example of an engine message that begins a line. */
export function sentenceCase(words: string): string {
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/** Formats a round-trip time: `60 ms`, `0.5 ms`. */
export function formatRoundTrip(us: number): string {
  return `${Math.round(us / 10) / 100} ms`;
}

/**
 * Shortens a stored value for display. A workload's value (key, number and dots) becomes `#` and its number. Any other value loses its
 * padding of four or more dots, unless only the padding distinguishes it from one of `others`.
 */
export function valueWithoutPadding(value: string, others: readonly (string | null)[] = []): string {
  const number = /^[^=]*t\d{3,}k\d{4,}=(\d+)(?:\.|…?$)/.exec(value)?.[1];
  if (number !== undefined) return `#${number}`;
  const stripPadding = (text: string) => text.replace(/\.{4,}…?$/, '');
  const hasTwin = others.some(
    (other) => other !== null && textsDiffer(other, value) && stripPadding(other) === stripPadding(value),
  );
  return hasTwin ? value : stripPadding(value);
}
