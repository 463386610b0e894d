import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { Action } from '../../model/command.ts';
import type { FlightFamily, Frame, RegionRow } from '../../model/frame.ts';
import type { EntityRef, Inspection } from '../../model/inspection.ts';
import type { LogWindow } from '../../model/log.ts';
import type { MarkRow, LineId, SeriesWindow } from '../../model/series.ts';
import type { ExperimentState, FollowedWrite } from '../../model/experiment.ts';
import type { JournalWindow, RaftMessageRow } from '../../model/journal.ts';
import type { HeatWindow } from '../../model/heat.ts';
import type { ProcessId, RegionId } from '../../model/ids.ts';
import type { SpaceTime } from '../../model/spacetime.ts';
import type { RunCondition } from '../../model/condition.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Original } from '../../scenario/document/commands.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { ToolId } from '../../scenario/link/viewpoint.ts';
import type { TraceWindow } from '../../worker/protocol.ts';
import type { Language } from '../strings/index.ts';
import type { Theme, ThemeChoice } from '../theme/theme.ts';
import type { Draft } from './timeline-flags.ts';
import type { TimeWindow } from './chart-window.ts';
import type { Episode } from '../narration/episode.ts';
import type { Stretch } from '../narration/pace.ts';
import { RUN } from './screen.ts';
import type { HuntRequest, Screen } from './screen.ts';
import type { EmbedView } from './tools.ts';
import { NO_VERSIONS } from './versions.ts';
import type { Commands, Versions } from './versions.ts';
import type { OpenLog } from '../subjects/open-log.ts';
import type { Compared } from '../subjects/sides.ts';
import type { TxnLife } from '../../model/txn-life.ts';

/** What the key-range heatmap colours its cells by. */
export type HeatBy = 'writes' | 'lag' | 'leader';
export type DialogId = 'share' | 'author' | 'stories' | 'help' | 'glossary' | 'fidelity' | 'inspect';

export interface Notice {
  readonly id: number;
  readonly tone: 'info' | 'problem';
  readonly text: string;
}

export interface LogFilter {
  /** '' for every family, else the first word of trace kinds: `raft`, `region`, `cdc` … */
  readonly family: string;
  readonly text: string;
  /** Every line, instead of those that matter with their repeats folded. */
  readonly showsAll: boolean;
}

/** How the space-time diagram is looked at, and the piece of the run it has. */
export interface DiagramState {
  readonly piece: SpaceTime | null;
  readonly spanUs: SimTime;
  readonly axis: 'time' | 'order';
  readonly hidden: readonly ProcessId[];
}

/**
 * Everything the page knows. `frame`, `cursor` and `newest` change on every animation frame and are drawn by canvases
 * that subscribe; `shown`, `shownAt` and `shownNewest` are the same a few times a second, for React.
 */
export interface UiState {
  readonly phase: 'loading' | 'ready' | 'crashed';
  /** The run that is being built and computed up to its moment. Meanwhile the page shows only what this document says. */
  readonly opening: { readonly scenario: ScenarioDoc; readonly to: SimTime } | null;
  readonly scenario: ScenarioDoc | null;
  readonly title: string;
  readonly untilUs: SimTime;
  readonly frame: Frame | null;
  readonly cursor: SimTime;
  readonly shown: Frame | null;
  readonly shownAt: SimTime;
  readonly newest: SimTime;
  readonly shownNewest: SimTime;
  readonly marks: readonly MarkRow[];
  /** What is done to the run, in order: a link carries this and nothing of `versions`. */
  readonly commands: Commands;
  readonly versions: Versions;
  /** What the run is being played up to; null when it is not. */
  readonly waiting: RunCondition | null;
  /** A command being moved along the timeline. */
  readonly draft: Draft | null;
  /** The command whose words and moment are being changed. */
  readonly editing: number | null;
  /** Newest keyframe at or before the cursor: where a crashed engine is restarted. */
  readonly keyframeAt: SimTime;
  readonly caption: string;
  readonly tryNext: string;
  readonly playing: boolean;
  /** A seek that is still being computed, and how far it has come. The picture stays where it was meanwhile. */
  readonly journey: { readonly from: SimTime; readonly to: SimTime; readonly at: SimTime } | null;
  /** The engine has been at one thing for a while, and nothing else moves. */
  readonly working: boolean;
  /** Simulated seconds per second of the viewer. */
  readonly rate: number;
  /** What the engine really achieves while playing; null before it is known. */
  readonly achievedRate: number | null;
  readonly selection: EntityRef | null;
  /** What Log and Messages are narrowed to: the last selection that is not a message. */
  readonly focus: EntityRef | null;
  readonly isFocused: boolean;
  readonly inspection: Inspection | null;
  /** The same thing before the last step, for what changed. */
  readonly inspectionBefore: Inspection | null;
  readonly series: SeriesWindow | null;
  /** The curves that were added to the chart. */
  readonly seriesOn: readonly LineId[];
  readonly showsWholeRun: boolean;
  /** The story's ending is shown, and with it the whole run. */
  readonly showsEnding: boolean;
  /** A design's run beside its baseline, as last measured; and whether that is being done now. */
  readonly comparison: Compared | null;
  readonly isComparing: boolean;
  /** The measurements of the variant that this run is compared with. */
  readonly variant: SeriesWindow | null;
  readonly familiesOff: readonly FlightFamily[];
  readonly diagram: DiagramState;
  readonly heat: HeatWindow | null;
  readonly heatBy: HeatBy;
  readonly log: LogWindow | null;
  /** What the console was answered. */
  readonly console: TraceWindow | null;
  readonly logFilter: LogFilter;
  /** The open tool; null while the dock is closed. */
  readonly tool: ToolId | null;
  /** The tool that was opened last, which is never the inspector. */
  readonly lastTool: ToolId;
  /** The height that the dock was dragged to. */
  readonly dockPx: number | null;
  /** The stage with its tide stands in place of a subject's picture or a board. */
  readonly showsPlainStage: boolean;
  /** The run that the captions were written for; null until it is known. */
  readonly original: Original | null;
  readonly screen: Screen;
  /** The hunt that the open run came from. */
  readonly huntLeft: HuntRequest | null;
  /** What the subject of the story is drawn from. */
  readonly subject: readonly TraceRecord[];
  readonly openLog: OpenLog | null;
  /** The Region whose log the visitor has opened. */
  readonly pinnedLog: RegionId | null;
  /** From here on the story view tells the run from its trace; null until `original` is known. */
  readonly tracedFrom: SimTime | null;
  /** The commands that the story view's sentence is about, and the run compared with and without them. */
  readonly episode: Episode | null;
  /** The episode that a script waits for. It is told to its end, even if the story's next command comes first. */
  readonly heldEpisode: Episode | null;
  readonly experiment: ExperimentState | null;
  readonly followed: FollowedWrite | null;
  /** The name or start ts of the transaction that was selected last. It is followed while other things are selected. */
  readonly followedTxn: string | null;
  readonly txnLives: readonly TxnLife[];
  /** A script's caption, shown in place of the page's sentence. */
  readonly ownCaption: string | null;
  /** The verb that was clicked, until the engine has answered. */
  readonly clicked: Action | null;
  readonly journal: JournalWindow | null;
  readonly delivered: readonly RaftMessageRow[];
  /** Where the run plays slower or faster than `rate`, and whether the visitor has skipped that for this episode. */
  readonly pace: readonly Stretch[];
  readonly skipped: boolean;
  /** Where playing stops, as at the question of a chapter. */
  readonly holdAt: SimTime | null;
  /** What a chapter's own scene wants to show slowly. */
  readonly slowMotion: readonly Stretch[];
  /** The Region that was selected last. The verbs keep it while a store or a capture is selected. */
  readonly lastRegion: RegionRow | null;
  /** The changefeed that the stage shows; null: the first. */
  readonly changefeed: string | null;
  /** The reader whose zone the tide shows; null: the first that reads the past. */
  readonly reader: string | null;
  /** The zone whose stores are listed, where there are too many to list all. */
  readonly openZone: string | null;
  /** The chart stands still while its timeline is dragged. */
  readonly heldWindow: TimeWindow | null;

  readonly dialog: DialogId | null;
  /** What the run that this one is compared with does differently: `--off R-SORT`. */
  readonly compared: string;
  /** The popover that asks what to run up to. */
  readonly untilOpen: boolean;
  readonly paletteOpen: boolean;
  /** What the palette starts with: text already typed. */
  readonly paletteText: string;
  readonly language: Language;
  /** The page stands inside another one and shows only this view; null: the whole page. */
  readonly embed: EmbedView | null;
  /** A file is being dragged over the page. */
  readonly dropping: boolean;
  readonly themeChoice: ThemeChoice;
  readonly theme: Theme;
  readonly reducedMotion: boolean;
  readonly banner: string;
  /** From here on the run is another one than the sender of its link saw, as far as the engine knows; null: it is the same. */
  readonly differsFrom: SimTime | null;
  /** What is still to be said of the link's age: that its run may be another one, or from when on it is. Null: nothing, or it was read. */
  readonly linkNote: 'may-differ' | SimTime | null;
  /** The other release that made the open link, and the same link in that release if the site has it. */
  readonly sender: { readonly release: string; readonly link: string | null } | null;
  /** The site's newest release, while this page says that it is an older one. */
  readonly newerRelease: string | null;
  readonly toasts: readonly Notice[];
  readonly crash: {
    readonly trouble: Trouble;
    readonly error: string;
    readonly link: string;
    readonly keyframeAt: SimTime;
  } | null;
}

export type UiStore = StoreApi<UiState>;

/** What the story view knows of a run that has just been built. */
export const UNTOLD = {
  tracedFrom: null,
  episode: null,
  heldEpisode: null,
  experiment: null,
  followed: null,
  followedTxn: null,
  txnLives: [],
  ownCaption: null,
  clicked: null,
  journal: null,
  delivered: [],
  pace: [],
  skipped: false,
  lastRegion: null,
  changefeed: null,
  reader: null,
  openLog: null,
  pinnedLog: null,
  openZone: null,
  heldWindow: null,
} as const satisfies Partial<UiState>;

export const INITIAL: UiState = {
  phase: 'loading',
  opening: null,
  scenario: null,
  title: '',
  untilUs: 0,
  frame: null,
  cursor: 0,
  shown: null,
  shownAt: 0,
  newest: 0,
  shownNewest: 0,
  marks: [],
  commands: [],
  versions: NO_VERSIONS,
  waiting: null,
  draft: null,
  editing: null,
  keyframeAt: 0,
  caption: '',
  tryNext: '',
  playing: false,
  journey: null,
  working: false,
  rate: 0.2,
  achievedRate: null,
  selection: null,
  focus: null,
  isFocused: true,
  inspection: null,
  inspectionBefore: null,
  series: null,
  seriesOn: [],
  showsWholeRun: false,
  showsEnding: false,
  comparison: null,
  isComparing: false,
  variant: null,
  familiesOff: [],
  tool: null,
  lastTool: 'log',
  dockPx: null,
  showsPlainStage: false,
  original: null,
  subject: [],
  screen: RUN,
  huntLeft: null,
  holdAt: null,
  slowMotion: [],
  ...UNTOLD,
  heat: null,
  heatBy: 'writes',
  diagram: { piece: null, spanUs: 10_000, axis: 'time', hidden: [] },
  log: null,
  console: null,
  logFilter: { family: '', text: '', showsAll: false },
  dialog: null,
  compared: '',
  untilOpen: false,
  paletteOpen: false,
  paletteText: '',
  language: 'en',
  embed: null,
  dropping: false,
  themeChoice: 'system',
  theme: 'light',
  reducedMotion: false,
  banner: '',
  differsFrom: null,
  linkNote: null,
  sender: null,
  newerRelease: null,
  toasts: [],
  crash: null,
};

export function createUiStore(initial: Partial<UiState> = {}): UiStore {
  return createStore<UiState>(() => ({ ...INITIAL, ...initial }));
}

/** Why the page cannot go on: a mistake of ours, a part that did not come, or a worker that the browser has ended. */
export type Trouble = 'bug' | 'unfetched' | 'ended';
