import { samePlain } from '../../base/same.ts';
import { OBSERVED_US } from '../../model/experiment.ts';
import type { Outcome } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS } from '../../model/time.ts';
import { firstDifference, inOrder } from './commands.ts';
import type { ScenarioDoc } from './document.ts';

/** The first moment at which the runs of two scenarios can differ; Infinity if they never do. */
export function partingOf(a: ScenarioDoc, b: ScenarioDoc): SimTime {
  const rest = (scenario: ScenarioDoc) => ({ ...scenario, commands: [], id: '', title: '' });
  return samePlain(rest(a), rest(b)) ? firstDifference(inOrder(a.commands), inOrder(b.commands)) : 0;
}

/**
 * True if a run ends before the difference between two scenarios can have an effect. A run that is at rest does not count, since nothing
 * more would happen.
 */
export function endsTooSoon(a: ScenarioDoc, b: ScenarioDoc, { atMs, atRest }: Outcome): boolean {
  const from = partingOf(a, b);
  return !atRest && from !== Infinity && atMs * US_PER_MS - from < OBSERVED_US;
}
