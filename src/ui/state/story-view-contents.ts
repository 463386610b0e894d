import type { Frame } from '../../model/frame.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { CaptionPicture, PictureId } from '../../model/picture.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import { publishedDesignOf } from '../../scenario/library/design-of.ts';
import type { PublishedDesignId } from '../../scenario/library/designs.ts';
import { displayOptionsOf } from '../../scenario/library/staging.ts';
import type { StoryPaneId, StageView, StoryDisplayOptions } from '../../scenario/library/staging.ts';
import { isStandalonePicture, panesOfPicture } from '../../scenario/pictures/catalog.ts';
import { hasReadWorkloads } from '../../scenario/workloads/traits.ts';
import { shownChangefeedId } from '../base/lookup.ts';
import { isUpstreamLost } from '../base/playable.ts';
import { pictureHasTrait, hasOwnPicture, diagramSubjectFor, firstKeyOf } from '../subjects/for-story.ts';
import type { StoryDiagramSubject } from '../subjects/subject.ts';
import { paneHighlightedByLesson } from './highlighted-pane.ts';
import type { UiState } from './store.ts';
import { stagePartOfEmbed } from './tools.ts';
import { txnStripContentOf, type TxnStripContent } from './txn-strip.ts';
import { lessonIfOpen } from './lesson.ts';
import { pictureOnScreen, type PictureState } from './picture-on-screen.ts';

/** What the story view shows now: its panes, its picture and its changefeed. */
export interface StoryViewContents {
  readonly staging: StoryDisplayOptions;
  /** The picture that a caption, an author or a script has chosen; null for the scenario's own view. */
  readonly picture: CaptionPicture | null;
  readonly subject: StoryDiagramSubject;
  readonly changefeed: ChangefeedId | null;
  /** True if the run has a changefeed at any time, so that the cluster diagram's layout does not change when one is created. */
  readonly hasChangefeed: boolean;
  /**
   * The story's dedicated view, to which the user can switch from the plain cluster diagram or the sorter view. `board` replaces the whole
   * cluster diagram; the others replace only its resolved-ts view.
   */
  readonly own: 'board' | 'picture' | 'reads' | null;
  readonly shown: 'board' | 'picture' | 'reads' | 'sorter' | 'plain';
  readonly hasSwitch: boolean;
  readonly hidden: ReadonlySet<StoryPaneId>;
  /** The system design (such as TiCDC or follower replication) whose chart and table are drawn. */
  readonly design: PublishedDesignId | null;
  readonly txnStrip: TxnStripContent | null;
  readonly hasLocks: boolean;
  /** True if account balances get a row of their own, instead of replacing the resolved-ts view (tide). */
  readonly hasLedger: boolean;
  /** True after a disaster, when the upstream servers are collapsed to make room for the picture of both clusters' commit histories. */
  readonly foldsUpstream: boolean;
}

/** Returns the view that a run opens with: the one that the author of the lesson in `state` chose, else the story's. */
export function initialStageView(scenario: ScenarioDoc | null, state?: Pick<UiState, 'lesson'>): StageView {
  return state?.lesson?.chosen?.stageView ?? (scenario && displayOptionsOf(scenario).view) ?? 'own';
}

/** Returns the panes that a picture leaves out. A lesson whose captions choose no picture leaves out the chart. */
export function panesHiddenByPicture(state: PictureState): readonly StoryPaneId[] {
  const picture = pictureOnScreen(state);
  if (picture === null) return lessonIfOpen(state) === null ? [] : ['switch', 'chart'];
  const drawn = panesOfPicture(picture);
  return [
    'switch',
    ...(picture.show === 'cluster' ? (['tide'] as const) : []),
    ...(['cluster', 'regions', 'sink', 'chart'] as const).filter((pane) => !drawn.includes(pane)),
  ];
}

/** Returns the story's display options, without the details that the picture conceals. */
function stagingOf(scenario: ScenarioDoc, picture: CaptionPicture | null): StoryDisplayOptions {
  return {
    ...displayOptionsOf(scenario),
    ...(picture?.conceals?.includes('load') && { showsLoad: false }),
    ...(picture?.conceals?.includes('pd') && { showsPd: false }),
  };
}

/** Fills in the default key of the clocks from the present commands, since the scenario lacks those that the user has added since. */
function withKeyOfClocks(picture: CaptionPicture | null, state: UiState): CaptionPicture | null {
  const key = picture?.show === 'clocks' ? firstKeyOf(state) : null;
  return picture === null || key === null ? picture : { key, ...picture };
}

/** The part of the story view that draws each picture, other than those of subjects. */
const VIEW_BY_PICTURE: Partial<Record<PictureId, StoryViewContents['shown']>> = {
  stage: 'plain',
  cluster: 'plain',
  tide: 'plain',
  sorter: 'sorter',
  reads: 'reads',
  views: 'board',
  stores: 'board',
};

/** Decides what the story view shows. Before there is a frame, the scenario alone decides. `isPhone` affects only `hidden`. */
export function chooseStoryViewContents(
  scenario: ScenarioDoc,
  frame: Frame | null,
  state: UiState,
  isPhone = false,
): StoryViewContents {
  const picture = pictureOnScreen(state);
  const displayOptions = stagingOf(scenario, picture);
  const subject = diagramSubjectFor(scenario, withKeyOfClocks(picture, state));
  const hasChangefeed =
    scenario.cluster.changefeeds.length > 0 ||
    (frame === null ? scenario : state).commands.some((command) => command.do === 'createChangefeed');
  const showsSorter = (picture?.show ?? state.stageView) === 'sorter' && hasChangefeed;
  const showsWholeStage = stagePartOfEmbed(state.embed) === null;
  const hasRoomForTxns = showsWholeStage && !showsSorter && isAmongServers(picture);
  const txns = txnsOf(scenario, displayOptions, state, hasRoomForTxns);
  const storyOwnView = showsWholeStage
    ? ownOf(scenario, subject, txns.hasLedger || !drawsChosen(subject, frame, state))
    : null;
  const shownView = shownViewOf(state, storyOwnView, showsSorter);
  const hiddenPanes = new Set([
    ...hiddenInLesson(state, shownView),
    ...hiddenByEmbed(state, shownView, subject),
    ...(isPhone ? hiddenOnPhone(state) : []),
  ]);
  const knowsSorter =
    showsWholeStage && hasChangefeed && !txns.hasLedger && hasSeenSorter(displayOptions, state);
  return {
    staging: displayOptions,
    picture,
    subject,
    changefeed: frame && shownChangefeedId(frame, scenario, picture?.changefeed ?? state.changefeed),
    hasChangefeed,
    own: storyOwnView,
    shown: shownView,
    hasSwitch: !hiddenPanes.has('switch') && [storyOwnView !== null, showsSorter, knowsSorter].includes(true),
    hidden: hiddenPanes,
    design: chartedDesign(state, frame),
    ...txns,
    foldsUpstream: shownView === 'picture' && showsDisaster(subject, frame),
  };
}

/**
 * Returns the view that draws the chosen picture, or else the one that the switch above the cluster diagram has selected. In that case, a
 * lesson that points at the watermarks shows them instead.
 */
function shownViewOf(
  state: UiState,
  own: StoryViewContents['own'],
  showsSorter: boolean,
): StoryViewContents['shown'] {
  const picture = pictureOnScreen(state);
  if (picture !== null)
    return isStandalonePicture(picture) ? 'plain' : (VIEW_BY_PICTURE[picture.show] ?? 'picture');
  if (showsSorter) return 'sorter';
  return (state.stageView === 'own' && paneHighlightedByLesson(state) !== 'tide' ? own : null) ?? 'plain';
}

/** True if the servers are drawn, whose rows the strip of a transaction and the ledger belong to. */
function isAmongServers(picture: CaptionPicture | null): boolean {
  return picture === null || (picture.show !== 'accounts' && panesOfPicture(picture).includes('cluster'));
}

function ownOf(
  scenario: ScenarioDoc,
  subject: StoryDiagramSubject,
  needsTide: boolean,
): StoryViewContents['own'] {
  if (isImportedScenario(scenario) || scenario.cluster.streaming !== undefined) return 'board';
  if (hasReadWorkloads(scenario)) return 'reads';
  return hasOwnPicture(subject) && !needsTide ? 'picture' : null;
}

/**
 * True if the story's picture can show the chosen changefeed. A picture of the downstream cluster cannot show a changefeed that writes to
 * another target, nor the reverse.
 */
function drawsChosen(subject: StoryDiagramSubject, frame: Frame | null, { changefeed }: UiState): boolean {
  if (frame === null || !frame.changefeeds.some(({ id }) => id === changefeed)) return true;
  const hasTarget = frame.targets.some((target) => target.changefeed === changefeed);
  return !pictureHasTrait(subject, hasTarget ? 'downstream' : 'targets');
}

function hasSeenSorter({ view }: StoryDisplayOptions, { sorter }: UiState): boolean {
  return view === 'sorter' || sorter !== null;
}

function showsDisaster({ is }: StoryDiagramSubject, frame: Frame | null): boolean {
  return is === 'histories' && frame !== null && isUpstreamLost(frame);
}

/** Returns the design whose action buttons, chart and table the page shows. */
export function designOfShownScenario({ scenario }: UiState): PublishedDesignId | null {
  return publishedDesignOf(scenario);
}

/**
 * Returns the system design whose chart and table are drawn. Null for TiCDC with several changefeeds, so that the default chart shows the
 * selected changefeed instead of the worst lag of all.
 */
function chartedDesign(state: UiState, frame: Frame | null): PublishedDesignId | null {
  const design = designOfShownScenario(state);
  return design === 'ticdc' && (frame?.changefeeds.length ?? 0) > 1 ? null : design;
}

/**
 * Returns the panes that the picture hides, except the pane that the lesson currently points at. If a story's own picture is shown,
 * only the chart can reappear this way, since the picture draws the servers and Regions itself.
 */
function hiddenInLesson(state: UiState, shown: StoryViewContents['shown']): readonly StoryPaneId[] {
  const hides = panesHiddenByPicture(state);
  const highlightedPane = paneHighlightedByLesson(state);
  return highlightedPane === 'chart' || shown === 'plain'
    ? hides.filter((pane) => pane !== highlightedPane)
    : hides;
}

function hiddenByEmbed(
  { embed }: UiState,
  shown: StoryViewContents['shown'],
  { is }: StoryDiagramSubject,
): readonly StoryPaneId[] {
  if (embed === null || embed === 'story') return [];
  if (embed !== 'picture') return ['verbs'];
  const surroundingPanes: StoryPaneId[] = ['verbs', 'chart', 'switch'];
  if (shown === 'picture') return [...surroundingPanes, 'cluster', 'sink', 'regions'];
  // If the story has no picture of its own, its topic is drawn in the cluster diagram's rows, so those rows stay visible.
  return shown === 'sorter' || (shown === 'plain' && is === 'tide')
    ? [...surroundingPanes, 'cluster', 'sink']
    : surroundingPanes;
}

/**
 * Returns the panes that a phone hides. An open tool or a trade-off plot replaces the chart. While a lesson points at the chart, the
 * servers are hidden to make room.
 */
function hiddenOnPhone(state: UiState): readonly StoryPaneId[] {
  if (state.tool !== null) return ['chart', 'verbs'];
  if (state.tradeOff !== null) return ['chart'];
  return paneHighlightedByLesson(state) === 'chart' ? ['cluster', 'regions', 'sink'] : [];
}

function txnsOf(scenario: ScenarioDoc, staging: StoryDisplayOptions, state: UiState, hasRoom: boolean) {
  const isOpening = state.frame === null && state.pendingSeek !== null;
  const txnStrip = hasRoom && !isOpening ? txnStripContentOf(state) : null;
  const hasLocks = txnStrip !== null || staging.showsLocks === true;
  const hasTide = scenario.cluster.changefeeds.length > 0 && !hasReadWorkloads(scenario);
  return {
    txnStrip,
    hasLocks,
    hasLedger: hasRoom && hasLocks && hasTide && diagramSubjectFor(scenario).is === 'accounts',
  };
}
