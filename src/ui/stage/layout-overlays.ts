import { rect } from '../base/geometry.ts';
import { drawingAreaOf } from '../base/drawing-area.ts';
import { layoutSpans } from '../subjects/layout-spans.ts';
import { drawnSpansOfCapture, repairActionOf, spanLabelOf } from './capture-rows.tsx';
import { repairButtonSize } from './inline-repair-button.tsx';
import { segmentLabelOf, spanFont, spanSegmentsOf } from './subscription-gaps.tsx';
import { freeStripBelowZones, layoutStatusNotes, type ProcessNoteRow } from './layout-notes.ts';
import { spanExtentOf } from './render-state.ts';
import type { StageRowProps } from './stage-button.tsx';
import { spansPictureAt } from '../subjects/spans.ts';
import type { CaptureRow, PeerRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import { zoneCutFault } from '../base/cut-zones.ts';
import { textWidth } from '../base/text-width.ts';
import { endpointName, statusNotesInFrame } from '../causes/status-notes.ts';
import { say } from '../strings/index.ts';
import type { KeyAxisColumn } from './key-axis.ts';
import { leaderRuleTagOf } from './zone-tags.ts';

/** The space that is kept free beside a label or button. */
const CLEARANCE_PX = 6;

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
  const keyBox = { ...strip, x: header.x + 2, w: logLegendWidth(hasUnapplied) };
  const key =
    isLogOpen && strip.h >= 14 && strip.w > 2 * logLegendWidth(false) ? [{ box: keyBox, hasUnapplied }] : [];
  const reconnect = repairButtonSize(say.story.stage.reconnect, layout.unit);
  const tags = bands.flatMap((band) =>
    zoneCutFault(frame.faults, band.zone.id) === undefined
      ? (leaderRuleTagOf(frame, layout, band)?.box ?? [])
      : rect(header.x, band.box.y - 2, reconnect.w + 2 * CLEARANCE_PX, reconnect.h),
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

/** Returns the width of `LogLegend`. In `.log-key`, a sample and the gaps around it take at most 2.6 em. */
function logLegendWidth(hasUnapplied: boolean): number {
  const { states, committed, unapplied } = say.causes.log;
  const labels = [states.disk, states.memory, committed, ...(hasUnapplied ? [unapplied] : [])];
  const font = { px: 11 };
  return textWidth(labels.join(''), font) + labels.length * 2.6 * font.px;
}

/** Returns the width that the Restart or Resume button takes at the start of a capture's lane; 0 if the capture is up. */
function repairRoomOf(capture: CaptureRow, unit: number): number {
  if (capture.health === 'up') return 0;
  return repairButtonSize(say.story.stage[repairActionOf(capture)], unit).w + 2 * CLEARANCE_PX;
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
    const inset = Math.max(CLEARANCE_PX, repairRoomOf(capture, layout.unit));
    const laneBox = rect(subject.x + x + inset, subject.y + y, w - inset - 8, h);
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
    const labels = drawnSpansOfCapture(props, capture).flatMap((own, index) =>
      spanSegmentsOf(own.gaps, spanExtentOf(own.span, props), props.axis).map((piece) => ({
        ...piece,
        text:
          own.gaps.length === 0
            ? spanLabelOf(props, own, capture.owner && index === 0).text
            : segmentLabelOf(piece, layout.unit),
      })),
    );
    // A label is centred in its segment.
    const occupiedBoxes = labels.map(({ from, to, text = '' }) => {
      const w = Math.min(to - from, textWidth(text, spanFont(layout.unit)) + 2 * CLEARANCE_PX);
      return rect((from + to - w) / 2, strip.y, w, strip.h);
    });
    if (layout.isCompact && capture.health !== 'up')
      occupiedBoxes.push({ ...strip, w: repairRoomOf(capture, layout.unit) });
    return { process: capture.process, strip, taken: occupiedBoxes };
  });
}
