import { type Disk, isDiskNearlyFull } from '../../model/placement/score.ts';
import { type ImportedCluster, isStoreDead } from '../cluster.ts';
import { idsOf, sum } from '../lists.ts';
import type { Sentence } from '../words/index.ts';
import type { ClusterChange } from './change.ts';
import { type ReplicaLayout, type PlannedRegion, type MoveReason, zonesNeededForMajority } from './layout.ts';
import { isRegionMisplaced, whyRegionIsStuck } from './stuck-regions.ts';
import { type MinDuration, minMoveDuration, NO_MIN_DURATION } from './duration.ts';
import { restartRisks, type RestartRisks } from './restart.ts';

/** What a change would do to the whole cluster. Sizes are MiB as PD counts them, before compression. */
export interface PlanFigures {
  /** The number of replicas that are copied to another store. `mib` is their size. */
  readonly replicas: number;
  readonly mib: number;
  /** The fewest and the most replicas copied in several tries. The count varies because PD picks the Regions to balance at random. */
  readonly range: readonly [number, number];
  readonly reasons: Readonly<Partial<Record<MoveReason, number>>>;
  /** Replicas that are removed without a replacement. */
  readonly dropped: number;
  /** The most data that can cross zones. `likelyCrossZoneMib` is how much does if no leader moves. */
  readonly crossZoneMib: number;
  readonly likelyCrossZoneMib: number;
  readonly least: MinDuration;
  /** The Regions that PD cannot move off a leaving store, or cannot make satisfy their placement rules. */
  readonly stuck: readonly number[];
  readonly obstacle: Sentence | null;
  readonly stores: readonly StorePlanFigures[];
  readonly zones: readonly ZoneLossFigures[];
  readonly restart: RestartRisks | null;
}

interface StorePlanFigures {
  readonly id: number;
  readonly zone: string;
  readonly is: 'staying' | 'leaving' | 'new';
  readonly before: StoreContents;
  readonly after: StoreContents;
  readonly gets: number;
  /** True if PD considers the store low on space at some point, and stops sending it replicas. */
  readonly fills: boolean;
  /** True if, after the cluster change, the store is still so short of space that PD's balance score for it depends on its free space alone. */
  readonly isScarce: boolean;
}

/** @public The package's declarations name this type. */
export interface StoreContents {
  readonly replicas: number;
  readonly mib: number;
  /** The share of the store's disk that is in use; null if the texts do not say. */
  readonly used: number | null;
}

/**
 * How many Regions the loss of one zone would stop: before a planned cluster change, at any of its steps, and after it. Only Regions that
 * have a majority today count.
 */
interface ZoneLossFigures {
  readonly zone: string;
  readonly before: number;
  readonly meanwhile: number;
  readonly after: number;
  /** The Regions that the zone's loss would stop at any time. */
  readonly regions: readonly number[];
}

/** The inputs of a plan: the change, and the cluster before and right after its commands. */
export interface PlanInputs {
  readonly imported: ImportedCluster;
  readonly changed: ImportedCluster;
  readonly change: ClusterChange;
}

/** Computes a plan's results from the final placement of replicas. `inSnapshot` is the ratio of snapshot size to PD's Region size. */
export function planFiguresOf(layout: ReplicaLayout, setup: PlanInputs, inSnapshot: number): PlanFigures {
  const { sites, regions, reasons, dropped, crossZoneMib, likelyCrossZoneMib } = layout;
  const { imported, changed, change } = setup;
  const replicas = sum(sites, ({ gets }) => gets.replicas);
  const stuckRegions =
    change.restartMs === null ? regions.filter((placed) => isRegionMisplaced(layout, placed)) : [];
  // Prefer as the example a Region that blocks the removal of a store, which matters most to the operator.
  const isKept = ({ copies }: PlannedRegion): boolean =>
    copies.some(({ site }) => change.remove.includes(site.id));
  const example = stuckRegions.find(isKept) ?? stuckRegions[0];
  return {
    replicas,
    dropped,
    crossZoneMib,
    likelyCrossZoneMib,
    mib: sum(sites, ({ gets }) => gets.mib),
    range: [replicas, replicas],
    reasons: Object.fromEntries(reasons),
    least: minChangeDuration(layout, setup, inSnapshot),
    stuck: stuckRegions.map(({ region }) => region.id),
    obstacle: example === undefined ? null : whyRegionIsStuck(layout, example, changed.settings),
    stores: sites.map((site) => {
      const { id, zone, first } = site;
      const origin = imported.stores.has(id) ? 'staying' : 'new';
      return {
        id,
        zone,
        gets: site.gets.replicas,
        fills: site.wasFull,
        isScarce: site.disk !== null && isDiskNearlyFull(site.disk, changed.settings),
        is: site.isLost ? 'leaving' : origin,
        before: { replicas: first.replicas, mib: first.mib, used: usedShare(first.disk) },
        after: { replicas: site.replicas, mib: site.mib, used: usedShare(site.disk) },
      };
    }),
    zones: zonesOf(layout, changed),
    restart: change.restartMs === null ? null : restartRisks(imported),
  };
}

export function minChangeDuration(
  layout: ReplicaLayout,
  { imported, change: { restartMs } }: PlanInputs,
  inSnapshot: number,
): MinDuration {
  const { replicaLimit, regionLimit } = imported.settings;
  if (restartMs === null)
    return minMoveDuration(
      layout,
      inSnapshot,
      Math.max(1, replicaLimit + (layout.reasons.has('balance') ? regionLimit : 0)),
    );
  const stores = idsOf(layout.sites).filter((id) => !isStoreDead(id, imported));
  return { ...NO_MIN_DURATION, limit: 'restart', stores, ms: stores.length * restartMs };
}

function usedShare(disk: Disk | null): number | null {
  return disk === null ? null : 1 - disk.availableMib / disk.capacityMib;
}

function zonesOf({ regions }: ReplicaLayout, { zones }: ImportedCluster): readonly ZoneLossFigures[] {
  // Only Regions with an entry in `stoppedEver` matter: a zone whose loss stops a Region after the change already did so at the change's
  // last step, and is listed there.
  const exposedRegions = regions.filter(({ works, stoppedEver }) => works && stoppedEver.length > 0);
  const neededZonesAfter = exposedRegions.map(({ copies }) => zonesNeededForMajority(copies, 'staysSilent'));
  return [...zones.keys()].filter(Boolean).map((zone) => {
    const ever = exposedRegions.filter(({ stoppedEver }) => stoppedEver.includes(zone));
    return {
      zone,
      before: sum(ever, ({ stoppedAtFirst }) => Number(stoppedAtFirst.includes(zone))),
      meanwhile: ever.length,
      after: sum(neededZonesAfter, (stopping) => Number(stopping.includes(zone))),
      regions: ever.map(({ region }) => region.id),
    };
  });
}
