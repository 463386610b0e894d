import { US_PER_S, type SimTime } from '../../../model/time.ts';
import type { CaptionSpec, ScenarioCommand, ScenarioDoc } from '../../document/document.ts';
import type { StoryId } from '../catalogue.ts';
import type { StoryPaneId, PaneOptions } from '../staging.ts';
import type { ExerciseFeedbackRules } from './answer.ts';
import type { ExerciseButton } from './switches.ts';

/** A caption at which a lesson pauses, with what the page shows there. */
export interface LessonStop extends CaptionSpec {
  /** Overrides the lesson's display options (`panes`) at this caption. */
  readonly panes?: PaneOptions;
  /** The id of a protocol rule. At this caption, the runs with and without that rule are shown side by side instead of the lesson's picture. */
  readonly pairOf?: string;
  /** The id of a protocol rule. At this caption, the lesson's diagram of client writes shows how the run ends with that rule switched off. */
  readonly without?: string;
  /** A time range before this caption that plays so slowly that messages can be seen to travel. */
  readonly slowMotion?: { readonly from: SimTime; readonly to: SimTime };
  /** The buttons that make this caption interactive ("Your turn"). Such a caption has a fixed time and is the last of its lesson. */
  readonly switches?: readonly ExerciseButton[];
  /** The feedback after the learner presses a button. A feedback sentence replaces the caption for as long as it is true. */
  readonly answers?: ExerciseFeedbackRules;
}

/** Overrides fields of each workload in a lesson's scenario. A picture needs fewer writes than a measurement. */
type Load = Partial<Record<'accounts' | 'threads' | 'thinkUs' | 'valueBytes' | 'endAtUs', number>>;

export type LearningPathStep = { readonly panes?: PaneOptions; readonly stops: readonly LessonStop[] } & (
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

export const HIDE_ALL_PANES: readonly StoryPaneId[] = ['cluster', 'regions', 'sink', 'chart'];
export const HIDE_ALL_BUT_REGIONS: readonly StoryPaneId[] = ['cluster', 'sink', 'chart'];

export function captionOfStop(stop: LessonStop): CaptionSpec {
  const { panes: _panes, pairOf: _pairOf, without: _without, slowMotion: _slowMotion, ...beat } = stop;
  return beat;
}

export function triggerAtSeconds(seconds: number): CaptionSpec['on'] {
  return { at: Math.round(seconds * US_PER_S) };
}
