import { must } from '../../base/assert.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { RULES, withRuleSwitched } from '../rules/index.ts';
import { withAndWithoutRule } from '../rules/with-and-without.ts';
import { libraryDoc } from './index.ts';
import { BASICS_LESSONS } from './lessons/basics.ts';
import { FOLLOWER_REPLICATION_LESSONS } from './lessons/follower-replication.ts';
import { PARTIAL_CHECKPOINT_LESSONS } from './lessons/partial-checkpoints.ts';
import { QUIZ_QUESTIONS, type QuizQuestion } from './lessons/questions.ts';
import { RAWKV_CDC_LESSONS } from './lessons/rawkv-cdc.ts';
import type { LearningPathStep } from './lessons/step.ts';
import { TICDC_LESSONS } from './lessons/ticdc.ts';
import { TICDC_REPLAY_STEP } from './lessons/ticdc-replay.ts';
import { UNDO_LESSONS } from './lessons/undo.ts';
import { isResultStep, type LearningPathId, type PathStepRef } from './paths.ts';

export const LEARNING_PATHS: Readonly<Record<LearningPathId, readonly LearningPathStep[]>> = {
  basics: BASICS_LESSONS,
  'rawkv-cdc': RAWKV_CDC_LESSONS,
  ticdc: [...TICDC_LESSONS, TICDC_REPLAY_STEP],
  undo: UNDO_LESSONS,
  'partial-checkpoints': PARTIAL_CHECKPOINT_LESSONS,
  'follower-replication': FOLLOWER_REPLICATION_LESSONS,
};

export function learningStepAt({ design, step }: PathStepRef): LearningPathStep | undefined {
  return LEARNING_PATHS[design][step - 1];
}

export function quizQuestionAt(place: PathStepRef): QuizQuestion | undefined {
  const ids = learningStepAt(place)?.stops.map(({ id }) => id) ?? [];
  return Object.values(QUIZ_QUESTIONS).find(
    ({ path, before }) => path === place.design && ids.includes(before),
  );
}

/**
 * Returns the scenario of a lesson, with the lesson's captions except the interactive one; null if there is no such lesson. The lesson that
 * shows a design's result keeps its scenario's own captions.
 */
export function scenarioOfLesson(place: PathStepRef): ScenarioDoc | null {
  const step = learningStepAt(place);
  if (step === undefined) return null;
  const run = runOf(step);
  const captions = step.stops.filter(({ switches }) => switches === undefined);
  return isResultStep(place) ? run : { ...run, beats: captions };
}

function runOf(step: LearningPathStep): ScenarioDoc {
  if ('run' in step) return step.run;
  if ('rule' in step) {
    const rule = must(
      RULES.find(({ id }) => id === step.rule),
      'the rule of a step',
    );
    const scenarioPair = withAndWithoutRule(rule, must(libraryDoc(rule.story), 'the story of a rule'));
    return must(scenarioPair.ok ? scenarioPair.value.broken : null, 'the run without a rule');
  }
  const story = must(libraryDoc(step.story), 'the story of a step');
  const { off, load, drops, adds = [] } = step;
  return {
    ...story,
    workload: story.workload.map((each) => ({ ...each, ...load })),
    ...step.sets,
    rules: off === undefined ? story.rules : withRuleSwitched(story.rules, off, false),
    commands: [
      ...(step.sets?.commands ?? story.commands).filter((command) => command.do !== drops),
      ...adds,
    ].sort((a, b) => a.at - b.at),
  };
}
