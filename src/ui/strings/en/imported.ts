import { formatMib } from '../../../dump/words/format.ts';
import { formatCount, formatLongDuration, sentenceCase, secondsWithTenths } from '../format.ts';
import { marked } from '../marked.ts';
import { list } from './list.ts';

const countWithNoun = (amount: number, noun: string) =>
  `${formatCount(amount)} ${noun}${amount === 1 ? '' : 's'}`;
const isOrAre = (amount: number) => (amount === 1 ? 'is' : 'are');
const prefixWithCause = (cause: string | null, link: string, rest: string) =>
  cause === null ? sentenceCase(rest) : `${cause}${link}${rest}`;
const formatProgress = (done: number, planned: number, isRestart: boolean) =>
  `${formatCount(done)} of ${countWithNoun(planned, isRestart ? 'store' : 'replica')}`;
const BYTES_PER_MIB = 1_048_576;

/** English sentences that narrate an imported cluster's run. */
export const imported = {
  stores: (stores: number) => countWithNoun(stores, 'store'),
  list,

  away: (who: string, many: number, isDown: boolean) =>
    `${sentenceCase(who)} ${isOrAre(many)} ${isDown ? 'down' : 'not responding'}`,
  standStill: (cause: string | null, stopped: number, all: number, lost: number) =>
    prefixWithCause(
      cause,
      ': ',
      marked`[[|${formatCount(stopped)} of ${countWithNoun(all, 'Region')} ${stopped === 1 ? 'is' : 'are'} unavailable]]${lost === 0 ? '' : `, ${lost === stopped ? '' : `${formatCount(lost)} of them `}without a majority`}.`,
    ),
  unharmed: (cause: string) => `${cause}, but every Region is available.`,
  recovered: (cause: string | null, peak: number, us: number) =>
    prefixWithCause(
      cause,
      ', but ',
      `every Region is available again. Up to ${formatCount(peak)} ${peak === 1 ? 'was' : 'were'} unavailable, for ${secondsWithTenths(us)} of the run.`,
    ),

  emptying: (who: string, many: number, percent: number, replicas: number) =>
    marked`[[|${sentenceCase(who)} ${isOrAre(many)} being removed]]: PD has ${percent === 0 ? `${countWithNoun(replicas, 'replica')} to move` : `moved over ${percent}% of ${countWithNoun(replicas, 'replica')}`}.`,
  emptied: (who: string, many: number, replicas: number, us: number) =>
    marked`[[|${sentenceCase(who)} ${isOrAre(many)} empty]] at ${secondsWithTenths(us)} of run time, which is compressed: PD moved ${countWithNoun(replicas, 'replica')}.`,
  notEmptied: (who: string, left: number, all: number) =>
    marked`The run ends with [[|${formatCount(left)} of ${countWithNoun(all, 'replica')}]] still on ${who}. Plan the change to see all of it.`,
  stalledEmptying: (who: string, left: number) =>
    marked`[[|Stalled]] with ${countWithNoun(left, 'replica')} on ${who}.`,
  because: (reason: string) => `${sentenceCase(reason)}.`,

  clock: (speedup: number) =>
    speedup === 1
      ? 'Times here match those in your cluster.'
      : `One second here is ${formatLongDuration(speedup * 1_000_000)} in your cluster.`,
  moving: (percent: number, replicas: number, onlyRemoves: boolean) => {
    if (replicas === 0) return 'The plan does not move any replicas.';
    return percent === 0
      ? `PD has ${countWithNoun(replicas, 'replica')} to ${onlyRemoves ? 'remove' : 'move'}.`
      : marked`PD has ${onlyRemoves ? 'removed' : 'moved'} [[|over ${percent}%]] of the plan’s ${countWithNoun(replicas, 'replica')}.`;
  },
  restarting: (done: number, stores: number) =>
    marked`Rolling restart in progress: [[|${done} of ${stores}]] ${isOrAre(done)} back.`,
  kept: (who: string, many: number) =>
    marked`[[|${sentenceCase(who)} ${many === 1 ? 'stays' : 'stay'} in service]], contrary to the plan.`,
  done: (us: number, work: readonly string[], isAsPlanned: boolean) =>
    `${isAsPlanned ? marked`[[|Done after ${formatLongDuration(us)}]]` : `PD stopped after ${formatLongDuration(us)}`} in your cluster: ${list(work)}.`,
  restarted: (stores: number) => `restarted ${countWithNoun(stores, 'store')}`,
  dropped: (replicas: number) => `removed ${countWithNoun(replicas, 'replica')}`,
  moved: (replicas: number, bytes: number, across: number) => {
    const crossZoneAmount = across === bytes ? 'all' : formatMib(across / BYTES_PER_MIB);
    return `moved ${countWithNoun(replicas, 'replica')} (${formatMib(bytes / BYTES_PER_MIB)}), ${across === 0 ? 'none' : crossZoneAmount} of it across zones`;
  },
  nothingDone: 'PD found nothing to move.',
  planHad: (planned: number) => `The plan estimated ${formatCount(planned)}.`,
  noneStopped: 'No Region was unavailable.',
  stalled: (done: number, planned: number, isRestart: boolean) =>
    marked`[[|Stalled]] after ${formatProgress(done, planned, isRestart)}.`,
  waits: 'PD is waiting.',
  unfinished: (us: number, done: number, planned: number, isRestart: boolean) =>
    marked`[[|Not done]] when the run ends, after ${formatLongDuration(us)} in your cluster and ${formatProgress(done, planned, isRestart)}.`,
} as const;
