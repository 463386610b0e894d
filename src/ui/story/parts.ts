import { waitsOf } from '../../model/cause.ts';
import type { Action } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isImported } from '../../scenario/document/imported.ts';
import type { DesignId } from '../../scenario/library/designs.ts';
import type { ChartId, Parts, StageLayout } from '../stage/layout.ts';
import { shownDesign } from '../state/baseline.ts';
import { isGuessing } from '../state/screen.ts';
import type { UiState } from '../state/store.ts';
import { firstViewOf, partOfView } from '../state/tools.ts';
import { offersTradeOff } from '../state/trade-off.ts';
import { hasPicture, speaksOfPd, subjectFor } from '../subjects/for-story.ts';
import { hasReaders, readersOf } from '../../scenario/workloads/traits.ts';
import { rowOf } from '../../scenario/library/catalogue.ts';
import { stripHeightOf, txnStripOf } from '../state/txn-strip.ts';

/** Whether a scenario has a board in the stage's place, a subject's picture or its readers in the tide's, or neither. */
export function ownViewOf(scenario: ScenarioDoc): 'board' | 'picture' | 'reads' | null {
  if (isImported(scenario) || scenario.cluster.streaming !== undefined) return 'board';
  if (hasReaders(scenario)) return 'reads';
  return hasPicture(subjectFor(scenario)) ? 'picture' : null;
}

const CHARTS: Readonly<Record<DesignId, ChartId>> = {
  'rawkv-cdc': 'latency',
  ticdc: 'lag',
  undo: 'rpo',
  'partial-checkpoints': 'view-age',
  'follower-replication': 'cross-zone-traffic',
};

/** The board of views stands in the stage, beside its chart. Other boards, and this one in a chapter, take the chart's room too. */
export function hasBoardBesideChart(scenario: ScenarioDoc, state: UiState): boolean {
  const isShown =
    ownViewOf(scenario) === 'board' && partOfView(state.embed) === null && state.stageView === 'own';
  return isShown && shownDesign(state) === 'partial-checkpoints';
}

/** What the stage has to show of a run. Before there is a frame, the document alone decides. */
export function stagePartsOf(
  scenario: ScenarioDoc,
  frame: Frame | null,
  state: UiState,
  isPhone: boolean,
): Parts {
  const commands = frame === null ? scenario.commands : state.commands;
  // On a phone an open tool or a trade-off takes the chart's place.
  const only =
    partOfView(state.embed) ?? (isPhone && (state.tool ?? state.tradeOff) !== null ? 'present' : null);
  const own = ownViewOf(scenario);
  const design = shownDesign(state);
  const txns = txnPartsOf(scenario, state);
  const hasChangefeed = hasChangefeedIn(scenario, commands);
  const picture = picturePartsOf(scenario, frame, state, txns.hasLedger);
  return {
    // Over the whole run, so that the stage does not change its shape when a changefeed is created.
    hasChangefeed: hasChangefeed || only === 'tide',

    ...pdPartsOf(scenario, frame, state),
    ...txns,
    ...picture,
    chart: design === null ? 'latency' : CHARTS[design],
    hasTable: design !== null && only === null,
    hasBoard: hasBoardBesideChart(scenario, state),
    readerZones: readersOf(scenario).map(({ az = scenario.cluster.clientAz }) => az),
    showsReads: picture.hasSwitch && own === 'reads' && state.stageView === 'own',
    openZone: state.openZone,
    only,
    shrinks: state.embed !== null,
  };
}

export function hasChangefeedIn({ cluster }: ScenarioDoc, commands: readonly Action[]): boolean {
  return cluster.changefeeds.length > 0 || commands.some((command) => command.do === 'createChangefeed');
}

export function showsSorter(scenario: ScenarioDoc, { stageView, commands }: UiState): boolean {
  return stageView === 'sorter' && hasChangefeedIn(scenario, commands);
}

/** After a disaster, two histories take the room of the dead servers. */
export function foldsUpstream(scenario: ScenarioDoc, frame: Frame | null, state: UiState): boolean {
  const isLost =
    frame?.recovery !== undefined && frame.recovery !== null && frame.recovery.way !== 'switchover';
  return isLost && state.stageView === 'own' && subjectFor(scenario, isGuessing(state)).is === 'histories';
}

/** The picture in the tide's place, and the rows that it takes over. */
function picturePartsOf(scenario: ScenarioDoc, frame: Frame | null, state: UiState, hasLedger: boolean) {
  const own = ownViewOf(scenario);
  const captures = (frame?.captures ?? scenario.cluster.captures).length;
  // A board has its switch above the stage, and the sorter's label stands for a capture that is alone.
  if (showsSorter(scenario, state))
    return { hasSwitch: own !== 'board', hasSubject: true, captures: captures > 1 ? captures : 0 };
  const hasOpenedSorter =
    (firstViewOf(scenario) === 'sorter' || state.sorter !== null) &&
    hasChangefeedIn(scenario, state.commands);
  const hasChoice = own === null ? hasOpenedSorter : own !== 'board';
  const hasSwitch = hasChoice && partOfView(state.embed) === null && !hasLedger;
  const hasSubject = hasSwitch && own === 'picture' && state.stageView === 'own';
  const isLost = hasSubject && foldsUpstream(scenario, frame, state);
  // These pictures draw the captures themselves.
  const drawsCaptures = hasSubject && ['spans', 'sink', 'gate'].includes(subjectFor(scenario).is);
  return { hasSwitch, hasSubject, isLost, captures: drawsCaptures || isLost ? 0 : captures };
}

/** Where transactions are the subject, the accounts leave the tide its place. */
function txnPartsOf(scenario: ScenarioDoc, state: UiState) {
  const isWhole = partOfView(state.embed) === null && !showsSorter(scenario, state);
  const strip = isWhole && state.opening === null ? txnStripOf(state) : null;
  const hasLocks = strip !== null || rowOf(scenario.id)?.topic === 'txn';
  const hasTide = scenario.cluster.changefeeds.length > 0 && !hasReaders(scenario);
  return {
    hasLocks,
    hasLedger: isWhole && hasLocks && hasTide && subjectFor(scenario).is === 'accounts',
    txnStripH: strip === null ? 0 : stripHeightOf(strip, state),
  };
}

function pdPartsOf(scenario: ScenarioDoc, frame: Frame | null, { embed }: UiState) {
  const isNeeded = speaksOfPd(scenario) || (frame !== null && isPdTroubled(frame));
  // An embed has little room.
  return { hasPd: embed === null || isNeeded, isPdOptional: !isNeeded };
}

/** A member is stopped, or a Line needs it as its end. */
function isPdTroubled({ processes, recovery, outcome }: Frame): boolean {
  const named = waitsOf(outcome).flatMap(({ cause }) => cause.who);
  return (
    recovery === null &&
    processes.some(
      ({ id, kind, cluster, health }) =>
        kind === 'pd' && cluster === 'upstream' && (health !== 'up' || named.includes(id)),
    )
  );
}

/** What the page may show: while a run is being opened, its document and no frame. */
export function visibleRun({ opening, scenario, frame }: UiState): {
  scenario: ScenarioDoc | null;
  frame: Frame | null;
} {
  return opening === null ? { scenario, frame } : { scenario: opening.scenario, frame: null };
}

export const AXIS_SWITCH_PX = 70;

export function hasSwitchOnTimeline({ isStacked }: StageLayout, state: UiState): boolean {
  return isStacked && offersTradeOff(state);
}
