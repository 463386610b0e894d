import { aStoreDies } from '../../scenario/library/a-store-dies.ts';
import type { UiState } from './store.ts';

/** The first story on the whole page, before or after clicks. It offers its explanation and the five designs. */
export function isFirstScreen({ opening, scenario, screen, embed, lesson }: UiState): boolean {
  const isFirstStory = (opening?.scenario ?? scenario)?.id === aStoreDies.id;
  return isFirstStory && screen.kind === 'run' && embed === null && lesson === null;
}
