import { must } from '../../base/assert.ts';
import {
  haveSameRoot,
  isFailureCause,
  rootCausesOf,
  waitNeedsUserAction,
  type Cause,
} from '../../model/cause.ts';
import type { Failover, RootCause, Step } from '../../model/postmortem.ts';
import type { TimeRange } from '../../model/range.ts';
import type { CauseStatement } from '../../model/words/causes.ts';
import { usesRawKeys } from '../../scenario/document/rawkv-lag.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import type { Run } from '../run/run.ts';
import { regionsOf } from '../servers/regions.ts';
import { HEALTHY_LAG_CAUSES } from '../waterfall/lag.ts';
import type { Impact } from './impact.ts';
import { fromMs, sortedIds } from './numbers.ts';
import { keyScopeOf, namedRegions, type PlayedRun } from './played-run.ts';
import type { WaitPeriod } from './waits.ts';

const BLOCKED = {
  'waiter.writes': 'writes',
  'waiter.reader': 'reader',
  'waiter.changefeed': 'changefeed',
  'waiter.view': 'view',
} as const;
/** The most causes named for one kind of waiter. */
const CAUSES_MAX = 3;
/** A further cause is named if it lasted this fraction of the main one's time. A recovery step must last longer than a failure. */
const SHARE_MIN = { failure: 0.1, step: 0.5 };

/** Returns the causes of an incident's impact: for writes, readers, changefeeds and views in turn, the longest failure first. */
export function rootCausesIn(range: TimeRange, impact: Impact, played: PlayedRun): RootCause[] {
  const periods = played.recorder.waits.filter(
    (period) =>
      period.to > range.from &&
      period.from <= range.to &&
      period.cause.says[0] !== 'cause.unknown' &&
      !HEALTHY_LAG_CAUSES.has(period.cause.says[0]) &&
      hasSuffered(period, impact),
  );
  return Object.entries(BLOCKED).flatMap(([waiter, blocked]) => {
    const own = periods.filter(({ what }) => what[0] === waiter);
    const groups = [...Map.groupBy(own, ({ cause }) => groupKeyOf(cause, played)).values()]
      .map((group) => ({
        group,
        us: coveredUs(group),
        isFailure: group.some(({ cause }) => isFailureCause(cause)),
      }))
      .sort((a, b) => Number(b.isFailure) - Number(a.isFailure) || b.us - a.us);
    const mainUs = groups[0]?.us ?? 0;
    const causes = groups
      .filter((each) => each.us >= SHARE_MIN[each.isFailure ? 'failure' : 'step'] * mainUs)
      .map(({ group }) => rootCauseOf(blocked, group, range, played));
    // One failure can be waited out in two ways, such as before and after an operator has acted. The longer wait stands for both.
    return causes
      .filter((each, i) => causes.findIndex((other) => haveSameRoot(each, other)) === i)
      .slice(0, CAUSES_MAX);
  });
}

function hasSuffered({ what }: WaitPeriod, { writes, lags, readers }: Impact): boolean {
  if (what[0] === 'waiter.writes') return writes.outage !== null || writes.isDegraded;
  if (what[0] === 'waiter.reader') return readers.some(({ reader }) => reader === what[1]);
  return lags.some(({ id }) => id === what[1]);
}

/** Returns a key that is equal for causes that tell the same story, such as the stores of one lost zone. */
function groupKeyOf(cause: Cause, played: PlayedRun): string {
  const step = stepBehind(cause, played.steps);
  const root = step === null ? `${cause.says[0]} ${cause.who.join()}` : step.command.at;
  const kind = cause.says[0] === 'cause.several' ? cause.says.join() : cause.says[0];
  return `${cause.fault ?? `${root} ${kind}`} ${failoverOf(cause, played.run)?.is}`;
}

/** Returns the command that injected a cause's fault, or stopped its process or changefeed. */
function stepBehind(cause: Cause, steps: readonly Step[]): Step | null {
  const since = fromMs(cause.sinceMs);
  const isOwn = ({ command }: Step) => {
    if (cause.fault !== null) return command.do === 'fault' && command.id === cause.fault;
    if (cause.says[0] === 'cause.changefeed-paused')
      return command.do === 'pauseChangefeed' && command.changefeed === cause.says[1];
    return (
      isFailureCause(cause) &&
      command.at === since &&
      !('process' in command && !cause.who.includes(command.process ?? ''))
    );
  };
  return (
    steps.findLast((step) => isOwn(step) && (step.command.do === 'fault' || step.command.at <= since)) ?? null
  );
}

/** Returns the time that some periods cover together. A period that one search found counts as one sample. */
function coveredUs(periods: readonly WaitPeriod[]): number {
  let [totalUs, end] = [0, -Infinity];
  for (const { from, to } of periods) {
    totalUs += Math.max(0, to - Math.max(end, from - SAMPLE_INTERVAL_US));
    end = Math.max(end, to);
  }
  return totalUs;
}

function rootCauseOf(
  blocked: RootCause['blocked'],
  group: readonly WaitPeriod[],
  { from }: TimeRange,
  played: PlayedRun,
): RootCause {
  const { run, steps } = played;
  const [longest] = group.toSorted((a, b) => b.to - b.from - (a.to - a.from));
  const { cause, refused, what } = must(longest, 'a period');
  const regions = group.flatMap((period) => [...period.regions]);
  const ids = new Set(regions.map(([region]) => region));
  const leaders = regions.filter(([, store]) => store !== null);
  const isAllKeys = what[0] === 'waiter.writes' && longest?.regions.size === 0;
  const areAllAtLeaders = !isAllKeys && new Set(leaders.map(([region]) => region)).size === ids.size;
  const failover = failoverOf(cause, run);
  return {
    blocked,
    ids: [...new Set(group.flatMap((period) => (typeof period.what[1] === 'string' ? period.what[1] : [])))],
    says: mergedSays(cause, group, played),
    chain: cause.chain,
    end: cause.end,
    since: fromMs(cause.sinceMs),
    step: stepBehind(cause, steps),
    stoppedEarlier: cause.who.filter(
      (id) => run.world.process(id).health !== 'up' && run.world.process(id).stoppedAt < from,
    ),
    isRefusal: refused === true,
    regions: ids.size === 0 && !isAllKeys ? null : keyScopeOf(isAllKeys ? null : ids, run),
    remaining: blocked === 'changefeed' ? remainingRegionsOf(group, ids.size, run) : null,
    idleRegions: idleRegionsOf(group, run),
    leaders:
      areAllAtLeaders && failover?.is !== 'no-majority'
        ? sortedIds(leaders.flatMap(([, store]) => store ?? []))
        : [],
    captures: [...new Set(group.flatMap(({ captures }) => [...captures]))].sort(),
    failover,
  };
}

/** Returns the Regions that were still blocked when a wait last resumed, if they are fewer than `count`. */
function remainingRegionsOf(group: readonly WaitPeriod[], count: number, run: Run): RootCause['remaining'] {
  const at = Math.max(...group.map(({ from }) => from));
  const ids = new Set(group.flatMap(({ to, regions }) => (to >= at ? [...regions.keys()] : [])));
  return ids.size === 0 || ids.size === count ? null : { at, regions: namedRegions(ids, run) };
}

/** Returns the unblocked Regions whose leader was at the cause, provided that none of them received a write. */
function idleRegionsOf(group: readonly WaitPeriod[], run: Run): RootCause['idleRegions'] {
  // The recorder sees only one key of a transaction.
  if (!usesRawKeys(run.scenario)) return null;
  const spared = group
    .flatMap(({ exposed }) => [...exposed])
    .filter(([id]) => group.every(({ regions }) => !regions.has(id)));
  if (spared.length === 0 || spared.some(([, isWritten]) => isWritten)) return null;
  const existing = regionsOf(run.world);
  const ids = spared.flatMap(([id]) => (existing.has(id) ? id : []));
  return ids.length === 0 ? null : namedRegions(ids, run);
}

/** If the cause is a stopped process, returns it with all the processes that stopped at the same time and caused a wait or a restart of views. */
function mergedSays(
  { says, sinceMs }: Cause,
  group: readonly WaitPeriod[],
  { recorder, steps }: PlayedRun,
): CauseStatement {
  if (says[0] !== 'cause.down' && says[0] !== 'cause.paused') return says;
  const killed = steps.flatMap(({ command }) =>
    command.do === 'kill' && command.at === fromMs(sinceMs) ? (command.process ?? []) : [],
  );
  const isOfViews = says[0] === 'cause.down' && group[0]?.what[0] === 'waiter.view';
  const culprits = recorder.records.flatMap(({ event }) =>
    isOfViews && event.kind === 'stream.restarting' && killed.includes(event.culprit) ? event.culprit : [],
  );
  const processes = new Set([...group.flatMap(({ cause }) => cause.who), ...culprits]);
  return [says[0], [...processes].sort().join(', ')];
}

/** Returns what the cluster had to wait for to get around a cause, or why it could not. Null if the cause is a step of a recovery. */
function failoverOf(cause: Cause, run: Run): Failover | null {
  if (waitNeedsUserAction(cause)) return { is: whyNoFailover(cause, run) };
  const { scenario, world, watch } = run;
  const { pd, ticdc } = scenario.config;
  const isOfCapture = cause.who.some((id) => world.process(id).kind === 'capture');
  switch (cause.end) {
    case 'election':
      return { is: 'election', timeoutUs: watch.thresholds.electionUs };
    case 'lease':
      return isOfCapture
        ? { is: 'capture-session', timeoutUs: ticdc.sessionTtlUs }
        : { is: 'pd-election', timeoutUs: pd.leaderLeaseUs };
    case 'pd-election':
      return { is: 'pd-election', timeoutUs: pd.leaderLeaseUs };
    case 'timeout':
    case 'lock-ttl':
      return { is: cause.end };
    case 'eviction':
      return { is: 'slow-store' };
    default:
      return null;
  }
}

function whyNoFailover(cause: Cause, { world }: Run): Exclude<Failover, { timeoutUs: number }>['is'] {
  const has = (link: string) => cause.chain.some(([kind]) => kind === link);
  const isRoot = (...kinds: string[]) => rootCausesOf(cause).some(([kind]) => kinds.includes(kind));
  if (isRoot('cause.disaster')) return 'disaster';
  if (isRoot('cause.changefeed-paused', 'cause.changefeed-failed')) return 'changefeed-stopped';
  if (cause.end === 'commit') return 'open-transaction';
  if (cause.end === 'capacity') return 'overload';
  if (has('via.pd-majority')) return 'no-pd-majority';
  if (has('via.majority')) return 'no-majority';
  if (has('via.sink')) return 'downstream';
  if (isRoot('cause.down', 'cause.paused')) {
    const kinds = cause.who.map((id) => world.process(id).kind);
    if (kinds.includes('stream-meta')) return 'single-meta';
    return kinds.includes('stream-compute') ? 'no-compute' : 'manual';
  }
  const isAtLeader =
    ['via.resolved-ts', 'via.region', 'via.lock'].some(has) && !has('via.pd') && !has('via.leader');
  return isAtLeader && cause.fault !== null ? 'leader-kept' : 'manual';
}
