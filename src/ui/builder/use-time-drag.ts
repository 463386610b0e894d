import { type ComponentProps, useRef, useState } from 'react';
import type { SimTime } from '../../model/time.ts';

/** A press counts as a click, not a drag, until the pointer has moved more than this many pixels. */
const DRAG_THRESHOLD_PX = 5;

/**
 * Lets buttons be dragged along a time axis. `draggable` returns a button's event handlers; `dragged` is the item being dragged, with its
 * time.
 */
export function useTimeDrag<What>(momentUnder: (clientX: number) => SimTime) {
  const [dragged, setDragged] = useState<{ readonly at: SimTime; readonly what: What } | null>(null);
  const pressRef = useRef<{ readonly x: number; readonly y: number; hasMoved: boolean } | null>(null);
  const dragPropsFor = (
    what: What,
    drop: (at: SimTime) => void,
    click: () => void,
  ): ComponentProps<'button'> => ({
    onPointerDown: (event) => {
      event.currentTarget.setPointerCapture(event.pointerId);
      pressRef.current = { x: event.clientX, y: event.clientY, hasMoved: false };
    },
    onPointerMove: (event) => {
      const from = pressRef.current;
      if (from === null || event.buttons === 0) return;
      from.hasMoved ||= Math.hypot(event.clientX - from.x, event.clientY - from.y) > DRAG_THRESHOLD_PX;
      if (from.hasMoved) setDragged({ what, at: momentUnder(event.clientX) });
    },
    onPointerUp: (event) => {
      setDragged(null);
      if (pressRef.current?.hasMoved === true) drop(momentUnder(event.clientX));
    },
    onPointerCancel: () => setDragged(null),
    // `detail` is 0 for a click from the keyboard, which never ends a drag.
    onClick: ({ detail }) => (detail === 0 || pressRef.current?.hasMoved !== true) && click(),
  });
  return { dragged, draggable: dragPropsFor };
}
