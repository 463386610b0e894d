import { describeWait, rootCausesOf, waitNeedsUserAction } from '../../model/cause.ts';
import type { FollowUp, Step } from '../../model/postmortem.ts';
import type { Price } from '../../model/tries.ts';
import { actionStatement } from '../../model/actions/index.ts';
import type { PdIdleReason } from '../../model/words/pd-idle.ts';
import { pdOf } from '../servers/pd.ts';
import { changefeedsLostToGc } from '../tries/diagnosis.ts';
import { endStateOf, pricesOf } from '../tries/prices.ts';
import { realCountOf, type PlayedRun } from './played-run.ts';

/** The side effects that an operator can still take back or must know about. Other parts of the report cover the rest. */
const LASTING_PRICES: readonly Price['is'][] = [
  'evicted',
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
  const shortage = run.watch.shortages.at(-1);
  const obstacle = repairObstacleOf(played);
  const prices = pricesOf(final, endStateOf(reference.run, reference.outcome()), criteria);
  return [
    ...run.schedule.faults.map(({ says }) => ({ is: 'fault', says }) as const),
    ...stoppedProcessesOf(played),
    ...blockedWaitersOf(isOngoing, played),
    ...(shortage?.until === null
      ? [{ is: 'short', regions: realCountOf(shortage.regions, run), obstacle } as const]
      : []),
    ...(stuckStores.length > 0 ? [{ is: 'scale-in', stores: stuckStores, obstacle } as const] : []),
    ...outcome.notCarriedOut.map(({ says, why, cause, state }): FollowUp => ({
      is: 'not-carried-out',
      says: ['outcome.not-carried-out', says, cause?.says ?? why, state === 'waiting'],
    })),
    ...prices.flatMap((price) =>
      LASTING_PRICES.includes(price.is) ? ({ is: 'side-effect', price } as const) : [],
    ),
    ...lastingCommandsOf(steps),
    ...final.remaining.flatMap((effect) =>
      effect.figure === 'latency' || effect.figure === 'readLatency'
        ? ({ is: 'slower', effect } as const)
        : [],
    ),
    ...last,
  ];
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

function stoppedProcessesOf({ run, final }: PlayedRun): FollowUp[] {
  const removed = final.end.standing.flatMap((price) =>
    price.is === 'deleted' || price.is === 'given-up' ? `store-${price.store}` : [],
  );
  const processes = [...run.world.allProcesses()].filter(
    ({ id, kind }) => kind !== 'recovery-tool' && !removed.includes(id),
  );
  return [
    ...processes.flatMap(({ id, panic }): FollowUp[] =>
      panic === null ? [] : [{ is: 'panicked', says: ['cause.panicked', id, panic] }],
    ),
    ...(['down', 'paused'] as const).flatMap((health): FollowUp[] => {
      const ids = processes.flatMap((each) => (each.health === health && each.panic === null ? each.id : []));
      return ids.length === 0 ? [] : [{ is: 'stopped', health, processes: ids }];
    }),
  ];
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
