import type { Effect } from '../../model/outcome.ts';
import { isConclusiveAfterOnePair, RUN_PAIRS_TO_CONFIRM } from '../../model/outcome.ts';
import { describeReadDifference } from '../../model/describe-outcome.ts';
import { say, tell, namesOf } from '../strings/index.ts';

/** A difference between two runs. With `isMedian`, its latencies are the medians that the comparison's table shows. */
export type ComparedEffect = Effect & { readonly isMedian?: true };

/**
 * A sentence lists at most this many changes for the worse, and as many for the better. Effects are sorted most serious first, and a run
 * with ten views has a lag for each.
 */
const CLAUSES_MAX = 3;

/** Describes how the second of two runs differs beyond chance. A mixed result is called neither better nor worse. */
export function describeRunDifference(
  effects: readonly ComparedEffect[],
  who: 'variant' | 'edit',
  isTooSoon = false,
): string {
  const words = say.difference;
  if (effects.length === 0) return isTooSoon ? words.tooSoon : words.none;
  const worseEffects = effects.filter(({ a, b }) => b > a);
  const betterEffects = effects.filter(({ a, b }) => b < a);
  const needsRepeatedRuns = !effects.some(isConclusiveAfterOnePair);
  const pairs = needsRepeatedRuns && who === 'variant' ? RUN_PAIRS_TO_CONFIRM : null;
  const [gain, price] = [listOf(betterEffects), listOf(worseEffects)];
  if (betterEffects.length === 0) return words.verdict(words.who[who], true, pairs, price);
  if (worseEffects.length === 0) return words.verdict(words.who[who], false, pairs, gain);
  return words.mixed(words.who[who], pairs, gain, price);
}

function listOf(effects: readonly ComparedEffect[]): string {
  const words = say.difference;
  // "Once started" is said once, and holds for the lags that follow.
  const first = effects.find(({ isAfterStart }) => isAfterStart);
  const clauses = effects.slice(0, CLAUSES_MAX).map((effect) => clauseOf(effect, effect === first));
  const omittedCount = effects.length - clauses.length;
  return words.list(omittedCount > 0 ? [...clauses, words.more(omittedCount)] : clauses);
}

function clauseOf({ figure, subject, a, b, isUsual, isMedian }: ComparedEffect, tellsStart: boolean): string {
  const words = say.difference;
  switch (figure) {
    case 'lag':
      return words[tellsStart ? 'lagAfterStart' : 'lag'](subject ?? '', b, a);
    case 'violation':
    case 'viewsRestarted':
      return words[figure](subject ?? '', b, a);
    case 'latency':
      if (isMedian === true) return words.medianLatency(b, a);
      return words[isUsual === true ? 'usualLatency' : 'latency'](b, a);
    case 'withoutService':
    case 'failedWrites':
    case 'lost':
    case 'crossZoneBytes':
      return words[figure](b, a);
    default:
      return tell(describeReadDifference({ figure, subject, a, b }), namesOf(null));
  }
}
