import { lessonIfOpen } from './lesson.ts';
import { pictureOnScreen } from './picture-on-screen.ts';
import { brokenRuleOf, screenHidesRun } from './screen.ts';
import { crashOf, type UiState } from './store.ts';

/** True if the screen is to show what breaks without a rule, and the pair of runs for that is not computed yet. */
export function awaitsBrokenRuleRuns(state: UiState): boolean {
  const { scenario, screen, embed, pairedRule } = state;
  if (
    scenario === null ||
    crashOf(state) !== null ||
    screenHidesRun(screen) ||
    (embed ?? 'story') !== 'story'
  )
    return false;
  const isMoving = (lessonIfOpen(state)?.move ?? null) !== null;
  const rule = brokenRuleOf(screen) ?? (isMoving ? undefined : pictureOnScreen(state)?.rule);
  return rule !== undefined && rule !== pairedRule;
}
