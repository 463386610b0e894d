import { isDeepEqual } from '../../base/deep-equal.ts';
import { MIN_OBSERVATION_US } from '../../model/experiment.ts';
import type { Outcome } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS } from '../../model/time.ts';
import { firstDifferingTime, sortCommands } from './commands.ts';
import type { ScenarioDoc } from './document.ts';
import { faultDelayUs } from './observation.ts';

/** The first moment at which the runs of two scenarios can differ; Infinity if they never do. */
export function firstDivergenceOf(a: ScenarioDoc, b: ScenarioDoc): SimTime {
  const withoutScript = (scenario: ScenarioDoc) => ({ ...scenario, commands: [], id: '', title: '' });
  return isDeepEqual(withoutScript(a), withoutScript(b))
    ? firstDifferingTime(sortCommands(a.commands), sortCommands(b.commands))
    : 0;
}

/**
 * True if a run ends before the difference between two scenarios can have an effect. False for a run with no work left, since nothing more
 * would happen.
 */
export function endsTooSoonAfterDivergence(
  a: ScenarioDoc,
  b: ScenarioDoc,
  { atMs, atRest }: Outcome,
): boolean {
  const from = firstDivergenceOf(a, b);
  const first = [...a.commands, ...b.commands].filter(({ at }) => at === from);
  const observationUs = Math.max(MIN_OBSERVATION_US, faultDelayUs(b, first));
  return !atRest && from !== Infinity && atMs * US_PER_MS - from < observationUs;
}
