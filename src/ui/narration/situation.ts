import { isDeepEqual } from '../../base/deep-equal.ts';
import { blocksUntilUserActs, innermostChainLink, describeWait, currentWaitsOf } from '../../model/cause.ts';
import type { Cause, WaiterWithCause } from '../../model/cause.ts';
import type { Action } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import type { RegionId } from '../../model/ids.ts';
import type { Delivery } from '../../model/outcome.ts';
import { hasRecoveryUnderWayOrDone } from '../../model/report.ts';
import type { WaiterStatement, WaitStatement } from '../../model/words/causes.ts';
import { lacksNoTransaction, regionsById, upstreamRegions } from '../base/lookup.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import { viewsWaitingOnSlowViewText } from './design-effects.ts';
import { linkedNames } from './names.ts';
import { describeReadClientProblem } from './run-problems.ts';

/** Sentences about what is waiting in the cluster. They use only the present frame, so they are true whatever led to it. */

/** Describes a wait that will not end until somebody acts; null if there is none. */
export function describeBlockedWait(frame: Frame, narrated?: Action): string | null {
  const waiters = currentWaitsOf(frame.outcome);
  const blockedWaiters = waiters.filter(({ cause }) => blocksUntilUserActs(cause));
  const stalledWrites = waiters.filter(
    (each) => each.what[0] === 'waiter.writes' && !isClientStopped(each) && !isPassing(each.cause, narrated),
  );
  // Stalled writes are worse than a stalled changefeed or view, so they come first, whatever the latest action was.
  const blockedWrites = stalledWrites.filter((each) => blockedWaiters.includes(each));
  if (blockedWrites.length > 0) return gravest(blockedWrites, frame, narrated);
  const blockedText = gravest(blockedWaiters, frame, narrated);
  if (blockedText === null) return describePdOutage(frame);
  const writesText = gravest(stalledWrites, frame, narrated);
  return writesText === null ? blockedText : `${writesText}${say.story.space}${blockedText}`;
}

/** Describes the loss of PD, if it lasts until somebody acts; else null. Cached timestamps may hide that loss from every write. */
export function describePdOutage(frame: Frame): string | null {
  const { pdCause } = frame;
  if (pdCause === null || !blocksUntilUserActs(pdCause)) return null;
  return say.story.situations.noPd(
    innermostChainLink(pdCause, 'via.pd-majority') !== undefined,
    tell(pdCause.says, namesOf(frame)),
  );
}

/**
 * Describes what waits, why, and until what; null if no wait lasts long enough to be read. `narrated` is the action that the sentence has just
 * named.
 */
export function describeCurrentWait(frame: Frame, narrated?: Action): string | null {
  const waiters = currentWaitsOf(frame.outcome);
  if (waiters.length === 0) return null;
  const lastingWaiters = waiters.filter(({ cause }) => !isPassing(cause, narrated));
  return (
    describeBlockedWait(frame, narrated) ??
    gravest(lastingWaiters, frame, narrated) ??
    viewsWaitingOnSlowViewText(narrated, frame)
  );
}

/**
 * Like `describeCurrentWait`, for a wait that has outlasted the measurement of a command's effects. By then even a wait for an ordinary
 * recovery step is reported.
 */
export function describeOverdueWait(frame: Frame, narrated: Action): string | null {
  return describeCurrentWait(frame, narrated) ?? gravest(currentWaitsOf(frame.outcome), frame, narrated);
}

/**
 * True if the cause of a wait is not worth a sentence. A client's back-off and the ordinary steps of a recovery last only milliseconds, and
 * are shown as protocol steps. A view that the user has just slowed down already has its own sentence.
 */
function isPassing({ end, says, fault }: Cause, narrated: Action | undefined): boolean {
  if (says[0] === 'cause.view-slow') return narrated?.do === 'slowView' && narrated.view === says[1];
  return says[0] === 'cause.backoff' || (end === 'step' && fault === null);
}

/** True if a changefeed or view is behind, but waits only for an ordinary step of its recovery. */
export function isDeliveryCatchingUp({ state, wrong, cause }: Delivery): boolean {
  return state === 'behind' && wrong === 0 && cause !== null && isPassing(cause, undefined);
}

/** Describes the most serious wait, and names all Regions whose writes wait. Refused writes come first, then a wait caused by the action `narrated`, whose root cause is not repeated. */
function gravest(
  waits: readonly WaiterWithCause[],
  frame: Frame,
  narrated: Action | undefined,
): string | null {
  // Report refused writes first: they are worse than any wait.
  const refusal = waits.find(({ refused }) => refused);
  const narratedWaiter =
    refusal === undefined ? narrated && waits.find(({ cause }) => isRootOf(narrated, cause)) : undefined;
  // Prefer other waits to that of a client which something else has stopped. That wait would read as the action's effect, and hide the real
  // effect.
  const first =
    refusal ?? narratedWaiter ?? (narrated && waits.find((each) => !isClientStopped(each))) ?? waits[0];
  if (first === undefined) return null;
  const sameKindWaiters = currentWaitsOf(frame.outcome).filter(({ what }) => what[0] === first.what[0]);
  const similarWaiters = sameKindWaiters.filter(
    ({ cause, refused }) => cause.end === first.cause.end && refused === first.refused,
  );
  // Any one of several repairs would give a majority back, so waits with the same root may name different ones.
  const sameCauseWaiters = sameKindWaiters.filter(
    (each) =>
      isDeepEqual(each.cause.says, first.cause.says) &&
      (similarWaiters.includes(each) ||
        (first.cause.says[0] === 'cause.several' && each.refused === first.refused)),
  );
  // Waits for the same end are told as one, although each Region or reader has a root of its own. A root that needs repair is still named.
  const { end } = first.cause;
  const joinsSimilarWaiters =
    end !== 'step' &&
    (narratedWaiter ?? refusal) === undefined &&
    isJoinable(first) &&
    similarWaiters.length > sameCauseWaiters.length;
  const group = joinsSimilarWaiters ? similarWaiters : sameCauseWaiters;
  const wait = { ...first, what: waiterOfAll(first, group) };
  const sentence = joinsSimilarWaiters
    ? tell(['wait.for', wait.what, [`end.${end}`]], linkedNames(frame))
    : describeOneWait(wait, frame, narratedWaiter !== undefined);
  const otherWaiters = sameKindWaiters.filter(
    (each) => !group.includes(each) && !isPassing(each.cause, narrated),
  );
  const otherRegionIds = regionsOf(otherWaiters).filter((id) => !regionsOf(group).includes(id));
  return otherRegionIds.length === 0
    ? sentence
    : `${sentence}${say.story.space}${say.story.situations.alsoWaiting(otherRegionIds)}`;
}

function isJoinable({ what, cause }: WaiterWithCause): boolean {
  return what[0] === 'waiter.reader' || (what[0] === 'waiter.writes' && !blocksUntilUserActs(cause));
}

function regionsOf(waits: readonly WaiterWithCause[]): RegionId[] {
  const ids = waits.flatMap(({ what }) =>
    what[0] === 'waiter.writes' && typeof what[1] !== 'number' ? what[1] : [],
  );
  return [...new Set(ids)].sort((a, b) => a - b);
}

/** Names everyone who waits in `group`: the writes to all of its Regions, or all of its readers. */
function waiterOfAll({ what }: WaiterWithCause, group: readonly WaiterWithCause[]): WaiterStatement {
  if (group.length < 2) return what;
  if (what[0] === 'waiter.writes') return [what[0], regionsOf(group)];
  return what[0] === 'waiter.reader' ? [what[0], group.map((each) => each.what[1]).join(', ')] : what;
}

function describeOneWait(wait: WaiterWithCause, frame: Frame, isRootNamed: boolean): string {
  const specificText =
    wait.refused === true
      ? null
      : (clientWords(wait, frame, isRootNamed) ?? commonWords(wait, frame, isRootNamed));
  return specificText ?? tell(isRootNamed ? tellEnd(wait) : describeWait(wait), linkedNames(frame));
}

function isRootOf(action: Action, { says, who, fault }: Cause): boolean {
  if (action.do === 'fault') return action.id === fault && says[0] !== 'cause.several';
  return (
    (action.do === 'kill' || action.do === 'terminate' || action.do === 'pause') &&
    (says[0] === 'cause.down' || says[0] === 'cause.paused') &&
    who.join() === action.process
  );
}

/**
 * Describes a wait by what will end it. The full cause is kept if it adds information: a target's error code, or which process is in a zone
 * that is cut off.
 */
function tellEnd(wait: WaiterWithCause): WaitStatement {
  const { says, end } = wait.cause;
  const isNew = says[0] === 'cause.refused' || says[0] === 'cause.zone-cut-off';
  return isNew || end === 'step' ? describeWait(wait) : ['wait.for', wait.what, [`end.${end}`]];
}

function isClientStopped({ what, cause: { chain, end } }: WaiterWithCause): boolean {
  return what[0] === 'waiter.writes' && chain.length === 0 && (end === 'restart' || end === 'resume');
}

/**
 * Describes the wait of a read client, or of a client that is down or paused; null for other waits. A read client's wait is described only
 * if the sentence has already named the root cause. A stopped client sends no writes, so none is said to wait.
 */
function clientWords({ what, cause }: WaiterWithCause, frame: Frame, isRootNamed: boolean): string | null {
  if (what[0] === 'waiter.reader') return isRootNamed ? describeReadClientProblem(frame.outcome) : null;
  if (!isClientStopped({ what, cause })) return null;
  const words = say.story.situations;
  return isRootNamed ? words.sendsNothing : words.noClient(tell(cause.says, namesOf(frame)));
}

/** Returns a dedicated sentence for the most common kinds of wait, such as a Region without a leader; null for any other wait. */
function commonWords({ what, cause }: WaiterWithCause, frame: Frame, isRootNamed: boolean): string | null {
  const words = say.story.situations;
  const rootCauseText = tell(cause.says, linkedNames(frame));
  const first = cause.chain[0]?.[0];
  const regions = regionsOf([{ what, cause }]);
  if (cause.says[0] === 'cause.changefeed-paused') return words.changefeedStopped(cause.says[1]);
  // A client waiting for a leader does not prove that the Region has none: the leader may only be unreachable.
  const isLeaderless =
    regions.length > 0 && regions.every((id) => regionsById(frame.regions).get(id)?.leader === 0);
  if (isRootNamed && first === 'via.leader' && isLeaderless) return words.noLeader(regions);
  const isProcessNamed = isRootNamed && cause.fault === null;
  if (isProcessNamed && first === 'via.span' && cause.end === 'lease') return words.spansStand;
  if (!blocksUntilUserActs(cause)) return null;
  if (first === 'via.replicas') return words.mergeWaits(rootCauseText);
  if (first === 'via.majority' && regions.length > 0)
    return words.noMajority(regions.length, upstreamRegions(frame.regions).length, rootCauseText);
  return innermostChainLink(cause, 'via.pd-majority') === undefined ? null : words.noPd(true, rootCauseText);
}

/** Describes a disaster and the recovery from it as one event, however many processes went down; null if there was none. */
export function disasterRecoveryText(frame: Frame): string | null {
  const { recovery } = frame;
  if (recovery === null) return null;
  const words = say.story.recovery;
  const { way, rpoMs, rtoMs, lostTxns, tornTxns } = recovery;
  if (way === 'switchover') return rtoMs === null ? words.switching : words.switched(rtoMs * 1_000, lostTxns);
  const isWhole = lacksNoTransaction(frame);
  if (way === null || !hasRecoveryUnderWayOrDone(recovery))
    return isWhole ? words.lacksNothing : words.lost(rpoMs * 1_000, lostTxns + tornTxns);
  if (rtoMs === null) return words.recovering(words.ways[way]);
  const waitedMs = recovery.phases.reduce((sum, { name, ms }) => (name === 'wait' ? sum + ms : sum), 0);
  // Mention the wait before the recovery began only if it is more than 5 % of the RTO.
  const waitedUs = waitedMs > rtoMs / 20 ? waitedMs * 1_000 : null;
  return [
    words.recovered(words.ways[way], rtoMs * 1_000, waitedUs),
    isWhole ? words.noneLost : words.lastLost(rpoMs * 1_000, lostTxns),
  ].join(say.story.space);
}
