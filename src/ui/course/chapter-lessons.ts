import { must } from '../../base/assert.ts';
import { CHAPTERS, panesOfChapter, type ChapterPhase } from '../../scenario/library/chapters.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { CHAPTER_STOPS } from '../../scenario/library/lessons/chapters.ts';
import type { Controller } from '../state/controller.ts';
import { goToStop } from '../state/lesson-moves.ts';
import { lessonOf, type Lesson } from '../state/lesson.ts';
import { withoutBrokenRule, withPhase } from '../state/screen.ts';
import { say } from '../strings/index.ts';

type Phase = Exclude<ChapterPhase, 'doing'>;

/** Opens Watch, the question, or the way to its answer. */
export function openChapterLesson(
  controller: Controller,
  number: number,
  phase: Phase,
  how: 'play' | 'jump',
): void {
  controller.store.setState(({ screen }) => ({
    screen: withPhase(withoutBrokenRule(screen), phase),
    tool: null,
    lesson: chapterLesson(number, phase),
  }));
  void goToStop(controller, 0, how);
}

/** Watch has the chapter's own stops. The question and its answer are one stop each. */
export function chapterLesson(number: number, phase: Phase): Lesson {
  const {
    id,
    story,
    askedAt,
    answeredAt,
    lessonHides = [],
    answerNeedsChart,
  } = must(CHAPTERS[number - 1], 'a chapter');
  const run = must(libraryDoc(story), 'the story of a chapter');
  const hasChart = answerNeedsChart === true && phase !== 'watching';
  const panes = { ...panesOfChapter(number, phase), hides: lessonHides.concat(hasChart ? [] : 'chart') };
  if (phase === 'watching') return lessonOf(run, { panes, stops: CHAPTER_STOPS[id] });
  const on = { at: phase === 'guessed' ? answeredAt : askedAt };
  return lessonOf(run, { panes, stops: [{ id: phase, caption: say.course.chapters[id].question, on }] });
}
