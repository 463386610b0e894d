import { US_PER_S, type SimTime } from '../../../model/time.ts';
import type { Beat, ScenarioCommand, ScenarioDoc } from '../../document/document.ts';
import type { StoryId } from '../catalogue.ts';
import type { Pane, PaneOptions } from '../staging.ts';
import type { TurnAnswers } from './answer.ts';
import type { Switch } from './switches.ts';

/** A caption at which a lesson waits, with what its step shows there. */
export interface LessonStop extends Beat {
  /** Overrides fields of the step's `panes` at this stop. */
  readonly panes?: PaneOptions;
  /** A rule id. The runs with and without that rule are shown side by side, instead of the picture. */
  readonly pairOf?: string;
  /** A rule id. The picture of the writes shows how the run ends without that rule. */
  readonly without?: string;
  /** A time range before this stop that plays so slowly that messages can be seen to travel. */
  readonly slowMotion?: { readonly from: SimTime; readonly to: SimTime };
  /** The buttons that make this a "Your turn" stop, which has a fixed time and is the last of its step. */
  readonly switches?: readonly Switch[];
  /** The feedback after a button press. An answer replaces the caption for as long as it is true. */
  readonly answers?: TurnAnswers;
}

/** Overrides fields of each of a story's workloads. A picture needs fewer writes than a measurement. */
type Load = Partial<Record<'accounts' | 'threads' | 'thinkUs' | 'valueBytes' | 'endAtUs', number>>;

export type PathStep = { readonly panes?: PaneOptions; readonly stops: readonly LessonStop[] } & (
  | {
      readonly story: StoryId;
      readonly off?: string;
      readonly load?: Load;
      readonly sets?: Partial<Pick<ScenarioDoc, 'commands' | 'untilUs' | 'workload'>>;
      readonly adds?: readonly ScenarioCommand[];
      readonly drops?: ScenarioCommand['do'];
    }
  | { readonly run: ScenarioDoc }
  /** A step that plays the story of a rule, with that rule switched off. */
  | { readonly rule: string }
);

export const HIDE_ALL_PANES: readonly Pane[] = ['cluster', 'regions', 'sink', 'chart'];
export const HIDE_ALL_BUT_REGIONS: readonly Pane[] = ['cluster', 'sink', 'chart'];

export function beatOf(stop: LessonStop): Beat {
  const { panes: _panes, pairOf: _pairOf, without: _without, slowMotion: _slowMotion, ...beat } = stop;
  return beat;
}

export function at(seconds: number): Beat['on'] {
  return { at: Math.round(seconds * US_PER_S) };
}
