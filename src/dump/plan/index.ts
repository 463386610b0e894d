import { must } from '../../base/assert.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { Rng } from '../../base/rng.ts';
import { isDefaultRule } from '../../model/placement/rules.ts';
import { doubtOf } from '../doubt.ts';
import { type ImportedCluster, runs } from '../cluster.ts';
import { add, idsOf, sum } from '../lists.ts';
import type { Sentence } from '../words/index.ts';
import { balance } from './balance.ts';
import { type Change, parseChange } from './change.ts';
import { changedCluster } from './changed.ts';
import { isLed, type Layout, type Placed, type Reason, zonesThatStop } from './layout.ts';
import { isStuck, obstacleOf } from './obstacle.ts';
import { type Bound, leastTime, NO_BOUND } from './pace.ts';
import { repair } from './repair.ts';
import { restartRisks, type RestartRisks } from './restart.ts';
import { diskOf, firstLayout, type Holdings, holdingsOf } from './start.ts';

/** What a change would do to the whole cluster. Sizes are MiB as PD counts them, before compression. */
export interface Figures {
  /** Replicas that are copied to another store, and their size. */
  readonly replicas: number;
  readonly mib: number;
  /** The fewest and the most in several tries: PD picks the Regions that it balances at random. */
  readonly range: readonly [number, number];
  readonly reasons: Readonly<Partial<Record<Reason, number>>>;
  /** Replicas that are removed without a replacement. */
  readonly dropped: number;
  readonly crossZoneMib: number;
  readonly least: Bound;
  /** Regions that PD cannot bring into the state asked for. */
  readonly stuck: readonly number[];
  readonly obstacle: Sentence | null;
  readonly stores: readonly StoreFigures[];
  readonly zones: readonly ZoneFigures[];
  readonly restart: RestartRisks | null;
}

export interface StoreFigures {
  readonly id: number;
  readonly zone: string;
  readonly is: 'staying' | 'leaving' | 'new';
  readonly before: Holding;
  readonly after: Holding;
  readonly gets: number;
}

interface Holding {
  readonly replicas: number;
  readonly mib: number;
  /** The share of its disk that is in use; null where the texts do not tell. */
  readonly used: number | null;
}

/** The Regions that the loss of a zone stops: before the change, at one of its steps, and after it. */
export interface ZoneFigures {
  readonly zone: string;
  readonly before: number;
  readonly meanwhile: number;
  readonly after: number;
}

export interface Plan extends Figures {
  readonly change: Change;
  /** The dump before the commands, and right after them. */
  readonly imported: ImportedCluster;
  readonly changed: ImportedCluster;
  /** PD's balancing is counted, and runs in the rehearsal. */
  readonly isBalanced: boolean;
}

/** Balancing is tried so often that all tries together cover this many Regions. */
const TRIED_REGIONS = 20_000;
const TRIES_MAX = 41;

/** Works out what PD would do after the change that `text` describes. */
export function planOf(imported: ImportedCluster, text: string): Result<Plan, Sentence> {
  const lacking = whyNoPlan(imported);
  if (lacking !== null) return fail(lacking);
  const parsed = parseChange(text, imported);
  if (!parsed.ok) return parsed;
  const change = parsed.value;
  if (change.replicas !== null && !imported.rules.some(isDefaultRule)) return fail(['plan.no-default-rule']);
  const changed = changedCluster(imported, change);
  const { regionLimit, replicaLimit, tolerantSizeRatio } = imported.settings;
  const isMoving = change.restartMs === null;
  const isBalanced = change.add.length > 0 && regionLimit > 0 && runs('balance-region-scheduler', imported);
  const holdings = holdingsOf(changed);
  const count = isBalanced
    ? Math.max(1, Math.min(TRIES_MAX, Math.floor(TRIED_REGIONS / imported.regions.length)))
    : 1;
  const tries = Array.from({ length: count }, (_, seed) => {
    const layout = firstLayout(changed, holdings);
    if (isMoving && replicaLimit > 0) repair(layout);
    if (isBalanced) balance(layout, tolerantSizeRatio, Rng.fromSeed(seed));
    return figuresOf(layout, imported, changed, change, holdings);
  }).sort((a, b) => a.replicas - b.replicas);
  return ok({
    ...must(tries[count >> 1], 'the median try'),
    range: [tries[0]?.replicas ?? 0, tries.at(-1)?.replicas ?? 0],
    least: tries.map(({ least }) => least).reduce((a, b) => (b.ms < a.ms ? b : a)),
    ...{ change, imported, changed, isBalanced },
  });
}

function whyNoPlan(imported: ImportedCluster): Sentence | null {
  if (!imported.whole.has('store') || !imported.whole.has('region')) return ['plan.needs-all'];
  if (!imported.regions.some(({ voters }) => voters.some((id) => imported.stores.has(id))))
    return ['run.other-cluster'];
  // Under PD's default rule alone, the plan would take the replicas of other rules for surplus.
  return doubtOf(imported) || null;
}

function figuresOf(
  layout: Layout,
  imported: ImportedCluster,
  changed: ImportedCluster,
  change: Change,
  holdings: Holdings,
): Figures {
  const { sites, regions, reasons, dropped, crossZoneMib } = layout;
  const { restartMs } = change;
  const { replicaLimit, regionLimit } = changed.settings;
  const replicas = sum(sites, ({ gets }) => gets.replicas);
  const living = sites.filter(({ isDead }) => !isDead);
  const stuck = restartMs === null ? regions.filter((placed) => isStuck(layout, placed)) : [];
  const whyStuck = (placed: Placed): Figures['obstacle'] =>
    replicaLimit === 0 ? ['plan.no-limit'] : obstacleOf(layout, placed);
  return {
    ...{ replicas, dropped, crossZoneMib },
    mib: sum(sites, ({ gets }) => gets.mib),
    range: [replicas, replicas],
    reasons: Object.fromEntries(reasons),
    least:
      restartMs === null
        ? leastTime(
            layout,
            holdings.onDisk,
            Math.max(1, replicaLimit + (reasons.has('balance') ? regionLimit : 0)),
          )
        : { ...NO_BOUND, limit: 'restart', stores: idsOf(living), ms: living.length * restartMs },
    stuck: stuck.map(({ region }) => region.id),
    obstacle: stuck[0] === undefined ? null : whyStuck(stuck[0]),
    stores: sites.map(({ id, zone, isLost, mib, replicas: held, gets }) => {
      const origin = imported.stores.has(id) ? 'staying' : 'new';
      const disk = diskOf(id, changed);
      const first = holdings.mib.get(id) ?? 0;
      const usedWith = (size: number): number | null =>
        disk === null
          ? null
          : Math.max(0, disk.usedMib + (size - first) * holdings.onDisk) / disk.capacityMib;
      return {
        ...{ id, zone, gets: gets.replicas },
        is: isLost ? 'leaving' : origin,
        before: { replicas: holdings.replicas.get(id) ?? 0, mib: first, used: usedWith(first) },
        after: { replicas: held, mib, used: usedWith(mib) },
      };
    }),
    zones: zonesOf(layout, changed),
    restart: restartMs === null ? null : restartRisks(layout),
  };
}

function zonesOf({ regions }: Layout, { zones }: ImportedCluster): readonly ZoneFigures[] {
  const counts = {
    before: new Map<string, number>(),
    meanwhile: new Map<string, number>(),
    after: new Map<string, number>(),
  };
  for (const placed of regions.filter(isLed)) {
    for (const zone of placed.stoppedAtFirst) add(counts.before, zone, 1);
    for (const zone of placed.stoppedEver) add(counts.meanwhile, zone, 1);
    for (const zone of zonesThatStop(placed.copies)) add(counts.after, zone, 1);
  }
  return [...zones.keys()].filter(Boolean).map((zone) => ({
    zone,
    before: counts.before.get(zone) ?? 0,
    meanwhile: counts.meanwhile.get(zone) ?? 0,
    after: counts.after.get(zone) ?? 0,
  }));
}
