import { formatInteger, formatIds } from './format.ts';
import type { Ids } from './format.ts';

/** Formats a count with its noun, such as `1 Region` or `1,200 Regions`. */
export const plural = (count: number, noun: string): string =>
  `${formatInteger(count)} ${noun}${count === 1 ? '' : 's'}`;

/** Formats a count with its noun and a verb that agrees: `1 Region stops`, `no Region stops`, `2 Regions stop`. */
export const pluralWithVerb = (count: number, noun: string, verb: string): string =>
  count > 1 ? `${plural(count, noun)} ${verb}` : `${count === 0 ? 'no' : 1} ${noun} ${verb}s`;

export const regionList = (ids: Ids): string =>
  ids.length === 1 ? `Region ${formatIds(ids)}` : `${plural(ids.length, 'Region')} (${formatIds(ids)})`;
export const storeList = (ids: Ids): string => `${ids.length === 1 ? 'store' : 'stores'} ${formatIds(ids)}`;
export const regionListWithHave = (ids: Ids): string =>
  `${regionList(ids)} ${ids.length === 1 ? 'has' : 'have'}`;
