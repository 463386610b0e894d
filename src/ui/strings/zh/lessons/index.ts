import { QUIZ_QUESTIONS, type QuizQuestionId } from '../../../../scenario/library/lessons/questions.ts';
import type { LessonStop } from '../../../../scenario/library/lessons/step.ts';
import { buttonLabelsOf } from '../../../../scenario/library/lessons/switches.ts';
import { SCREEN_TOUR_LESSON } from '../../../../scenario/library/lessons/this-screen.ts';
import { LEARNING_PATHS } from '../../../../scenario/library/path-runs.ts';
import { LEARNING_PATH_IDS, type LearningPathId } from '../../../../scenario/library/paths.ts';
import { basicsLessonsZh } from './basics.ts';
import { followerReplicationLessonsZh } from './follower-replication.ts';
import { partialCheckpointsLessonsZh } from './partial-checkpoints.ts';
import { lessonQuestionsZh } from './questions.ts';
import { rawkvCdcLessonsZh } from './rawkv-cdc.ts';
import { screenTourLessonZh } from './this-screen.ts';
import { ticdcLessonsZh } from './ticdc.ts';
import { ticdcReplayLessonsZh } from './ticdc-replay.ts';
import { undoLessonsZh } from './undo.ts';

/**
 * A lesson's Chinese texts, by the id of each point at which it pauses: the caption, then the switches' labels or the button's label. An
 * answer has the key `<id>/<kind>`.
 */
type Translated = Readonly<Record<string, readonly string[]>>;

const LESSON_TEXTS: Readonly<Record<LearningPathId, Translated>> = {
  basics: basicsLessonsZh,
  'rawkv-cdc': rawkvCdcLessonsZh,
  ticdc: { ...ticdcLessonsZh, ...ticdcReplayLessonsZh },
  undo: undoLessonsZh,
  'partial-checkpoints': partialCheckpointsLessonsZh,
  'follower-replication': followerReplicationLessonsZh,
};

function paired(english: readonly (string | undefined)[], chinese: readonly string[] = []) {
  return english.map((text, i) => [text, chinese[i]] as const);
}

function pairsOf(stops: readonly LessonStop[], chinese: Translated) {
  return stops.flatMap(({ id, caption, switches = [], button, answers }) => [
    ...paired([caption, ...switches.flatMap(buttonLabelsOf), button], chinese[id]),
    ...Object.entries(answers?.sentences ?? {}).map(
      ([kind, text]) => [text, chinese[`${id}/${kind}`]?.[0]] as const,
    ),
  ]);
}

/** Maps each English text of the built-in lessons to its Chinese translation. */
export const LESSONS_ZH: ReadonlyMap<string | undefined, string | undefined> = new Map([
  ...LEARNING_PATH_IDS.flatMap((path) =>
    LEARNING_PATHS[path].flatMap(({ stops }) => pairsOf(stops, LESSON_TEXTS[path])),
  ),
  ...LEARNING_PATHS.basics.flatMap((step) =>
    'run' in step ? paired([step.run.title, step.run.shows], LESSON_TEXTS.basics[step.run.id]) : [],
  ),
  ...(Object.keys(QUIZ_QUESTIONS) as QuizQuestionId[]).flatMap((id) => [
    [QUIZ_QUESTIONS[id].asks, lessonQuestionsZh[id].asks] as const,
    ...Object.entries(QUIZ_QUESTIONS[id].options).flatMap(([option, texts]) =>
      paired(texts, lessonQuestionsZh[id].options[option]),
    ),
  ]),
  ...pairsOf(SCREEN_TOUR_LESSON.stops, screenTourLessonZh.stops),
  [SCREEN_TOUR_LESSON.run.title, screenTourLessonZh.title],
  [SCREEN_TOUR_LESSON.run.shows, screenTourLessonZh.shows],
]);
