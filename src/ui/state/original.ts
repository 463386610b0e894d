import { addedCommandIndexes } from '../../scenario/document/commands.ts';
import type { OriginalScenario } from '../../scenario/document/commands.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { aStoreDiesStory } from '../../scenario/library/a-store-dies.ts';
import type { Viewpoint } from '../../scenario/link/viewpoint.ts';
import type { UiState } from './store.ts';

/**
 * Returns the scenario as it was before the user's changes. The opening story is returned directly, so that it plays before the library is
 * fetched.
 */
export async function fetchOriginalScenario(
  scenario: ScenarioDoc,
  clicks?: readonly number[],
): Promise<OriginalScenario> {
  if (scenario === aStoreDiesStory) return scenario;
  return (await import('../../scenario/library/original.ts')).originalScenarioOf(scenario, clicks);
}

/** Returns the indexes of the user's own commands, as part of a viewpoint. Empty until the original scenario is known. */
export function userCommandIndexesOf({
  original,
  commands,
}: Pick<UiState, 'original' | 'commands'>): Pick<Viewpoint, 'clicks'> {
  return original === null ? {} : { clicks: addedCommandIndexes(commands, original) };
}
