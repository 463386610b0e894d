import { storyFeaturesOf } from '../../scenario/library/staging.ts';
import type { UiState } from './store.ts';

/**
 * True if the page shows the default story as the landing screen: not embedded, and without a lesson. The user may have acted on the run.
 * This screen offers a tour of itself, and lessons on the five designs.
 */
export function isLandingScreen({ scenario, screen, embed, lesson }: UiState): boolean {
  const { isLandingStory = false } = storyFeaturesOf(scenario);
  return isLandingStory && screen.kind === 'run' && embed === null && lesson === null;
}

/** True if the page shows a run on its own, however it was opened, so that "Explain this screen" is offered. */
export function canExplainScreen({ screen, embed, lesson, tradeOff }: UiState): boolean {
  return screen.kind === 'run' && embed === null && lesson === null && tradeOff === null;
}
