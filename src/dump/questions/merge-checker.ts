import { areAllRulesSatisfied } from '../../model/placement/fit.ts';
import { ruleBoundsIn } from '../../model/placement/rules.ts';
import { missingRulesWarning } from '../missing-rules.ts';
import { isTiflash, replicaStoresOf } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { placementRuleFitter } from '../fit.ts';
import { decodeHexKey, parseTableKey, tableOfEncodedKey } from '../keys.ts';
import { maxBy, idsOf } from '../lists.ts';
import type { Region } from '../read/parsed-text.ts';
import { KEYS_PER_MIB } from '../settings.ts';
import type { ImportedSettings } from '../settings.ts';
import { unresponsiveStoresOf } from '../voting.ts';

/**
 * The reasons why PD does not merge a Region. The simulated PD has similar ones, but not the last three, since it always knows a
 * Region's neighbours and placement rules.
 */
type Reason =
  | 'no-leader'
  | 'too-large'
  | 'joint-state'
  | 'unhealthy'
  | 'replicas'
  | 'hot'
  | 'no-neighbour'
  | 'other-table'
  | 'other-rule'
  | 'offline-peer'
  | 'target-too-large'
  | 'split-again'
  | 'whole-table'
  | 'rules'
  | 'unknown';

export interface MergeVerdict {
  readonly region: Region;
  /** Why PD does not merge the Region; null if it may merge it into `target`. */
  readonly why: Reason | null;
  readonly ofNeighbour?: true;
  readonly target?: number;
}

const TARGET_MAX_MIB = 500;
const TARGET_MAX_REGIONS = 4;

/**
 * Returns for each Region the first reason of PD's merge checker not to merge it, as far as the pasted texts show (pd:
 * pkg/schedule/checker/merge_checker.go).
 */
export function mergeVerdicts(imported: ImportedCluster): MergeVerdict[] {
  const { regions, settings } = imported;
  const hotRegionIds = new Set(imported.heat.flatMap((each) => idsOf(each.regions ?? [])));
  const fitOf = placementRuleFitter(imported);
  const whyNot = (region: Region): Reason | null =>
    whyUnfit(region, fitOf, imported) ?? (hotRegionIds.has(region.id) ? 'hot' : null);
  return regions.map((region, i): MergeVerdict => {
    if (region.leader === 0) return { region, why: 'no-leader' };
    const reason = isSmallEnoughToMerge(region, settings) ? whyNot(region) : 'too-large';
    if (reason !== null) return { region, why: reason };
    const { start, end } = region;
    if (start === null || end === null) return { region, why: 'unknown' };
    const next = regions[i + 1]?.start === end ? regions[i + 1] : undefined;
    const leftNeighbour = regions[i - 1]?.end === start ? regions[i - 1] : undefined;
    const lacksNeighbour =
      (next === undefined && end !== '') || (leftNeighbour === undefined && start !== '');
    if (lacksNeighbour && !imported.whole.has('region'))
      return { region, why: whyByKeys(start, end, imported) };
    const neighbours = (settings.oneWayMerge ? [next] : [next, leftNeighbour]).filter(
      (each) => each !== undefined,
    );
    const reasons = neighbours.map((each) => whyApart(region, each, imported) ?? whyNot(each));
    const target = maxBy(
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

export const isSmallEnoughToMerge = (
  { mib, keys }: Region,
  { mergeMib, mergeKeys }: ImportedSettings,
): boolean => mib <= mergeMib && keys <= mergeKeys;
const sizeOf = ({ mib }: Region): number => Math.max(1, mib);

function whyUnfit(
  region: Region,
  fitOf: ReturnType<typeof placementRuleFitter>,
  imported: ImportedCluster,
): Reason | null {
  if (region.outgoing.length > 0) return 'joint-state';
  if (region.leader === 0) return 'no-leader';
  if (region.pending.length > 0 || unresponsiveStoresOf(region, imported).length > 0) return 'unhealthy';
  // A learner on a store that is not listed is most likely TiFlash's.
  const areLearnersKnown = imported.hasRules || region.learners.every((store) => imported.stores.has(store));
  const fit = fitOf(areLearnersKnown ? region : { ...region, learners: [] });
  if (fit !== null && areAllRulesSatisfied(fit)) return null;
  return fit === null || missingRulesWarning(imported) !== false ? 'rules' : 'replicas';
}

/** Infers from a Region's keys why it is not merged, for when its neighbours were not pasted. */
function whyByKeys(start: string, end: string, { whole, settings }: ImportedCluster): Reason {
  const isTable =
    parseTableKey(decodeHexKey(start))?.rest === '' && tableOfEncodedKey(start) !== tableOfEncodedKey(end);
  return isTable && !(whole.has('config') && settings.crossTableMerge) ? 'whole-table' : 'unknown';
}

function whyApart(region: Region, neighbour: Region, imported: ImportedCluster): Reason | null {
  if (
    !imported.settings.crossTableMerge &&
    tableOfEncodedKey(region.start ?? '') !== tableOfEncodedKey(neighbour.start ?? '')
  )
    return 'other-table';
  if (isRuleBetween(region, neighbour, imported)) return 'other-rule';
  const isLeaving = (store: number): boolean => imported.stores.get(store)?.state === 'Offline';
  return replicaStoresOf(neighbour).some(
    (store) => isLeaving(store) && !replicaStoresOf(region).includes(store),
  )
    ? 'offline-peer'
    : null;
}

/** True if a placement rule begins or ends between two adjacent Regions. TiDB gives the rows of each table on TiFlash their own rule. */
function isRuleBetween(a: Region, b: Region, imported: ImportedCluster): boolean {
  const [left, right] = a.end === b.start && a.end !== '' ? [a, b] : [b, a];
  if (ruleBoundsIn(imported.ruleList, { startKey: left.start ?? '', endKey: right.end ?? '' }).length > 0)
    return true;
  const [here, there] = [a, b].map(({ learners }) =>
    learners.some((id) => isTiflash(imported.stores.get(id))),
  );
  return (
    !imported.hasRules &&
    (here !== there ||
      (here === true && tableOfEncodedKey(a.start ?? '') !== tableOfEncodedKey(b.start ?? '')))
  );
}

function whyTooLarge(
  region: Region,
  target: Region,
  { splitMib, mergeMib, mergeKeys }: ImportedSettings,
): Reason | null {
  if (target.mib > Math.max(TARGET_MAX_MIB, TARGET_MAX_REGIONS * 1.5 * splitMib)) return 'target-too-large';
  const leavesSmall = (total: number, split: number, small: number): boolean =>
    total >= 1.5 * split && total % split > 0 && total % split <= small;
  return leavesSmall(sizeOf(region) + sizeOf(target), splitMib, mergeMib) ||
    leavesSmall(region.keys + target.keys, splitMib * KEYS_PER_MIB, mergeKeys)
    ? 'split-again'
    : null;
}
