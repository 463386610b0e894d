import { useRef } from 'react';
import type { KeyboardEvent, PointerEvent } from 'react';
import type { TimeRange } from '../../model/range.ts';
import type { SimTime } from '../../model/time.ts';
import { contains } from '../base/geometry.ts';
import type { Point, Rect } from '../base/geometry.ts';
import type { TimeWindow } from '../state/chart-window.ts';
import { draggedRange, rangeAfterArrowKey } from './select.ts';
import { timeAtX } from './time-scale.ts';

/** A press that moves fewer pixels than this is a click, not a drag. */
const DRAG_THRESHOLD_PX = 4;

/** Options that make a drag on a chart select a time range. Only a drag that begins on the slider `track` still moves the playhead. */
interface Selecting {
  readonly track: Rect;
  readonly selected: TimeRange | null;
  /** Called with the range being dragged, and with null when the drag ends. */
  readonly onDrag: (range: TimeRange | null) => void;
  readonly onSelect: (range: TimeRange | null) => void;
}

/** The state of a pointer press in progress. */
interface Press {
  /** The time window when the press began. A drag keeps using it, because a seek can move the window and the drag would run away. */
  readonly window: TimeWindow;
  readonly startX: number;
  readonly selects: boolean;
  /** The click handler, called when the pointer is released; null once the press has become a drag. */
  click: (() => void) | null;
  dragged: TimeRange | null;
}

interface SeekerProps {
  /** The area that takes pointer input, as wide as the time axis. */
  readonly box: Rect;
  readonly label: string;
  readonly valueText: string;
  readonly at: SimTime;
  /** The time range that the keyboard can reach. An arrow key moves by `stepUs`. */
  readonly range: TimeWindow;
  readonly stepUs: number;
  /** If true, a click does not move the focus, so that the page's shortcuts keep working. */
  readonly leavesFocus?: boolean;
  /** Called when a pointer press begins. Returns the time window that is shown, which may be only a part of `range`. */
  readonly onGrab?: () => TimeWindow;
  readonly onSeek: (at: SimTime) => void;
  readonly onRelease?: () => void;
  readonly selecting?: Selecting;
  /** Returns the handler that replaces the seek for a click at a point, in the coordinates of `box`; undefined if nothing is there. */
  readonly pickAt?: ((point: Point, isTouch: boolean) => (() => void) | undefined) | undefined;
  /** Called with the mouse position, with 'playhead' on keyboard focus, and with null when nothing is pointed at. */
  readonly onPoint?: (point: Point | 'playhead' | null) => void;
}

/** An invisible layer over a chart, through which mouse, touch and keyboard move the chart's cursor and select a range. */
export function ChartScrubber(props: SeekerProps) {
  const { box, label, valueText, at, range, stepUs, leavesFocus = false } = props;
  const { onGrab, onSeek, onRelease, pickAt, onPoint, selecting } = props;
  const slider = useRef<HTMLInputElement>(null);
  const press = useRef<Press | null>(null);
  const pointOf = ({ currentTarget, clientX, clientY }: PointerEvent) => {
    // Convert the pointer's position to chart coordinates, since an SVG chart may be scaled.
    const { x, y, width } = currentTarget.getBoundingClientRect();
    return { x: box.x + ((clientX - x) * box.w) / width, y: box.y + clientY - y };
  };
  const pickUnder = (event: PointerEvent) => pickAt?.(pointOf(event), event.pointerType === 'touch');
  const cursorAt = (event: PointerEvent) => {
    if (pickUnder(event) !== undefined) return 'pointer';
    return selecting === undefined || contains(selecting.track, pointOf(event)) ? '' : 'crosshair';
  };
  const handlePointerDown = (event: PointerEvent) => {
    const { x, y } = pointOf(event);
    const pick = pickUnder(event);
    const window = onGrab?.() ?? range;
    const selects = selecting !== undefined && !contains(selecting.track, { x, y });
    const seek = selects ? () => onSeek(timeAtX({ box, window }, x)) : null;
    press.current = { window, startX: x, selects, click: pick ?? seek, dragged: null };
  };
  const handlePointerMove = (event: PointerEvent) => {
    const { current } = press;
    const { x } = pointOf(event);
    if (current === null || (current.click !== null && Math.abs(x - current.startX) < DRAG_THRESHOLD_PX))
      return;
    current.click = null;
    const { window, startX } = current;
    const [start, end] = [timeAtX({ box, window }, startX), timeAtX({ box, window }, x)];
    if (!current.selects) return onSeek(end);
    current.dragged = draggedRange([start, end], (window.to - window.from) / box.w, at);
    selecting?.onDrag(current.dragged);
  };
  const handleRelease = () => {
    const { click = null, dragged = null } = press.current ?? {};
    click?.();
    if (dragged !== null) selecting?.onSelect(dragged);
  };
  const selectByKey = (event: KeyboardEvent) => {
    const direction = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (selecting === undefined || !event.shiftKey || direction === undefined) return;
    event.preventDefault();
    selecting.onSelect(rangeAfterArrowKey(selecting.selected, direction * stepUs, at));
  };
  return (
    <div
      role="presentation"
      data-seeker=""
      className="absolute cursor-ew-resize touch-pan-y rounded-lg outline-offset-2 outline-accent select-none has-focus-visible:outline-2"
      style={{ left: box.x, top: box.y, width: box.w, height: box.h }}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        if (event.pointerType === 'touch') onPoint?.(null);
        handlePointerDown(event);
        handlePointerMove(event);
      }}
      onPointerLeave={({ pointerType }) => {
        if (pointerType !== 'touch') onPoint?.(null);
      }}
      onPointerMove={(event) => {
        if (event.pointerType !== 'touch') onPoint?.(pointOf(event));
        if (press.current === null) event.currentTarget.style.cursor = cursorAt(event);
        handlePointerMove(event);
      }}
      onPointerUp={handleRelease}
      onLostPointerCapture={() => {
        if (press.current?.selects === true) selecting?.onDrag(null);
        press.current = null;
        onRelease?.();
      }}
      onClick={() => {
        if (!leavesFocus) slider.current?.focus({ preventScroll: true });
      }}
    >
      <input
        ref={slider}
        type="range"
        className="sr-only"
        aria-label={label}
        aria-valuetext={valueText}
        min={range.from}
        max={range.to}
        step={stepUs}
        value={at}
        onFocus={() => onPoint?.('playhead')}
        onBlur={() => onPoint?.(null)}
        onKeyDown={selectByKey}
        onChange={({ target }) => onSeek(target.valueAsNumber)}
      />
    </div>
  );
}
