import { ln } from '../../base/logarithm.ts';

/** A store's disk, in MiB. What is neither used nor available belongs to other files. */
export interface Disk {
  readonly capacityMib: number;
  readonly availableMib: number;
  /** `used_size`: the store's own files, after compression. */
  readonly usedMib: number;
}

export interface ScoredStore {
  /** `region_size`: the size of the store's replicas as PD counts them, before compression. */
  readonly regionMib: number;
  /** PD's `region_weight` of the store. */
  readonly weight: number;
  /** The store's disk; null if unknown, in which case only the size counts. */
  readonly disk: Disk | null;
}

export interface ScoreSettings {
  /** PD's setting `region-score-formula-version`. */
  readonly scoreFormula: 'v1' | 'v2';
  readonly lowSpaceRatio: number;
  /** PD's `high-space-ratio`, which only formula v1 uses. */
  readonly highSpaceRatio: number;
}

const MIB_PER_GIB = 1_024;
const WEIGHT_MIN = 1e-6;

/**
 * Returns a store's Region score. PD balances by moving replicas from high scores to low ones (pd: pkg/core/store.go, RegionScore).
 * `deltaMib` gives the score with that much data added or removed.
 */
export function regionScore(
  { regionMib, weight, disk }: ScoredStore,
  settings: ScoreSettings,
  deltaMib = 0,
): number {
  const formula = settings.scoreFormula === 'v1' ? scoreV1 : scoreV2;
  const score = disk === null ? regionMib + deltaMib : formula(regionMib, disk, settings, deltaMib);
  return score / Math.max(weight, WEIGHT_MIN);
}

const V1_SCORE_MAX = 1_073_741_824;

/** Score formula v1: the data size while there is much free space, the lack of space once there is little, and linear in between. */
function scoreV1(regionMib: number, disk: Disk, settings: ScoreSettings, deltaMib: number): number {
  const { capacityMib, availableMib, usedMib } = disk;
  const amplification = regionMib === 0 || usedMib === 0 ? 1 : regionMib / usedMib;
  const highSpaceBoundMib = (1 - settings.highSpaceRatio) * capacityMib;
  const lowSpaceBoundMib = (1 - settings.lowSpaceRatio) * capacityMib;
  const availableAfterMib = availableMib - deltaMib / amplification;
  if (availableAfterMib >= highSpaceBoundMib) return regionMib + deltaMib;
  if (availableAfterMib <= lowSpaceBoundMib) return V1_SCORE_MAX - availableAfterMib;
  const from = (usedMib + availableMib - highSpaceBoundMib) * amplification;
  const to = (usedMib + availableMib - lowSpaceBoundMib) * amplification;
  return from + ((V1_SCORE_MAX - lowSpaceBoundMib - from) * (regionMib + deltaMib - from)) / (to - from);
}

const V2_SPACE_WEIGHT = 256;
const V2_RESERVE_GIB = 50;
const V2_FULL_SCORE = 1e10;

function reserveGib({ capacityMib }: Disk, { lowSpaceRatio }: ScoreSettings): number {
  return Math.max(V2_RESERVE_GIB, (capacityMib / MIB_PER_GIB) * (1 - lowSpaceRatio));
}

/** True if the disk is so full that PD's v2 Region score is dominated by free space, and each move changes it by far more than PD tolerates. */
export function isDiskNearlyFull(disk: Disk, settings: ScoreSettings): boolean {
  return settings.scoreFormula === 'v2' && disk.availableMib / MIB_PER_GIB <= reserveGib(disk, settings);
}

/** Score formula v2: the data size, weighted more as the space above a reserve shrinks. Inside the reserve the score is huge. */
function scoreV2(regionMib: number, disk: Disk, settings: ScoreSettings, deltaMib: number): number {
  const size = regionMib + deltaMib < 0 ? regionMib : regionMib + deltaMib;
  const capacity = disk.capacityMib / MIB_PER_GIB;
  const available = availableWith(regionMib, disk, deltaMib) / MIB_PER_GIB;
  const reserve = reserveGib(disk, settings);
  if (available >= capacity || capacity < 1) return size;
  if (available <= reserve)
    return (
      (1 + (V2_SPACE_WEIGHT * ln(capacity)) / capacity) * size +
      (V2_FULL_SCORE * (reserve - available)) / reserve
    );
  const usableSpace = available - reserve + 1;
  return (1 + (V2_SPACE_WEIGHT * ln(capacity / usableSpace)) / (capacity - usableSpace)) * size;
}

/**
 * Estimates the free space after a change of `deltaMib`. PD ignores an estimate that doubles or halves the store's files, or exceeds the
 * disk's bounds.
 */
function availableWith(
  regionMib: number,
  { capacityMib, availableMib, usedMib }: Disk,
  deltaMib: number,
): number {
  const growthRatio = regionMib === 0 ? 0 : deltaMib / regionMib;
  const expectedAvailableMib = availableMib - usedMib * growthRatio;
  return growthRatio > -0.5 &&
    growthRatio < 1 &&
    expectedAvailableMib > 0 &&
    expectedAvailableMib < capacityMib
    ? expectedAvailableMib
    : availableMib;
}
