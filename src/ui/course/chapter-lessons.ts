import { must } from '../../base/assert.ts';
import { CHAPTERS, panesOfChapter, type ChapterPhase } from '../../scenario/library/chapters.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import type { Controller } from '../state/controller.ts';
import { goToStop } from '../state/lesson-moves.ts';
import { headingFor, lessonOf, type Lesson } from '../state/lesson.ts';
import { withoutBrokenRule, withPhase } from '../state/screen.ts';
import { say } from '../strings/index.ts';

type Phase = Exclude<ChapterPhase, 'doing'>;

/** Opens Watch, the question, or the way to its answer. Until the guess, Show everything does not play beyond the question either. */
export function openChapterLesson(
  controller: Controller,
  number: number,
  phase: Phase,
  how: 'play' | 'jump',
  stop = 0,
): void {
  const holdAt = phase === 'guessed' ? null : (CHAPTERS[number - 1]?.askedAt ?? null);
  controller.store.setState(({ screen }) => ({
    screen: withPhase(withoutBrokenRule(screen), phase),
    tool: null,
    lesson: headingFor(lessonFor(number, phase), stop),
    holdAt,
  }));
  void goToStop(controller, stop, how);
}

/** Watch stops at the introduction, and at the story's captions before the question. The question and its answer are one stop each. */
function lessonFor(number: number, phase: Phase): Lesson {
  const {
    id,
    story,
    opensAt,
    askedAt,
    answeredAt,
    lessonHides = [],
    answerNeedsChart,
  } = must(CHAPTERS[number - 1], 'a chapter');
  const run = must(libraryDoc(story), 'the story of a chapter');
  const { intro, question } = say.course.chapters[id];
  const hasChart = answerNeedsChart === true && phase !== 'watching';
  const panes = { ...panesOfChapter(number, phase), hides: lessonHides.concat(hasChart ? [] : 'chart') };
  if (phase !== 'watching')
    return lessonOf(run, {
      panes,
      stops: [{ id: phase, caption: question, on: { at: phase === 'guessed' ? answeredAt : askedAt } }],
    });
  const from = opensAt;
  const captions = run.beats.map((beat) =>
    'at' in beat.on && beat.on.at < from ? { ...beat, on: { at: from } } : beat,
  );
  return lessonOf(run, {
    panes,
    until: askedAt,
    stops: [{ id: 'introduction', caption: intro, on: { at: from } }, ...captions],
  });
}
