import { aStoreDies } from '../../scenario/library/a-store-dies.ts';
import type { UiState } from './store.ts';

/**
 * True if the page shows the opening story, not embedded and without a lesson, before or after clicks. That screen offers its own
 * explanation and the five designs.
 */
export function isFirstScreen({ opening, scenario, screen, embed, lesson }: UiState): boolean {
  const isFirstStory = (opening?.scenario ?? scenario)?.id === aStoreDies.id;
  return isFirstStory && screen.kind === 'run' && embed === null && lesson === null;
}
