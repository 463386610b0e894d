import { decodeRawKey } from '../../model/key.ts';
import { areAllRulesSatisfied } from '../../model/placement/fit.ts';
import { replicaCountOf, rulesForRange } from '../../model/placement/rules.ts';
import { tableOfBoundary } from '../../model/record-key.ts';
import { isInJointConsensus, peerOnStore, rangesTouch, staysVoter } from '../../model/region.ts';
import { MIB } from '../../model/settings/setting.ts';
import type { PdIdleReason } from '../../model/words/pd-idle.ts';
import type { Advice, ClusterInfo } from './cluster-info.ts';
import { sizeOf, stateOf } from './cluster-info.ts';
import type { RegionRow } from './operators.ts';

/** A merge target may be as large as 500 MiB or four maximum-size Regions, whichever is more. Merging into a larger one takes too long. */
const TARGET_MAX_MIB = 500;
const TARGET_MAX_REGIONS = 4;
/** The keys per MiB with which TiKV derives region-split-keys from region-split-size. */
const KEYS_PER_MIB = 10_000;

/**
 * Proposes to merge a small Region into a neighbour (pd: pkg/schedule/checker/merge_checker.go). A recently split Region is not merged, but
 * a merged Region may be merged again at once. The source's replicas first move to the target's stores.
 */
export function checkMerge(row: RegionRow, info: ClusterInfo): Advice {
  const { region } = row;
  const idleReason = whyNotMerge(row, info);
  if (idleReason !== null) return idleReason;
  const index = info.regions.findIndex((each) => each.region.id === region.id);
  const adjacentRegions = [info.regions[index + 1], info.regions[index - 1]].filter(
    (each) => each !== undefined && (rangesTouch(region, each.region) || rangesTouch(each.region, region)),
  ) as RegionRow[];
  const reasons = adjacentRegions.map((each) => whyNotInto(each, row, info));
  const [target] = adjacentRegions
    .filter((_, i) => reasons[i] === null)
    .sort((a, b) => sizeOf(a) - sizeOf(b));
  if (target === undefined) {
    const [reason] = reasons;
    return reason === undefined || reason === null
      ? ['rest.no-neighbour']
      : (['rest.neighbour', reason] as Advice);
  }
  return (
    whyTooLarge(row, target, info) ?? {
      kind: 'merge',
      region: region.id,
      step: { type: 'merge', target: target.region },
      says: ['operator.merge-small-region', region.id, target.region.id],
    }
  );
}

function whyNotMerge(row: RegionRow, info: ClusterInfo): PdIdleReason | null {
  const { id } = row.region;
  const { maxMergeRegionBytes, maxMergeRegionKeys } = info.config;
  if (info.startedLeftUs > 0) return ['rest.pd-started', info.startedLeftUs];
  if (info.splitLeftUs(id) > 0) return ['rest.split-lately', id, info.splitLeftUs(id)];
  if (row.leaderStore === 0) return ['rest.no-leader', id];
  // Real PD sees sizes in whole MiB. Here a Region below 1 MiB is compared in bytes, so that scenarios can set merge limits below 1 MiB.
  const bytes = row.bytes < MIB ? row.bytes : sizeOf(row) * MIB;
  if (bytes > maxMergeRegionBytes || row.keys > maxMergeRegionKeys)
    return ['rest.too-large', id, sizeOf(row), row.keys];
  return whyUnfit(row, info);
}

/** Returns why the Region `row` cannot be merged into its neighbour `target`, or null if it can. */
function whyNotInto(target: RegionRow, row: RegionRow, info: ClusterInfo): PdIdleReason | null {
  const { id, peers } = target.region;
  if (info.splitLeftUs(id) > 0) return ['rest.split-lately', id, info.splitLeftUs(id)];
  if (rulesForRange(info.placementRules, target.region) !== rulesForRange(info.placementRules, row.region))
    return ['rest.other-rules', id];
  if (!info.config.crossTableMerge && tableOf(target) !== tableOf(row)) return ['rest.other-table', id];
  // The merge would move a replica of the source to a store that is being emptied.
  const leavingPeer = peers.find(
    ({ storeId }) => info.leaving.includes(storeId) && peerOnStore(row.region, storeId) === null,
  );
  if (leavingPeer !== undefined) return ['rest.offline-peer', id, leavingPeer.storeId];
  return whyUnfit(target, info);
}

function tableOf({ region }: RegionRow): string {
  return tableOfBoundary(decodeRawKey(region.startKey));
}

function whyUnfit(row: RegionRow, info: ClusterInfo): PdIdleReason | null {
  const { region } = row;
  if (info.busy(region.id)) return ['rest.busy', region.id];
  if (isInJointConsensus(region)) return ['rest.joint-state', region.id];
  if (row.leaderStore === 0) return ['rest.no-leader', region.id];
  if (row.pending.length > 0 || region.peers.some(({ storeId }) => stateOf(info, storeId) !== 'up'))
    return ['rest.unhealthy', region.id];
  const rules = rulesForRange(info.placementRules, region);
  const wantedReplicaCount = replicaCountOf(rules);
  if (rules.length > 0 && region.peers.length !== wantedReplicaCount)
    return ['rest.replicas', region.id, region.peers.length, wantedReplicaCount];
  if (!areAllRulesSatisfied(info.fit(row))) return ['rest.rules-unmet', region.id];
  if (!region.peers.every(staysVoter)) return ['rest.learner', region.id];
  return info.flow(region.id).hotDegree > 0 ? ['rest.hot', region.id] : null;
}

/** Returns a reason if the target is too large, or if the merged Region would split again and leave a part small enough to merge again. */
function whyTooLarge(row: RegionRow, target: RegionRow, info: ClusterInfo): PdIdleReason | null {
  const { splitMib, config } = info;
  const maxMib = Math.floor((splitMib * 3) / 2);
  const { id } = target.region;
  const size = sizeOf(target);
  if (size > Math.max(TARGET_MAX_MIB, TARGET_MAX_REGIONS * maxMib))
    return ['rest.target-too-large', id, size];
  const mergedSize = size + sizeOf(row);
  if (splitMib === 0) return null;
  const leavesSmall = (total: number, perMib: number, small: number): boolean => {
    const remainder = total % (splitMib * perMib);
    return total >= maxMib * perMib && remainder !== 0 && remainder <= small;
  };
  return leavesSmall(mergedSize, 1, config.maxMergeRegionBytes / MIB) ||
    leavesSmall(row.keys + target.keys, KEYS_PER_MIB, config.maxMergeRegionKeys)
    ? ['rest.split-again', id, mergedSize]
    : null;
}
