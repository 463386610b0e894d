import type { StoreId } from '../../model/ids.ts';
import type { Outcome } from '../../model/outcome.ts';
import { computeFigures } from '../../model/figure-table.ts';
import { US_PER_MS, type SimTime } from '../../model/time.ts';
import type { Price, TryResult } from '../../model/tries.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import type { HealthSample } from '../outcome/health.ts';
import type { RecordedRun } from './recorded-run.ts';

/** What is kept of a try's run once it has ended, so that the run itself can be freed. */
export interface PlayedTry extends Pick<
  TryResult,
  'wholeAfterMs' | 'withoutServiceMs' | 'failedWrites' | 'notCarriedOut' | 'fingerprint'
> {
  readonly samples: readonly HealthSample[];
  readonly worstLagsMs: ReadonlyMap<string, number | null>;
  readonly outcome: Outcome;
  readonly downProcesses: readonly string[];
  readonly deletedStores: readonly StoreId[];
  readonly loadFactor: number;
  readonly hasTimedOut: boolean;
  /** True if the run ended early, because its load and its changefeeds had finished. */
  readonly isAtRest: boolean;
}

/** Measures a try's run from `at` to its end. `own` are the try's commands. */
export function playedTryOf(recorded: RecordedRun, at: SimTime, own: readonly ScenarioCommand[]): PlayedTry {
  const { run, meter, health, hasTimedOut } = recorded;
  const { world, schedule, scenario } = run;
  const from = Math.min(at, world.now);
  const { withoutServiceMs, failedWrites } = computeFigures(meter.stretch(run, from, world.now));
  const outcome = recorded.outcome();
  const isOwn = (index: number | null) => own.some((command) => command === scenario.commands[index ?? -1]);
  const failure = outcome.notCarriedOut.find(({ command, state }) => state === 'failed' && isOwn(command));
  const refusal = [...schedule.refusals, ...schedule.discouraged].find((each) =>
    own.some((command) => command.at === each.at && command.do === each.action.do),
  );
  return {
    ...{ outcome, hasTimedOut, failedWrites: failedWrites ?? 0, withoutServiceMs: withoutServiceMs ?? 0 },
    wholeAfterMs: wholeAfterMsOf(run, from),
    samples: health.samples,
    worstLagsMs: new Map(
      [...meter.changefeeds, ...meter.views].map(([id, log]) => [id, inMs(log.worst(from, world.now))]),
    ),
    notCarriedOut: refusal?.reason ?? failure?.why ?? null,
    fingerprint: world.fingerprint.hex(),
    downProcesses: [...world.allProcesses()].flatMap(({ id, health: state }) => (state === 'up' ? [] : id)),
    deletedStores:
      refusal === undefined ? own.flatMap((each) => (each.do === 'deleteStore' ? each.store : [])) : [],
    loadFactor: schedule.load?.times ?? 1,
    isAtRest: run.state === 'ended' && run.watch.rest.drained,
  };
}

/** After a disaster the upstream cluster is not repaired, so its Regions do not count. */
function wholeAfterMsOf({ schedule, watch }: RecordedRun['run'], from: SimTime): number | null {
  const last = watch.shortages.at(-1);
  if (last === undefined || schedule.lost) return 0;
  return last.until === null ? null : Math.max(0, last.until - from) / US_PER_MS;
}

function inMs(us: number | null): number | null {
  return us === null ? null : us / US_PER_MS;
}

/** Returns what a try costs that doing nothing does not. */
export function pricesOf(
  { outcome, downProcesses, deletedStores, loadFactor }: PlayedTry,
  untouched: PlayedTry,
): Price[] {
  const checks = outcome.safety.violated.filter((id) => !untouched.outcome.safety.violated.includes(id));
  const lost = outcome.lost - untouched.outcome.lost;
  const stoppedIn = ({ delivery }: Outcome) =>
    delivery.flatMap(({ id, kind, state }) =>
      kind === 'changefeed' && ['stopped', 'failed', 'removed'].includes(state) ? id : [],
    );
  return [
    ...(checks.length > 0 ? [{ is: 'violated', checks } as const] : []),
    ...(lost > 0 ? [{ is: 'lost', count: lost } as const] : []),
    ...downProcesses
      .filter((id) => !untouched.downProcesses.includes(id))
      .map((process) => ({ is: 'down', process }) as const),
    ...stoppedIn(outcome)
      .filter((id) => !stoppedIn(untouched.outcome).includes(id))
      .map((changefeed) => ({ is: 'stopped', changefeed }) as const),
    ...deletedStores.map((store) => ({ is: 'deleted', store }) as const),
    ...(loadFactor < untouched.loadFactor ? [{ is: 'less-load', times: loadFactor } as const] : []),
  ];
}
