import type { EntityRef } from '../../../model/inspection.ts';
import { refTo } from '../../base/refs.ts';
import { dropTargetsFor } from '../../offers/drop-targets.ts';
import type { DropTarget } from '../../offers/drop-targets.ts';
import type { OfferedOneClickAction } from '../../offers/offer.ts';
import { offeredCutLinkActions, oneClickActionsOfKind } from '../../offers/offers.ts';
import { applyClickedAction } from '../../state/apply-click.ts';
import type { Page } from '../../state/page.ts';
import type { Point } from '../../base/geometry.ts';
import { isInDetailMode } from '../../state/tools.ts';
import type { StageLayout } from '../layout.ts';
import type { DragState } from './drag-state.ts';
import { zonesAtDragEnds, linkBetweenZones, zoneDragAction, storeAtPoint } from './drag-state.ts';
import { say } from '../../strings/index.ts';

const ARROW_KEY_STEPS: Readonly<Record<string, 1 | -1>> = {
  ArrowRight: 1,
  ArrowDown: 1,
  ArrowLeft: -1,
  ArrowUp: -1,
};

/** Returns the handlers that begin, move and end a drag on the cluster diagram. `choose` asks the user which of several actions is meant. */
export function dragHandlers(
  { store, controller }: Page,
  layout: StageLayout,
  hold: (grab: DragState | null) => void,
  choose: (drop: DropTarget) => void,
) {
  const drops = (ref: EntityRef): readonly DropTarget[] => {
    const { frame } = store.getState();
    return frame === null ? [] : dropTargetsFor(frame, ref);
  };
  const beginDrag = (ref: EntityRef | null, point: Point): DragState | null => {
    if (ref === null) return { what: 'stroke', from: point, point };
    if (ref.startsWith('az:')) return { what: 'zone', zone: ref.slice('az:'.length), pulled: 0 };
    return drops(ref).length > 0 ? { what: 'replica', ref, point, over: null } : null;
  };
  const moveDrag = (grab: DragState, point: Point, from: Point): DragState => {
    switch (grab.what) {
      case 'replica':
        return { ...grab, point, over: storeAtPoint(layout, point) };
      case 'stroke':
        return { ...grab, point };
      case 'zone':
        return { ...grab, pulled: point.y - from.y };
    }
  };
  const carryOut = (offers: readonly OfferedOneClickAction[]) => {
    for (const { action } of offers) void applyClickedAction(controller, action);
  };
  const letGo = (grab: DragState) => {
    hold(null);
    const { frame } = store.getState();
    if (frame === null) return;
    switch (grab.what) {
      case 'replica': {
        const drop = drops(grab.ref).find((each) => each.store === grab.over);
        if (drop === undefined) return;
        if (drop.impossible !== '')
          controller.toast('info', `${say.map.storeName(drop.store)}: ${drop.impossible}`);
        else if (drop.offers.length > 1) choose(drop);
        else carryOut(drop.offers);
        return;
      }
      case 'stroke': {
        const link = linkBetweenZones(zonesAtDragEnds(layout, grab.from, grab.point));
        if (link !== null) carryOut(offeredCutLinkActions(frame, link));
        return;
      }
      case 'zone': {
        const zoneAction = zoneDragAction(grab.pulled);
        if (zoneAction !== null) carryOut(oneClickActionsOfKind(frame, refTo.zone(grab.zone), zoneAction));
      }
    }
  };
  const pickUp = (event: KeyboardEvent): boolean => {
    const ref = event.target instanceof Element ? event.target.getAttribute('data-ref') : null;
    // P picks up a replica only while the tool panel is open. Otherwise P is the shortcut that opens that panel.
    if (event.code !== 'KeyP' || ref === null || !isInDetailMode(store.getState())) return false;
    const first = drops(ref)[0];
    if (first === undefined) return false;
    hold({ what: 'replica', ref, point: null, over: first.store });
    return true;
  };
  const handleDragKey = (grab: DragState, event: KeyboardEvent, cancel: () => void): boolean => {
    const step = ARROW_KEY_STEPS[event.key];
    if (event.key === 'Escape' || event.key === 'Tab') cancel();
    else if (event.key === 'Enter' || event.key === ' ') letGo(grab);
    else if (grab.what === 'replica' && step !== undefined) {
      const stores = drops(grab.ref).map((drop) => drop.store);
      const index = grab.over === null ? -1 : stores.indexOf(grab.over);
      hold({ ...grab, over: stores[(index + step + stores.length) % stores.length] ?? null });
    }
    // During a drag every key except Tab is consumed.
    return event.key !== 'Tab';
  };
  return { begin: beginDrag, move: moveDrag, letGo, pickUp, carry: handleDragKey };
}
