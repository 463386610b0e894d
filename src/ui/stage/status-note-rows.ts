import { rect } from '../base/geometry.ts';
import { drawingAreaOf } from '../base/drawing-area.ts';
import { layoutSpans } from '../subjects/layout-spans.ts';
import { drawnSpansOfCapture } from './capture-rows.tsx';
import { spanSegmentsOf } from './subscription-gaps.tsx';
import type { ProcessNoteRow } from './layout-notes.ts';
import { spanExtentOf } from './render-state.ts';
import type { StageRowProps } from './stage-button.tsx';
import { spansPictureAt } from '../subjects/spans.ts';

/** The greatest width of a span's label, which is centred in the span. */
const SPAN_LABEL_MAX_PX = 170;
const GAP_WORDS_PX = 240;
/** The width of the button that restarts a capture. */
const RESTART_BUTTON_PX = 90;

/**
 * Returns the captures' rows in which notes about faults and timers may be placed: those below the resolved-ts view, or those of the
 * picture of spans.
 */
export function captureRowsForStatusNotes(props: StageRowProps): ProcessNoteRow[] {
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
