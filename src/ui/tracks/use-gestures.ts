import { useRef } from 'react';
import type { RefObject } from 'react';
import { RANGE_MIN_US } from '../../model/range.ts';
import { AXIS_PX } from '../../tracks/axis.ts';
import type { TracksLayout } from '../../tracks/layout.ts';
import { timeAtX } from '../../tracks/readings.ts';
import { clamp } from '../base/geometry.ts';
import type { Point } from '../base/geometry.ts';
import { usePage } from '../state/context.ts';
import { selectRange } from '../state/range.ts';
import { useListeners } from '../widgets/listeners.ts';
import type { TracksRange } from './use-tracks-range.ts';

/** A pointer that moves less than this between down and up clicks. */
const DRAG_MIN_PX = 4;
/** The wheel doubles the range in this many pixels. A touchpad's pinch arrives as a wheel event with Ctrl, in much smaller steps. */
const PX_PER_DOUBLING = { wheel: 250, pinch: 70 };
const PX_PER_WHEEL_LINE = 32;

interface Press {
  readonly start: Point;
  last: Point;
  /** `click` until the pointer has moved. */
  does: 'click' | 'pan' | 'select';
}

interface Handlers {
  /** Called with the pointer's place while no button is down, and with null when it leaves or starts a gesture. */
  readonly onHover: (point: Point | null) => void;
  readonly onClick: (point: Point) => void;
}

/** Zooms the Timeline by wheel and pinch, pans and scrolls it by drag, and selects a range by a drag on its axis or with Shift. */
export function useGestures(
  pane: RefObject<HTMLElement | null>,
  scroller: RefObject<HTMLElement | null>,
  layout: TracksLayout | null,
  { zoom, pan }: TracksRange,
  { onHover, onClick }: Handlers,
): void {
  const { store, controller } = usePage();
  const presses = useRef(new Map<number, Press>());
  const pointOf = ({ clientX, clientY }: MouseEvent): Point => {
    const box = pane.current?.getBoundingClientRect();
    return { x: clientX - (box?.left ?? 0), y: clientY - (box?.top ?? 0) };
  };
  const isInPlot = ({ x }: Point) => layout !== null && x >= layout.plot.x - 4 && x <= layout.width;
  const timeAt = (x: number) =>
    layout === null ? 0 : clamp(timeAtX(layout, x), layout.range.from, layout.range.to);
  const rangeOf = ({ start, last }: Press) => ({
    from: timeAt(Math.min(start.x, last.x)),
    to: timeAt(Math.max(start.x, last.x)),
  });
  const drag = (press: Press, to: Point, event: PointerEvent) => {
    const { start, last } = press;
    const [other] = [...presses.current.values()].filter((each) => each !== press);
    if (press.does === 'click' && Math.hypot(to.x - start.x, to.y - start.y) < DRAG_MIN_PX) return;
    if (press.does === 'click') {
      press.does = start.y < AXIS_PX || event.shiftKey ? 'select' : 'pan';
      pane.current?.setPointerCapture(event.pointerId);
      onHover(null);
    }
    press.last = to;
    if (other !== undefined) {
      // In a pinch, the time under the other finger stays where it is.
      const distanceOf = ({ x }: Point) => Math.max(20, Math.abs(x - other.last.x));
      zoom(distanceOf(last) / distanceOf(to), timeAt(other.last.x));
    } else if (press.does === 'select') store.setState({ draggedRange: rangeOf(press) });
    else {
      if (to.x !== last.x) pan((last.x - to.x) / (layout?.plot.w ?? 1));
      scroller.current?.scrollBy(0, last.y - to.y);
    }
  };
  useListeners(pane, {
    wheel: (event) => {
      const point = pointOf(event);
      // Over the tracks' names, the wheel scrolls.
      if (layout === null || (!isInPlot(point) && !event.ctrlKey)) return;
      event.preventDefault();
      onHover(null);
      const unit = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : PX_PER_WHEEL_LINE;
      const [dx, dy] = [event.deltaX * unit, event.deltaY * unit];
      if (event.shiftKey || Math.abs(dx) > Math.abs(dy)) pan((dx || dy) / layout.plot.w);
      else zoom(2 ** clamp(dy / PX_PER_DOUBLING[event.ctrlKey ? 'pinch' : 'wheel'], -1, 1), timeAt(point.x));
    },
    pointerdown: (event) => {
      const start = pointOf(event);
      if (event.button !== 0 || !isInPlot(start)) return;
      presses.current.set(event.pointerId, { start, last: start, does: 'click' });
      if (presses.current.size > 1) for (const press of presses.current.values()) press.does = 'pan';
    },
    pointermove: (event) => {
      // A button that was released outside the window sends no event.
      if (event.buttons === 0) presses.current.delete(event.pointerId);
      const press = presses.current.get(event.pointerId);
      if (press === undefined) onHover(pointOf(event));
      else drag(press, pointOf(event), event);
    },
    pointerup: (event) => {
      const press = presses.current.get(event.pointerId);
      presses.current.delete(event.pointerId);
      if (press?.does === 'click') onClick(press.start);
      if (press?.does !== 'select') return;
      const range = rangeOf(press);
      selectRange(controller, range.to - range.from < RANGE_MIN_US ? null : range);
    },
    pointercancel: (event) => {
      presses.current.delete(event.pointerId);
      store.setState({ draggedRange: null });
    },
    // A finger leaves when it is lifted, and its tooltip should stay.
    pointerleave: (event) => event.pointerType !== 'touch' && onHover(null),
  });
}
