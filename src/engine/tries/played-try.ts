import { currentWaitsOf, waitNeedsUserAction } from '../../model/cause.ts';
import { computeFigures } from '../../model/figure-table.ts';
import type { Outcome } from '../../model/outcome.ts';
import { US_PER_MS, type SimTime } from '../../model/time.ts';
import type { TriesReport, TryResult } from '../../model/tries.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import type { HealthSample } from '../outcome/health.ts';
import { pdOf } from '../servers/pd.ts';
import { endStateOf, type EndState } from './prices.ts';
import type { NoticedWait, RecordedRun } from './recorded-run.ts';
import type { Reference } from './reference.ts';

/** What is kept of a try's run once it has ended, so that the run itself can be freed. */
export interface PlayedTry extends Pick<
  TryResult,
  | 'commands'
  | 'wholeAfterMs'
  | 'withoutServiceMs'
  | 'failedWrites'
  | 'notCarriedOut'
  | 'fingerprint'
  | 'remaining'
  | 'stoppedAtMs'
> {
  readonly samples: readonly HealthSample[];
  readonly worstLagsMs: ReadonlyMap<string, number | null>;
  readonly outcome: Outcome;
  /** The first wait of each root cause after the fork. */
  readonly waits: readonly NoticedWait[];
  /** True if something still waits for somebody to act at the end. */
  readonly needsAction: boolean;
  /** The faults that are in force at the end, and the servers that are down or frozen. */
  readonly broken: TriesReport['broken'];
  /** Why PD neither repairs the Regions that are short at the end, nor empties a deleted store; null if it is not stuck. */
  readonly repairObstacle: TriesReport['repairObstacle'];
  readonly end: EndState;
  /** All commands that its run has refused, also those of the scenario. */
  readonly refusals: RecordedRun['run']['schedule']['refusals'];
  /** True if its run has refused one of the try's own commands, or would refuse it from a user. */
  readonly isRefused: boolean;
  readonly hasTimedOut: boolean;
  /** True if the run has ended because its work was done. */
  readonly isAtRest: boolean;
}

/** Measures a try's run from `at` to its end. `own` are the try's commands. */
export function playedTryOf(
  recorded: RecordedRun,
  at: SimTime,
  own: readonly ScenarioCommand[],
  reference: Reference,
): PlayedTry {
  const { run, meter, health, hasTimedOut } = recorded;
  const { world, schedule, scenario } = run;
  const from = Math.min(at, world.now);
  const { withoutServiceMs, failedWrites } = computeFigures(meter.stretch(run, from, world.now));
  const outcome = recorded.outcome();
  const isOwn = (index: number | null) => own.some((command) => command === scenario.commands[index ?? -1]);
  const failure = outcome.notCarriedOut.find(({ command, state }) => state === 'failed' && isOwn(command));
  // A refusal's id is `c` and the place of its command, counted from 1.
  const refusal = [...schedule.refusals, ...schedule.discouraged].find(({ id }) =>
    isOwn(Number(id.slice(1)) - 1),
  );
  const wholeAfterMs = wholeAfterMsOf(run, from);
  const pd = pdOf(world).state;
  return {
    ...{ commands: own, waits: recorded.waits, broken: brokenIn(run), wholeAfterMs },
    needsAction: currentWaitsOf(outcome).some(({ cause }) => waitNeedsUserAction(cause)),
    repairObstacle:
      wholeAfterMs === null ? pd.obstacle(world.now) : (pd.stalled(world.now)[0]?.reason ?? null),
    ...{ outcome, hasTimedOut, failedWrites: failedWrites ?? 0, withoutServiceMs: withoutServiceMs ?? 0 },
    samples: health.samples,
    worstLagsMs: new Map(
      [...meter.changefeeds, ...meter.views].map(([id, log]) => [id, inMs(log.worst(from, world.now))]),
    ),
    remaining: reference.remainingIn(recorded),
    refusals: schedule.refusals,
    isRefused: refusal !== undefined,
    notCarriedOut: refusal?.reason ?? failure?.why ?? whyEvictionIsStuck(own, run),
    fingerprint: world.fingerprint.hex(),
    end: endStateOf(run, outcome),
    stoppedAtMs: run.state === 'full' ? inMs(world.now) : null,
    isAtRest: run.state === 'ended' && (run.watch.rest.drained || world.now < scenario.untilUs),
  };
}

/** After a disaster the upstream cluster is not repaired, so its Regions do not count. */
function wholeAfterMsOf({ schedule, watch }: RecordedRun['run'], from: SimTime): number | null {
  const last = watch.shortages.at(-1);
  if (last === undefined || schedule.lost) return 0;
  return last.until === null ? null : Math.max(0, last.until - from) / US_PER_MS;
}

function brokenIn({ world, schedule }: RecordedRun['run']): TriesReport['broken'] {
  const stopped = (['down', 'paused'] as const).flatMap((health) => {
    const ids = [...world.allProcesses()].flatMap((process) => (process.health === health ? process.id : []));
    return ids.length === 0 ? [] : [[`cause.${health}`, ids.join(', ')] as const];
  });
  return [...schedule.faults.map(({ says }) => says), ...stopped];
}

/** PD accepts an eviction even if no other replica can lead. Returns that reason, if a try has evicted a store in vain. */
function whyEvictionIsStuck(own: readonly ScenarioCommand[], { world }: RecordedRun['run']) {
  if (!own.some((command) => command.do === 'evictLeader' && command.state !== 'off')) return null;
  const reasons = pdOf(world).state.idle(world.now);
  return reasons.find(([name, [why]]) => name === 'evict-leader' && why === 'rest.no-heir')?.[1] ?? null;
}

function inMs(us: number | null): number | null {
  return us === null ? null : us / US_PER_MS;
}
