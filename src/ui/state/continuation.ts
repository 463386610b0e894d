import type { UserActionOptions } from '../../model/user-action-options.ts';
import type { SimTime } from '../../model/time.ts';
import { isAddedCaption, captionTimeOf } from '../../scenario/document/captions.ts';
import { headlessEndTime, isContinueRunCommand } from '../../scenario/document/continuation.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import type { UiState } from './store.ts';

/**
 * Returns in which cases a user's action extends the run's end time. Normally it always does. In the scenario builder, which sets the
 * length itself, and in an imported cluster, whose result comes at its end, it does so only if the run has ended.
 */
export function runExtensionModeOf({ screen, scenario }: UiState): UserActionOptions['continues'] {
  return screen.kind === 'builder' || isImportedScenario(scenario) ? 'if-ended' : 'always';
}

/**
 * True if a click must not discard the commands after the playhead, because the user is their author: in the scenario builder, or in a story
 * that they are writing captions for. False in a lesson, whose "Back to the lesson" button restores the commands.
 */
export function keepsCommandsAhead({ screen, scenario, commands, lesson, marks, cursor }: UiState): boolean {
  if (screen.kind === 'builder') return true;
  const captions = scenario?.beats.filter(isAddedCaption) ?? [];
  if (lesson !== null || captions.length === 0) return false;
  return (
    commands.some(isContinueRunCommand) ||
    captions.some((beat) => (captionTimeOf(beat, marks) ?? Infinity) > cursor)
  );
}

/**
 * Returns the scenario with an end time for running it without playback. If the user has continued the run, that time covers the clicks
 * after the story's end, and `moment`.
 */
export function withHeadlessEndTime(scenario: ScenarioDoc, moment: SimTime | null = null): ScenarioDoc {
  return { ...scenario, untilUs: headlessEndTime(scenario, moment) };
}
