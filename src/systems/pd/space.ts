import type { PdConfig } from '../../model/config.ts';
import { regionScore } from '../../model/placement/score.ts';
import { diskUsageOf } from '../../model/placement/store-spec.ts';
import type { StoreRecord } from './disk.ts';

/**
 * PD's view of a store's space. A store without a disk in the scenario is scored by the size of its replicas, and never runs out of space.
 */

type Sized = Pick<StoreRecord, 'disk' | 'regionWeight'>;

const PERMILLE = 1_000;
const ENOUGH_MIB = 8 * 1_024;

/** Returns the region score of a store that holds `regionMib`, after adding `deltaMib`. */
export function scoreOf(
  { disk, regionWeight: weight = 1 }: Sized,
  regionMib: number,
  deltaMib: number,
  config: PdConfig,
): number {
  const settings = {
    scoreFormula: config.regionScoreFormula,
    lowSpaceRatio: config.lowSpacePermille / PERMILLE,
    highSpaceRatio: config.highSpacePermille / PERMILLE,
  };
  const scoreInput = { regionMib, weight, disk: disk === undefined ? null : diskUsageOf(disk, regionMib) };
  return regionScore(scoreInput, settings, deltaMib);
}

/** True if the store is low on space. A store with few replicas is exempt while over 8 GiB is free (pd: pkg/core/store.go, IsLowSpace). */
export function isLowOnSpace(
  { disk }: Sized,
  regionMib: number,
  replicas: number,
  config: PdConfig,
): boolean {
  if (disk === undefined) return false;
  const { availableMib, capacityMib } = diskUsageOf(disk, regionMib);
  if (replicas < config.fewReplicas && availableMib > ENOUGH_MIB) return false;
  return PERMILLE * availableMib < (PERMILLE - config.lowSpacePermille) * capacityMib;
}
