import type { Authorship } from '../../scenario/document/authorship.ts';
import type { OriginalScenario } from '../../scenario/document/commands.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { healthyClusterStory } from '../../scenario/library/healthy-cluster.ts';

/**
 * Returns the scenario that a document's captions were written for. It depends only on what a link carries, so the link's sender and
 * recipient see the same captions. The first screen's story is returned directly, so that it plays before the library is fetched.
 */
export async function fetchOriginalScenario(
  scenario: ScenarioDoc,
  { clicks, captioned }: Partial<Authorship>,
): Promise<OriginalScenario> {
  if (scenario === healthyClusterStory) return scenario;
  return (await import('../../scenario/library/original.ts')).originalScenarioOf(scenario, clicks, captioned);
}
