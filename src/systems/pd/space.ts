import type { PdConfig } from '../../model/config.ts';
import { regionScore } from '../../model/placement/score.ts';
import { diskUsageOf } from '../../model/placement/store-spec.ts';
import type { StoreRecord } from './disk.ts';

/** How full a store is to PD. One without a disk in the document is as full as its replicas are large, and never runs out of space. */

type Sized = Pick<StoreRecord, 'disk' | 'regionWeight'>;

const PERMILLE = 1_000;
const ENOUGH_MIB = 8 * 1_024;

/** The region score of a store that holds `regionMib`, with `deltaMib` more. */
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
  const scored = { regionMib, weight, disk: disk === undefined ? null : diskUsageOf(disk, regionMib) };
  return regionScore(scored, settings, deltaMib);
}

/** A store with few replicas is spared while it has 8 GiB free (pd: pkg/core/store.go, IsLowSpace). */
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
