import type { ClickMode } from '../../model/click.ts';
import type { SimTime } from '../../model/time.ts';
import { isAddedCaption, momentOf } from '../../scenario/document/captions.ts';
import { batchEndOf, isContinuation } from '../../scenario/document/continuation.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isImported } from '../../scenario/document/imported.ts';
import type { UiState } from './store.ts';

/** The builder sets a length itself, and a rehearsal has its result at its end. */
export function continuesIn({ screen, scenario }: UiState): ClickMode['continues'] {
  return screen.kind === 'builder' || isImported(scenario) ? 'if-ended' : 'always';
}

/**
 * The commands ahead are an author's work, which no click may discard: the author has given them, or written captions about them.
 * A lesson's reader may discard them, since Back to the lesson restores them.
 */
export function hasAuthoredFuture({ scenario, commands, lesson, marks, cursor }: UiState): boolean {
  const captions = scenario?.beats.filter(isAddedCaption) ?? [];
  if (lesson !== null || captions.length === 0) return false;
  return (
    commands.some(isContinuation) || captions.some((beat) => (momentOf(beat, marks) ?? Infinity) > cursor)
  );
}

/** The open run for a tool that plays it to its end. A continued one then includes the clicks after its story's end, and `moment`. */
export function withBatchEnd(scenario: ScenarioDoc, moment: SimTime | null = null): ScenarioDoc {
  return { ...scenario, untilUs: batchEndOf(scenario, moment) };
}
