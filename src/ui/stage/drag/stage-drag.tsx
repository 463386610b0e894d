import { useEffect, useRef, useState } from 'react';
import type { RefObject } from 'react';
import type { EntityRef } from '../../../model/inspection.ts';
import { ActionMenuItems } from '../../actions/action-menu-items.tsx';
import { centre } from '../../base/geometry.ts';
import type { Point } from '../../base/geometry.ts';
import type { DropTarget } from '../../offers/drop-targets.ts';
import { usePage, useUi } from '../../state/context.ts';
import { say } from '../../strings/index.ts';
import { entityRefOfEvent, useListeners } from '../../widgets/listeners.ts';
import { Menu } from '../../widgets/menu.tsx';
import type { StageLayout } from '../layout.ts';
import { dragHandlers } from './drag-handlers.ts';
import { DragOverlay } from './drag-overlay.tsx';
import { storeRowRect } from './drag-state.ts';
import type { DragState } from './drag-state.ts';

/** The pointer must move this many pixels before a press counts as a drag. */
const DRAG_MIN_PX = 5;

interface Press {
  readonly point: Point;
  readonly ref: EntityRef | null;
  readonly pointer: number;
}

/**
 * Handles drags in the cluster diagram: a replica onto another store, a line from zone to zone, or a zone by its name. The keyboard can
 * move a replica too: P picks it up, the arrows choose the store, Enter drops it, and Escape cancels.
 */
export function StageDrag({ scene, layout }: { scene: RefObject<HTMLElement | null>; layout: StageLayout }) {
  const page = usePage();
  const [grab, hold] = useState<DragState | null>(null);
  const frame = useUi((state) => (grab === null ? null : state.shown));
  /** Set while the user chooses an action, after dropping a replica on a store where the drop could mean several. */
  const [drop, setDrop] = useState<DropTarget | null>(null);
  const { begin, move, letGo, pickUp, carry } = dragHandlers(page, layout, hold, setDrop);
  const press = useRef<Press | null>(null);
  /** The current pointer drag, in a ref because the next pointer event needs it before React has rendered. */
  const dragStateRef = useRef<DragState | null>(null);

  const pointOf = (event: PointerEvent): Point => {
    const box = scene.current?.getBoundingClientRect();
    return { x: event.clientX - (box?.left ?? 0), y: event.clientY - (box?.top ?? 0) };
  };
  const cancel = () => {
    press.current = null;
    hold(null);
  };

  useListeners(scene, {
    pointerdown: (event) => {
      dragStateRef.current = null;
      const { target, button, isPrimary, pointerType } = event;
      if (button !== 0 || !isPrimary || !(target instanceof Element)) return;
      // Dragging from a zone's background draws a line that cuts a link, but not by touch: a touch there scrolls the page.
      const startsLinkCut = target.matches('.stage-band') && pointerType !== 'touch';
      if (startsLinkCut || target.closest('.stage-cell, .stage-zone') !== null)
        press.current = { point: pointOf(event), ref: entityRefOfEvent(event), pointer: event.pointerId };
    },
    pointermove: (event) => {
      const activePress = press.current;
      if (activePress === null || event.pointerId !== activePress.pointer || event.buttons === 0) return;
      const point = pointOf(event);
      if (
        dragStateRef.current === null &&
        Math.hypot(point.x - activePress.point.x, point.y - activePress.point.y) < DRAG_MIN_PX
      )
        return;
      const dragState = dragStateRef.current ?? begin(activePress.ref, activePress.point);
      if (dragState === null) return;
      scene.current?.setPointerCapture(activePress.pointer);
      dragStateRef.current = move(dragState, point, activePress.point);
      hold(dragStateRef.current);
    },
    pointerup: () => {
      if (press.current !== null && dragStateRef.current !== null) letGo(dragStateRef.current);
      press.current = null;
    },
    pointercancel: cancel,
  });
  useListeners(
    scene,
    {
      // Suppress the click at the end of a drag, which would select the element where the drag began.
      click: (event) => {
        if (dragStateRef.current !== null) event.stopPropagation();
        dragStateRef.current = null;
      },
      keydown: (event) => {
        if (event.ctrlKey || event.metaKey || event.altKey) return;
        if (grab === null ? !pickUp(event) : !carry(grab, event, cancel)) return;
        event.preventDefault();
        event.stopPropagation();
      },
    },
    true,
  );

  // Listen for Escape on the window, since the focus may be outside the cluster diagram during a pointer drag.
  const isDragging = grab !== null;
  useEffect(() => {
    if (!isDragging) return undefined;
    const handleEscape = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      event.stopPropagation();
      press.current = null;
      hold(null);
    };
    window.addEventListener('keydown', handleEscape, { capture: true });
    return () => window.removeEventListener('keydown', handleEscape, { capture: true });
  }, [isDragging]);

  return (
    <>
      {frame !== null && grab !== null && <DragOverlay grab={grab} frame={frame} layout={layout} />}
      {drop !== null && <DropActionMenu drop={drop} layout={layout} onClose={() => setDrop(null)} />}
    </>
  );
}

/** The menu that asks which action is meant, when a drop on a store could mean several. */
function DropActionMenu({
  drop,
  layout,
  onClose,
}: {
  drop: DropTarget;
  layout: StageLayout;
  onClose: () => void;
}) {
  const box = storeRowRect(layout, drop.store);
  const point: Point = box === null ? { x: 0, y: 0 } : centre(box);
  return (
    <Menu
      label={say.menu.title(say.map.storeName(drop.store))}
      place={{ position: 'absolute', left: point.x, top: point.y }}
      className="offer-menu"
      onClose={onClose}
    >
      <ActionMenuItems offers={drop.offers} />
    </Menu>
  );
}
