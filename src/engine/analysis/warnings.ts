import { isDeliveryStuck } from '../../model/outcome.ts';
import type { Delivery, UnfulfilledCommand, Outcome } from '../../model/outcome.ts';
import { caveatLines } from '../../model/report.ts';
import type { CaveatReport, Report } from '../../model/report.ts';
import { formatDuration, formatTimeToMs, US_PER_MS } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { CausingCommand, Caveat } from '../../model/verdict.ts';
import { countWithNoun, formatRoundedMs } from '../../model/words/amounts.ts';
import { english } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';
import { formatTimedCommand } from '../../scenario/actions/index.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { filterWarnings } from '../../scenario/document/filters.ts';
import { sinkWarnings } from '../../scenario/document/sinks.ts';
import { hasReadWorkloads } from '../../scenario/workloads/traits.ts';
import { whyFaultIsFutile } from '../actions/futile.ts';
import { resolveProcessRoles } from '../actions/roles.ts';
import { readerWarnings } from '../reads/index.ts';
import type { Run } from '../run/run.ts';
import { pdOf } from '../servers/pd.ts';
import type { Outage } from '../outcome/outages.ts';

/** Returns a report's warnings: facts that violate no guarantee but are worth knowing, such as outages and commands that had no effect. */
export function runWarnings(
  run: Run,
  { delivery, notCarriedOut }: Outcome,
  caveats: readonly Caveat[],
): string[] {
  const { scenario, world, watch, schedule } = run;
  const warnings = [true, false].flatMap((hasMajority) =>
    outageWarning(
      watch.service.outages.all.filter((outage) => outage.hasMajority === hasMajority && !schedule.lost),
      world.now,
    ),
  );
  for (const [i, command] of scenario.commands.slice(0, schedule.executed).entries()) {
    const reason = whyFaultIsFutile(resolveProcessRoles(command, world), world);
    if (reason !== null && !caveats.some(({ cause }) => cause?.command === i))
      warnings.push(
        `${formatTimedCommand({ at: command.at, action: command })} changed nothing: ${formatStatement(reason, english)}`,
      );
  }
  for (const { at, action, reason } of schedule.discouraged)
    warnings.push(
      `${formatTimedCommand({ at, action })} would be refused as a new action: ${formatStatement(reason, english)}`,
    );
  warnings.push(...notCarriedOut.map((each) => commandWarning(each, scenario)));
  for (const { store, replicas, sinceUs, reason } of schedule.lost
    ? []
    : pdOf(world).state.stalled(world.now))
    warnings.push(
      `store ${store} is Offline and has made no progress since ${formatTimeToMs(sinceUs)}, with ${replicas} ${replicas === 1 ? 'replica' : 'replicas'} left${reason === null ? '' : `: ${formatStatement(reason, english)}`}`,
    );
  if (!schedule.lost) warnings.push(...slowStoreWarning(run));
  for (const each of delivery)
    if (each.kind === 'changefeed' && isDeliveryStuck(each)) warnings.push(stuckWarning(each));
  if (hasReadWorkloads(scenario))
    warnings.push(...readerWarnings(run, (cause) => formatStatement(cause, english)));
  warnings.push(...sinkWarnings(scenario, schedule.executed));
  warnings.push(...filterWarnings(scenario, schedule.executed));
  for (const { id, changefeed } of scenario.cluster.streaming ?? [])
    if (!schedule.changefeeds.has(changefeed))
      warnings.push(`changefeed ${changefeed} was removed, and the views of ${id} get nothing more from it`);
  if (run.state === 'full') warnings.push(memoryWarning(run));
  return warnings;
}

function memoryWarning({ world, watch, schedule }: Run): string {
  const times = schedule.load?.times ?? 1;
  const lowerLoad = times > 1 ? `a lower load than × ${times}, ` : '';
  return `stopped at ${formatTimeToMs(world.now)}: the run holds its budget of ${Math.round(watch.memory.budget / 1_000_000)} MB; it gets further with ${lowerLoad}fewer threads, shorter values or pauses between operations`;
}

/**
 * Warns of a slow store that keeps its leaders because the scenario has switched PD's default eviction off, as most stories do.
 */
function slowStoreWarning({ world }: Run): string[] {
  const store = pdOf(world).state.unevictedSlowStore(world.now);
  if (store === null) return [];
  return [
    `store ${store} has a slow score of 100 and keeps its leaders; a stock PD would move them away, but evict-slow-store is not in config.pd.schedulers`,
  ];
}

/** Returns a warning line for each caveat, except the memory budget's, which has its own warning with advice. */
export function caveatWarnings(caveats: readonly Caveat[], scenario: ScenarioDoc): string[] {
  return caveats
    .filter(({ why }) => why !== 'memory')
    .flatMap((caveat) => caveatLines(reportedCaveats([caveat], scenario)));
}

/** Converts the caveats of a run to the report's `damage` and `notJudged`. */
export function reportedCaveats(
  caveats: readonly Caveat[],
  scenario: ScenarioDoc,
): Pick<Report, 'damage' | 'notJudged'> {
  const toCaveatReport = ({ check, size, unit, keys, says }: Caveat): CaveatReport => ({
    check,
    size,
    unit,
    keys,
    words: formatStatement(says, english),
  });
  return {
    damage: caveats
      .filter(({ kind }) => kind === 'damage')
      .map((each) => ({ cause: commandTextOf(each.cause, scenario), ...toCaveatReport(each) })),
    notJudged: caveats
      .filter(({ kind }) => kind === 'not-judged')
      .map((each) => ({ why: each.why ?? 'check', ...toCaveatReport(each) })),
  };
}

/** Returns one of the scenario's commands as it is written for `--do`. */
export function commandTextOf(cause: CausingCommand | null, { commands }: ScenarioDoc): string | null {
  const command = commands[cause?.command ?? -1];
  return command === undefined ? null : formatTimedCommand({ at: command.at, action: command });
}

function commandWarning(
  { command, atMs, says, state, why }: UnfulfilledCommand,
  { commands }: ScenarioDoc,
): string {
  const action = commands[command ?? -1];
  const orderText =
    action === undefined
      ? `the order at ${formatTimeToMs(Math.round(atMs * US_PER_MS))} to ${formatStatement(says, english)}`
      : formatTimedCommand({ at: action.at, action });
  return `${orderText} ${state === 'waiting' ? 'has not been executed yet' : 'was not executed'}: ${formatStatement(why, english)}`;
}

function stuckWarning({ id, state, lagMs, sinceMs, why, restarts }: Delivery): string {
  const lag = `${formatRoundedMs(lagMs ?? 0)} behind`;
  const since = `since ${formatTimeToMs(Math.round((sinceMs ?? 0) * US_PER_MS))}`;
  const reason = why === null ? '' : `: ${formatStatement(why, english)}`;
  if (sinceMs === null) return `changefeed ${id} is ${lag}${reason}`;
  if (state !== 'behind')
    return `changefeed ${id} has been in the state ${state} ${since}, and is ${lag}${reason}`;
  return `changefeed ${id} has been in error ${since}, with ${countWithNoun(restarts, 'restart')}, and is ${lag}${reason}`;
}

/** Returns one warning for all the outages, which describes the longest. */
function outageWarning(outages: readonly Outage[], now: SimTime): string[] {
  const durationOf = ({ since, until }: Outage) => (until ?? now) - since;
  const [longest] = outages.toSorted((a, b) => durationOf(b) - durationOf(a));
  if (longest === undefined) return [];
  const { region, since, until, hasMajority } = longest;
  const length = until === null ? 'ever after' : `for about ${formatDuration(durationOf(longest))}`;
  const voters = hasMajority
    ? 'although most of its voters were running'
    : 'without a majority of its voters';
  const otherOutagesNote = outages.length > 1 ? ` (the longest of ${outages.length} such outages)` : '';
  return [
    `from ${formatTimeToMs(since)} on Region ${region} had no working leader ${length}, ${voters}${otherOutagesNote}`,
  ];
}
