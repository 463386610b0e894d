import type { RegionId } from '../../model/ids.ts';
import { peerOnStore } from '../../model/region.ts';
import type { PdIdleReason } from '../../model/words/pd-idle.ts';
import { balancers } from './balance.ts';
import type { Advice } from './cluster-info.ts';
import { isProposal, touchesLeaving } from './cluster-info.ts';
import { evictLeader, whyNoSlowStore } from './evict-leaders.ts';
import { checkMerge } from './merge-checker.ts';
import { rowToCheck } from './scheduling-state.ts';
import type { SchedulingContext, SchedulingState } from './scheduling-state.ts';
import { checkRules } from './rule-checker.ts';
import type { OfflineProgress } from './store-registry.ts';

/** The name of an idle scheduler or checker, and the reason that it is idle. */
export type Idle = readonly [scheduler: string, reason: PdIdleReason];

/** Returns the enabled schedulers that have nothing to propose now, each with its reason. */
export function idleSchedulers(
  picture: SchedulingState,
  around: SchedulingContext,
  nowUs: number,
): readonly Idle[] {
  const info = picture.info(around, nowUs);
  const first = (): number => 0;
  const advice: (readonly [string, Advice])[] = [];
  for (const [name, balance] of balancers())
    if (picture.isOn(name)) advice.push([name, balance(info, first)]);
  if (picture.isOn('evict-slow-store') && picture.slow === null)
    advice.push(['evict-slow-store', whyNoSlowStore(info)]);
  for (const store of picture.withoutLeaders) advice.push(['evict-leader', evictLeader(store, info, first)]);
  return idleOf(advice);
}

/** Returns why the rule checker and the merge checker propose nothing for a Region. */
export function idleCheckers(
  region: RegionId,
  picture: SchedulingState,
  around: SchedulingContext,
  nowUs: number,
): readonly Idle[] {
  const row = around.world.regions.table.byId(region);
  if (row === null) return [];
  const info = picture.info(around, nowUs);
  const rules = picture.keepsReplicas || touchesLeaving(info, row);
  const runChecker = (name: string, on: boolean, check: () => Advice): readonly [string, Advice] => {
    if (!on) return [name, ['rest.off', name]];
    return [name, info.busy(region) ? ['rest.busy', region] : check()];
  };
  return idleOf([
    runChecker('rule-checker', rules, () => checkRules(rowToCheck(row, around), info)),
    runChecker('merge-checker', picture.isOn('merge-checker'), () =>
      checkMerge(rowToCheck(row, around), info),
    ),
  ]);
}

/** An Offline store that is not losing replicas. `reason` is null if PD is still trying to move them. */
export interface Stalled extends OfflineProgress {
  readonly reason: PdIdleReason | null;
}

/**
 * Returns the Offline stores that have lost no replica within the timeout of an operator step, or whose replicas no other store can take.
 */
export function stalledStores(
  offline: readonly OfflineProgress[],
  picture: SchedulingState,
  around: SchedulingContext,
  nowUs: number,
): Stalled[] {
  if (offline.length === 0) return [];
  const info = picture.info(around, nowUs);
  return offline.flatMap((each) => {
    const reasons = info.regions
      .filter(({ region }) => peerOnStore(region, each.store) !== null)
      .map((row) => (info.busy(row.region.id) ? null : checkRules(row, info)))
      .map((advice) => (advice === null || isProposal(advice) ? null : advice));
    const isStuck =
      reasons.length > 0 &&
      reasons.every((reason) => reason?.[0] === 'rest.no-store' || reason?.[0] === 'rest.low-space');
    if (!isStuck && nowUs - each.sinceUs < info.config.operatorTimeoutUs) return [];
    return [{ ...each, reason: reasons.includes(null) ? null : (reasons[0] ?? null) }];
  });
}

/**
 * Returns why the rule checker is stuck. It looks at the Regions with a peer on an Offline store, or at all Regions if no Region has such a
 * peer. Returns null if the checker has work in progress, has nothing to do, or only waits for a store limit.
 */
export function obstacleOf(
  picture: SchedulingState,
  around: SchedulingContext,
  nowUs: number,
): PdIdleReason | null {
  const info = picture.info(around, nowUs);
  const regionsOnLeavingStores = info.regions.filter((row) => touchesLeaving(info, row));
  let obstacle: PdIdleReason | null = null;
  for (const row of regionsOnLeavingStores.length > 0 ? regionsOnLeavingStores : info.regions) {
    if (info.busy(row.region.id)) return null;
    const advice = checkRules(rowToCheck(row, around), info);
    if (isProposal(advice) || advice[0] === 'rest.store-limit') return null;
    if (advice[0] !== 'rest.nothing-wrong') obstacle ??= advice;
  }
  return obstacle;
}

function idleOf(advice: readonly (readonly [string, Advice])[]): readonly Idle[] {
  return advice.flatMap(([name, each]) => (isProposal(each) ? [] : [[name, each] as const]));
}
