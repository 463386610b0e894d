import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';
import type { EntityRef } from '../../../model/inspection.ts';
import type { Drop } from '../../offers/drops.ts';
import type { Point } from '../../base/geometry.ts';
import { grabsOn } from './grabs.ts';
import type { MapLayout } from './layout-map.ts';
import { usePage } from '../../state/context.ts';
import { useListeners } from '../../widgets/listeners.ts';

/** A hand that trembles is no drag. */
const DRAG_MIN_PX = 5;
/** Near the edge of the pane the scene scrolls by this much a movement. */
const EDGE_PX = 36;
const SCROLL_PX = 14;

interface Press {
  readonly at: Point;
  readonly ref: EntityRef | null;
  readonly pointer: number;
}

/**
 * Dragging in the cluster map: a replica onto another store, a stroke across links, a zone by its header. A replica is
 * carried by keys too: P picks it up, arrows choose the store, Enter lets go, Escape puts it back.
 */
export function MapDrag({
  pane,
  scene,
  layout,
  refAt,
  choose,
}: {
  pane: RefObject<HTMLElement | null>;
  scene: RefObject<HTMLElement | null>;
  layout: MapLayout | null;
  refAt: (event: MouseEvent) => EntityRef | null;
  /** Asks which of several actions is meant. */
  choose: (drop: Drop) => void;
}): null {
  const page = usePage();
  const { store } = page;
  const { hold, begin, move, letGo, pickUp, carry } = grabsOn(page, layout, choose);
  const press = useRef<Press | null>(null);
  const dragged = useRef(false);

  const pointOf = (event: PointerEvent): Point => {
    const box = scene.current?.getBoundingClientRect();
    return { x: event.clientX - (box?.left ?? 0), y: event.clientY - (box?.top ?? 0) };
  };

  const cancel = () => {
    press.current = null;
    if (store.getState().grab !== null) hold(null);
  };

  useListeners(scene, {
    pointerdown: (event) => {
      dragged.current = false;
      if (event.button !== 0 || !event.isPrimary) return;
      const ref = refAt(event);
      // Beside things only the water is a place to draw a stroke from; a finger there scrolls.
      const onWater = event.target instanceof HTMLCanvasElement || event.target === scene.current;
      if (ref === null && (!onWater || event.pointerType === 'touch')) return;
      press.current = { at: pointOf(event), ref, pointer: event.pointerId };
    },
    pointermove: (event) => {
      const held = press.current;
      if (held === null || event.pointerId !== held.pointer) return;
      const at = pointOf(event);
      const { grab } = store.getState();
      if (grab === null) {
        if (Math.hypot(at.x - held.at.x, at.y - held.at.y) < DRAG_MIN_PX) return;
        const begun = begin(held.ref, held.at);
        if (begun === null) {
          press.current = null;
          return;
        }
        dragged.current = true;
        scene.current?.setPointerCapture(held.pointer);
        hold(move(begun, at, held.at));
        return;
      }
      event.preventDefault();
      hold(move(grab, at, held.at));
      scrollAtEdge(pane.current, event.clientY);
    },
    pointerup: () => {
      press.current = null;
      const { grab } = store.getState();
      if (grab !== null) letGo(grab);
    },
    pointercancel: cancel,
  });

  // A drag ends without the click that would select what it began on; carried by keys, the arrows choose a store. Whatever else
  // the scene does with either hears them later than the pane around it.
  useListeners(
    pane,
    {
      click: (event) => {
        if (!dragged.current) return;
        dragged.current = false;
        event.preventDefault();
        event.stopImmediatePropagation();
      },
      keydown: (event) => {
        if (event.ctrlKey || event.metaKey || event.altKey) return;
        const { grab } = store.getState();
        if (grab === null ? !pickUp(event) : !carry(grab, event, cancel)) return;
        event.preventDefault();
        event.stopPropagation();
      },
    },
    true,
  );

  // The pointer may hold something while the focus is elsewhere.
  useEffect(() => {
    const escape = (event: KeyboardEvent) => {
      if (event.key !== 'Escape' || store.getState().grab === null) return;
      event.stopPropagation();
      press.current = null;
      store.setState({ grab: null });
    };
    window.addEventListener('keydown', escape, { capture: true });
    return () => window.removeEventListener('keydown', escape, { capture: true });
  }, [store]);
  return null;
}

function scrollAtEdge(pane: HTMLElement | null, clientY: number): void {
  if (pane === null) return;
  const box = pane.getBoundingClientRect();
  if (clientY < box.top + EDGE_PX) pane.scrollTop -= SCROLL_PX;
  else if (clientY > box.bottom - EDGE_PX) pane.scrollTop += SCROLL_PX;
}
