import { US_PER_S, type SimTime } from '../../../model/time.ts';
import type { Beat, ScenarioCommand, ScenarioDoc } from '../../document/document.ts';
import type { StoryId } from '../catalogue.ts';
import type { Pane, Panes } from '../staging.ts';
import type { Answers } from './answer.ts';
import type { Switch } from './switches.ts';

/** A caption at which a lesson waits, with what its step shows there. */
export interface Stop extends Beat {
  /** They replace fields of the step's panes. */
  readonly panes?: Panes;
  /** The runs with and without this rule stand side by side, in the picture's place. */
  readonly pairOf?: string;
  /** The scene of the writes shows how the run ends without this rule. */
  readonly without?: string;
  /** This part of the way to it is so slow that messages are seen to travel. */
  readonly slowMotion?: { readonly from: SimTime; readonly to: SimTime };
  /** They make it a Your turn stop, which has a fixed moment and is the last of its step. */
  readonly switches?: readonly Switch[];
  /** After a press, an answer replaces the caption for as long as it is true. */
  readonly answers?: Answers;
}

/** Replaces fields of each of a story's workloads. A picture needs fewer writes than a measurement. */
type Load = Partial<Record<'accounts' | 'threads' | 'thinkUs' | 'valueBytes' | 'endAtUs', number>>;

export type PathStep = { readonly panes?: Panes; readonly stops: readonly Stop[] } & (
  | {
      readonly story: StoryId;
      readonly off?: string;
      readonly load?: Load;
      readonly sets?: Partial<Pick<ScenarioDoc, 'commands' | 'untilUs' | 'workload'>>;
      readonly adds?: readonly ScenarioCommand[];
      readonly drops?: ScenarioCommand['do'];
    }
  | { readonly run: ScenarioDoc }
  /** The rule's own story, with the rule off. */
  | { readonly rule: string }
);

export const PICTURE_ALONE: readonly Pane[] = ['cluster', 'regions', 'sink', 'chart'];
export const WITH_REGIONS: readonly Pane[] = ['cluster', 'sink', 'chart'];

export function beatOf(stop: Stop): Beat {
  const { panes: _panes, pairOf: _pairOf, without: _without, slowMotion: _slowMotion, ...beat } = stop;
  return beat;
}

export function at(seconds: number): Beat['on'] {
  return { at: Math.round(seconds * US_PER_S) };
}
