import type { ClickMode } from '../../model/click.ts';
import { batchEndOf } from '../../scenario/document/continuation.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isImported } from '../../scenario/document/imported.ts';
import type { UiState } from './store.ts';

/** A chapter's task is about its story's own writes, the builder sets a length itself, and a rehearsal has its result at its end. */
export function continuesIn({ screen, scenario }: UiState): ClickMode['continues'] {
  return screen.kind === 'chapter' || screen.kind === 'builder' || isImported(scenario)
    ? 'if-ended'
    : 'always';
}

/** The open run for a tool that plays it to its end. A continued one then includes the clicks after its story's end. */
export function withBatchEnd(scenario: ScenarioDoc): ScenarioDoc {
  return { ...scenario, untilUs: batchEndOf(scenario, null) };
}
