import { DAY, HOUR, MINUTE, SECOND } from '../time.ts';

/** How figures are written in every language. */

export const num = (value: number): string => String(Math.round(value)).replaceAll(/\B(?=(\d{3})+$)/g, ',');
export const tenths = (value: number): string => String(Math.round(value * 10) / 10);
export const share = (part: number, all: number): string => `${tenths(all === 0 ? 0 : (100 * part) / all)} %`;
/** Of a disk: `64 %`, `0.4 %`. */
export const percent = (part: number): string =>
  part < 0.1 ? share(part, 1) : `${Math.round(100 * part)} %`;
export const dollars = (usd: number): string => `$${usd < 100 ? usd.toFixed(2) : num(usd)}`;

/** `13 ms`, `7.7 s`, `5 h 15 min 47 s`. */
export function span(ms: number): string {
  if (ms < SECOND) return `${Math.max(0, Math.round(ms))} ms`;
  if (ms < MINUTE) return `${tenths(ms / SECOND)} s`;
  const all = Math.round(ms / SECOND) * SECOND;
  const parts = {
    d: all / DAY,
    h: (all % DAY) / HOUR,
    min: (all % HOUR) / MINUTE,
    s: (all % MINUTE) / SECOND,
  };
  return Object.entries(parts)
    .filter(([, value]) => value >= 1)
    .map(([unit, value]) => `${Math.floor(value)} ${unit}`)
    .join(' ');
}

function scaled(value: number, step: number, [unit, ...larger]: readonly string[]): string {
  return value < step || larger.length === 0
    ? `${tenths(value)} ${unit}`
    : scaled(value / step, step, larger);
}

/** Traffic is billed in powers of ten; PD counts sizes in powers of two. */
export const bytes = (count: number): string => scaled(count, 1_000, ['B', 'kB', 'MB', 'GB', 'TB']);
export const size = (mib: number): string => scaled(mib, 1_024, ['MiB', 'GiB', 'TiB']);

const IDS_MAX = 6;
export type Ids = readonly number[];
export const some = (ids: Ids): string =>
  ids.slice(0, IDS_MAX).join(', ') + (ids.length > IDS_MAX ? ' …' : '');

/** Names come joined by commas: in a sentence, a list of strings would be another sentence. */
export function listed(joined: string): string {
  const names = joined.split(', ');
  return `\`${names.slice(0, IDS_MAX).join('`, `')}\`${names.length > IDS_MAX ? ' …' : ''}`;
}
