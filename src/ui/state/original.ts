import { addedCommandIndexes } from '../../scenario/document/commands.ts';
import type { OriginalScenario } from '../../scenario/document/commands.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { aStoreDiesStory } from '../../scenario/library/a-store-dies.ts';
import type { Version } from './history.ts';

/**
 * Returns the scenario as it was before the user's changes. The opening story is returned directly, so that it plays before the library is
 * fetched.
 */
export async function fetchOriginalScenario(
  scenario: ScenarioDoc,
  clicks?: readonly number[],
): Promise<OriginalScenario> {
  if (scenario === aStoreDiesStory) return { ...scenario, script: scenario.commands };
  return (await import('../../scenario/library/original.ts')).originalScenarioOf(scenario, clicks);
}

/** Returns the indexes of the user's own commands in a version. */
export function clicksOf({ document, original }: Version): readonly number[] {
  return addedCommandIndexes(document.commands, original);
}
