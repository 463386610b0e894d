import { DAY, HOUR, MINUTE, SECOND } from '../time.ts';

/** Formats numbers, sizes and durations, in the same way for every language. */

export const formatInteger = (value: number): string =>
  String(Math.round(value)).replaceAll(/\B(?=(\d{3})+$)/g, ',');
export const formatOneDecimal = (value: number): string => String(Math.round(value * 10) / 10);
export const formatShare = (part: number, all: number): string =>
  `${formatOneDecimal(all === 0 ? 0 : (100 * part) / all)}%`;
/** Formats the used share of a disk, such as `64 %` or `0.4 %`. */
export const formatPercent = (part: number): string =>
  part < 0.1 ? formatShare(part, 1) : `${Math.round(100 * part)}%`;
export const formatDollars = (usd: number): string => `$${usd < 100 ? usd.toFixed(2) : formatInteger(usd)}`;

/** Formats a duration, such as `13 ms`, `7.7 s` or `5 h 15 min 47 s`. */
export function formatDurationMs(ms: number): string {
  if (ms < SECOND) return `${Math.max(0, Math.round(ms))} ms`;
  if (ms < MINUTE) return `${formatOneDecimal(ms / SECOND)} s`;
  const roundedMs = Math.round(ms / SECOND) * SECOND;
  const parts = {
    d: roundedMs / DAY,
    h: (roundedMs % DAY) / HOUR,
    min: (roundedMs % HOUR) / MINUTE,
    s: (roundedMs % MINUTE) / SECOND,
  };
  return Object.entries(parts)
    .filter(([, value]) => value >= 1)
    .map(([unit, value]) => `${Math.floor(value)} ${unit}`)
    .join(' ');
}

function scaled(value: number, step: number, [unit, ...larger]: readonly string[]): string {
  return value < step || larger.length === 0
    ? `${formatOneDecimal(value)} ${unit}`
    : scaled(value / step, step, larger);
}

/** Formats bytes in decimal units, in which traffic is billed. PD's sizes use binary units instead. */
export const formatBytes = (count: number): string => scaled(count, 1_000, ['B', 'kB', 'MB', 'GB', 'TB']);
export const formatMib = (mib: number): string => scaled(mib, 1_024, ['MiB', 'GiB', 'TiB']);

const IDS_MAX = 6;
export type Ids = readonly number[];
export const formatIds = (ids: Ids): string =>
  ids.slice(0, IDS_MAX).join(', ') + (ids.length > IDS_MAX ? ' …' : '');

/**
 * Formats a list of names in backquotes. The names arrive joined by commas, because an array of strings inside a `Sentence` would be read
 * as a nested sentence.
 */
export function formatNames(joined: string): string {
  const names = joined.split(', ');
  return `\`${names.slice(0, IDS_MAX).join('`, `')}\`${names.length > IDS_MAX ? ' …' : ''}`;
}
