import { haveSameRoot, describeWait, currentWaitsOf } from '../model/cause.ts';
import type { WaiterWithCause } from '../model/cause.ts';
import type { Delivery, Effect, Gap, Outcome } from '../model/outcome.ts';
import {
  isLockWaitGap,
  isConclusiveAfterOnePair,
  isDeliveryStuck,
  gapLengthMs,
  RUN_PAIRS_TO_CONFIRM,
} from '../model/outcome.ts';
import { describeReadDifference, regionsOfOutages } from '../model/describe-outcome.ts';
import { isDisasterDataLoss } from '../model/verdict.ts';
import { countWithNoun, formatCount, formatRoundedMs } from '../model/words/amounts.ts';
import type { WaitStatement } from '../model/words/causes.ts';
import { english } from '../model/words/index.ts';
import { formatRegions } from '../model/words/outcome.ts';
import { formatStatement, formatCauseChain } from '../model/words/statement.ts';
import { formatTable } from './table.ts';

/** Formats a run's outcome, and the differences between two runs, as text. Whether a run is ok is decided by the engine, not here. */

const GAPS_SHOWN = 4;
const FOLLOWERS_NAMED = 2;

/** Formats the end of the output of `run`: safety, service, reads, delivery, what is still waiting, and the result in one line. */
export function outcomeText(outcome: Outcome): string {
  const { safety, delivery } = outcome;
  const verdictText = safety.violated.length > 0 ? `${safety.violated.length} violated` : 'all passed';
  const withTitle = (title: string, lines: readonly string[]) =>
    lines.map((line, i) => [i === 0 ? title : '', line]);
  const rows = [
    [
      'safety',
      safety.judged === 0
        ? 'no checks applied to this run'
        : `${countWithNoun(safety.judged, 'check')} applied to this run, ${verdictText}`,
    ],
    ...withTitle('service', serviceLines(outcome)),
    ...withTitle('reads', readsLines(outcome)),
    ...withTitle('delivery', delivery.map(deliveryLine)),
    ...withTitle('waiting', waitLines(outcome)),
  ];
  return `${formatTable(rows)}\n${resultLine(outcome)}`;
}

/**
 * Formats what is still waiting at the end of a run, each with its chain of causes. Several views or read clients with the same root cause
 * are listed once.
 */
function waitLines(outcome: Outcome): string[] {
  const waiters = currentWaitsOf(outcome);
  const isAlike = (a: WaiterWithCause, b: WaiterWithCause) =>
    a.what[0] === b.what[0] && haveSameRoot(a.cause, b.cause);
  return waiters
    .filter(
      (wait) => wait.what[0] === 'waiter.writes' || waiters.find((other) => isAlike(wait, other)) === wait,
    )
    .flatMap((wait) => {
      const { chain, says, sinceMs, endsAtMs } = wait.cause;
      const root: WaitStatement = [
        'wait.since',
        says,
        sinceMs,
        endsAtMs === null ? null : Math.max(0, endsAtMs - outcome.atMs),
      ];
      return [
        formatStatement(describeWait(wait), english),
        `  ← ${formatCauseChain([...chain, root], english)}`,
      ];
    });
}

function serviceLines({ service, atMs }: Outcome): string[] {
  const { slow, failed, waiting, withoutServiceMs, gaps } = service;
  const { offered, answered, oldestWaitingMs } = service.writes;
  const oldest = oldestWaitingMs === null ? '' : ` (the oldest ${formatRoundedMs(oldestWaitingMs)})`;
  const counts = `${countWithNoun(offered, 'write')}: ${formatCount(answered)} acknowledged, ${formatCount(failed)} failed, ${formatCount(waiting)} still waiting${oldest}`;
  const countPhrase = (count: number, noun: string, predicate: string) =>
    count === 0 ? [] : [`${countWithNoun(count, noun)} ${count === 1 ? 'was' : 'were'} ${predicate}`];
  const restarts = service.offered - offered;
  const slowness = [
    ...countPhrase(restarts, 'attempt', 'aborted and retried'),
    ...countPhrase(slow, restarts === 0 ? 'write' : 'attempt', 'slow but successful'),
  ];
  if (gaps.length === 0) return [counts, ...slowness];
  const isOpen = (gap: Gap) => (gap.untilMs === null ? 1 : 0);
  const shownGaps = gaps
    .toSorted((a, b) => isOpen(b) - isOpen(a) || gapLengthMs(b, atMs) - gapLengthMs(a, atMs))
    .slice(0, GAPS_SHOWN)
    .sort((a, b) => a.fromMs - b.fromMs);
  const [zone = null, otherZone] = new Set(shownGaps.map((gap) => gap.zone));
  const from = (each: Gap['zone']) => (each === null ? '' : ` from ${each}`);
  const gapLines = shownGaps.map((gap) => gapText(gap, otherZone === undefined ? '' : from(gap.zone)));
  if (gaps.length > shownGaps.length) gapLines.push(`and ${gaps.length - shownGaps.length} shorter`);
  const zoneSuffix = otherZone === undefined && zone !== null ? `,${from(zone)}` : '';
  return [
    counts,
    `${lackIn(gaps)} for ${formatRoundedMs(withoutServiceMs)} of ${formatRoundedMs(atMs)}${zoneSuffix}: ${gapLines.join(', ')}`,
    ...slowness,
  ];
}

function lackIn(gaps: readonly Gap[]): string {
  if (gaps.every(isLockWaitGap)) return 'lock waits';
  return gaps.some(isLockWaitGap) ? 'writes unavailable, or waiting for locks,' : 'writes unavailable';
}

function readsLines({ reads }: Outcome): string[] {
  if (reads === undefined) return [];
  const { answered, failed, waiting, longestGap, openGaps } = reads;
  const counts = `${countWithNoun(answered + failed + waiting, 'read')}: ${formatCount(answered)} completed, ${formatCount(failed)} failed, ${formatCount(waiting)} still waiting`;
  if (longestGap === null) return [counts];
  const gapLines = openGaps
    .slice(0, GAPS_SHOWN)
    .map((gap) => `reader ${gap.reader} since ${moment(gap.fromMs)}`);
  if (openGaps.length > gapLines.length) gapLines.push(`and ${openGaps.length - gapLines.length} more`);
  if (longestGap.lengthMs > (openGaps[0]?.lengthMs ?? 0))
    gapLines.unshift(
      `reader ${longestGap.reader} at ${moment(longestGap.fromMs)} for ${formatRoundedMs(longestGap.lengthMs)}`,
    );
  return [counts, `no response for up to ${formatRoundedMs(longestGap.lengthMs)}: ${gapLines.join(', ')}`];
}

/** Describes reads that went unanswered, which the result line mentions unless a check was violated. Null if there are none. */
function silenceOf({ reads }: Outcome): string | null {
  if (reads === undefined) return null;
  const { answered, longestGap: gap, openGaps } = reads;
  if (gap === null) return answered === 0 ? 'no read has completed' : null;
  const isOpen = openGaps[0]?.lengthMs === gap.lengthMs;
  return `reader “${gap.reader}” ${isOpen ? 'has had' : 'had'} no response for ${formatRoundedMs(gap.lengthMs)}`;
}

function gapText(gap: Gap, whose: string): string {
  const { fromMs, untilMs, cause } = gap;
  const periodText =
    untilMs === null
      ? `since ${moment(fromMs)}`
      : `at ${moment(fromMs)} for ${formatRoundedMs(untilMs - fromMs)}`;
  return `${cause === 'client' ? 'a stopped client' : keysOf(gap)}${whose} ${periodText}`;
}

function keysOf(gap: Gap): string {
  if (gap.lockedKey !== undefined) return `row ${gap.lockedKey}`;
  return gap.regions.length === 0 ? 'all keys' : formatRegions(regionsOfOutages([gap]));
}

/**
 * Describes the oldest outage that is still going on when the run ends. Null if there is none, or if the service counts as stalled, which
 * the result line already reports. An outage shorter than an election timeout does not change the run's result.
 */
function outageOf({ service, atMs }: Outcome): string | null {
  const gap = service.gaps.find(({ untilMs }) => untilMs === null);
  if (gap === undefined || service.stalled) return null;
  const length = formatRoundedMs(gapLengthMs(gap, atMs));
  return isLockWaitGap(gap)
    ? `the run ends while a write has waited ${length} for ${keysOf(gap)}`
    : `the run ends in an outage: ${keysOf(gap)} unavailable for the last ${length}`;
}

function lossParts({ wrong, wrongTables, lost }: Delivery): string[] {
  return [
    ...(wrong > 0 ? [`${countWithNoun(wrong, 'key')} incorrect`] : []),
    ...(wrongTables === undefined ? [] : [`${wrongTables.join(' and ')} different from upstream`]),
    ...(lost > 0 ? [`${formatCount(lost)} lost`] : []),
  ];
}

function deliveryLine(each: Delivery): string {
  const { id, kind, state, lagMs, starting, lacking, overtaken, sinceMs, restarts, why } = each;
  const hasError = sinceMs !== null && state === 'behind';
  const since = sinceMs === null ? '' : ` since ${moment(sinceMs)}`;
  const lack = lacking === 0 ? 'nothing missing' : `missing changes to ${countWithNoun(lacking ?? 0, 'key')}`;
  const parts = [
    `${kind === 'view' ? 'view ' : ''}${id} ${starting && state === 'following' ? 'starting' : state}${hasError ? '' : since}`,
    ...(lagMs === null ? [] : [`${formatRoundedMs(lagMs)} ${kind === 'view' ? 'old' : 'behind'}`]),
    // Do not print "lacks nothing" for a stuck changefeed or view. Only missing keys are counted, and it may be missing a schema change or
    // a watermark.
    ...(lacking === null || (lacking === 0 && isDeliveryStuck(each)) ? [] : [lack]),
    ...(overtaken === undefined
      ? []
      : [`${countWithNoun(overtaken, 'key')} behind the checkpoint after a scan`]),
    ...lossParts(each),
    ...(hasError ? [`retrying after an error${since}`] : []),
    ...(restarts > 0 ? [countWithNoun(restarts, 'restart')] : []),
  ];
  return `${parts.join(', ')}${why === null ? '' : `: ${formatStatement(why, english)}`}`;
}

export function resultLine(outcome: Outcome): string {
  const { result, safety, notJudged } = outcome;
  const silence = [outageOf(outcome), silenceOf(outcome)].filter((each) => each !== null).join(', and ');
  const withSilence = (line: string, joint: string) => (silence === '' ? line : `${line}${joint}${silence}`);
  switch (result) {
    case 'broken':
      return `NOT ok: ${safety.violated.join(', ')} violated`;
    case 'degraded':
      return withSilence(
        `degraded: no invariant was violated, but ${problemsOf(outcome).join(', and ')}`,
        ', and ',
      );
    case 'unjudged':
      return withSilence(
        `not checked: ${notJudged.map(({ says }) => formatStatement(says, english)).join('; ')}`,
        '; ',
      );
    case 'ok':
      return withSilence(
        `ok: ${[`${countWithNoun(safety.judged, 'check')} passed`, ...wellOf(outcome)].join(', ')}`,
        ', but ',
      );
  }
}

function problemsOf({ service, reads, delivery, damage, lost, atMs }: Outcome): string[] {
  const { failed, waiting, stalled, blockedThreads, gaps } = service;
  const failedReads = service.failedReads + (reads?.failed ?? 0);
  const { stuck: stuckReads, stopped: stoppedReaders } = reads ?? { stuck: 0, stopped: 0 };
  const openGaps = gaps.filter(({ untilMs }) => untilMs === null);
  const isWaiting = openGaps.some(({ cause }) => cause === 'silence' || cause === 'wait');
  const longestMs = Math.max(0, ...openGaps.map((gap) => gapLengthMs(gap, atMs)));
  const stall = isWaiting
    ? `${countWithNoun(waiting, 'write')} ${waiting === 1 ? 'is' : 'are'} still waiting`
    : `writes have been unavailable for ${formatRoundedMs(longestMs)}`;
  const views = delivery.filter((each) => each.kind === 'view' && isDeliveryStuck(each));
  const loss = lost > 0 ? 'lost' : 'damaged';
  const lossWords = damage.some(isDisasterDataLoss) ? 'lost in the disaster' : loss;
  const problems = [
    stalled && stall,
    failed > 0 && `${countWithNoun(failed, 'write')} failed`,
    failedReads > 0 && `${countWithNoun(failedReads, 'read')} failed`,
    stuckReads > 0 && `${countWithNoun(stuckReads, 'read')} ${stuckReads === 1 ? 'is' : 'are'} still waiting`,
    stoppedReaders > 0 &&
      `${countWithNoun(stoppedReaders, 'reader')} ${stoppedReaders === 1 ? 'has' : 'have'} stopped`,
    blockedThreads > 0 &&
      `${countWithNoun(blockedThreads, 'thread')} ${blockedThreads === 1 ? 'is' : 'are'} stuck`,
    ...delivery.filter((each) => each.kind === 'changefeed' && isDeliveryStuck(each)).map(stuckText),
    views.length > 0 &&
      `${countWithNoun(views.length, 'view')} ${views.length === 1 ? 'is' : 'are'} not keeping up`,
    ...delivery.map(
      ({ id, wrong }) => wrong > 0 && `the downstream of ${id} has ${countWithNoun(wrong, 'incorrect key')}`,
    ),
    damage.length > 0 && `data was ${lossWords} (see above)`,
  ];
  return problems.filter((problem) => problem !== false);
}

function stuckText({ id, state, lagMs, sinceMs }: Delivery): string {
  if (state === 'behind')
    return `${id} is ${formatRoundedMs(lagMs ?? 0)} behind${sinceMs === null ? '' : ' and retrying after an error'}`;
  return `${id} ${state === 'failed' ? 'has failed' : 'is stopped'}`;
}

function writesText({ offered, answered, waiting, gaps }: Outcome['service']): string {
  if (offered === 0) return 'no writes were issued';
  if (answered === 0) return 'no write has been acknowledged yet';
  if (waiting > 0 && gaps.some(({ untilMs }) => untilMs === null))
    return `${countWithNoun(waiting, 'write')} ${waiting === 1 ? 'is' : 'are'} still waiting`;
  return waiting === 0
    ? 'every write was acknowledged'
    : `every write was acknowledged except ${formatCount(waiting)} still in flight`;
}

function wellOf({ service, delivery }: Outcome): string[] {
  const followingFeeds = delivery.filter(({ state }) => state === 'following');
  const startingFeeds = followingFeeds.filter((each) => each.starting);
  const listDeliveries = (deliveries: readonly Delivery[], one: string, many: string): string[] => {
    if (deliveries.length === 0) return [];
    const names =
      deliveries.length > FOLLOWERS_NAMED ? namesOfKinds(deliveries) : deliveries.map(({ id }) => id);
    return [`${names.join(' and ')} ${deliveries.length === 1 ? one : many}`];
  };
  return [
    writesText(service),
    ...listDeliveries(
      followingFeeds.filter((each) => !each.starting),
      'is keeping up',
      'are keeping up',
    ),
    ...listDeliveries(startingFeeds, 'is starting', 'are starting'),
  ];
}

function namesOfKinds(some: readonly Delivery[]): string[] {
  return (['changefeed', 'view'] as const).flatMap((kind) => {
    const { length } = some.filter((each) => each.kind === kind);
    return length === 0 ? [] : [countWithNoun(length, kind)];
  });
}

/**
 * Formats the verdict of `compare`: lines for what is better in b, then for what is worse. If more writes failed in b, the worse comes
 * first and b is not called better.
 */
export function comparisonVerdictText(
  effects: readonly Effect[],
  a: Outcome,
  b: Outcome,
  isTooSoon: boolean,
): string {
  const failsMore = effects.some((each) => each.figure === 'failedWrites' && each.b > each.a);
  const lines = (failsMore ? ['worse', 'ahead on other metrics'] : ['better', 'worse']).flatMap((direction) =>
    [false, true].flatMap((certain) => {
      const matchingEffects = effects.filter(
        (each) => each.b > each.a === (direction === 'worse') && isConclusiveAfterOnePair(each) === certain,
      );
      const pairs = certain ? '' : ` in ${RUN_PAIRS_TO_CONFIRM} of ${RUN_PAIRS_TO_CONFIRM} pairs of runs`;
      return matchingEffects.length === 0
        ? []
        : [`b is ${direction}${pairs}: ${matchingEffects.map(effectText).join('; ')}`];
    }),
  );
  if (lines.length > 0) return lines.join('\n');
  if (isTooSoon) return 'too soon to tell: the runs end before the change can show; raise --until';
  const noDifferenceText = `no difference beyond noise in ${comparedIn(a)}`;
  if (a.result !== b.result) return `${noDifferenceText}, but a is ${a.result} and b is ${b.result}`;
  return `${noDifferenceText}${a.result === 'ok' ? '' : `: both are ${a.result}`}`;
}

function comparedIn({ delivery, reads }: Outcome): string {
  const hasKind = (wanted: Delivery['kind']) => delivery.some(({ kind }) => kind === wanted);
  return (
    [
      'availability',
      'write latency',
      ...(reads === undefined ? [] : ['reads']),
      ...(hasKind('changefeed') ? ['lag'] : []),
      ...(hasKind('view') ? ['view age', 'restarted views'] : []),
    ].join(', ') + ' or cross-AZ traffic'
  );
}

function effectText({ figure, subject, a, b, isUsual }: Effect): string {
  switch (figure) {
    case 'withoutService':
      return `writes unavailable for ${formatRoundedMs(b)} instead of ${formatRoundedMs(a)}`;
    case 'failedWrites':
      return `${countWithNoun(b, 'write')} failed instead of ${formatCount(a)}`;
    case 'latency':
      return `writes ${isUsual === true ? 'that do not stall ' : ''}take ${formatRoundedMs(b)} on average instead of ${formatRoundedMs(a)}`;
    case 'lag':
      return `${subject} up to ${formatRoundedMs(b)} behind instead of ${formatRoundedMs(a)}`;
    case 'crossZoneBytes':
      return `${formatCount(Math.round(b))} bytes across zones per write instead of ${formatCount(Math.round(a))}`;
    case 'viewsRestarted':
      return `${countWithNoun(b, 'view')} of ${subject} restarted instead of ${formatCount(a)}`;
    case 'lost':
      return `${countWithNoun(b, 'acknowledged change')} lost instead of ${formatCount(a)}`;
    case 'violation':
      return `${countWithNoun(b, 'violation')} of ${subject} instead of ${formatCount(a)}`;
    default:
      return formatStatement(describeReadDifference({ figure, subject, a, b }), english);
  }
}

function moment(ms: number): string {
  return `${(ms / 1_000).toFixed(3)} s`;
}
