import { useState } from 'react';
import type { PointerEvent } from 'react';
import type { Point, Rect } from '../base/geometry.ts';
import { rectStyle } from '../stage/stage-button.tsx';

export interface DragDestination {
  readonly box: Rect;
  readonly name: string;
  readonly take: () => void;
}

/** A press that moves at most this many pixels is a click, not a drag. */
const DRAG_MIN_PX = 5;

/** Something in a picture that can be dragged to one of several places. A click, or Enter, offers the places as buttons instead. */
export function DragHandle({
  box,
  name,
  destinations,
}: {
  box: Rect;
  name: string;
  destinations: readonly DragDestination[];
}) {
  const [drag, setDrag] = useState<{ readonly from: Point; readonly by: Point } | null>(null);
  const [isOpen, setOpen] = useState(false);
  const isMoved = drag !== null && Math.hypot(drag.by.x, drag.by.y) > DRAG_MIN_PX;
  const draggedBox = { ...box, x: box.x + (drag?.by.x ?? 0), y: box.y + (drag?.by.y ?? 0) };
  const dropTarget = isMoved ? destinations.find((each) => holds(each.box, draggedBox)) : undefined;
  const pointOf = ({ clientX, clientY }: PointerEvent): Point => ({ x: clientX, y: clientY });
  return (
    <>
      <button
        type="button"
        className="drawing-handle"
        style={rectStyle(draggedBox)}
        aria-label={name}
        title={name}
        aria-expanded={isOpen}
        data-drags=""
        data-dragged={isMoved || undefined}
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          setDrag({ from: pointOf(event), by: { x: 0, y: 0 } });
        }}
        onPointerMove={(event) => {
          const { x, y } = pointOf(event);
          if (drag !== null) setDrag({ from: drag.from, by: { x: x - drag.from.x, y: y - drag.from.y } });
        }}
        onPointerUp={() => {
          dropTarget?.take();
          setOpen(!isMoved && !isOpen);
        }}
        onLostPointerCapture={() => setDrag(null)}
        onClick={({ detail }) => detail === 0 && setOpen(!isOpen)}
      />
      {(isOpen || isMoved) &&
        destinations.map((each) => (
          <button
            key={each.name}
            type="button"
            className="drawing-handle"
            style={rectStyle(each.box)}
            aria-label={each.name}
            title={each.name}
            data-destination=""
            data-over={each === dropTarget || undefined}
            onClick={() => {
              setOpen(false);
              each.take();
            }}
          />
        ))}
    </>
  );
}

/** True if the centre of `held` is inside `box`, or at most 4 pixels above or below it. */
function holds(box: Rect, held: Rect): boolean {
  return (
    Math.abs(held.x + held.w / 2 - box.x - box.w / 2) <= box.w / 2 &&
    Math.abs(held.y + held.h / 2 - box.y - box.h / 2) <= box.h / 2 + 4
  );
}
