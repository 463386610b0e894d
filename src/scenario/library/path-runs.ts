import { must } from '../../base/assert.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { RULES, withRule } from '../rules/index.ts';
import { withAndWithoutRule } from '../rules/with-and-without.ts';
import { libraryDoc } from './index.ts';
import { BASICS } from './lessons/basics.ts';
import { FOLLOWER_REPLICATION } from './lessons/follower-replication.ts';
import { PARTIAL_CHECKPOINTS } from './lessons/partial-checkpoints.ts';
import { QUESTIONS, type Question } from './lessons/questions.ts';
import { RAWKV_CDC } from './lessons/rawkv-cdc.ts';
import { beatOf, type PathStep } from './lessons/step.ts';
import { TICDC } from './lessons/ticdc.ts';
import { TICDC_REPLAY_STEP } from './lessons/ticdc-replay.ts';
import { UNDO } from './lessons/undo.ts';
import { isResultStep, type PathId, type PathStepRef } from './paths.ts';

export const PATHS: Readonly<Record<PathId, readonly PathStep[]>> = {
  basics: BASICS,
  'rawkv-cdc': RAWKV_CDC,
  ticdc: [...TICDC, TICDC_REPLAY_STEP],
  undo: UNDO,
  'partial-checkpoints': PARTIAL_CHECKPOINTS,
  'follower-replication': FOLLOWER_REPLICATION,
};

export function stepAt({ design, step }: PathStepRef): PathStep | undefined {
  return PATHS[design][step - 1];
}

export function questionAt(place: PathStepRef): Question | undefined {
  const ids = stepAt(place)?.stops.map(({ id }) => id) ?? [];
  return Object.values(QUESTIONS).find(({ path, before }) => path === place.design && ids.includes(before));
}

/**
 * Returns the scenario of a lesson, with the lesson's captions; null if there is no such lesson. The lesson that shows a design's result
 * keeps its scenario's own captions.
 */
export function stepRun(place: PathStepRef): ScenarioDoc | null {
  const step = stepAt(place);
  if (step === undefined) return null;
  const run = runOf(step);
  const beats = step.stops.filter(({ switches }) => switches === undefined).map(beatOf);
  return isResultStep(place) ? run : { ...run, beats };
}

function runOf(step: PathStep): ScenarioDoc {
  if ('run' in step) return step.run;
  if ('rule' in step) {
    const rule = must(
      RULES.find(({ id }) => id === step.rule),
      'the rule of a step',
    );
    const both = withAndWithoutRule(rule, must(libraryDoc(rule.story), 'the story of a rule'));
    return must(both.ok ? both.value.broken : null, 'the run without a rule');
  }
  const story = must(libraryDoc(step.story), 'the story of a step');
  const { off, load, drops, adds = [] } = step;
  return {
    ...story,
    workload: story.workload.map((each) => ({ ...each, ...load })),
    ...step.sets,
    rules: off === undefined ? story.rules : withRule(story.rules, off, false),
    commands: [
      ...(step.sets?.commands ?? story.commands).filter((command) => command.do !== drops),
      ...adds,
    ].sort((a, b) => a.at - b.at),
  };
}
