import type { Result } from '../base/result.ts';
import type { Condition } from './condition.ts';
import type { ChangefeedRow, FaultRow, Frame, PdRow, RegionRow, WorkloadRow } from './frame.ts';
import type { EntityRef, Inspection, OfferedAction } from './inspection.ts';
import type { Effect } from './outcome.ts';
import type { CaptionPicture, PictureId } from './picture.ts';
import type { RangeTable } from './range.ts';
import type { Report } from './report.ts';
import type { SqlAnswer, StreamRow, ViewRow } from './streaming/rows.ts';
import type { TriesComparison } from './tries.ts';

/** The argument of `raftide.tries`. Its times take the same forms as that of `seek`. */
interface WantedTries {
  readonly at: string | number;
  /** The remedies to compare, each written as for `--try`. Without it, Raftide searches for remedies. */
  readonly tries?: readonly string[];
  readonly until?: string | number | null;
}

/**
 * `window.raftide`: the page for scripts, tests and embedders. Every call answers with a promise of plain data;
 * a call that returns a {@link Result} never rejects, and says in one line what cannot be done. Any other call rejects a bad argument with a
 * `TypeError` of one line.
 */
export interface RaftideApi {
  readonly version: string;
  /** Resolves when the page shows its first run. */
  readonly ready: Promise<true>;
  /** Resolves when the engine has answered everything that was asked. While a run plays, it waits at most a second for that run. */
  idle(): Promise<true>;
  /** Loads a run from a story id, a link, or a scenario document (complete, or only what differs from the defaults). */
  load(spec: string | object): Promise<Result<{ readonly title: string; readonly untilUs: number }>>;
  play(rate?: number): Promise<true>;
  pause(): Promise<true>;
  /** Advances the run by one event, message or tick, or to the next event that concerns the selection. */
  step(what: StepKind): Promise<Moment>;
  /**
   * Runs at full speed until a condition is true: `leader`, `leader region=3`, `violation`, `caption`, `lag checkpoint 500ms`, `log words`,
   * or the same as an object. Resolves with what made it true.
   */
  runUntil(condition: Condition): Promise<Result<Moment & { readonly met: string }>>;
  /**
   * Plays at the run's speed, and stops exactly at `goal`: a condition, a time such as `12.5s`, or `outcome`, which is when the page has
   * measured the last action's effects. `met` is what made the condition true, or else the page's description of the run. With `outcome`
   * the result also has `effects`, in which `a` is the run without the action. They are empty if no difference was beyond chance, and
   * absent if that could not be measured.
   */
  playUntil(
    goal: Condition | number,
  ): Promise<Result<Moment & { readonly met: string; readonly effects?: readonly Effect[] }>>;
  /** Changes how the run is shown, for this visit only. */
  show(wanted: ShowOptions): Promise<Result<true>>;
  /** Returns the simulated time that the page shows, the run's fingerprint, and whether it is playing. */
  moment(): Promise<Moment>;
  /** Returns the sentence with which the page currently describes the run, as plain text. */
  sentence(): Promise<string>;
  /**
   * For recording a video: stops the page's clock, moves it on by `ms` of the viewer's time, and resolves when that picture is drawn.
   * A run that plays then moves only with these steps. Null lets the clock run again.
   */
  stepClock(ms: number | null): Promise<Moment>;
  /** Undoes the last command; `redo` restores it. */
  undo(): Promise<Result<Moment>>;
  redo(): Promise<Result<Moment>>;
  /**
   * Returns the run's commands in order, as text. `continueRun`, and the puts that buttons add to probe a split, merge or transfer, are
   * left out.
   */
  commands(): Promise<readonly TimedText[]>;
  /** Changes, moves or (with null) removes the command at `index` of `commands()`. `at` is as for `seek`. */
  edit(
    index: number,
    command: { readonly at: string | number; readonly action: string } | null,
  ): Promise<Result<Moment>>;
  /** Moves the playhead to a time such as `12.5s`, or to a number of seconds. */
  seek(at: string | number): Promise<Result<Moment>>;
  /** Performs an action, given as text (`splitRegion region=3`) or as an object. */
  do(action: string | object): Promise<Result<Moment>>;
  inspect(ref: EntityRef): Promise<WrittenInspection | null>;
  select(ref: EntityRef | null): Promise<true>;
  /**
   * Selects a time range in the chart and resolves with its table; null clears the range and its zoom. The times are as for `seek`. A
   * playhead before the range's end moves there. With `zoom` the range fills the chart and the Timeline.
   */
  selectRange(range: RangeSelection | null): Promise<Result<RangeTable | null>>;
  /** The table of the selected range as numbers, with times in microseconds; null if none is selected. */
  range(): Promise<RangeTable | null>;
  /**
   * Simulates remedies side by side from the time `at`, and shows them in the What if? tab. Each is one or more commands, as for
   * `raftide tries --try`. Without an argument, it resolves with the comparison that the page already has.
   */
  tries(wanted?: WantedTries | null): Promise<Result<TriesComparison>>;
  report(): Promise<Report>;
  link(): Promise<Result<string>>;
  frame(): Promise<WordedFrame | null>;
}

/** Display options for `show`. An omitted option stays unchanged. */
export interface ShowOptions {
  /** The page's mode: `instruments` opens the panel of tools below the cluster drawing, and `story` closes it. */
  readonly look?: 'story' | 'instruments' | 'lesson';
  readonly theme?: 'system' | 'light' | 'dark' | 'contrast';
  /**
   * What to show: a part of the cluster drawing, a table, or one of the tools below the drawing. `spacetime` opens Messages with all
   * messages, while `messages` prefers those of the last action. `tracks` is the Timeline, and `heat` is its Heatmap.
   */
  readonly view?:
    | ('map' | 'tide' | 'latency' | 'streams' | 'stores' | 'regions')
    | ('checks' | 'log' | 'messages' | 'spacetime' | 'inspector' | 'rules' | 'variant' | 'tries')
    | ('range' | 'script' | 'servers' | 'tracks' | 'heat' | 'timers' | 'recovery' | 'console');
  /** The picture to draw in place of the page's own, as a caption would choose it, until it is set to null or another run is opened. */
  readonly picture?: PictureId | CaptionPicture | null;
  /** Text that replaces the page's description of the run, until it is set to null or another run is opened. */
  readonly caption?: string | null;
  /** The playback speed, in simulated seconds per second. */
  readonly rate?: number;
}

export interface RangeSelection {
  readonly from: string | number;
  readonly to: string | number;
  readonly zoom?: boolean;
}

export interface Moment {
  readonly at: number;
  readonly fingerprint: string;
  readonly playing: boolean;
}

/** An action with its moment in seconds: `{at: 12.5, action: 'kill process=store-1'}`. */
export interface TimedText {
  readonly at: number;
  readonly action: string;
}

export type StepKind = 'event' | 'message' | 'tick' | 'selection';

/**
 * A frame as scripts receive it, with English sentences whatever the page's language. A changefeed's `heldBy` is the whole chain of causes,
 * and `blame` lists it link by link.
 */
export type WordedFrame = Omit<
  Frame,
  'regions' | 'changefeeds' | 'workloads' | 'faults' | 'pd' | 'streams'
> & {
  readonly streams: readonly (Omit<StreamRow, 'views' | 'answer'> & {
    readonly views: readonly (Omit<ViewRow, 'heldBy'> & { readonly heldBy: string })[];
    readonly answer: WithEnglishText<SqlAnswer> | null;
  })[];
  readonly regions: readonly (Omit<RegionRow, 'heldBy'> & { readonly heldBy: string })[];
  readonly changefeeds: readonly (Omit<ChangefeedRow, 'heldBy'> & {
    readonly heldBy: string;
    readonly blame: readonly string[];
  })[];
  readonly workloads: readonly WithEnglishText<WorkloadRow>[];
  readonly faults: readonly WithEnglishText<FaultRow>[];
  readonly pd: readonly (Omit<PdRow, 'operators'> & { readonly operators: readonly string[] })[];
};

export type WithEnglishText<Row> = Omit<Row, 'says'> & { readonly words: string };

/** An inspection as scripts receive it. Each offered action also has its `command`, the text that `do` accepts. */
export type WrittenInspection = Omit<Inspection<string>, 'actions'> & {
  readonly actions: readonly (Omit<OfferedAction, 'impossible'> & {
    /** Why the action cannot be done now; '' if it can. */
    readonly impossible: string;
    readonly command: string;
  })[];
};
