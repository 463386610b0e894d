import { lessonIfOpen, timedLessonStopsOf } from './lesson.ts';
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
  const lesson = lessonIfOpen(state);
  const stop = lesson?.move === null ? timedLessonStopsOf(lesson)[lesson.index] : undefined;
  const rule = brokenRuleOf(screen) ?? stop?.pairOf ?? stop?.without;
  return rule !== undefined && rule !== pairedRule;
}
