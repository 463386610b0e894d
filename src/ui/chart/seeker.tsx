import { useRef } from 'react';
import type { PointerEvent } from 'react';
import type { SimTime } from '../../model/time.ts';
import type { Point, Rect } from '../base/geometry.ts';
import type { TimeWindow } from '../state/chart-window.ts';
import { momentAt } from './time-scale.ts';

/** A pointer that moves less than this has clicked. */
const DRAG_PX = 4;

interface SeekerProps {
  /** As wide as the time axis. */
  readonly box: Rect;
  readonly label: string;
  readonly valueText: string;
  readonly at: SimTime;
  /** What the keys can reach, and how far an arrow key moves. */
  readonly range: TimeWindow;
  readonly stepUs: number;
  /** A click leaves the focus where it is, so that the page's shortcuts go on working. */
  readonly leavesFocus?: boolean;
  /** A drag begins. Returns the window that is shown, if that is not the whole range. */
  readonly onGrab?: () => TimeWindow;
  readonly onSeek: (at: SimTime) => void;
  readonly onRelease?: () => void;
  /** What a click does in place of its seek, at a point in the coordinates of `box`; undefined where nothing is there. */
  readonly pickAt?: ((point: Point, isTouch: boolean) => (() => void) | undefined) | undefined;
  /** Where the mouse is. The keyboard points at the playhead, and null at nothing. */
  readonly onPoint?: (point: Point | 'playhead' | null) => void;
}

/** Lies unseen over a chart, so that mouse, finger and keys all move its cursor. */
export function Seeker(props: SeekerProps) {
  const {
    box,
    label,
    valueText,
    at,
    range,
    stepUs,
    leavesFocus = false,
    onGrab,
    onSeek,
    onRelease,
    pickAt,
    onPoint,
  } = props;
  const slider = useRef<HTMLInputElement>(null);
  // A seek can move the window. A drag stays in the one where it began, or it would run away.
  const held = useRef<TimeWindow | null>(null);
  const picked = useRef<{ readonly clientX: number; readonly take: () => void } | null>(null);
  const pointOf = ({ currentTarget, clientX, clientY }: PointerEvent) => {
    const { x, y } = currentTarget.getBoundingClientRect();
    return { x: box.x + clientX - x, y: box.y + clientY - y };
  };
  const pickUnder = (event: PointerEvent) => pickAt?.(pointOf(event), event.pointerType === 'touch');
  const drag = ({ currentTarget, clientX }: PointerEvent) => {
    if (held.current === null || Math.abs(clientX - (picked.current?.clientX ?? Infinity)) < DRAG_PX) return;
    picked.current = null;
    const { x, width } = currentTarget.getBoundingClientRect();
    onSeek(momentAt({ box: { ...box, x, w: width }, window: held.current }, clientX));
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
        const take = pickUnder(event);
        picked.current = take === undefined ? null : { clientX: event.clientX, take };
        held.current = onGrab?.() ?? range;
        drag(event);
      }}
      onPointerLeave={({ pointerType }) => {
        if (pointerType !== 'touch') onPoint?.(null);
      }}
      onPointerMove={(event) => {
        if (event.pointerType !== 'touch') onPoint?.(pointOf(event));
        if (pickAt !== undefined)
          event.currentTarget.style.cursor =
            held.current === null && pickUnder(event) !== undefined ? 'pointer' : '';
        drag(event);
      }}
      onPointerUp={() => picked.current?.take()}
      onLostPointerCapture={() => {
        held.current = null;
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
        onChange={({ target }) => onSeek(target.valueAsNumber)}
      />
    </div>
  );
}
