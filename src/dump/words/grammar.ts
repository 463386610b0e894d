import { num, some } from './figures.ts';
import type { Ids } from './figures.ts';

/** Formats a count with its noun, such as `1 Region` or `1,200 Regions`. */
export const n = (count: number, noun: string): string => `${num(count)} ${noun}${count === 1 ? '' : 's'}`;

/** Formats a count with its noun and a verb that agrees: `1 Region stops`, `no Region stops`, `2 Regions stop`. */
export const does = (count: number, noun: string, verb: string): string =>
  count > 1 ? `${n(count, noun)} ${verb}` : `${count === 0 ? 'no' : 1} ${noun} ${verb}s`;

export const regions = (ids: Ids): string =>
  ids.length === 1 ? `Region ${some(ids)}` : `${n(ids.length, 'Region')} (${some(ids)})`;
export const stores = (ids: Ids): string => `${ids.length === 1 ? 'store' : 'stores'} ${some(ids)}`;
export const have = (ids: Ids): string => `${regions(ids)} ${ids.length === 1 ? 'has' : 'have'}`;
