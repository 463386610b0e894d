import type { ClickMode } from '../../model/click.ts';
import type { SimTime } from '../../model/time.ts';
import { isAddedCaption, captionTimeOf } from '../../scenario/document/captions.ts';
import { headlessEndOf, isContinuation } from '../../scenario/document/continuation.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isImported } from '../../scenario/document/imported.ts';
import type { UiState } from './store.ts';

/**
 * Returns when a click extends the run. In the builder, which sets the length itself, and in a rehearsal, whose result comes at its end,
 * only if the run has ended.
 */
export function continueModeOf({ screen, scenario }: UiState): ClickMode['continues'] {
  return screen.kind === 'builder' || isImported(scenario) ? 'if-ended' : 'always';
}

/**
 * True if the commands ahead are an author's work, which no click may discard: the author has issued them, or written captions about them.
 * False in a lesson, since Back to the lesson restores the commands.
 */
export function hasAuthoredCommandsAhead({ scenario, commands, lesson, marks, cursor }: UiState): boolean {
  const captions = scenario?.beats.filter(isAddedCaption) ?? [];
  if (lesson !== null || captions.length === 0) return false;
  return (
    commands.some(isContinuation) ||
    captions.some((beat) => (captionTimeOf(beat, marks) ?? Infinity) > cursor)
  );
}

/**
 * Returns the scenario with an end time for a tool that runs it to its end. A continued run then includes the clicks after its story's end,
 * and `moment`.
 */
export function withBatchEnd(scenario: ScenarioDoc, moment: SimTime | null = null): ScenarioDoc {
  return { ...scenario, untilUs: headlessEndOf(scenario, moment) };
}
