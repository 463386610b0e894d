import { useState } from 'react';
import { isDeepEqual } from '../../base/deep-equal.ts';
import type { ActionHighlights } from '../narration/highlights.ts';
import type { ActionButtonVerb } from '../narration/verbs.ts';
import type { UiState } from '../state/store.ts';
import { actionButtonVerbsByPlace, isRegionChanging, verbKeepingTarget } from './action-button-verbs.ts';

/**
 * Returns the action buttons, and the one whose target is `previewed` because it has the pointer or the focus. That button keeps its target
 * while the run plays on, since the user is about to click what it says.
 */
export function useActionButtons(state: UiState, transfer: ActionHighlights['transfer']) {
  const { selection, episode, cursor } = state;
  const [aim, setAim] = useState<{ verb: ActionButtonVerb; selection: UiState['selection'] } | null>(null);
  const preview = (verb: ActionButtonVerb | null) => setAim(verb && { verb, selection });
  const buttonsIn = (each: UiState) =>
    actionButtonVerbsByPlace(each, transfer, isRegionChanging(episode, cursor));
  const { shown, more } = buttonsIn(state);
  const previewed =
    aim?.selection === selection
      ? verbKeepingTarget(aim.verb, state, (each) => buttonsIn(each).shown)
      : shown.find(({ id }) => id === aim?.verb.id);
  // If the button had to change its target after all, it keeps the new one.
  if (previewed !== undefined && !isDeepEqual(previewed.action, aim?.verb.action)) preview(previewed);
  const verbs = shown.map((verb) => (verb.id === previewed?.id ? previewed : verb));
  return { verbs, more, previewed, preview };
}
