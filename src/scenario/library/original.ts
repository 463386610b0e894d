import { isDeepEqual } from '../../base/deep-equal.ts';
import { addedCommandIndexes, absentCommandPredicate } from '../document/commands.ts';
import type { OriginalScenario } from '../document/commands.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { timersInUseOf } from '../document/timers.ts';
import { withTimers } from '../document/with-timers.ts';
import { withCurrentWording } from '../link/former-words.ts';
import { wasInFirstReleaseScript } from './former-scripts.ts';
import { libraryDoc } from './index.ts';

/**
 * Returns the scenario that a document's captions were written for: the built-in story if they are its captions, and otherwise the document
 * without the user's uncaptioned commands. `clicks` has the indexes of the user's commands, and is inferred if absent.
 */
export function originalScenarioOf(
  scenario: ScenarioDoc,
  clicks?: readonly number[],
  captioned: readonly number[] = [],
): OriginalScenario {
  const story = storyOf(withCurrentWording(scenario));
  const userCommandIndexes = new Set(clicks ?? (story === null ? [] : inferredClicks(scenario, story)));
  const script = scenario.commands.filter((_, index) => !userCommandIndexes.has(index));
  if (story === null) {
    for (const index of captioned) userCommandIndexes.delete(index);
    const commands = scenario.commands.filter((_, index) => !userCommandIndexes.has(index));
    return { ...scenario, commands, script };
  }
  // `script` also lists the story's built-in commands that a user's action has removed, since undoing that action brings them back.
  const droppedCommands = story.commands.filter(absentCommandPredicate(scenario.commands));
  return { ...story, script: [...script, ...droppedCommands], isBuiltIn: true };
}

/** True if a document has captions, and they are not those of a story of the library. */
export function hasOwnCaptions(scenario: ScenarioDoc): boolean {
  return scenario.beats.length > 0 && storyOf(withCurrentWording(scenario)) === null;
}

function inferredClicks({ id, commands }: ScenarioDoc, story: ScenarioDoc): number[] {
  const firstReleaseCommands = commands.filter((command) => wasInFirstReleaseScript(id, command));
  return addedCommandIndexes(commands, { ...story, script: [...story.commands, ...firstReleaseCommands] });
}

function storyOf(scenario: ScenarioDoc): ScenarioDoc | null {
  const story = libraryDoc(scenario.id);
  if (story === null) return null;
  const hasCaptionsOf = ({ beats }: ScenarioDoc) => isDeepEqual(beats, scenario.beats);
  const { timers } = timersInUseOf(scenario);
  if (timers === timersInUseOf(story).timers) return hasCaptionsOf(story) ? story : null;
  const storyWithTimers = withTimers(story, timers);
  // The run uses the other timer preset than the story. Keep the story's preset, so that its captions are recognised as not fitting this
  // run. List its commands at their times under both presets, so that none is mistaken for a user's.
  return [story, storyWithTimers].some(hasCaptionsOf)
    ? { ...story, commands: [...story.commands, ...storyWithTimers.commands] }
    : null;
}
