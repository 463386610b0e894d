import { actionStatement } from '../../model/actions/index.ts';
import { describeWait, rootCausesOf, waitNeedsUserAction } from '../../model/cause.ts';
import type { RegionId } from '../../model/ids.ts';
import type { FollowUp, Step, StoppedProcesses } from '../../model/postmortem.ts';
import { hasQuorum, isInJointConsensus, type Peer } from '../../model/region.ts';
import type { Price } from '../../model/tries.ts';
import type { WaitChainLink } from '../../model/words/causes.ts';
import type { PdIdleReason } from '../../model/words/pd-idle.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import { underReplicatedRegionsOf } from '../outcome/shortages.ts';
import { pdOf } from '../servers/pd.ts';
import { regionsOf } from '../servers/regions.ts';
import { isStore, storeProcess } from '../servers/stores.ts';
import { changefeedsLostToGc } from '../tries/diagnosis.ts';
import { endStateOf, pricesOf } from '../tries/prices.ts';
import { namedRegions, type PlayedRun } from './played-run.ts';

/** The side effects that an operator can still take back or must know about. Other parts of the report cover the rest. */
const LASTING_PRICES: readonly Price['is'][] = [
  'drained',
  'leader-rule',
  'setting',
  'diverted',
  'dropped',
  'added',
];
/** The causes that another follow-up names already. */
const COVERED_CAUSES = [
  'cause.down',
  'cause.paused',
  'cause.panicked',
  'cause.changefeed-paused',
  'cause.disaster',
];
const BLOCKED_MAX = 3;

/** Returns what is still in force at the end of the run: first what is broken, then what the mitigations have left behind. */
export function followUpsOf(isOngoing: boolean, played: PlayedRun): FollowUp[] {
  const { run, final, reference, criteria, steps } = played;
  const { outcome, stuckStores, end } = final;
  const isDataInDoubt =
    end.violated.length + outcome.damage.length > 0 || end.standing.some(({ is }) => is === 'given-up');
  const last: FollowUp[] = [
    ...(isDataInDoubt ? [{ is: 'verify-data' } as const] : []),
    ...run.scenario.rules.off.map((rule) => ({ is: 'rule-off', rule }) as const),
  ];
  if (run.schedule.lost) return [{ is: 'upstream-lost' }, ...last];
  const obstacle = repairObstacleOf(played);
  const prices = pricesOf(final, endStateOf(reference.run, reference.outcome()), criteria);
  return [
    ...run.schedule.faults.map(({ says }) => ({ is: 'fault', says }) as const),
    ...stoppedProcessesOf(played),
    ...blockedWaitersOf(isOngoing, played),
    ...replicaFollowUpsOf(obstacle, played),
    ...(stuckStores.length > 0 ? [{ is: 'scale-in', stores: stuckStores, obstacle } as const] : []),
    ...outcome.notCarriedOut.map(({ says, why, cause, state }): FollowUp => ({
      is: 'not-carried-out',
      says: ['outcome.not-carried-out', says, cause?.says ?? why, state === 'waiting'],
    })),
    ...prices.flatMap((price) => sideEffectOf(price, played)),
    ...lastingCommandsOf(steps),
    ...final.remaining.flatMap((effect) =>
      effect.figure === 'latency' || effect.figure === 'readLatency'
        ? ({ is: 'slower', effect } as const)
        : [],
    ),
    ...last,
  ];
}

function sideEffectOf(price: Price, { run: { world, schedule } }: PlayedRun): FollowUp[] {
  if (price.is !== 'evicted') return LASTING_PRICES.includes(price.is) ? [{ is: 'side-effect', price }] : [];
  const { store } = price;
  const isUp = world.process(storeProcess(store, world)).health === 'up';
  return [{ is: 'evicted', store, canRollBack: isUp && schedule.faults.length === 0 }];
}

function repairObstacleOf({ run, final }: PlayedRun): PdIdleReason | null {
  if (!pdOf(run.world).state.patrol.picture.isOn('rule-checker')) return ['rest.off', 'rule-checker'];
  // While writes are unavailable, PD's reason for not repairing is only a consequence of that.
  return final.outcome.service.stalled ? null : final.repairObstacle;
}

/** Returns the stopped changefeeds, and the waits that no active fault or stopped process explains. */
function blockedWaitersOf(isOngoing: boolean, { run, final, recorder }: PlayedRun): FollowUp[] {
  const lostToGc = changefeedsLostToGc(final);
  const waits = recorder.waits.filter(
    ({ to, what, cause }) =>
      to === run.world.now &&
      (isOngoing || waitNeedsUserAction(cause)) &&
      cause.fault === null &&
      !lostToGc.some((id) => id === what[1]) &&
      !rootCausesOf(cause).some(([kind]) => COVERED_CAUSES.includes(kind)),
  );
  const distinct = [...Map.groupBy(waits, ({ cause }) => cause.says.join()).values()].flatMap((same) =>
    same.slice(0, 1),
  );
  return [
    ...final.outcome.delivery.flatMap(({ kind, id, state }) =>
      kind === 'changefeed' && state === 'stopped'
        ? ({ is: 'paused-changefeed', changefeed: id } as const)
        : [],
    ),
    ...lostToGc.map((changefeed) => ({ is: 'lost-to-gc', changefeed }) as const),
    ...distinct.slice(0, BLOCKED_MAX).map((wait) => ({ is: 'blocked', says: describeWait(wait) }) as const),
  ];
}

function stoppedProcessesOf(played: PlayedRun): FollowUp[] {
  const { run, final } = played;
  const removed = final.end.standing.flatMap((price) =>
    price.is === 'deleted' || price.is === 'given-up' ? `store-${price.store}` : [],
  );
  const processes = [...run.world.allProcesses()].filter(
    ({ id, kind }) => kind !== 'recovery-tool' && !removed.includes(id),
  );
  const stopped = processes
    .filter(({ health, panic }) => health !== 'up' && panic === null)
    .map((each) => ({ id: each.id, zone: each.zone, state: stateOf(each, played) }));
  const groups = Map.groupBy(stopped, ({ state, zone }) => (state === 'zone' ? `${state} ${zone}` : state));
  return [
    ...processes.flatMap(({ id, panic }): FollowUp[] =>
      panic === null ? [] : [{ is: 'panicked', says: ['cause.panicked', id, panic] }],
    ),
    ...[...groups.values()].flatMap((same): FollowUp[] =>
      same
        .slice(0, 1)
        .map(({ state, zone }) => ({ is: 'stopped', state, zone, processes: same.map(({ id }) => id) })),
    ),
  ];
}

function stateOf({ id, health, zone, stoppedAt }: Process, played: PlayedRun): StoppedProcesses['state'] {
  const { run, recorder, steps, origin } = played;
  const isMissingFrom = (majority: WaitChainLink[0]) =>
    recorder.waits.some(
      ({ to, cause }) =>
        to === run.world.now && cause.who.includes(id) && cause.chain.some(([link]) => link === majority),
    );
  if (health === 'paused') return 'paused';
  if (isMissingFrom('via.pd-majority')) return 'pd-quorum';
  if (isMissingFrom('via.majority')) return 'region-quorum';
  if (stoppedAt < origin) return 'earlier';
  return steps.some(
    ({ command }) => command.do === 'killAz' && command.az === zone && command.at === stoppedAt,
  )
    ? 'zone'
    : 'down';
}

/** Returns the Regions that lack a replica, and those whose replicas have crowded into one zone. */
function replicaFollowUpsOf(
  obstacle: PdIdleReason | null,
  { run, reference, origin }: PlayedRun,
): FollowUp[] {
  const { world, watch } = run;
  const short = watch.shortages.at(-1)?.until === null ? underReplicatedRegionsOf(world) : [];
  const predatesIncident =
    [...world.allProcesses()].every(
      (each) => !isStore(each) || each.health === 'up' || each.stoppedAt < origin,
    ) && (watch.shortages.at(-1)?.since ?? origin) < origin;
  const before = new Set(zoneDependentRegionsOf(reference.run.world));
  const known = regionsOf(reference.run.world);
  const crowded = zoneDependentRegionsOf(world).filter((id) => known.has(id) && !before.has(id));
  const regions = namedRegions(
    short.map(({ id }) => id),
    run,
  );
  return [
    ...(short.length === 0 ? [] : [{ is: 'short', regions, predatesIncident, obstacle } as const]),
    ...(crowded.length === 0 ? [] : [{ is: 'zone-risk', regions: namedRegions(crowded, run) } as const]),
  ];
}

/** Returns the Regions that would lose their quorum with one zone, even if all other stores were up. One that is changing its members is skipped. */
function zoneDependentRegionsOf(world: World): RegionId[] {
  const zoneOf = ({ storeId }: Peer) => world.process(storeProcess(storeId, world)).zone;
  return [...regionsOf(world).values()]
    .filter(
      (region) =>
        !isInJointConsensus(region) &&
        region.peers.some((lost) => !hasQuorum(region, (peer) => zoneOf(peer) !== zoneOf(lost))),
    )
    .map(({ id }) => id);
}

/** Returns the latest commands that changed the load or a scheduler, unless a later one has reverted the change. */
function lastingCommandsOf(steps: readonly Step[]): FollowUp[] {
  const commands = steps.map(({ command }) => command);
  const load = commands.findLast((command) => command.do === 'setLoad');
  const switches = Map.groupBy(
    commands.filter((command) => command.do === 'pdScheduler'),
    ({ name }) => name,
  );
  const lasting = [
    ...(load === undefined || load.times === 1 ? [] : [load]),
    ...[...switches.values()].flatMap((same) =>
      same[0]?.state === same.at(-1)?.state ? same.slice(-1) : [],
    ),
  ];
  return lasting.map((command) => ({ is: 'command', says: actionStatement(command) }));
}
