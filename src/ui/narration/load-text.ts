import type { Action } from '../../model/command.ts';
import type { SinkBacklogRow } from '../../model/frame.ts';
import { changefeedDeliveryOf } from '../base/lookup.ts';
import { isTargetOf } from '../base/sink-trouble.ts';
import { say } from '../strings/index.ts';
import type { CommandNarrationData } from './command-data.ts';
import type { TimedSentence } from './describe-episode.ts';
import { changefeedTargetName } from './effect.ts';

/** Sentences about a change of the load, and about a backlog that drains. */

/** A change in the share of aborted attempts is named from this size on. A light load has few attempts, so less may be chance. */
const CONFLICTS_MIN = 0.15;

/** True if the rates differ by more than chance: a count of n random events varies by about twice its square root. */
function differsBeyondChance(before: number, after: number): boolean {
  return (before - after) ** 2 > 4 * Math.max(before, after);
}

/** Returns the load before and after the last command, once both have been measured. Null if the command cannot have made the difference. */
function loadsOf({ experiment, now }: CommandNarrationData) {
  const [before, after = null] = [experiment?.before?.load, experiment?.loadAfter];
  if (before === undefined || after === null || now < after.at) return null;
  if (before.times === after.times) return null;
  const hasBoth = before.writesPerS > 0 && after.writesPerS > 0;
  const hasConflicts = hasBoth && Math.abs(after.abortedShare - before.abortedShare) >= CONFLICTS_MIN;
  const isChanged = !hasBoth || hasConflicts || differsBeyondChance(before.writesPerS, after.writesPerS);
  return isChanged ? { before, after, hasBoth, hasConflicts } : null;
}

/** Gives the rates before and after a change of the load. Null for another command, until they have been measured, and if both are 0. */
export function loadRatesText(command: Action, data: CommandNarrationData): string | null {
  const loads = command.do === 'setLoad' ? loadsOf(data) : null;
  if (loads === null) return null;
  const { before, after, hasConflicts } = loads;
  if (before.writesPerS + after.writesPerS === 0) return null;
  const went = say.load.went(before.writesPerS, after.writesPerS);
  return hasConflicts
    ? went + say.story.space + say.load.conflicts(after.abortedShare, before.abortedShare)
    : went;
}

/** The end of the sentence about a change of the load that has had no measured effect. */
export function harmlessLoadText(data: CommandNarrationData): string {
  const loads = loadsOf(data);
  if (loads === null || loads.hasConflicts) return '';
  const { frame, isMine } = data;
  const { times, writesPerS } = loads.after;
  const healthyDelivery = frame.outcome.delivery.find(
    ({ kind, state, cause }) => kind === 'changefeed' && state === 'following' && cause === null,
  );
  if (times === 0) return healthyDelivery !== undefined && writesPerS === 0 ? say.load.tideGoesOn : '';
  const sentences: string[] = loads.hasBoth ? [say.load.sameLatency] : [];
  if (isMine && healthyDelivery?.target && times > 1 && frame.faults.length === 0)
    sentences.push(
      say.load.trySlowing(changefeedTargetName(frame, healthyDelivery.id) ?? say.story.stage.secondCluster),
    );
  return sentences.join(say.story.space);
}

/**
 * If the command has relieved a late changefeed's sink, says that its backlog drains, and then how long that took. Null otherwise, and
 * while something else holds the changefeed back.
 */
export function catchUpText(command: Action, data: CommandNarrationData): TimedSentence | null {
  const { frame, at } = data;
  const relievedBacklogs = frame.sinkBacklogs.flatMap((row) => {
    const period = row.latePeriods.find(({ from, until }) => from <= at && at <= (until ?? at));
    return period !== undefined && relieves(command, row, data) ? { ...row, until: period.until } : [];
  });
  if (relievedBacklogs.length === 0) return null;
  const until = Math.max(...relievedBacklogs.map((row) => row.until ?? Infinity));
  if (until < Infinity) return { at: until, words: say.backlog.caughtUp(until - at) };
  const isUnblocked = relievedBacklogs.every(({ changefeed, trend }) => {
    if (trend === 'losing' && command.do === 'resumeChangefeed') return false;
    const cause = changefeedDeliveryOf(frame, changefeed)?.cause ?? null;
    return cause === null || (cause.end === 'step' && cause.fault === null);
  });
  return isUnblocked && command.do !== 'setLoad' ? { at, words: say.backlog.draining } : null;
}

function relieves(
  command: Action,
  { changefeed }: SinkBacklogRow,
  { frame, healed, experiment }: CommandNarrationData,
): boolean {
  const isTarget = (name: unknown) => typeof name === 'string' && isTargetOf(frame, changefeed, name);
  switch (command.do) {
    case 'heal':
      return healed?.some(isTarget) === true;
    case 'restart':
    case 'resume':
      return isTarget(command.process);
    case 'resumeChangefeed':
      return command.changefeed === changefeed;
    case 'setLoad':
      return command.times < (experiment?.before?.load.times ?? 0);
    default:
      return false;
  }
}
