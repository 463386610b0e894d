import type { Result } from '../base/result.ts';
import type { Condition } from './condition.ts';
import type { ChangefeedRow, FaultRow, Frame, PdRow, RegionRow, WorkloadRow } from './frame.ts';
import type { EntityRef, Inspection, OfferedAction } from './inspection.ts';
import type { Effect } from './outcome.ts';
import type { RangeTable } from './range.ts';
import type { Report } from './report.ts';
import type { SqlAnswer, StreamRow, ViewRow } from './streaming/rows.ts';

/**
 * `window.raftide`: the page for scripts, tests and embedders. Every call answers with a promise of plain data;
 * a call that returns a {@link Result} never rejects, and says in one line what cannot be done. Any other call rejects a bad argument with a
 * `TypeError` of one line.
 */
export interface RaftideApi {
  readonly version: string;
  /** Resolves when the first run stands on the page. */
  readonly ready: Promise<true>;
  /** Resolves when the engine has answered everything that was asked. While a run plays, it waits at most a second for that run. */
  idle(): Promise<true>;
  /** A story id, a link, or a scenario document (complete or only what differs from the defaults). */
  load(spec: string | object): Promise<Result<{ readonly title: string; readonly untilUs: number }>>;
  play(rate?: number): Promise<true>;
  pause(): Promise<true>;
  /** One event, message or tick, or the next thing that concerns the selection. */
  step(what: StepKind): Promise<Moment>;
  /**
   * As fast as it goes until a condition is true: `leader`, `leader region=3`, `violation`, `caption`, `lag checkpoint 500ms`,
   * `log words`, or the same as an object. Answers with what made it true.
   */
  runUntil(condition: Condition): Promise<Result<Moment & { readonly met: string }>>;
  /**
   * Plays at the run's speed, and stops exactly at a condition, at a moment such as `12.5s`, or at `outcome`: where the page has
   * measured what the last action cost. Answers with what made the condition true, else with the page's sentence. At `outcome` it
   * also has the `effects`, where `a` is the run without the action; they are empty when it made no difference beyond chance, and
   * absent when that could not be measured.
   */
  playUntil(
    goal: Condition | number,
  ): Promise<Result<Moment & { readonly met: string; readonly effects?: readonly Effect[] }>>;
  /** Changes how the run is shown, for this visit only. */
  show(wanted: Showing): Promise<Result<true>>;
  /** Where the playhead is. */
  moment(): Promise<Moment>;
  /** The sentence on the page, as plain text. */
  sentence(): Promise<string>;
  /**
   * For recording a video: stops the page's clock, moves it on by `ms` of the viewer's time, and resolves when that picture is drawn.
   * A run that plays then moves only with these steps. Null lets the clock run again.
   */
  stepClock(ms: number | null): Promise<Moment>;
  /** Takes the last command back, or forward again. */
  undo(): Promise<Result<Moment>>;
  redo(): Promise<Result<Moment>>;
  /** What is done to the run, in order, as text. `continueRun` and the verbs' test writes are left out. */
  commands(): Promise<readonly TimedText[]>;
  /** Changes, moves or (with null) removes the command at a place of `commands()`. `at` is as for `seek`. */
  edit(
    index: number,
    command: { readonly at: string | number; readonly action: string } | null,
  ): Promise<Result<Moment>>;
  /** Former futures, oldest first. */
  branches(): Promise<readonly BranchInfo[]>;
  /** Goes to the former future at a place of `branches()`. */
  openBranch(index: number): Promise<Result<Moment>>;
  /** A moment such as `12.5s`, or a number of seconds. */
  seek(at: string | number): Promise<Result<Moment>>;
  /** Action text (`splitRegion region=3`) or an action object. */
  do(action: string | object): Promise<Result<Moment>>;
  inspect(ref: EntityRef): Promise<WrittenInspection | null>;
  select(ref: EntityRef | null): Promise<true>;
  /**
   * Selects a range of the chart, or with null clears it and its zoom, and answers with its table. The times are as for `seek`. A playhead
   * before the range's end moves there. With `zoom` the range fills the chart.
   */
  selectRange(range: WantedRange | null): Promise<Result<RangeTable | null>>;
  /** The table of the selected range as numbers, with times in microseconds; null if none is selected. */
  range(): Promise<RangeTable | null>;
  report(): Promise<Report>;
  link(): Promise<Result<string>>;
  frame(): Promise<WordedFrame | null>;
}

/** What is left out stays as it is. */
export interface Showing {
  /** `instruments` opens the dock, and `story` closes it. */
  readonly look?: 'story' | 'instruments' | 'lesson';
  readonly theme?: 'system' | 'light' | 'dark' | 'contrast';
  /** A part of the stage, a board, or a tool of the dock. `spacetime` is Messages with all messages, where `messages` prefers the last action's flow. */
  readonly view?:
    | ('map' | 'tide' | 'latency' | 'streams' | 'stores' | 'regions')
    | ('checks' | 'log' | 'messages' | 'spacetime' | 'inspector' | 'rules' | 'variant')
    | ('script' | 'servers' | 'heat' | 'recovery' | 'console');
  /** Stands in place of the page's sentence, until it is null or another run is opened. */
  readonly caption?: string | null;
  /** Simulated seconds per second. */
  readonly rate?: number;
}

export interface WantedRange {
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

export interface BranchInfo {
  /** Seconds: where it leaves the present run, and how far it was computed. */
  readonly from: number;
  readonly newest: number;
  readonly commands: readonly TimedText[];
}

export type StepKind = 'event' | 'message' | 'tick' | 'selection';

/**
 * A frame as scripts know it: with English sentences, whatever the page speaks. Of a changefeed `heldBy` is the whole chain, and
 * `blame` has it link by link.
 */
export type WordedFrame = Omit<
  Frame,
  'regions' | 'changefeeds' | 'workloads' | 'faults' | 'pd' | 'streams'
> & {
  readonly streams: readonly (Omit<StreamRow, 'views' | 'answer'> & {
    readonly views: readonly (Omit<ViewRow, 'heldBy'> & { readonly heldBy: string })[];
    readonly answer: Worded<SqlAnswer> | null;
  })[];
  readonly regions: readonly (Omit<RegionRow, 'heldBy'> & { readonly heldBy: string })[];
  readonly changefeeds: readonly (Omit<ChangefeedRow, 'heldBy'> & {
    readonly heldBy: string;
    readonly blame: readonly string[];
  })[];
  readonly workloads: readonly Worded<WorkloadRow>[];
  readonly faults: readonly Worded<FaultRow>[];
  readonly pd: readonly (Omit<PdRow, 'operators'> & { readonly operators: readonly string[] })[];
};

export type Worded<Row> = Omit<Row, 'says'> & { readonly words: string };

/** An inspection as scripts know it: what is offered is there as the text that `do` reads, too. */
export type WrittenInspection = Omit<Inspection<string>, 'actions'> & {
  readonly actions: readonly (Omit<OfferedAction, 'impossible'> & {
    /** '' when it can be done now, else why not. */
    readonly impossible: string;
    readonly command: string;
  })[];
};
