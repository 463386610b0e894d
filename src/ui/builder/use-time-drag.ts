import { type ComponentProps, useRef, useState } from 'react';
import type { SimTime } from '../../model/time.ts';

/** A pointer that has moved less than this has clicked. */
const CLICK_PX = 5;

/** Lets buttons be dragged to a moment. `draggable` gives one its handlers; `dragged` is what is held now, and where. */
export function useTimeDrag<What>(momentUnder: (clientX: number) => SimTime) {
  const [dragged, setDragged] = useState<{ readonly at: SimTime; readonly what: What } | null>(null);
  const pressed = useRef<{ readonly x: number; readonly y: number; hasMoved: boolean } | null>(null);
  const draggable = (
    what: What,
    drop: (at: SimTime) => void,
    click: () => void,
  ): ComponentProps<'button'> => ({
    onPointerDown: (event) => {
      event.currentTarget.setPointerCapture(event.pointerId);
      pressed.current = { x: event.clientX, y: event.clientY, hasMoved: false };
    },
    onPointerMove: (event) => {
      const from = pressed.current;
      if (from === null || event.buttons === 0) return;
      from.hasMoved ||= Math.hypot(event.clientX - from.x, event.clientY - from.y) > CLICK_PX;
      if (from.hasMoved) setDragged({ what, at: momentUnder(event.clientX) });
    },
    onPointerUp: (event) => {
      setDragged(null);
      if (pressed.current?.hasMoved === true) drop(momentUnder(event.clientX));
    },
    onPointerCancel: () => setDragged(null),
    // A key clicks without a pointer.
    onClick: ({ detail }) => (detail === 0 || pressed.current?.hasMoved !== true) && click(),
  });
  return { dragged, draggable };
}
