import { faultStatementOf } from '../../faults/index.ts';
import { currentWaitsOf } from '../../model/cause.ts';
import { targetsOf } from '../../model/fault-targets.ts';
import type { Frame } from '../../model/frame.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { PublishedDesignId } from '../../scenario/library/designs.ts';
import type { ChartId, StageContentOptions } from '../stage/layout.ts';
import type { UiState } from '../state/store.ts';
import { stagePartOfEmbed } from '../state/tools.ts';
import { pictureHasTrait } from '../subjects/for-story.ts';
import { readWorkloadsOf } from '../../scenario/workloads/traits.ts';
import { isCaptureFaultOrRepair } from '../../scenario/document/baselines.ts';
import { isTargetOf } from '../base/sink-trouble.ts';
import { effectsHighlightedUntil } from '../state/chart-window.ts';
import { txnStripHeightOf } from '../state/txn-strip.ts';
import type { StoryViewContents } from '../state/story-view-contents.ts';
import { lessonIfOpen } from '../state/lesson.ts';
import { paneHighlightedByLesson } from '../state/highlighted-pane.ts';
import { viewChoicesOf } from './view-choices.ts';

export const CHART_METRIC_BY_DESIGN: Readonly<Record<PublishedDesignId, ChartId>> = {
  'rawkv-cdc': 'latency',
  ticdc: 'lag',
  undo: 'rpo',
  'partial-checkpoints': 'view-age',
  'follower-replication': 'cross-zone-traffic',
};

/** Translates what the story view shows into the rows that the layout must place. */
export function stageContentOptionsOf(
  scenario: ScenarioDoc,
  frame: Frame | null,
  state: UiState,
  composed: StoryViewContents,
): StageContentOptions {
  const { shown, hidden, design, txnStrip } = composed;
  const onlyPart = stagePartOfEmbed(state.embed) ?? (hidden.has('chart') ? 'present' : null);
  const isCramped = state.embed !== null || lessonIfOpen(state) !== null;
  const needsPd = composed.staging.showsPd === true || (frame !== null && isPdTroubled(frame));
  return {
    hasChangefeed: drawsChangefeed(composed) || onlyPart === 'tide',
    hasPd: !hidden.has('cluster') && (!isCramped || needsPd),
    isPdOptional: !needsPd,
    hasLocks: composed.hasLocks,
    hasLedger: composed.hasLedger,
    txnStripH: txnStrip === null ? 0 : txnStripHeightOf(txnStrip, state),
    switchLabels: switchLabelsOf(composed),
    isLost: composed.foldsUpstream,
    hasSubject: shown === 'picture' || shown === 'sorter',
    captures: laneCountOf(composed, (frame ?? scenario.cluster).captures.length),
    chart: design === null ? 'latency' : CHART_METRIC_BY_DESIGN[design],
    hasTable: design !== null && onlyPart === null,
    ...rangesShown(state, onlyPart),
    hasBoard: shown === 'board',
    hasTallBoard: frame !== null && frame.streams.length > 1,
    readerZones: readWorkloadsOf(scenario).map(({ az = scenario.cluster.clientAz }) => az),
    showsReads: shown === 'reads',
    hidesCluster: hidden.has('cluster'),
    hidesRegions: hidden.has('regions'),
    hidesSink: hidden.has('sink'),
    favoursZones: clickedRowsOf(state) === 'zones' && state.cursor < effectsHighlightedUntil(state),
    openZone: state.openZone,
    only: onlyPart,
    // If the cluster diagram lacks height, it drops the captures and their target first. If the lesson points at those, the diagram scrolls
    // instead.
    shrinks:
      isCramped &&
      !(paneHighlightedByLesson(state) === 'sink' && lessonIfOpen(state) !== null && !hidden.has('sink')),
  };
}

function drawsChangefeed({ hasChangefeed, hidden }: StoryViewContents): boolean {
  return hasChangefeed && !hidden.has('tide');
}

/**
 * Returns where the effect of the user's latest action is drawn: in the zones, or in the rows below them. Null without an action, and for
 * a write, which passes through all rows.
 */
export function clickedRowsOf({ episode, frame }: UiState): 'zones' | 'below' | null {
  const last = episode?.isMine === true ? episode.commands.at(-1) : undefined;
  if (last === undefined || ('key' in last && !('region' in last))) return null;
  const fault = last.do === 'fault' ? faultStatementOf(last) : null;
  const targets = fault && targetsOf(fault);
  const names = targets?.processes ?? Object.values(last).filter((each) => typeof each === 'string');
  const isOfTarget = names.some((each) => frame?.changefeeds.some(({ id }) => isTargetOf(frame, id, each)));
  if (isOfTarget || isCaptureFaultOrRepair(last)) return 'below';
  const isOfZones =
    (targets?.zones.length ?? 0) > 0 ||
    'region' in last ||
    'store' in last ||
    names.some((each) => /^(store|pd|az)-/.test(each));
  return isOfZones ? 'zones' : 'below';
}

function rangesShown({ range, zoom, tradeOff }: UiState, only: StageContentOptions['only']) {
  const showsTime = tradeOff === null && (only === null || only === 'latency');
  return { hasRange: showsTime && range !== null, isZoomed: showsTime && zoom !== null };
}

/**
 * Returns how many capture lanes the cluster diagram needs: none if the picture draws the captures itself, if the sorter's label names the
 * only capture, or if the servers lost in a disaster are collapsed into one row.
 */
function laneCountOf({ shown, subject, foldsUpstream }: StoryViewContents, captures: number): number {
  const areDrawn =
    shown === 'sorter' ? captures === 1 : shown === 'picture' && pictureHasTrait(subject, 'captures');
  return areDrawn || foldsUpstream ? 0 : captures;
}

/**
 * True if a PD member is stopped, or is the cause of a wait, so that the cluster diagram must show PD. Always false after a disaster or
 * switchover.
 */
function isPdTroubled({ processes, recovery, outcome }: Frame): boolean {
  const blamedProcesses = currentWaitsOf(outcome).flatMap(({ cause }) => cause.who);
  return (
    recovery === null &&
    processes.some(
      ({ id, kind, cluster, health }) =>
        kind === 'pd' && cluster === 'upstream' && (health !== 'up' || blamedProcesses.includes(id)),
    )
  );
}

/** The panels for materialized views and for an imported cluster show the view switch above themselves, so the layout keeps no row for it. */
function switchLabelsOf(composed: StoryViewContents): string[] {
  return composed.hasSwitch && composed.own !== 'board'
    ? viewChoicesOf(composed).map(({ words }) => words)
    : [];
}
