import { currentWaitsOf, waitNeedsUserAction, type WaiterWithCause } from '../../model/cause.ts';
import { computeFigures } from '../../model/figure-table.ts';
import type { StoreId } from '../../model/ids.ts';
import type { Outcome } from '../../model/outcome.ts';
import { US_PER_MS, type SimTime } from '../../model/time.ts';
import type { TriesReport, TryResult } from '../../model/tries.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { impendingFailures } from '../causes/changefeed.ts';
import { CauseSearchContext } from '../causes/search-context.ts';
import type { HealthSample } from '../outcome/health.ts';
import { pdOf } from '../servers/pd.ts';
import { endStateOf, type EndState } from './prices.ts';
import type { RecordedRun } from './recorded-run.ts';
import type { Reference } from './reference.ts';

/** What is kept of the simulation of one remedy once it has ended, so that the run itself can be freed. */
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
  /** For each root cause, the first wait that was noticed after the remedy started. */
  readonly waits: readonly WaiterWithCause[];
  /** True if the remedy's run ends with a wait that only an operator can resolve. */
  readonly needsAction: boolean;
  /** The faults that are in force at the end, and the servers that are down or frozen. */
  readonly broken: TriesReport['broken'];
  /** Why PD, at the end of the run, cannot replace missing replicas or empty a deleted store; null if PD is not stuck. */
  readonly repairObstacle: TriesReport['repairObstacle'];
  /** The Offline stores that cannot be emptied at the end of the run, because no other store can take their replicas. */
  readonly stuckStores: readonly StoreId[];
  /** The changefeeds that are bound to fail when the run ends. */
  readonly impending: ReturnType<typeof impendingFailures>;
  /** True if PD has replaced missing replicas during the run, or is at work on them at its end. */
  readonly isRepairing: boolean;
  readonly end: EndState;
  /** All commands that the remedy's run refused, including the scenario's own. */
  readonly refusals: RecordedRun['run']['schedule']['refusals'];
  /** True if one of the remedy's own commands was refused, or would be refused if a user gave it on the page. */
  readonly isRefused: boolean;
  readonly hasTimedOut: boolean;
  /** True if the remedy's run ended because its workload was finished, and not at the time limit. */
  readonly isAtRest: boolean;
}

/** Measures a remedy's run from `at` to its end. `own` are the remedy's commands. */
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
  // A refusal's id is `c` followed by its command's 1-based index, as in `c3`.
  const refusal = [...schedule.refusals, ...schedule.discouraged].find(({ id }) =>
    isOwn(Number(id.slice(1)) - 1),
  );
  const wholeAfterMs = wholeAfterMsOf(run, from);
  const pd = pdOf(world).state;
  const impending = impendingFailures(new CauseSearchContext(run));
  return {
    commands: own,
    waits: recorded.waits,
    broken: brokenIn(run),
    wholeAfterMs,
    needsAction:
      impending.length > 0 || currentWaitsOf(outcome).some(({ cause }) => waitNeedsUserAction(cause)),
    isRepairing: wholeAfterMs === null ? pd.hasWorkLeft(world.now) : wholeAfterMs > 0,
    repairObstacle:
      wholeAfterMs === null ? pd.obstacle(world.now) : (pd.stalled(world.now)[0]?.reason ?? null),
    stuckStores: pd.stalled(world.now).flatMap(({ store, reason }) => (reason === null ? [] : store)),
    impending,
    outcome,
    hasTimedOut,
    failedWrites: failedWrites ?? 0,
    withoutServiceMs: withoutServiceMs ?? 0,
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

/**
 * Returns the time from `from` until every Region has all its replicas again; null if that never happens. It is 0 after a disaster, since
 * the upstream cluster is then not repaired.
 */
function wholeAfterMsOf({ schedule, watch }: RecordedRun['run'], from: SimTime): number | null {
  const last = watch.shortages.at(-1);
  if (last === undefined || schedule.lost) return 0;
  return last.until === null ? null : Math.max(0, last.until - from) / US_PER_MS;
}

function brokenIn({ world, schedule }: RecordedRun['run']): TriesReport['broken'] {
  const processes = [...world.allProcesses()];
  const panics = processes.flatMap(({ id, panic }) =>
    panic === null ? [] : [['cause.panicked', id, panic] as const],
  );
  const stopped = (['down', 'paused'] as const).flatMap((health) => {
    const ids = processes.flatMap((process) =>
      process.health === health && process.panic === null ? process.id : [],
    );
    return ids.length === 0 ? [] : [[`cause.${health}`, ids.join(', ')] as const];
  });
  return [...schedule.faults.map(({ says }) => says), ...panics, ...stopped];
}

/** Returns PD's reason if a remedy evicts a store's leaders but no other replica can lead; else null. PD accepts such an eviction. */
function whyEvictionIsStuck(own: readonly ScenarioCommand[], { world }: RecordedRun['run']) {
  if (!own.some((command) => command.do === 'evictLeader' && command.state !== 'off')) return null;
  const reasons = pdOf(world).state.idle(world.now);
  return reasons.find(([name, [why]]) => name === 'evict-leader' && why === 'rest.no-heir')?.[1] ?? null;
}

function inMs(us: number | null): number | null {
  return us === null ? null : us / US_PER_MS;
}
