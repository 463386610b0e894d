import { samePlain } from '../../base/same.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { timersOf } from '../../scenario/document/timers.ts';
import { aStoreDies } from '../../scenario/library/a-store-dies.ts';
import { isNotIn } from '../narration/script.ts';
import type { UiState } from './store.ts';

/** The originals that came from the library. Whoever opens a link finds them there too. */
const stories = new WeakSet<ScenarioDoc>();

/**
 * The run that a document's captions were written for: the story of the library where they are its own, else the document without
 * the commands at the places `clicks`.
 */
export async function originalOf(
  scenario: ScenarioDoc,
  clicks: readonly number[] = [],
): Promise<ScenarioDoc> {
  const story = await storyOf(scenario);
  if (story !== null) {
    stories.add(story);
    return story;
  }
  if (clicks.length === 0) return scenario;
  return { ...scenario, commands: scenario.commands.filter((_, index) => !clicks.includes(index)) };
}

async function storyOf(scenario: ScenarioDoc): Promise<ScenarioDoc | null> {
  const story =
    scenario.id === aStoreDies.id
      ? aStoreDies
      : (await import('../../scenario/library/index.ts')).libraryDoc(scenario.id);
  if (story === null) return null;
  const hasCaptionsOf = ({ beats }: ScenarioDoc) => samePlain(beats, scenario.beats);
  const { timers } = timersOf(scenario);
  if (timers === timersOf(story).timers) return hasCaptionsOf(story) ? story : null;
  const switched = (await import('../../scenario/document/with-timers.ts')).withTimers(story, timers);
  // The story keeps its own settings, so its captions give way. Its script is known at both paces.
  return [story, switched].some(hasCaptionsOf)
    ? { ...story, commands: [...story.commands, ...switched.commands] }
    : null;
}

/** The places of the visitor's own commands, where the library cannot tell them from the script. */
export function clicksOf({ original, commands }: Pick<UiState, 'original' | 'commands'>): number[] {
  if (original === null || stories.has(original)) return [];
  const isAdded = isNotIn(original.commands);
  return commands.flatMap((command, index) => (isAdded(command) ? [index] : []));
}
