import { aStoreDiesStory } from '../../scenario/library/a-store-dies.ts';
import type { UiState } from './store.ts';

/**
 * True if the page shows the default story as the landing screen: not embedded, and without a lesson. The user may have acted on the run.
 * This screen offers a tour of itself, and lessons on the five designs.
 */
export function isLandingScreen({ scenario, screen, embed, lesson }: UiState): boolean {
  const isFirstStory = scenario?.id === aStoreDiesStory.id;
  return isFirstStory && screen.kind === 'run' && embed === null && lesson === null;
}
