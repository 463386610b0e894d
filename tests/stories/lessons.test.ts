// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { engineOf } from '../../src/engine/testing.ts';
import { QUIZ_QUESTIONS } from '../../src/scenario/library/lessons/questions.ts';
import { LEARNING_PATH_IDS, stepsOfLearningPath } from '../../src/scenario/library/paths.ts';
import { LEARNING_PATHS, learningStepAt, scenarioOfLesson } from '../../src/scenario/library/path-runs.ts';
import { lessonClosedAt, createLesson, timedLessonStopsOf } from '../../src/ui/state/lesson.ts';
import { buttonLabelsOf } from '../../src/scenario/library/lessons/switches.ts';
import { LESSONS_ZH } from '../../src/ui/strings/zh/lessons/index.ts';
import { engineOf as coreOf } from '../figures/moment.ts';
import { hurriedCaptions } from './standing.ts';

const numbersIn = (text: string) => new Set(text.match(/\d+(\.\d+)?|\{\w+\}/g));

describe.each(LEARNING_PATH_IDS)('the lessons of %s', (design) => {
  test('have two to six stops before Your turn', () => {
    const counts = LEARNING_PATHS[design].map(
      (step) => step.stops.filter(({ switches }) => !switches).length,
    );
    expect(counts).toHaveLength(stepsOfLearningPath(design).length);
    expect(counts.filter((count) => count < 2 || count > 6)).toEqual([]);
  });

  test('compute at most 15,000 events before a step’s last stop', () => {
    for (const [index, step] of LEARNING_PATHS[design].entries()) {
      const run = must(scenarioOfLesson({ design, step: index + 1 }), 'a step');
      // This one plays the run that its card's figure is measured on, up to the election.
      if (run.id === 'capture-joins') continue;
      const engine = coreOf(run);
      const times = engine
        .findCaptions()
        .advance(0, step.stops.every(({ on }) => 'at' in on) ? 0 : run.untilUs, Infinity);
      engine.advance(
        must(timedLessonStopsOf({ ...createLesson(run, step.stops), times }).at(-1), 'a stop').at,
      );
      expect.soft(engine.events, `step ${index + 1}`).toBeLessThanOrEqual(15_000);
    }
  });
});

describe.each(LEARNING_PATH_IDS)('the stops of %s', (design) => {
  const stops = LEARNING_PATHS[design].flatMap((step) => step.stops);
  const asked = Object.values(QUIZ_QUESTIONS).flatMap(({ path, asks, options }) =>
    path === design ? [asks, ...Object.values<string[]>(options).flat()] : [],
  );

  test('are short sentences that point at something', () => {
    expect(new Set(stops.map(({ id }) => id)).size).toBe(stops.length);
    expect(stops.filter(({ caption }) => caption.split(' ').length > 24)).toEqual([]);
    expect(
      stops.filter(({ caption, points }) => points === undefined || caption.split('**').length !== 3),
    ).toEqual([]);
  });

  test('are translated, with the same figures and one marked phrase', () => {
    const sentences = stops.flatMap(({ caption, button = [], switches = [], answers }) =>
      [caption, button, switches.flatMap(buttonLabelsOf), Object.values(answers?.sentences ?? {})].flat(),
    );
    for (const english of [...sentences, ...asked]) {
      const chinese = LESSONS_ZH.get(english) ?? english;
      expect(chinese).toMatch(/\p{Script=Han}/u);
      expect([english, numbersIn(chinese), chinese.split('**').length]).toEqual([
        english,
        numbersIn(english),
        english.split('**').length,
      ]);
    }
  });
});

test('a caption that began before a lesson’s last stop gets its whole reading time after it', async () => {
  const result = { design: 'undo', step: 5 } as const;
  const run = must(scenarioOfLesson(result), 'a step');
  const engine = engineOf(run, false);
  engine.advance(run.untilUs);
  expect(
    await hurriedCaptions(engine, lessonClosedAt(createLesson(run, learningStepAt(result)?.stops), Infinity)),
  ).toEqual([]);
});
