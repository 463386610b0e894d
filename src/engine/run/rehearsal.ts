import type { StoreId } from '../../model/ids.ts';
import type { RehearsalProgress } from '../../model/rehearsal.ts';
import { type SimTime, US_PER_S } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { OperatorStatement } from '../../model/words/operators.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { simulatesRollingRestart } from '../../scenario/document/imported.ts';
import type { World } from '../../sim/world.ts';
import { whyPdIsUnavailable } from '../actions/refusals.ts';
import { pdOf } from '../servers/pd.ts';
import { storeIds, storeProcess } from '../servers/stores.ts';
import { regionSpecOf, storeSpecOf } from '../../scenario/document/ids.ts';

/** The progress of a maintenance plan that is tried out on a cluster imported from a real one. Immutable: each step makes a new object. */
export interface PlanRehearsalState extends RehearsalProgress {
  /** When PD was last moving a replica, or a store was restarting. */
  readonly busyAt: SimTime;
}

export const INITIAL_REHEARSAL_STATE: PlanRehearsalState = {
  state: 'moving',
  moved: 0,
  dropped: 0,
  bytes: 0,
  crossZoneBytes: 0,
  restarted: 0,
  lastAt: 0,
  busyAt: US_PER_S,
};

const OPERATOR_EFFECTS: Partial<Record<OperatorStatement[0], 'moved' | 'dropped'>> = {
  'operator.balance-replicas': 'moved',
  'operator.replace-down-replica': 'moved',
  'operator.replace-offline-replica': 'moved',
  'operator.add-missing-replica': 'moved',
  'operator.isolate-replica': 'moved',
  'operator.make-room': 'moved',
  'operator.remove-orphaned-learner': 'dropped',
  'operator.remove-down-replica': 'dropped',
  'operator.remove-offline-replica': 'dropped',
  'operator.remove-extra-replica': 'dropped',
};

/** PD counts as idle after this long, plus the wait that its store limit can cause. */
const PD_IDLE_AFTER_US = 1.5 * US_PER_S;

export function updateRehearsalOnRecord(
  before: PlanRehearsalState,
  { at, event }: TraceRecord,
  { cluster }: ScenarioDoc,
): PlanRehearsalState {
  if (event.kind === 'raft.snapshot-sent') {
    const crossesZones = storeSpecOf(cluster, event.store)?.az !== storeSpecOf(cluster, event.to)?.az;
    return {
      ...before,
      bytes: before.bytes + event.bytes,
      crossZoneBytes: before.crossZoneBytes + (crossesZones ? event.bytes : 0),
    };
  }
  if (event.kind === 'process.started' && event.incarnation > 1 && event.process.startsWith('store-'))
    return { ...before, restarted: before.restarted + 1, lastAt: at, busyAt: at };
  const effect = event.kind === 'pd.operator-finished' ? OPERATOR_EFFECTS[event.says[0]] : undefined;
  if (event.kind !== 'pd.operator-finished' || effect === undefined) return before;
  const { voters = [], learners = [], standsFor = 1 } = regionSpecOf(cluster, event.region) ?? {};
  // A learner that a cancelled move has left behind was never one of the cluster's replicas.
  const isLeftOver =
    event.says[0] === 'operator.remove-orphaned-learner' && ![...voters, ...learners].includes(event.says[2]);
  const count = isLeftOver ? 0 : standsFor;
  return { ...before, state: 'moving', [effect]: before[effect] + count, lastAt: at, busyAt: at };
}

/**
 * Decides whether the maintenance plan being tried out is moving, stalled or done. Call at each sample. `isRolling` is true during a
 * rolling restart.
 */
export function updatePlanRehearsalStatus(
  before: PlanRehearsalState,
  world: World,
  scenario: ScenarioDoc,
  isRolling: boolean,
): PlanRehearsalState {
  const { now } = world;
  const pd = pdOf(world).state;
  const hasPd = whyPdIsUnavailable(world) === null;
  if (isRolling || (hasPd && pd.operators().some(([kind]) => kind in OPERATOR_EFFECTS)))
    return { ...before, state: 'moving', busyAt: now };
  if (now - before.busyAt < PD_IDLE_AFTER_US + (60 * US_PER_S) / lowestLimit(scenario)) return before;
  // While a store is down, PD may only be waiting for it, so the maintenance plan is not done.
  const isWhole = storeIds(world).every(
    (id) =>
      world.process(storeProcess(id, world)).health === 'up' ||
      storeSpecOf(scenario.cluster, id)?.offline === true ||
      isKilledAtOnce(id, scenario),
  );
  // A maintenance plan that is a rolling restart counts as done even if PD still has repairs to make.
  const state =
    hasPd && isWhole && (simulatesRollingRestart(scenario) || !pd.hasWorkLeft(now)) ? 'done' : 'stalled';
  return state === before.state ? before : { ...before, state };
}

function lowestLimit({ cluster, config }: ScenarioDoc): number {
  const storeLimits = cluster.stores.flatMap(({ limits }) =>
    [limits?.addPeer ?? [], limits?.removePeer ?? []].flat(),
  );
  return Math.min(config.pd.storeLimitPerMinute, ...storeLimits);
}

function isKilledAtOnce(store: StoreId, { commands }: ScenarioDoc): boolean {
  return commands.some(
    (command) => command.at === 0 && command.do === 'kill' && command.process === `store-${store}`,
  );
}

/** Returns the progress of a maintenance plan without `busyAt`, which changes with every sample. */
export function rehearsalProgressOf(rehearsal: PlanRehearsalState | null): RehearsalProgress | null {
  if (rehearsal === null) return null;
  const { busyAt: _, ...progress } = rehearsal;
  return progress;
}
