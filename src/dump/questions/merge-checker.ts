import { isTiflash, replicasOf, silentOf } from '../dump.ts';
import type { Dump } from '../dump.ts';
import { decoded, tableKey, tableOf } from '../keys.ts';
import { highest, idsOf } from '../lists.ts';
import type { Region } from '../read/reading.ts';
import { KEYS_PER_MIB } from '../settings.ts';
import type { Settings } from '../settings.ts';

/** The simulated PD has the same names, but for the last two: it always knows the neighbours. */
type Reason =
  | 'no-leader'
  | 'too-large'
  | 'joint-state'
  | 'unhealthy'
  | 'replicas'
  | 'hot'
  | 'no-neighbour'
  | 'other-table'
  | 'offline-peer'
  | 'target-too-large'
  | 'split-again'
  | 'whole-table'
  | 'unknown';

export interface Verdict {
  readonly region: Region;
  /** Null: PD may merge it into `target`. */
  readonly why: Reason | null;
  readonly ofNeighbour?: true;
  readonly target?: number;
}

const TARGET_MAX_MIB = 500;
const TARGET_MAX_REGIONS = 4;

/** For each Region the first reason of PD's merge checker that a dump can know (pd: pkg/schedule/checker/merge_checker.go). */
export function mergeVerdicts(dump: Dump): Verdict[] {
  const { regions, settings } = dump;
  const hot = new Set(dump.heat.flatMap((each) => idsOf(each.regions ?? [])));
  const whyNot = (region: Region): Reason | null =>
    whyUnfit(region, dump) ?? (hot.has(region.id) ? 'hot' : null);
  return regions.map((region, i): Verdict => {
    if (region.leader === 0) return { region, why: 'no-leader' };
    const why = isSmall(region, settings) ? whyNot(region) : 'too-large';
    if (why !== null) return { region, why };
    const { start, end } = region;
    if (start === null || end === null) return { region, why: 'unknown' };
    const next = regions[i + 1]?.start === end ? regions[i + 1] : undefined;
    const before = regions[i - 1]?.end === start ? regions[i - 1] : undefined;
    if (
      !dump.whole.has('region') &&
      ((next === undefined && end !== '') || (before === undefined && start !== ''))
    ) {
      const isTable = tableKey(decoded(start))?.rest === '' && tableOf(start) !== tableOf(end);
      return {
        region,
        why: isTable && !(dump.whole.has('config') && settings.crossTableMerge) ? 'whole-table' : 'unknown',
      };
    }
    const neighbours = (settings.oneWayMerge ? [next] : [next, before]).filter((each) => each !== undefined);
    const reasons = neighbours.map((each) => whyApart(region, each, dump) ?? whyNot(each));
    const target = highest(
      neighbours.filter((_, k) => reasons[k] === null),
      (each) => -sizeOf(each),
    );
    if (target !== undefined)
      return { region, why: whyTooLarge(region, target, settings), target: target.id };
    return reasons[0] === undefined
      ? { region, why: 'no-neighbour' }
      : { region, why: reasons[0], ofNeighbour: true };
  });
}

export const isSmall = ({ mib, keys }: Region, { mergeMib, mergeKeys }: Settings): boolean =>
  mib <= mergeMib && keys <= mergeKeys;
const sizeOf = ({ mib }: Region): number => Math.max(1, mib);

function whyUnfit(region: Region, dump: Dump): Reason | null {
  if (region.outgoing.length > 0) return 'joint-state';
  if (region.leader === 0) return 'no-leader';
  if (region.pending.length > 0 || silentOf(region, dump).length > 0) return 'unhealthy';
  const hasStray = region.learners.some(
    (store) => dump.stores.has(store) && !isTiflash(dump.stores.get(store)),
  );
  return hasStray || region.voters.length !== dump.settings.maxReplicas ? 'replicas' : null;
}

function whyApart(region: Region, neighbour: Region, dump: Dump): Reason | null {
  if (!dump.settings.crossTableMerge && tableOf(region.start ?? '') !== tableOf(neighbour.start ?? ''))
    return 'other-table';
  const isLeaving = (store: number): boolean => dump.stores.get(store)?.state === 'Offline';
  return replicasOf(neighbour).some((store) => isLeaving(store) && !replicasOf(region).includes(store))
    ? 'offline-peer'
    : null;
}

function whyTooLarge(
  region: Region,
  target: Region,
  { splitMib, mergeMib, mergeKeys }: Settings,
): Reason | null {
  if (target.mib > Math.max(TARGET_MAX_MIB, TARGET_MAX_REGIONS * 1.5 * splitMib)) return 'target-too-large';
  const leavesSmall = (total: number, split: number, small: number): boolean =>
    total >= 1.5 * split && total % split > 0 && total % split <= small;
  return leavesSmall(sizeOf(region) + sizeOf(target), splitMib, mergeMib) ||
    leavesSmall(region.keys + target.keys, splitMib * KEYS_PER_MIB, mergeKeys)
    ? 'split-again'
    : null;
}
