import { isDeepEqual } from '../../base/deep-equal.ts';
import type { SimTime } from '../../model/time.ts';
import { absentCommandPredicate } from '../../scenario/document/commands.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { narrationOptionsOf } from '../../scenario/library/staging.ts';

/**
 * Returns the time from which the captions written for `original` may be false of the run on the page. Runs are deterministic, so the two
 * are the same up to the first command that differs. With different rules only the caption at time 0 is valid; with another seed or cluster
 * none is, and the result is −1.
 */
export function captionsValidUntil(
  original: ScenarioDoc,
  scenario: ScenarioDoc,
  commands: readonly ScenarioCommand[],
): SimTime {
  const isUnchanged = (part: keyof ScenarioDoc) => isDeepEqual(original[part], scenario[part]);
  if (!(['seed', 'cluster', 'config', 'limits', 'workload', 'churn'] as const).every(isUnchanged)) return -1;
  const changedCommands = [
    ...commands.filter(absentCommandPredicate(original.commands)),
    ...original.commands.filter(absentCommandPredicate(commands)),
  ];
  const first = Math.min(...changedCommands.map(({ at }) => at));
  return isUnchanged('rules') ? first : Math.min(0, first);
}

/** Returns the time from which the story view narrates the run from its trace, instead of showing the written captions. */
export function traceNarrationStart(
  original: ScenarioDoc,
  scenario: ScenarioDoc,
  commands: readonly ScenarioCommand[],
): SimTime {
  if (narrationOptionsOf(scenario).isNarratedFromTrace || original.beats.length === 0) return -1;
  return captionsValidUntil(original, scenario, commands);
}
