import { rect } from '../base/geometry.ts';
import { drawingAreaOf } from '../base/drawing-area.ts';
import { layoutSpans } from '../subjects/layout-spans.ts';
import { drawnSpansOfCapture } from './capture-rows.tsx';
import { spanSegmentsOf } from './subscription-gaps.tsx';
import { freeStripBelowZones, layoutStatusNotes, type ProcessNoteRow } from './layout-notes.ts';
import { spanExtentOf } from './render-state.ts';
import type { StageRowProps } from './stage-button.tsx';
import { spansPictureAt } from '../subjects/spans.ts';
import type { PeerRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import { zoneCutFault } from '../base/cut-zones.ts';
import { textWidth } from '../base/text-width.ts';
import { endpointName, statusNotesInFrame } from '../causes/status-notes.ts';
import { say } from '../strings/index.ts';
import type { KeyAxisColumn } from './key-axis.ts';
import { leaderRuleTagOf } from './zone-tags.ts';

/** The greatest width of a span's label, which is centred in the span. */
const SPAN_LABEL_MAX_PX = 170;
const GAP_WORDS_PX = 240;
/** The width of the button that restarts a capture. */
const RESTART_BUTTON_PX = 90;
const LEGEND_WIDTH_PX = 270;
const KEY_WITH_STRIPES_PX = 330;
/** The size kept free for the button that reconnects a zone. */
const RECONNECT_BUTTON_PX = { w: 160, h: 22 };

export type Overlays = ReturnType<typeof layoutOverlays>;

/**
 * Lays out the DOM text between the cluster diagram's rows: the legend and labels of an open Raft log, and the notes about faults and
 * timers. `boxes` has all DOM text that a label on the canvas could reach.
 */
export function layoutOverlays(props: StageRowProps) {
  const { layout, axis, frame, state } = props;
  const { header, bands, choice } = layout;
  const { openLog } = state;
  const column = axis.columnOf(openLog?.region ?? 0);
  const isLogOpen = openLog !== null && !props.hidden.has('cluster') && column?.cellW !== undefined;
  const log = isLogOpen ? { openLog, column } : null;
  const strip = freeStripBelowZones(layout);
  const late = frame.peers.filter(({ region, isApplyLate }) => isApplyLate && region === openLog?.region);
  const backlogs = isLogOpen ? applyBacklogLabels(late, column, layout) : [];
  const hasUnapplied = late.length > 0;
  const keyBox = { ...strip, x: header.x + 2, w: hasUnapplied ? KEY_WITH_STRIPES_PX : LEGEND_WIDTH_PX };
  const key =
    isLogOpen && strip.h >= 14 && strip.w > 2 * LEGEND_WIDTH_PX ? [{ box: keyBox, hasUnapplied }] : [];
  const tags = bands.flatMap((band) =>
    zoneCutFault(frame.faults, band.zone.id) === undefined
      ? (leaderRuleTagOf(frame, layout, band)?.box ?? [])
      : { x: header.x, y: band.box.y - 2, ...RECONNECT_BUTTON_PX },
  );
  const fixed = [...tags, ...[...key, ...backlogs].map(({ box }) => box), ...(props.txns?.waitLabels ?? [])];
  // Read clients and the labels of their reads fill the strip below their zone's stores.
  const readers = bands.flatMap(({ zone, box, lines }) => {
    const line = lines.at(-1);
    if (line === undefined || frame.reads?.readers.some(({ az }) => az === zone.id) !== true) return [];
    const y = line.cellY + line.cellH;
    return { ...header, y, h: box.y + box.h - y };
  });
  const wanted = layout.hasPresent ? statusNotesInFrame(frame) : [];
  const lanes = wanted.length === 0 ? [] : captureRowsForStatusNotes(props);
  const nameOf = (end: ProcessId) => endpointName(end, frame);
  const notes = layoutStatusNotes(wanted, layout, axis, nameOf, [...fixed, ...readers], lanes);
  const cells = bands.flatMap(({ lines }) =>
    lines.map(({ cellY, cellH }) => ({ ...header, y: cellY, h: cellH })),
  );
  const viewSwitch = choice === null ? [] : [{ ...choice, x: strip.x + strip.w, w: layout.viewSwitchW + 10 }];
  const boxes = [...fixed, ...notes.map(({ box }) => box), ...cells, ...viewSwitch];
  return { log, key, backlogs, notes, boxes, isEmpty: !isLogOpen && notes.length === 0 };
}

const BACKLOG_PX = 14;

/** How many entries each of the `late` replicas has yet to apply, where there is room for that under its log. */
function applyBacklogLabels(
  late: readonly PeerRow[],
  column: KeyAxisColumn,
  { bands }: StageRowProps['layout'],
) {
  const lines = bands.flatMap((band) => band.lines);
  return late.flatMap(({ store, commit, applied }) => {
    const line = lines.find(({ stores }) => stores.length === 1 && stores[0]?.id === store);
    if (line === undefined) return [];
    const backlogLabel = say.causes.log.backlog(commit - applied);
    const w = textWidth(backlogLabel, { px: 11, weight: 600 }) + 4;
    const box = rect(column.x + column.w - w - 8, line.cellY + line.cellH + 2, w, BACKLOG_PX);
    return box.y + box.h <= line.y + line.h && 3 * w < column.w ? { store, words: backlogLabel, box } : [];
  });
}

/**
 * Returns the captures' rows in which notes about faults and timers may be placed: those below the resolved-ts view, or those of the
 * picture of spans.
 */
function captureRowsForStatusNotes(props: StageRowProps): ProcessNoteRow[] {
  const { layout, frame, shown, changefeed } = props;
  const { subject } = layout;
  if (subject === null || shown !== 'picture' || props.subject.is !== 'spans') return belowTide(props);
  const { columns } = spansPictureAt(frame, changefeed);
  const { lane, cell } = layoutSpans(frame.captures.length, columns.length, drawingAreaOf(subject, true));
  return frame.captures.map((capture, row) => {
    const { process } = capture;
    const { x, y, w, h } = lane(row);
    const laneBox = rect(subject.x + x + RESTART_BUTTON_PX, subject.y + y, w - RESTART_BUTTON_PX - 8, h);
    const occupiedBoxes = columns.flatMap(({ holdings }, column) =>
      holdings[row] === null
        ? []
        : { ...laneBox, x: subject.x + cell(row, column).x, w: cell(row, column).w },
    );
    return { process, strip: laneBox, taken: occupiedBoxes };
  });
}

function belowTide(props: StageRowProps): ProcessNoteRow[] {
  const { layout, frame } = props;
  return frame.captures.flatMap((capture, i) => {
    const strip = layout.lanes[i];
    if (strip === undefined) return [];
    const pieces = drawnSpansOfCapture(props, capture).flatMap(({ span, gaps }) =>
      spanSegmentsOf(gaps, spanExtentOf(span, props), props.axis),
    );
    const occupiedBoxes = pieces.map(({ from, to, gap }) => {
      const w = Math.min(
        to - from,
        (gap === null ? SPAN_LABEL_MAX_PX : GAP_WORDS_PX) * Math.max(1, layout.unit),
      );
      return rect((from + to - w) / 2, strip.y, w, strip.h);
    });
    if (layout.isCompact && capture.health !== 'up') occupiedBoxes.push({ ...strip, w: RESTART_BUTTON_PX });
    return { process: capture.process, strip, taken: occupiedBoxes };
  });
}
