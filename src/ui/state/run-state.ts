import type { Action } from '../../model/command.ts';
import type { Frame, RegionRow } from '../../model/frame.ts';
import type { EntityRef, Inspection } from '../../model/inspection.ts';
import type { LogWindow } from '../../model/log.ts';
import type { RangeTable, TimeRange } from '../../model/range.ts';
import type { MarkRow, SeriesWindow } from '../../model/series.ts';
import type { CaptionTimes, ExperimentState, FollowedWrite, OwnWrite } from '../../model/experiment.ts';
import type { JournalWindow, RaftMessageRow } from '../../model/journal.ts';
import type { HeatWindow } from '../../model/heat.ts';
import type { SorterView } from '../../model/sorter-view.ts';
import type { SpaceTime } from '../../model/spacetime.ts';
import type { RunCondition } from '../../model/condition.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Original } from '../../scenario/document/commands.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { DesignId } from '../../scenario/library/designs.ts';
import { NO_CHOICES, type Choices } from '../../scenario/link/choices.ts';
import type { TraceWindow } from '../../worker/protocol.ts';
import type { Sides } from './comparison.ts';
import type { ArrowSpot } from './messages.ts';
import type { Draft } from './timeline-flags.ts';
import type { TimeWindow } from './chart-window.ts';
import type { Episode } from '../narration/episode.ts';
import type { Stretch } from '../narration/pace.ts';
import { NO_VERSIONS } from './versions.ts';
import type { Commands, Versions } from './versions.ts';
import type { OpenLog } from '../subjects/open-log.ts';
import type { Compared } from '../subjects/sides.ts';
import type { TxnLife } from '../../model/txn-life.ts';
import type { LagWaterfall, Waterfall } from '../../model/waterfall.ts';
import type { Question } from '../offers/offer.ts';

export interface Notice {
  readonly id: number;
  readonly tone: 'info' | 'problem';
  readonly text: string;
  /** A link to How it works follows the text. */
  readonly leadsTo?: DesignId | undefined;
}

export type VariantProgress =
  | { readonly stage: 'running'; readonly done: number }
  | { readonly stage: 'failed'; readonly error: string }
  | { readonly stage: 'done'; readonly sides: Sides; readonly to: SimTime };

/**
 * What the page knows of its open run. It is replaced whole when another run opens. `frame`, `cursor` and `newest` change on every
 * animation frame and are drawn by canvases that subscribe; `shown`, `shownAt` and `shownNewest` are the same a few times a second, for React.
 */
export interface RunState extends Choices {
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
  /** The new action whose form is open. */
  readonly asking: Question | null;
  /** Newest keyframe at or before the cursor: where a crashed engine is restarted. */
  readonly keyframeAt: SimTime;
  readonly tryNext: string;
  /** A seek that is still being computed, and how far it has come. The picture stays where it was meanwhile. */
  readonly pendingSeek: { readonly from: SimTime; readonly to: SimTime; readonly at: SimTime } | null;
  /** The playhead is being dragged, or moved in several seeks. A run that plays waits until that is over. */
  readonly isScrubbing: boolean;
  /** Simulated seconds per second of the viewer. */
  readonly rate: number;
  /** What the engine really achieves while playing; null before it is known. */
  readonly achievedRate: number | null;
  readonly selection: EntityRef | null;
  /** What Log and Messages are narrowed to: the last selection that is not a message. */
  readonly focus: EntityRef | null;
  readonly inspection: Inspection | null;
  /** The same thing before the last step, for what changed. */
  readonly inspectionBefore: Inspection | null;
  /** Of the selected write; null until it has been replayed, and `missing` if the run has had no such write. */
  readonly waterfall: Waterfall | LagWaterfall | 'missing' | null;
  readonly series: SeriesWindow | null;
  /** A design's run beside its baseline, as last measured; and whether that is being done now. */
  readonly comparison: Compared | null;
  readonly isComparing: boolean;
  /** The comparison with a variant of this run. `until` is its end as it was typed. */
  readonly variant: (VariantProgress & { readonly until: string; readonly stop: () => void }) | null;
  /** The range that is being dragged over the chart, and the figures of the one that is selected. */
  readonly draggedRange: TimeRange | null;
  readonly rangeTable: RangeTable | null;
  readonly heat: HeatWindow | null;
  /** The piece of the run that the space-time diagram draws. */
  readonly spaceTime: SpaceTime | null;
  readonly log: LogWindow | null;
  /** What the console was answered. */
  readonly console: TraceWindow | null;
  /** Null until it is open and has been asked for. */
  readonly sorter: SorterView | null;
  /** The run that the captions were written for; null until it is known. */
  readonly original: Original | null;
  /** The trace records from which the story's subject is drawn. */
  readonly subjectRecords: readonly TraceRecord[];
  readonly openLog: OpenLog | null;
  /** From here on the story view tells the run from its trace; null until `original` is known. */
  readonly tracedFrom: SimTime | null;
  /** When the written captions come; null until the engine has been asked. */
  readonly captionTimes: CaptionTimes | null;
  /** The commands that the story view's sentence is about, and the run compared with and without them. */
  readonly episode: Episode | null;
  /** The episode that a script waits for. It is told to its end, even if the story's next command comes first. */
  readonly heldEpisode: Episode | null;
  readonly experiment: ExperimentState | null;
  readonly followed: FollowedWrite | null;
  /** The visitor's newest write. */
  readonly ownWrite: OwnWrite | null;
  /** The name or start ts of the transaction that was selected last. It is followed while other things are selected. */
  readonly followedTxn: string | null;
  readonly txnLives: readonly TxnLife[];
  /** A script's caption, shown in place of the page's sentence. */
  readonly ownCaption: string | null;
  /** The verb that was clicked, until the engine has answered. */
  readonly clicked: Action | null;
  readonly journal: JournalWindow | null;
  readonly delivered: readonly RaftMessageRow[];
  /** The arrows of the paused stage, and the key of the one whose card is open. */
  readonly arrows: readonly ArrowSpot[];
  readonly openArrow: string | null;
  /** Where the run plays slower or faster than `rate`, and whether the visitor has skipped that for this episode. */
  readonly pace: readonly Stretch[];
  readonly skipped: boolean;
  /** The Region that was selected last. The verbs keep it while a store or a capture is selected. */
  readonly lastRegion: RegionRow | null;
  /** The chart stands still while its timeline is dragged. */
  readonly heldWindow: TimeWindow | null;
  /** From here on the run is another one than the sender of its link saw, as far as the engine knows; null: it is the same. */
  readonly differsFrom: SimTime | null;
  /** The warning about a link of another release: its run may differ, or differs from this moment on. Null: none, or it was dismissed. */
  readonly linkNote: 'may-differ' | SimTime | null;
  readonly toasts: readonly Notice[];
}

export const NO_RUN: RunState = {
  ...NO_CHOICES,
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
  asking: null,
  keyframeAt: 0,
  tryNext: '',
  pendingSeek: null,
  isScrubbing: false,
  rate: 0.2,
  achievedRate: null,
  selection: null,
  focus: null,
  inspection: null,
  inspectionBefore: null,
  waterfall: null,
  series: null,
  comparison: null,
  isComparing: false,
  variant: null,
  draggedRange: null,
  rangeTable: null,
  heat: null,
  spaceTime: null,
  log: null,
  console: null,
  sorter: null,
  original: null,
  subjectRecords: [],
  openLog: null,
  tracedFrom: null,
  captionTimes: null,
  episode: null,
  heldEpisode: null,
  experiment: null,
  followed: null,
  ownWrite: null,
  followedTxn: null,
  txnLives: [],
  ownCaption: null,
  clicked: null,
  journal: null,
  delivered: [],
  arrows: [],
  openArrow: null,
  pace: [],
  skipped: false,
  lastRegion: null,
  heldWindow: null,
  differsFrom: null,
  linkNote: null,
  toasts: [],
};
