import type { ScenarioEdit } from '../../src/scenario/builder/edits.ts';
import { sideEffectsOfEdit } from '../../src/scenario/builder/side-effects.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { describeSideEffects } from '../../src/ui/narration/side-effects.ts';

/** Returns the line that the page shows after an edit in the builder; null if it shows none. */
export function sideEffectsOf(edit: ScenarioEdit, before: ScenarioDoc, after: ScenarioDoc): string | null {
  const others = sideEffectsOfEdit(edit, before, after);
  return others.length === 0 ? null : describeSideEffects(others, { document: before, clicks: [] });
}
