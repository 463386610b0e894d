import { samePlain } from '../../base/same.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { aStoreDies } from '../../scenario/library/a-store-dies.ts';

/**
 * The run that a document's captions were written for: the story of the library where they are its own, else the document as it
 * was opened.
 */
export async function originalOf(scenario: ScenarioDoc): Promise<ScenarioDoc> {
  const story =
    scenario.id === aStoreDies.id
      ? aStoreDies
      : (await import('../../scenario/library/index.ts')).libraryDoc(scenario.id);
  return story !== null && samePlain(story.beats, scenario.beats) ? story : scenario;
}
