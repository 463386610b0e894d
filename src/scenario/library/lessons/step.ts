import { US_PER_S } from '../../../model/time.ts';
import type { CaptionSpec, ScenarioCommand, ScenarioDoc } from '../../document/document.ts';
import type { StoryId } from '../catalogue.ts';
import type { ExerciseFeedbackRules } from './answer.ts';
import type { ExerciseButton } from './switches.ts';

/** A caption at which a lesson pauses. In a built-in lesson it can be an exercise. */
export interface LessonStop extends CaptionSpec {
  /** The buttons that make this caption interactive ("Your turn"). Such a caption has a fixed time and is the last of its lesson. */
  readonly switches?: readonly ExerciseButton[];
  /** The feedback after the learner presses a button. A feedback sentence replaces the caption for as long as it is true. */
  readonly answers?: ExerciseFeedbackRules;
}

/** Overrides fields of each workload in a lesson's scenario. A picture needs fewer writes than a measurement. */
type Load = Partial<Record<'accounts' | 'threads' | 'thinkUs' | 'valueBytes' | 'endAtUs', number>>;

export type LearningPathStep = { readonly stops: readonly LessonStop[] } & (
  | {
      readonly story: StoryId;
      readonly off?: string;
      readonly load?: Load;
      readonly sets?: Partial<Pick<ScenarioDoc, 'commands' | 'untilUs' | 'workload'>>;
      readonly adds?: readonly ScenarioCommand[];
      readonly drops?: ScenarioCommand['do'];
    }
  | { readonly run: ScenarioDoc }
  /** A lesson that plays a protocol rule's scenario, with that rule switched off. */
  | { readonly rule: string }
);

export function triggerAtSeconds(seconds: number): CaptionSpec['on'] {
  return { at: Math.round(seconds * US_PER_S) };
}
