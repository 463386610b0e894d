import { isDeepEqual } from '../../base/same.ts';
import { addedCommandIndexes, commandAbsentFrom } from '../document/commands.ts';
import type { OriginalScenario } from '../document/commands.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { timersInUseOf } from '../document/timers.ts';
import { withTimers } from '../document/with-timers.ts';
import { withCurrentWording } from '../link/former-words.ts';
import { wasInFirstReleaseScript } from './former-scripts.ts';
import { libraryDoc } from './index.ts';

/**
 * Returns the scenario that a document's captions were written for: the built-in one if they are its captions, otherwise the document
 * without the commands that a user added (`clicks`, by index). A file, or a link without a release, does not list those, so they are
 * inferred.
 */
export function originalScenarioOf(scenario: ScenarioDoc, clicks?: readonly number[]): OriginalScenario {
  const story = storyOf(withCurrentWording(scenario));
  const clicked = new Set(clicks ?? (story === null ? [] : inferredClicks(scenario, story)));
  const script = scenario.commands.filter((_, index) => !clicked.has(index));
  if (story === null) return clicked.size === 0 ? scenario : { ...scenario, commands: script };
  // `script` also lists the built-in commands that a user's action has dropped, since undo can bring them back.
  const dropped = story.commands.filter(commandAbsentFrom(scenario.commands));
  return { ...story, script: [...script, ...dropped] };
}

function inferredClicks({ id, commands }: ScenarioDoc, story: ScenarioDoc): number[] {
  const former = commands.filter((command) => wasInFirstReleaseScript(id, command));
  return addedCommandIndexes(commands, { ...story, script: [...story.commands, ...former] });
}

function storyOf(scenario: ScenarioDoc): ScenarioDoc | null {
  const story = libraryDoc(scenario.id);
  if (story === null) return null;
  const hasCaptionsOf = ({ beats }: ScenarioDoc) => isDeepEqual(beats, scenario.beats);
  const { timers } = timersInUseOf(scenario);
  if (timers === timersInUseOf(story).timers) return hasCaptionsOf(story) ? story : null;
  const switched = withTimers(story, timers);
  // The original scenario keeps its own timers, so that its captions are recognised as not fitting this run. It lists its commands under
  // both sets of timers, so that none is mistaken for one that a user added.
  return [story, switched].some(hasCaptionsOf)
    ? { ...story, commands: [...story.commands, ...switched.commands] }
    : null;
}
