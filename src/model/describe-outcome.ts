import type { Delivery, Effect, Gap, Outcome, ReadClientMetric } from './outcome.ts';
import {
  mostLaggingDelivery,
  isLockWaitGap,
  isDeliveryStuck,
  gapLengthMs,
  DOWNSTREAM_CLUSTER_TARGET_ID,
} from './outcome.ts';
import { isAnyCheckpointProvenWrong } from './proven-wrong.ts';
import { isUpstreamWriteLoss } from './verdict.ts';
import type {
  ReplicationTargetName,
  RegionIdsOrCount,
  OutcomeStatement,
  ReadDifferenceStatement,
} from './words/outcome.ts';

/**
 * Chooses the sentences that describe a run's outcome. They lead with the lengths of outages rather than percentiles, which hardly move
 * because a stuck client thread sends nothing more.
 */

/**
 * Describes a run's outcome: writes, reads, changefeeds and views, then data damaged by the user's actions and what the checks could not
 * judge. Violations are described elsewhere.
 */
export function describeOutcome(outcome: Outcome): OutcomeStatement[] {
  if (outcome.atMs === 0) return [['outcome.nothing-yet']];
  const service = [...describeWriteService(outcome), ...describeReads(outcome)];
  const wasAllAnswered = service.length === 1 && service[0]?.[0] === 'outcome.all-answered';
  const [first, ...rest] = describeDelivery(outcome);
  const statements: OutcomeStatement[] =
    wasAllAnswered && first?.[0] === 'outcome.behind'
      ? [['outcome.behind', first[1], first[2], first[3], true], ...rest]
      : [...service, ...(first === undefined ? [] : [first]), ...rest];
  return [...statements, ...tellCaveats(outcome)];
}

/** Describes the commands that did not take effect, and those that ran from a saved scenario but would be refused if a user gave them now. */
export function describeCommandProblems({ notCarriedOut, discouraged }: Outcome): OutcomeStatement[] {
  return [
    ...discouraged.map(({ says, why }): OutcomeStatement => ['outcome.discouraged', says, why]),
    ...notCarriedOut.map(({ says, why, state, cause }): OutcomeStatement => [
      'outcome.not-carried-out',
      says,
      cause === null || cause.end === 'unknown' ? why : cause.says,
      state === 'waiting',
    ]),
  ];
}

export function describeWriteService(outcome: Outcome): OutcomeStatement[] {
  const { writes, failed, gaps, lost, blockedThreads, failedReads } = outcome.service;
  const { offered, answered, slowestMs } = writes;
  const openOutageStatements = describeOpenOutages(outcome);
  const statements = openOutageStatements.length > 0 ? openOutageStatements : tellClosedGaps(outcome);
  const hasHadGap = statements.length > 0;
  const isDisaster = gaps.some(({ cause }) => cause === 'disaster');

  if (lost > 0) statements.push(['outcome.lost', lost, isDisaster]);
  if (failed > 0 && !isDisaster) statements.push(['outcome.failed', failed, offered]);
  if (blockedThreads > 0) statements.push(['outcome.blocked', blockedThreads]);
  if (failedReads > 0) statements.push(['outcome.reads-failed', failedReads]);
  if (openOutageStatements.length > 0 || failed + lost + blockedThreads > 0) return statements;
  if (answered === 0) return [...statements, offered === 0 ? ['outcome.no-writes'] : waitingOf(outcome)];
  if (hasHadGap) return [...statements, ['outcome.answered-in-the-end', answered]];
  return [['outcome.all-answered', answered, slowestMs ?? 0], ...statements];
}

/** Describes the current and past outages and failed reads of the `reads` workloads; empty if there were none. */
export function describeReadProblems({ reads }: Outcome): OutcomeStatement[] {
  if (reads === undefined) return [];
  const { answered, failed, stuck, longestGap, openGaps } = reads;
  const [open] = openGaps;
  const statements: OutcomeStatement[] = [];
  if (open !== undefined)
    statements.push(['outcome.readers-silent', open.reader, openGaps.length, open.lengthMs]);
  else if (stuck > 0) statements.push(['outcome.reads-stuck', stuck]);
  if (longestGap !== null && longestGap.lengthMs > (open?.lengthMs ?? 0))
    statements.push(['outcome.read-gap', longestGap.reader, longestGap.fromMs, longestGap.lengthMs]);
  if (failed > 0) statements.push(['outcome.reads-failed', failed]);
  if (answered === 0) statements.push(['outcome.reads-answered', 0]);
  return statements;
}

/** Describes the outages and failures of the `reads` workloads, or else how many reads were answered; empty without such a workload. */
export function describeReads(outcome: Outcome): OutcomeStatement[] {
  const readProblems = describeReadProblems(outcome);
  return readProblems.length > 0 || outcome.reads === undefined
    ? readProblems
    : [['outcome.reads-answered', outcome.reads.answered]];
}

export function describeReadDifference({
  figure,
  subject,
  a,
  b,
}: Effect & { readonly figure: ReadClientMetric }): ReadDifferenceStatement {
  return [`effect.${figure}`, subject ?? '', b, a];
}

/** Describes the write outages that are in progress; empty if there are none. */
export function describeOpenOutages(outcome: Outcome): OutcomeStatement[] {
  const { service, atMs } = outcome;
  const openGaps = service.gaps.filter(({ untilMs }) => untilMs === null);
  const withCause = (...causes: Gap['cause'][]) =>
    openGaps.filter((gap) => !isLockWaitGap(gap) && causes.includes(gap.cause));
  const [down] = withCause('disaster', 'switchover');
  if (down !== undefined) return [['outcome.down', gapLengthMs(down, atMs)]];
  const [client] = withCause('client');
  if (client !== undefined) return [['outcome.client-stopped', gapLengthMs(client, atMs)]];
  if (openGaps.every(isLockWaitGap)) return tellLockWait(openGaps, atMs);

  const stoppageGaps = withCause('silence', 'no-majority', 'no-leader', 'refused');
  const allWait = service.threads > 0 && service.waiting + service.blockedThreads >= service.threads;
  if (stoppageGaps.length === 0) return [waitingOf(outcome)];
  const stoppageStatement = tellStopped(stoppageGaps, atMs);
  if (withCause('silence', 'wait').length === 0) return [stoppageStatement];
  return [stoppageStatement, allWait ? ['outcome.all-threads-wait', service.threads] : waitingOf(outcome)];
}

function tellStopped(gaps: readonly Gap[], atMs: number): OutcomeStatement {
  const [first, second] = gaps;
  const clusterWideGap = gaps.find(({ regions }) => regions.length === 0);
  if (clusterWideGap !== undefined && gaps.every(({ zone }) => zone !== null))
    return ['outcome.silent', [], gapLengthMs(clusterWideGap, atMs)];
  const areFew = gaps.length <= 2 && gaps.every(({ cause }) => cause === 'silence');
  if (!areFew || first === undefined)
    return [
      'outcome.gap-open',
      regionsOfOutages(gaps.filter((gap) => gap !== clusterWideGap)),
      longestMs(gaps, atMs),
    ];
  if (second === undefined) return ['outcome.silent', regionsOfOutages([first]), gapLengthMs(first, atMs)];
  return [
    'outcome.silent-twice',
    regionsOfOutages([first]),
    gapLengthMs(first, atMs),
    regionsOfOutages([second]),
    gapLengthMs(second, atMs),
  ];
}

function waitingOf({ service }: Outcome): OutcomeStatement {
  return ['outcome.waiting', service.waiting, service.writes.oldestWaitingMs ?? 0];
}

function tellClosedGaps({ service: { gaps }, atMs }: Outcome): OutcomeStatement[] {
  const failoverGap = gaps.findLast(({ cause }) => cause === 'disaster' || cause === 'switchover');
  if (failoverGap !== undefined) return [['outcome.back', gapLengthMs(failoverGap, atMs)]];
  const outages = gaps.filter((gap) => !isLockWaitGap(gap));
  if (outages.length === 0) return tellLockWait(gaps, atMs);
  // Regions with only a short outage are left out, so that they are not reported with the length of the longest.
  const longest = longestMs(outages, atMs);
  const regions = regionsOfOutages(outages.filter((gap) => 2 * gapLengthMs(gap, atMs) >= longest));
  const longerGaps = gaps.filter((gap) => gapLengthMs(gap, atMs) > longest);
  return [['outcome.gap-over', regions, longest], ...tellLockWait(longerGaps, atMs)];
}

/** Describes the longest of the given write outages, if it is a wait for a row lock. */
function tellLockWait(gaps: readonly Gap[], atMs: number): OutcomeStatement[] {
  const [gap] = gaps.toSorted((a, b) => gapLengthMs(b, atMs) - gapLengthMs(a, atMs));
  return gap?.lockedKey === undefined
    ? []
    : [['outcome.locked', gap.lockedKey, gapLengthMs(gap, atMs), gap.untilMs !== null]];
}

/** Returns the Regions that the write outages affect, or only their real number for a sampled import. Empty if any outage affects all keys. */
export function regionsOfOutages(gaps: readonly Gap[]): RegionIdsOrCount {
  if (gaps.some(({ regions }) => regions.length === 0)) return [];
  const weights = new Map(
    gaps.flatMap(({ regions, standsFor }) => regions.map((id, i) => [id, standsFor?.[i] ?? 1] as const)),
  );
  const realRegionCount = [...weights.values()].reduce((sum, weight) => sum + weight, 0);
  return realRegionCount === weights.size ? [...weights.keys()].sort((a, b) => a - b) : realRegionCount;
}

function longestMs(gaps: readonly Gap[], atMs: number): number {
  return Math.max(...gaps.map((gap) => gapLengthMs(gap, atMs)));
}

/** Describes the changefeeds, then the views. If several are stuck, only the worst is described in full. */
export function describeDelivery(outcome: Outcome): OutcomeStatement[] {
  const { delivery, atRest } = outcome;
  const changefeeds = delivery.filter(({ kind }) => kind === 'changefeed');
  const views = delivery.filter(({ kind }) => kind === 'view');
  const stuck = changefeeds.filter(isDeliveryStuck);
  const worstDelivery =
    stuck.find(({ state }) => state === 'failed') ?? mostLaggingDelivery(stuck, 'changefeed');
  const nameOf = (each: Delivery): ReplicationTargetName =>
    each.target === DOWNSTREAM_CLUSTER_TARGET_ID && changefeeds.length === 1
      ? ['name.second-cluster']
      : ['name.changefeed', each.id];

  const statements = changefeeds.flatMap((each): OutcomeStatement[] =>
    each.wrong > 0 ? [['outcome.wrong', nameOf(each), each.wrong]] : [],
  );
  if (worstDelivery !== null)
    statements.push(...describeStuckChangefeed(worstDelivery, nameOf(worstDelivery)));
  if (stuck.length > 1) statements.push(['outcome.more-stuck', stuck.length - 1]);
  const overtakenStatements = changefeeds.flatMap((each): OutcomeStatement[] =>
    each.overtaken === undefined ? [] : [['outcome.overtaken', nameOf(each), each.overtaken]],
  );
  if (views.length > 0)
    return [...statements, ...overtakenStatements, ...tellViews(views, stuck.length === 0)];

  const last = mostLaggingDelivery(changefeeds, 'changefeed');
  if (statements.length > 0 || last === null) return [...statements, ...overtakenStatements];
  if (last.starting) return [['outcome.starting', nameOf(last)]];
  const hasAll =
    atRest &&
    changefeeds.every(({ lacking }) => (lacking ?? 0) === 0) &&
    !isAnyCheckpointProvenWrong(outcome);
  return [
    hasAll ? ['outcome.has-all', nameOf(last)] : ['outcome.follows', nameOf(last), last.lagMs ?? 0],
    ...overtakenStatements,
  ];
}

/** Describes a changefeed that is not keeping up: its state, since when, and why. */
function describeStuckChangefeed(
  { id, state, lagMs, lacking, sinceMs, why, restarts }: Delivery,
  name: ReplicationTargetName = ['name.changefeed', id],
): OutcomeStatement[] {
  const lagStatement: OutcomeStatement = ['outcome.behind', name, lagMs ?? 0, lacking ?? 0, false];
  if (sinceMs === null || why === null) return [lagStatement];
  if (state === 'stopped') return [['outcome.stopped', id, sinceMs, lagMs ?? 0]];
  if (state === 'failed') return [['outcome.has-failed', id, sinceMs, why]];
  return [lagStatement, ['outcome.in-error', id, sinceMs, restarts, why]];
}

function tellViews(views: readonly Delivery[], changefeedsFollow: boolean): OutcomeStatement[] {
  const maxViewLagMs = (deliveries: readonly Delivery[]) =>
    mostLaggingDelivery(deliveries, 'view')?.lagMs ?? 0;
  const stoppedViews = views.filter(({ state }) => state === 'stopped' || state === 'failed');
  const laggingViews = views.filter(({ state }) => state === 'behind');
  const stopReason = stoppedViews[0]?.why ?? null;
  const statements: OutcomeStatement[] = [];
  if (stopReason !== null) statements.push(['outcome.views-stopped', stoppedViews.length, stopReason]);
  if (laggingViews.length > 0)
    statements.push([
      'outcome.views-old',
      laggingViews.length,
      maxViewLagMs(laggingViews),
      changefeedsFollow,
    ]);
  const readableViews = views.filter(({ starting, lagMs }) => !starting && lagMs !== null);
  if (statements.length > 0 || readableViews.length === 0) return statements;
  return [['outcome.views-follow', readableViews.length, maxViewLagMs(readableViews)]];
}

/**
 * Describes at most two warnings: the first damage to data (other than lost upstream writes), and the first thing that the checks could not
 * judge (other than unfinished work).
 */
function tellCaveats({ damage, notJudged }: Outcome): OutcomeStatement[] {
  const damageStatement = damage.find((says) => !isUpstreamWriteLoss(says));
  const unjudgedCaveat = notJudged.find(({ says }) => says[0] !== 'unjudged.unfinished');
  const statements: OutcomeStatement[] = [];
  if (damageStatement !== undefined) statements.push(['outcome.damage', damageStatement]);
  if (unjudgedCaveat !== undefined) statements.push(['outcome.not-judged', unjudgedCaveat.says]);
  return statements;
}
