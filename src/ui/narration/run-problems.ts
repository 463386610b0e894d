import type { Outcome } from '../../model/outcome.ts';
import { isDeliveryStuck } from '../../model/outcome.ts';
import { say, tell, namesOf } from '../strings/index.ts';

export type RunProblemTopic = 'promise' | 'service' | 'reads' | 'delivery' | 'data';

export interface RunProblem {
  readonly topic: RunProblemTopic;
  readonly words: string;
}

/**
 * Returns the most serious reason why a run is broken or degraded; null if it is neither. The text has no age and no lag, which would
 * change with every frame and make a screen reader repeat it.
 */
export function worstProblemOfRun(outcome: Outcome): RunProblem | null {
  if (outcome.result === 'broken') return { topic: 'promise', words: say.outcome.troubles.broken };
  if (outcome.result !== 'degraded') return null;
  const { failed, failedReads } = outcome.service;
  const problemTexts: readonly (readonly [RunProblemTopic, string | null])[] = [
    ['service', stallWords(outcome)],
    ['delivery', deliveryWords(outcome)],
    ['data', damageWords(outcome)],
    ['service', failed > 0 ? say.outcome.troubles.failed(failed) : null],
    ['service', failedReads > 0 ? tell(['outcome.reads-failed', failedReads], namesOf(null)) : null],
    ['reads', describeReadClientProblem(outcome)],
  ];
  for (const [topic, words] of problemTexts) if (words !== null) return { topic, words };
  return null;
}

/** Describes the read clients' trouble in a degraded run; null if they have none, or if a violated guarantee takes precedence. */
export function describeReadClientProblem({ result, reads }: Outcome): string | null {
  if (result !== 'degraded' || reads === undefined || reads.failed + reads.stuck + reads.stopped === 0)
    return null;
  const { openGaps, stuck, failed } = reads;
  const [first] = openGaps;
  if (first !== undefined)
    return say.outcome.troubles.readers(first.reader, openGaps.length, first.fromMs, failed > 0);
  return tell(stuck > 0 ? ['outcome.reads-stuck', stuck] : ['outcome.reads-failed', failed], namesOf(null));
}

/** Appends the read clients' trouble to a text, unless the text has it already. */
export function appendReadProblems(words: string, outcome: Outcome): string {
  const reads = describeReadClientProblem(outcome);
  const readWaits = outcome.reads?.waits ?? [];
  const isReported = readWaits.length > 0 && readWaits.every(({ reader }) => words.includes(`“${reader}”`));
  if (reads === null || words.endsWith(reads) || isReported) return words;
  return words === '' ? reads : `${words}${say.story.space}${reads}`;
}

function stallWords({ service: { stalled, gaps, blockedThreads } }: Outcome): string | null {
  const words = say.outcome.troubles;
  const oldestOpenGap = gaps.find(({ untilMs }) => untilMs === null);
  if (!stalled || oldestOpenGap === undefined)
    return blockedThreads > 0 ? tell(['outcome.blocked', blockedThreads], namesOf(null)) : null;
  if (oldestOpenGap.lockedKey !== undefined)
    return words.locked(oldestOpenGap.lockedKey, oldestOpenGap.fromMs);
  return oldestOpenGap.cause === 'client'
    ? words.clientStopped(oldestOpenGap.fromMs)
    : words.stalled(oldestOpenGap.fromMs, oldestOpenGap.regions.length === 0);
}

function deliveryWords({ delivery }: Outcome): string | null {
  const words = say.outcome.troubles;
  const wrong = delivery.find((each) => each.wrong > 0);
  if (wrong !== undefined)
    return tell(['outcome.wrong', ['name.changefeed', wrong.id], wrong.wrong], namesOf(null));
  const stuck = delivery.filter(isDeliveryStuck);
  const changefeed = stuck.find(({ kind }) => kind === 'changefeed');
  if (changefeed === undefined) return stuck.length === 0 ? null : words.views(stuck.length);
  const { id, state } = changefeed;
  if (state === 'stopped') return say.story.situations.changefeedStopped(id);
  return state === 'failed' ? words.changefeedFailed(id) : words.changefeedBehind(id);
}

function damageWords({ damage: [first] }: Outcome): string | null {
  return first === undefined ? null : tell(['outcome.damage', first], namesOf(null));
}
