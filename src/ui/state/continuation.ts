import type { UserActionOptions } from '../../model/click.ts';
import type { SimTime } from '../../model/time.ts';
import { isAddedCaption, captionTimeOf } from '../../scenario/document/captions.ts';
import { headlessEndTime, isContinueRun } from '../../scenario/document/continuation.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import type { UiState } from './store.ts';

/**
 * Returns when a click extends the run's end time. In the scenario builder, which sets the length itself, and in an imported cluster, whose
 * result comes at its end, a click does so only if the run has ended.
 */
export function runExtensionModeOf({ screen, scenario }: UiState): UserActionOptions['continues'] {
  return screen.kind === 'builder' || isImportedScenario(scenario) ? 'if-ended' : 'always';
}

/**
 * True if the commands after the playhead are an author's work, which no click may discard: the author has issued them, or written captions
 * about them. False in a lesson, since its "Back to the lesson" button restores the commands.
 */
export function hasAuthoredCommandsAhead({ scenario, commands, lesson, marks, cursor }: UiState): boolean {
  const captions = scenario?.beats.filter(isAddedCaption) ?? [];
  if (lesson !== null || captions.length === 0) return false;
  return (
    commands.some(isContinueRun) || captions.some((beat) => (captionTimeOf(beat, marks) ?? Infinity) > cursor)
  );
}

/**
 * Returns the scenario with an end time for running it without playback. If the user has continued the run, that time covers the clicks
 * after the story's end, and `moment`.
 */
export function withHeadlessEndTime(scenario: ScenarioDoc, moment: SimTime | null = null): ScenarioDoc {
  return { ...scenario, untilUs: headlessEndTime(scenario, moment) };
}
