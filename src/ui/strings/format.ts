import { differ } from '../../model/excerpt.ts';
import { formatDuration, US_PER_S } from '../../model/time.ts';
import { formatTs, TS_ZERO, withShortTs } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';

/** `48,212`: without the locale, so that every page and every picture agrees. */
export function count(value: number): string {
  return decimal(Math.round(value), 0);
}

/** `48,212.5`. */
export function decimal(value: number, decimals: number): string {
  const [whole = '', rest] = value.toFixed(decimals).split('.');
  const grouped = whole.replace(/\B(?=(\d{3})+$)/g, ',');
  return rest === undefined ? grouped : `${grouped}.${rest}`;
}

/** Milliseconds in the unit that reads best: `850 µs`, `12.3 ms`, `2.41 s`. */
export function ms(value: number): string {
  return formatDuration(Math.round(value * 1_000));
}

/** An age for gauges, at most three digits: `0.8 s`, `12 s`, `240 ms`. */
export function age(valueMs: number): string {
  if (valueMs < 1_000) return `${Math.round(valueMs)} ms`;
  if (valueMs < 10_000) return `${(valueMs / 1_000).toFixed(1)} s`;
  if (valueMs < 120_000) return `${Math.round(valueMs / 1_000)} s`;
  return `${Math.round(valueMs / 60_000)} min`;
}

/** A duration for a sentence: `7.8 ms`, `110 ms`, `2.4 s`. */
export function brief(us: number): string {
  if (us < 9_950) return `${(us / 1_000).toFixed(1)} ms`;
  return us < 999_500 ? `${Math.round(us / 1_000)} ms` : tenths(us);
}

const UNIT_PAIRS = [
  { belowS: 3_600, large: 'min', small: 's', smallS: 1, per: 60 },
  // The last half minute of a day rounds up to 24 h.
  { belowS: 86_370, large: 'h', small: 'min', smallS: 60, per: 60 },
];
const DAYS = { large: 'd', small: 'h', smallS: 3_600, per: 24 };

/** Up to days, in two units at most: `40 s`, `2 min 30 s`, `1 h 42 min`, `3 d 4 h`. */
export function longSpan(us: number): string {
  const whole = Math.round(us / US_PER_S);
  if (whole < 60) return whole < 10 ? seconds(us) : `${whole} s`;
  const { large, small, smallS, per } = UNIT_PAIRS.find(({ belowS }) => whole < belowS) ?? DAYS;
  const all = Math.round(whole / smallS);
  return `${Math.floor(all / per)} ${large}${all % per === 0 ? '' : ` ${all % per} ${small}`}`;
}

/** Seconds with one decimal. Rounding to milliseconds first keeps a lag of 1.25 s, give or take a microsecond, from flickering between two figures. */
export function tenths(us: number): string {
  return `${(Math.round(Math.round(us / 1_000) / 100) / 10).toFixed(1)} s`;
}

/** `940 B/s`, `12.4 kB/s`, `3.1 MB/s`. */
export function bytesPerS(value: number): string {
  return `${bytes(value)}/s`;
}

/** Dollars without the sign: `0.42`, `1,284`. */
export function usd(value: number): string {
  return decimal(value, value < 10 ? 2 : 0);
}

export function bytes(value: number): string {
  if (value < 1_000) return `${Math.round(value)} B`;
  if (value < 1_000_000) return `${(value / 1_000).toFixed(1)} kB`;
  return `${(value / 1_000_000).toFixed(1)} MB`;
}

function trim(value: number): string {
  return String(Math.round(value * 10) / 10);
}

/** Length of a run: `120 s`, `2.5 s`. */
export function seconds(us: number): string {
  return `${trim(us / US_PER_S)} s`;
}

/** `12 480 · 7`: how the page writes a timestamp. */
export function shortTs(ts: Ts): string {
  return ts === TS_ZERO ? '–' : withShortTs(formatTs(ts));
}

/** Signed, for clocks: `+38 ms`. */
export function offset(us: number): string {
  if (us > 0) return `+${formatDuration(us)}`;
  return us < 0 ? `−${formatDuration(-us)}` : '±0';
}

/** Fingerprint in two halves of eight digits. */
export function fingerprint(hex: string): string {
  return hex.length === 16 ? `${hex.slice(0, 8)} ${hex.slice(8)}` : hex;
}

/** Log-axis and gauge ticks: `1 ms`, `100 ms`, `10 s`. */
export function tickMs(value: number): string {
  if (value < 1) return `${Math.round(value * 1_000)} µs`;
  if (value < 1_000) return `${trim(value)} ms`;
  if (value < 60_000) return `${trim(value / 1_000)} s`;
  return `${trim(value / 60_000)} min`;
}

/** How many Latin letters a text is wide: a Chinese character counts as two. */
export function lettersOf(text: string): number {
  return text.length + (text.match(/[\u3000-\u9fff\uff00-\uffef]/g)?.length ?? 0);
}

/** A text up to its first full stop, English or Chinese. */
export function firstSentence(text: string): string {
  return /^.*?(\.(?= )|。)/.exec(text)?.[0] ?? text;
}

/** First letter large: words of the engine that begin a line of their own. */
export function sentenceCase(words: string): string {
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/** A timestamp inside a sentence, where a line must not break it. */
export function unbrokenTs(ts: Ts): string {
  return shortTs(ts).replaceAll(/\s/g, '\u202f');
}

/** A round trip: `60 ms`, `0.5 ms`. */
export function distanceWords(us: number): string {
  return `${Math.round(us / 10) / 100} ms`;
}

/**
 * A workload's value is its key, a number and dots, and only the number is shown. Any other value loses the dots that pad it, unless only
 * they tell it from one of `others`. An ellipsis of three dots is no padding.
 */
export function withoutPadding(value: string, others: readonly (string | null)[] = []): string {
  const number = /^[^=]*t\d{3,}k\d{4,}=(\d+)(?:\.|…?$)/.exec(value)?.[1];
  if (number !== undefined) return `#${number}`;
  const bare = (text: string) => text.replace(/\.{4,}…?$/, '');
  const hasTwin = others.some(
    (other) => other !== null && differ(other, value) && bare(other) === bare(value),
  );
  return hasTwin ? value : bare(value);
}
