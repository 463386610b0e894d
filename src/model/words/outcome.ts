import type { ActionStatement } from '../actions/index.ts';
import type { RegionId } from '../ids.ts';
import { RAW_IDS } from '../names.ts';
import type { ReadClientMetric } from '../outcome.ts';
import { countWithNoun, formatCount, kilobytes, formatRoundedMs, spellCount } from './amounts.ts';
import type { CauseStatement } from './causes.ts';
import type { CaveatStatement } from './caveats.ts';
import type { ChangefeedStateReason } from './servers.ts';
import type { CancelStatement } from './operators.ts';
import type { RefusalStatement } from './refusals.ts';
import type { StatementOf, TranslationsFor } from './statement.ts';
import type { ViewHoldReason } from './streaming.ts';

type ReasonSentences = {
  'delivery.gave-up': [why: ChangefeedStateReason, error: ChangefeedStateReason];
  'delivery.source-removed': [changefeed: string];
  'delivery.source-unreadable': [changefeed: string];
};

/** Why a changefeed or a view is not keeping up. */
export type DeliveryReason = StatementOf<ReasonSentences> | ChangefeedStateReason | ViewHoldReason;

type NameSentences = {
  'name.second-cluster': [];
  'name.changefeed': [id: string];
};
export type ReplicationTargetName = StatementOf<NameSentences>;

/**
 * Phrases that compare a read client's metric between two runs. `figure` is the value in the run that the sentence is about, and `other`
 * the value in the other run.
 */
type ReaderSentences = {
  [Figure in ReadClientMetric as `effect.${Figure}`]: [reader: string, figure: number, other: number];
};
export type ReadDifferenceStatement = StatementOf<ReaderSentences>;

/** The Regions that a sentence names: their ids, or for a sampled cluster only the number of real Regions that they represent. */
export type RegionIdsOrCount = readonly RegionId[] | number;

/** Whole sentences about a run's outcome; `describe-outcome.ts` chooses them. Times are in ms, and an empty list of Regions means all keys. */
type SummarySentences = {
  'outcome.nothing-yet': [];
  'outcome.no-writes': [];
  'outcome.all-answered': [count: number, slowestMs: number];
  'outcome.answered-in-the-end': [count: number];
  'outcome.failed': [failed: number, offered: number];
  'outcome.silent': [regions: RegionIdsOrCount, ms: number];
  'outcome.silent-twice': [first: RegionIdsOrCount, ms: number, second: RegionIdsOrCount, otherMs: number];
  'outcome.gap-open': [regions: RegionIdsOrCount, ms: number];
  'outcome.gap-over': [regions: RegionIdsOrCount, ms: number];
  'outcome.locked': [key: string, ms: number, isOver: boolean];
  'outcome.client-stopped': [ms: number];
  'outcome.down': [ms: number];
  'outcome.back': [ms: number];
  'outcome.waiting': [count: number, oldestMs: number];
  'outcome.all-threads-wait': [threads: number];
  'outcome.blocked': [threads: number];
  'outcome.reads-failed': [count: number];
  'outcome.reads-stuck': [count: number];
  'outcome.reads-answered': [count: number];
  'outcome.readers-silent': [first: string, readers: number, longestMs: number];
  'outcome.read-gap': [reader: string, fromMs: number, ms: number];
  'outcome.lost': [count: number, isTransactions: boolean];
  'outcome.starting': [name: ReplicationTargetName];
  'outcome.follows': [name: ReplicationTargetName, lagMs: number];
  'outcome.has-all': [name: ReplicationTargetName];
  'outcome.behind': [name: ReplicationTargetName, lagMs: number, lacking: number, isOnlyProblem: boolean];
  'outcome.in-error': [id: string, sinceMs: number, restarts: number, why: DeliveryReason | CauseStatement];
  'outcome.stopped': [id: string, sinceMs: number, lagMs: number];
  'outcome.has-failed': [id: string, sinceMs: number, why: DeliveryReason | CauseStatement];
  'outcome.more-stuck': [count: number];
  'outcome.wrong': [name: ReplicationTargetName, keys: number];
  'outcome.overtaken': [name: ReplicationTargetName, keys: number];
  'outcome.views-follow': [count: number, oldestMs: number];
  'outcome.views-old': [count: number, oldestMs: number, changefeedsFollow: boolean];
  'outcome.views-stopped': [count: number, why: DeliveryReason | CauseStatement];
  'outcome.damage': [says: CaveatStatement];
  'outcome.not-judged': [says: CaveatStatement];
  'outcome.not-carried-out': [
    says: ActionStatement,
    why: CancelStatement | CauseStatement | RefusalStatement,
    isWaiting: boolean,
  ];
  'outcome.discouraged': [says: ActionStatement, why: RefusalStatement];
};
export type OutcomeStatement = StatementOf<SummarySentences>;
export type OutcomeSentences = ReasonSentences & NameSentences & ReaderSentences & SummarySentences;

const REGIONS_NAMED_MAX = 4;

const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);
const countedNoun = (count: number, noun: string) =>
  `${capitalize(spellCount(count))} ${noun}${count === 1 ? '' : 's'}`;
const verbForCount = (count: number, one: string, many: string) => (count === 1 ? one : many);

export function countOfRegions(regions: RegionIdsOrCount): number {
  return typeof regions === 'number' ? regions : regions.length;
}

/** Formats Regions for a sentence: `Region 2`, `Regions 1 and 4`, `12 Regions`. */
export function formatRegions(regions: RegionIdsOrCount, names = RAW_IDS): string {
  if (typeof regions === 'number' || regions.length > REGIONS_NAMED_MAX)
    return countWithNoun(countOfRegions(regions), 'Region');
  if (regions.length === 1) return regions.map(names.region).join();
  return `Regions ${regions.slice(0, -1).join(', ')} and ${regions.at(-1)}`;
}

export const outcomeWords: TranslationsFor<OutcomeSentences> = {
  'delivery.gave-up': (why, error) => `${why}; the last error: ${error}`,
  'delivery.source-removed': (changefeed) => `changefeed ${changefeed} was removed`,
  'delivery.source-unreadable': (changefeed) => (n) =>
    `changefeed ${changefeed} was updated to a sink that the views ${n.tense.cannot} read`,
  'name.second-cluster': 'the downstream cluster',
  'name.changefeed': (id) => `changefeed ${id}`,
  'effect.readGap': (reader, ms, otherMs) =>
    ms === 0
      ? `reader “${reader}” avoided ${formatRoundedMs(otherMs)} without a response`
      : `reader “${reader}” got no response for ${formatRoundedMs(ms)}${otherMs === 0 ? '' : ` instead of ${formatRoundedMs(otherMs)}`}`,
  'effect.failedReads': (reader, count, other) =>
    `${countWithNoun(count, 'read')} by “${reader}” failed instead of ${formatCount(other)}`,
  'effect.missedReads': (reader, count, other) =>
    `reader “${reader}” got ${formatCount(count + other)} ${count > other ? 'fewer' : 'more'} responses`,
  'effect.readLatency': (reader, ms, otherMs) =>
    `reads by “${reader}” take ${formatRoundedMs(ms)} on average instead of ${formatRoundedMs(otherMs)}`,
  'effect.readBytes': (reader, bytes, other) =>
    `a read by “${reader}” sends ${kilobytes(bytes)} across zones instead of ${kilobytes(other)}`,

  'outcome.nothing-yet': 'Nothing has run yet.',
  'outcome.no-writes': 'No writes were issued.',
  'outcome.all-answered': (count, slowestMs) =>
    count === 1
      ? `${allWrites(count)} acknowledged in ${formatRoundedMs(slowestMs)}.`
      : `${allWrites(count)} acknowledged, the ${count === 2 ? 'slower' : 'slowest'} in ${formatRoundedMs(slowestMs)}.`,
  'outcome.answered-in-the-end': (count) => `${allWrites(count)} eventually acknowledged.`,
  'outcome.failed': (failed, offered) =>
    `${formatCount(failed)} of ${countWithNoun(offered, 'write')} failed or timed out.`,
  'outcome.silent': (regions, ms) =>
    `No write ${countOfRegions(regions) === 0 ? '' : `to ${formatRegions(regions)} `}has been acknowledged for ${formatRoundedMs(ms)}.`,
  'outcome.silent-twice': (first, ms, second, otherMs) =>
    `No write to ${formatRegions(first)} has been acknowledged for ${formatRoundedMs(ms)}, and none to ${formatRegions(second)} for ${formatRoundedMs(otherMs)}.`,
  'outcome.gap-open': (regions, ms) =>
    countOfRegions(regions) === 0
      ? `Writes have been unavailable for ${formatRoundedMs(ms)}.`
      : `${formatRegions(regions)} ${verbForCount(countOfRegions(regions), 'has been unavailable for', 'have been unavailable for up to')} ${formatRoundedMs(ms)}.`,
  'outcome.gap-over': (regions, ms) =>
    countOfRegions(regions) === 0
      ? `Writes were unavailable for up to ${formatRoundedMs(ms)}.`
      : `${formatRegions(regions)} ${verbForCount(countOfRegions(regions), 'was', 'were')} unavailable for up to ${formatRoundedMs(ms)}.`,
  'outcome.locked': (key, ms, isOver) => (n) =>
    `A write ${isOver ? 'waited' : 'has waited'} ${formatRoundedMs(ms)} for the lock on ${n.key(key)}.`,
  'outcome.client-stopped': (ms) =>
    `A client has been stopped for ${formatRoundedMs(ms)} and is not sending requests.`,
  'outcome.down': (ms) => `Writes have been unavailable for ${formatRoundedMs(ms)}.`,
  'outcome.back': (ms) => `Service was restored after ${formatRoundedMs(ms)}.`,
  'outcome.waiting': (count, oldestMs) =>
    count === 1
      ? `One write has been waiting for ${formatRoundedMs(oldestMs)}.`
      : `${countedNoun(count, 'write')} are waiting, the oldest for ${formatRoundedMs(oldestMs)}.`,
  'outcome.all-threads-wait': (threads) =>
    threads === 1 ? 'The only thread is waiting.' : `All ${spellCount(threads)} threads are waiting.`,
  'outcome.blocked': (threads) =>
    `${countedNoun(threads, 'thread')} ${verbForCount(threads, 'is', 'are')} stuck in a read or while ending a transaction.`,
  'outcome.reads-failed': (count) => `${countedNoun(count, 'read')} failed.`,
  'outcome.reads-stuck': (count) =>
    `${countedNoun(count, 'read')} ${verbForCount(count, 'is', 'are')} getting no response.`,
  'outcome.reads-answered': (count) =>
    count === 0 ? 'No reads completed.' : `${countedNoun(count, 'read')} completed.`,
  'outcome.readers-silent': (first, readers, ms) =>
    `${readers === 1 ? `Reader “${first}” has had no response for` : `${countedNoun(readers, 'reader')} have had no response for up to`} ${formatRoundedMs(ms)}.`,
  'outcome.read-gap': (reader, fromMs, ms) =>
    `Reader “${reader}” got no response for ${formatRoundedMs(ms)}, starting at ${formatRoundedMs(fromMs)}.`,
  'outcome.lost': (count, isTransactions) =>
    `${countWithNoun(count, `acknowledged ${isTransactions ? 'transaction' : 'write'}`)} ${verbForCount(count, 'was', 'were')} lost.`,

  'outcome.starting': (name) => `${capitalize(name)} has not received any changes yet.`,
  'outcome.follows': (name, lagMs) => `${capitalize(name)} is ${formatRoundedMs(lagMs)} behind.`,
  'outcome.has-all': (name) => `${capitalize(name)} is fully caught up.`,
  'outcome.behind': (name, lagMs, lacking, isOnlyProblem) =>
    `${isOnlyProblem ? `Every write was acknowledged, but ${name}` : capitalize(name)} is ${formatRoundedMs(lagMs)} behind${lacking > 0 ? ` and is missing changes to ${countWithNoun(lacking, 'key')}` : ''}.`,
  'outcome.in-error': (id, sinceMs, restarts, why) =>
    `Changefeed ${id} has been retrying after an error since ${formatRoundedMs(sinceMs)}${restarts > 0 ? `, with ${countWithNoun(restarts, 'restart')}` : ''}: ${why}.`,
  'outcome.stopped': (id, sinceMs, lagMs) =>
    `Changefeed ${id} has been paused since ${formatRoundedMs(sinceMs)}, and is ${formatRoundedMs(lagMs)} behind.`,
  'outcome.has-failed': (id, sinceMs, why) =>
    `Changefeed ${id} failed at ${formatRoundedMs(sinceMs)}: ${why}.`,
  'outcome.more-stuck': (count) =>
    `${countedNoun(count, 'other changefeed')} ${verbForCount(count, 'is', 'are')} also not keeping up.`,
  'outcome.wrong': (name, keys) =>
    `${countedNoun(keys, 'key')} that ${name} should have by now ${verbForCount(keys, 'is', 'are')} incorrect.`,
  'outcome.overtaken': (name, keys) =>
    `${capitalize(name)} has ${countWithNoun(keys, 'key')} behind its checkpoint: a scan skipped older versions.`,
  'outcome.views-follow': (count, oldestMs) =>
    `${countedNoun(count, 'view')} ${verbForCount(count, 'is', 'are at most')} ${formatRoundedMs(oldestMs)} old.`,
  'outcome.views-old': (count, oldestMs, changefeedsFollow) =>
    `${countedNoun(count, 'view')} ${verbForCount(count, 'is', 'are')} ${formatRoundedMs(oldestMs)} old${changefeedsFollow ? `, although ${verbForCount(count, 'its', 'their')} changefeed is keeping up` : ''}.`,
  'outcome.views-stopped': (count, why) =>
    `${countedNoun(count, 'view')} ${verbForCount(count, 'has', 'have')} stopped: ${why}.`,
  'outcome.damage': (text) => `Damage: ${text}.`,
  'outcome.not-judged': (text) => `Not checked: ${text}.`,
  'outcome.not-carried-out': (text, why, isWaiting) =>
    `“${text}” ${isWaiting ? 'has not been executed yet' : 'was not executed'}: ${why}.`,
  'outcome.discouraged': (text, why) => `“${text}” would be rejected as a new action: ${why}.`,
};

function allWrites(count: number): string {
  if (count === 1) return 'The only write was';
  return count === 2 ? 'Both writes were' : `All ${formatCount(count)} writes were`;
}
