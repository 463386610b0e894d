import { must } from '../../base/assert.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { Rng } from '../../base/rng.ts';
import { isDefaultRule } from '../../model/placement/rules.ts';
import { missingRulesWarning } from '../missing-rules.ts';
import { type ImportedCluster, runsScheduler } from '../cluster.ts';
import { idsOf } from '../lists.ts';
import type { Sentence } from '../words/index.ts';
import { balanceReplicas } from './balance.ts';
import { parseChange } from './change.ts';
import { clusterAfterCommands } from './cluster-after-commands.ts';
import { type ClusterUsage, clusterUsageOf } from './disks.ts';
import { type PlanFigures, planFiguresOf, minChangeDuration, type PlanInputs } from './figures.ts';
import type { MinDuration } from './duration.ts';
import { type RefusedRemoval, removalsRefusedByPd } from './refusal.ts';
import { repairRegionPlacement } from './repair.ts';
import { initialLayout } from './initial-layout.ts';
import { isEveryStoreUp, lacksManyLeaders } from '../unreported.ts';

/**
 * The predicted result of a planned cluster change. If the pasted texts lack `used_size`, the values assume the fullest possible disks.
 * `planReportOf` withholds the values that are uncertain.
 */
export interface ClusterChangePlan extends PlanFigures, PlanInputs {
  /** True if the plan includes PD's Region balancing, which then also runs when the change is simulated. */
  readonly isBalanced: boolean;
  readonly refusal: RefusedRemoval | null;
  /** The stores for which the texts do not say how much disk space their replicas take. */
  readonly guessed: readonly number[];
  /**
   * The plan's results with the emptiest disks that the pasted texts allow; null unless they differ materially from those with the fullest
   * disks.
   */
  readonly otherwise: PlanFigures | null;
  /** The minimum duration of the planned change if snapshots are as large as the pasted texts allow. */
  readonly leastIfLarge: MinDuration;
}

/**
 * The work budget for predicting PD's balancing, in Regions summed over all seeds tried. At least one seed is tried, and at most
 * `TRIES_MAX`.
 */
const TRIED_REGIONS = 20_000;
const TRIES_MAX = 41;

/** Works out what PD would do after the change that `text` describes. */
export function planClusterChange(
  imported: ImportedCluster,
  text: string,
): Result<ClusterChangePlan, Sentence> {
  const noPlanReason = whyNoPlan(imported);
  if (noPlanReason !== null) return fail(noPlanReason);
  const parsed = parseChange(text, imported);
  if (!parsed.ok) return parsed;
  if (parsed.value.replicas !== null && !imported.rules.some(isDefaultRule))
    return fail(['plan.no-default-rule']);
  const refusal = removalsRefusedByPd(imported, parsed.value);
  const change = {
    ...parsed.value,
    remove: parsed.value.remove.filter((id) => refusal?.stores.includes(id) !== true),
  };
  const setup = { imported, change, changed: clusterAfterCommands(imported, change) };
  const { regionLimit, isHalted } = imported.settings;
  const isBalanced =
    change.add.length > 0 &&
    regionLimit > 0 &&
    !isHalted &&
    runsScheduler('balance-region-scheduler', imported);

  const highestUsage = clusterUsageOf(setup.changed, 'all');
  const guessedStores = [...highestUsage.byStore].flatMap(([id, { isGuessed }]) => (isGuessed ? [id] : []));
  const lowestUsage = guessedStores.length === 0 ? highestUsage : clusterUsageOf(setup.changed, 'none');
  const { leastIfLarge, ...worst } = tried(setup, isBalanced, highestUsage, lowestUsage.inSnapshot);
  // Not knowing the disk usage affects the plan only if the plan includes balancing, or if a store fills up during repair.
  const usageGuessMatters =
    highestUsage !== lowestUsage && (isBalanced || storesThatFillUp(worst).length > 0);
  const bestCase = usageGuessMatters ? tried(setup, isBalanced, lowestUsage, lowestUsage.inSnapshot) : worst;
  return ok({
    ...widened(worst, [worst, bestCase]),
    ...setup,
    isBalanced,
    refusal,
    guessed: guessedStores,
    leastIfLarge,
    otherwise: isSameVerdict(worst, bestCase) ? null : bestCase,
  });
}

function whyNoPlan(imported: ImportedCluster): Sentence | null {
  if (!imported.whole.has('store') || !imported.whole.has('region')) return ['plan.needs-all'];
  if (!imported.regions.some(({ voters }) => voters.some((id) => imported.stores.has(id))))
    return ['run.other-cluster'];
  if (isEveryStoreUp(imported) && lacksManyLeaders(imported)) return ['plan.unreported'];
  // If rules seem to be missing, refuse: under PD's default rule alone, the plan would treat the replicas of other rules as surplus.
  return missingRulesWarning(imported) || null;
}

/**
 * Computes the plan of a cluster change. If it includes balancing, which is random, tries several seeds and returns the median result.
 * `inSnapshot` is the smallest ratio of snapshot size to Region size that the pasted texts allow.
 */
function tried(setup: PlanInputs, isBalanced: boolean, holdings: ClusterUsage, inSnapshot: number) {
  const { imported, changed, change } = setup;
  const count = isBalanced
    ? Math.max(1, Math.min(TRIES_MAX, Math.floor(TRIED_REGIONS / imported.regions.length)))
    : 1;
  const trials = Array.from({ length: count }, (_, seed) => {
    const layout = initialLayout(imported, changed, holdings);
    if (change.restartMs === null) repairRegionPlacement(layout, changed.settings);
    if (isBalanced) balanceReplicas(layout, changed.settings.tolerantSizeRatio, Rng.fromSeed(seed));
    return {
      ...planFiguresOf(layout, setup, inSnapshot),
      leastIfLarge: minChangeDuration(layout, setup, holdings.inSnapshot),
    };
  }).sort((a, b) => a.replicas - b.replicas);
  return widened(must(trials[count >> 1], 'the median try'), trials);
}

/**
 * Returns a plan's results with the bounds on moves, traffic and time widened to cover all `tries`, which are the same plan with other
 * seeds.
 */
function widened<F extends PlanFigures>(figures: F, tries: readonly PlanFigures[]): F {
  return {
    ...figures,
    range: [Math.min(...tries.map(({ range }) => range[0])), Math.max(...tries.map(({ range }) => range[1]))],
    crossZoneMib: Math.max(...tries.map(({ crossZoneMib }) => crossZoneMib)),
    least: tries.map(({ least }) => least).reduce((a, b) => (b.ms < a.ms ? b : a)),
  };
}

/** Returns the stores that receive replicas until they are full. */
export function storesThatFillUp({ stores }: PlanFigures): number[] {
  return idsOf(stores.filter(({ gets, fills }) => gets > 0 && fills));
}

/** Two predicted counts of replica moves are treated as equal if they differ by at most this share. */
const CLOSENESS_TOLERANCE = 0.1;

function isSameVerdict(a: PlanFigures, b: PlanFigures): boolean {
  const reaches = (low: PlanFigures, high: PlanFigures): boolean =>
    low.range[1] >= (1 - CLOSENESS_TOLERANCE) * high.range[0];
  return (
    a.stuck.length === b.stuck.length &&
    storesThatFillUp(a).join() === storesThatFillUp(b).join() &&
    reaches(a, b) &&
    reaches(b, a)
  );
}
