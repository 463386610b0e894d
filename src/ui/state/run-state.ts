import type { Action } from '../../model/command.ts';
import type { Frame, RegionRow } from '../../model/frame.ts';
import type { EntityRef, Inspection } from '../../model/inspection.ts';
import type { LogWindow } from '../../model/log.ts';
import type { CaptionPicture } from '../../model/picture.ts';
import type { RangeTable, TimeRange } from '../../model/range.ts';
import type { TimeAxisMark, SeriesWindow } from '../../model/series.ts';
import type {
  CaptionTimes,
  ExperimentState,
  WriteReplicationProgress,
  UserWriteProgress,
} from '../../model/experiment.ts';
import type { WriteAndLagWindow, RaftMessageRow } from '../../model/journal.ts';
import type { SorterView } from '../../model/sorter-view.ts';
import type { SpaceTimeDiagramData } from '../../model/spacetime.ts';
import type { RunCondition } from '../../model/condition.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { OriginalScenario } from '../../scenario/document/commands.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { PublishedDesignId } from '../../scenario/library/designs.ts';
import { DEFAULT_DISPLAY_CHOICES, type DisplayChoices } from '../../scenario/link/display-choices.ts';
import type { TraceWindow } from '../../worker/protocol.ts';
import type { RunComparison } from './comparison.ts';
import type { ArrowHitArea } from './messages.ts';
import type { DraggedCommand } from './timeline-flags.ts';
import type { TimeWindow } from './chart-window.ts';
import type { CommandEpisode } from '../narration/episode.ts';
import type { SpeedRange } from '../narration/pace.ts';
import type { Commands } from './history.ts';
import type { ExpandedRaftLog } from '../subjects/expanded-raft-log.ts';
import type { DesignComparison } from '../subjects/design-comparison.ts';
import type { TxnTimeline } from '../../model/txn-timeline.ts';
import type { LagWaterfall, WriteLatencyWaterfall } from '../../model/waterfall.ts';
import type { ActionFormRequest } from '../offers/offer.ts';

export interface Toast {
  readonly id: number;
  /** A `side-effect` says what else the last edit has changed, and offers to undo it. */
  readonly tone: 'info' | 'side-effect' | 'problem';
  readonly text: string;
  /** The design whose "How it works" lessons the toast links to, after its text. */
  readonly leadsTo?: PublishedDesignId | undefined;
}

export type VariantProgress =
  | { readonly stage: 'running'; readonly done: number }
  | { readonly stage: 'failed'; readonly error: string }
  | { readonly stage: 'done'; readonly sides: RunComparison; readonly to: SimTime };

/**
 * The state of the open run, replaced whole when another run opens. `frame`, `cursor` and `newest` change on every animation frame, and are
 * drawn by canvases that subscribe. `shown`, `shownAt` and `shownNewest` are copies of them for React, updated a few times a second.
 */
export interface RunState extends DisplayChoices {
  /** The document from which the engine built the run. It stays the same object while only `commands` change. */
  readonly scenario: ScenarioDoc | null;
  readonly untilUs: SimTime;
  /** Null while the run is being built and computed up to `pendingSeek.to`. The page then shows only what `scenario` gives. */
  readonly frame: Frame | null;
  readonly cursor: SimTime;
  readonly shown: Frame | null;
  readonly shownAt: SimTime;
  readonly newest: SimTime;
  readonly shownNewest: SimTime;
  readonly marks: readonly TimeAxisMark[];
  /** The commands that the engine has, in order. */
  readonly commands: Commands;
  /** The condition that a run-until search is waiting for; null if no search is under way. */
  readonly waiting: RunCondition | null;
  /** The command that is being dragged along the timeline; else null. */
  readonly draft: DraggedCommand | null;
  /** The index of the command whose action and time are being edited; else null. */
  readonly editing: number | null;
  /** The new action whose form is open. */
  readonly asking: ActionFormRequest | null;
  /** Newest keyframe at or before the cursor: where a crashed engine is restarted. */
  readonly keyframeAt: SimTime;
  readonly tryNext: string;
  /** A seek that is still being computed, and how far it has got. Meanwhile the page keeps showing the old frame. */
  readonly pendingSeek: { readonly from: SimTime; readonly to: SimTime; readonly at: SimTime } | null;
  /** While a video is being recorded, the time to which the playhead will return. Links and exports use it instead of `cursor`. */
  readonly filmedFrom: SimTime | null;
  /** True while the playhead is being dragged, or moved in several seeks. Playback waits until that is over. */
  readonly isScrubbing: boolean;
  /** The playback speed, in simulated seconds per real second. */
  readonly rate: number;
  /** The playback speed that the engine really achieves; null while paused, and until it is measured. */
  readonly achievedRate: number | null;
  /** The time that the canvas draws during playback, if the engine's answers are late and it is ahead of `cursor`. */
  readonly drawnAt: SimTime | null;
  readonly selection: EntityRef | null;
  /** The entity by which the Log and Messages tools filter: the last selection that is neither a message nor a transaction. */
  readonly focus: EntityRef | null;
  readonly inspection: Inspection | null;
  /** The selection's inspection before the last step, edit or start of playback, so that the inspector can show what changed. */
  readonly inspectionBefore: Inspection | null;
  /** The waterfall chart of the selected write or lag; null until it is computed, and `missing` if the run has no such write or lag. */
  readonly waterfall: WriteLatencyWaterfall | LagWaterfall | 'missing' | null;
  readonly series: SeriesWindow | null;
  /** The latest comparison of a design's run with its baseline. `isComparing` is true while one is being computed. */
  readonly comparison: DesignComparison | null;
  readonly isComparing: boolean;
  /** The comparison with a variant of this run. */
  readonly variant: (VariantProgress & { readonly stop: () => void }) | null;
  /** The time range that is being dragged over the chart. `rangeTable` has the metrics of the selected range. */
  readonly draggedRange: TimeRange | null;
  readonly rangeTable: RangeTable | null;
  /** The data of the time range that the space-time diagram draws. */
  readonly spaceTime: SpaceTimeDiagramData | null;
  readonly log: LogWindow | null;
  /** The trace records with the answers that the console shows. */
  readonly console: TraceWindow | null;
  /** The data of the sorter's view; null until that view has been opened and fetched. */
  readonly sorter: SorterView | null;
  /** The run that the captions were written for. */
  readonly original: OriginalScenario | null;
  /** The trace records from which the story's own picture is drawn. */
  readonly subjectRecords: readonly TraceRecord[];
  readonly openLog: ExpandedRaftLog | null;
  /** The time from which the story view narrates the run from its trace; null until `original` is known. */
  readonly tracedFrom: SimTime | null;
  /** The times at which the written captions appear; null until they have been looked up. */
  readonly captionTimes: CaptionTimes | null;
  /** The commands that the story view's sentence is about. `experiment` compares the run with and without them. */
  readonly episode: CommandEpisode | null;
  /** A group of commands that the narration keeps describing until its effects are measured, even if the story's next command comes first. */
  readonly heldEpisode: CommandEpisode | null;
  readonly experiment: ExperimentState | null;
  readonly followed: WriteReplicationProgress | null;
  /** The progress of the user's newest `put` or `delete`. */
  readonly ownWrite: UserWriteProgress | null;
  /** The name or start ts of the transaction that was selected last. It stays followed while other entities are selected. */
  readonly followedTxn: string | null;
  readonly txnLives: readonly TxnTimeline[];
  /** A caption set by a demo script, shown in place of the page's own narration. */
  readonly ownCaption: string | null;
  /** A picture that an author is previewing or a demo script has chosen, shown in place of the page's own. */
  readonly chosenPicture: CaptionPicture | null;
  /** The action of the button that was just clicked, until the engine has answered. */
  readonly clicked: Action | null;
  readonly journal: WriteAndLagWindow | null;
  readonly delivered: readonly RaftMessageRow[];
  /** The message arrows of the cluster diagram that can be clicked while paused. `openArrow` is the key of the arrow whose popover is open. */
  readonly arrows: readonly ArrowHitArea[];
  readonly openArrow: string | null;
  /**
   * The time ranges in which the run plays slower or faster than `rate`. `skipped` is true if the user has turned those off for the
   * commands being narrated.
   */
  readonly pace: readonly SpeedRange[];
  readonly skipped: boolean;
  /** The Region that was selected last. The action buttons (verbs) keep working on it while a store or a capture is selected. */
  readonly lastRegion: RegionRow | null;
  /** The chart's time window, frozen while its timeline is dragged; else null. */
  readonly heldWindow: TimeWindow | null;
  /** The time from which the run differs from what the sender of its link saw, as far as the engine knows; null if it does not differ. */
  readonly differsFrom: SimTime | null;
  /**
   * The warning about a link from another release: that its run may differ, or the time from which it differs. Null if there is none, or it
   * was dismissed.
   */
  readonly linkNote: 'may-differ' | SimTime | null;
  readonly toasts: readonly Toast[];
}

export const NO_RUN: RunState = {
  ...DEFAULT_DISPLAY_CHOICES,
  scenario: null,
  untilUs: 0,
  frame: null,
  cursor: 0,
  shown: null,
  shownAt: 0,
  newest: 0,
  shownNewest: 0,
  marks: [],
  commands: [],
  waiting: null,
  draft: null,
  editing: null,
  asking: null,
  keyframeAt: 0,
  tryNext: '',
  pendingSeek: null,
  filmedFrom: null,
  isScrubbing: false,
  rate: 0.2,
  achievedRate: null,
  drawnAt: null,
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
  chosenPicture: null,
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
