import type { EntityRef } from '../../../model/inspection.ts';
import type { ZoneId, StoreId } from '../../../model/ids.ts';
import type { Point, Rect } from '../../base/geometry.ts';
import { contains } from '../../base/geometry.ts';
import { refTo } from '../../base/refs.ts';
import type { ZoneBand, StageLayout } from '../layout.ts';

/**
 * What the user is dragging on the stage, and where it is.
 *
 *     nothing ──pointer moves 5 px, or P on a replica──▶ held ──released, or Enter──▶ done, or asked which action
 *                                                         └──Escape, pointer lost──▶ nothing
 */
export type DragState =
  /** A replica that is being dragged to another store; `point` is null when it is moved with the keyboard. */
  | {
      readonly what: 'replica';
      readonly ref: EntityRef;
      readonly point: Point | null;
      readonly over: StoreId | null;
    }
  /** A line that the user draws from one zone to another, to cut the network link between them. */
  | { readonly what: 'stroke'; readonly from: Point; readonly point: Point }
  /** A zone's name being dragged: down to stop the zone, or up to restart it. */
  | { readonly what: 'zone'; readonly zone: ZoneId; readonly pulled: number };

/** A zone must be dragged at least this many pixels for the release to take effect. */
const ZONE_DRAG_PX = 36;

/** Returns the action that releasing a dragged zone would take; null until the zone is dragged far enough. */
export function zoneDragAction(pulled: number): 'killAz' | 'restartAz' | null {
  if (Math.abs(pulled) < ZONE_DRAG_PX) return null;
  return pulled > 0 ? 'killAz' : 'restartAz';
}

/** Returns the rectangle of a store's row; null if the store's zone is collapsed into one row. */
export function storeRowRect({ bands }: StageLayout, store: StoreId): Rect | null {
  for (const { box, lines, isFolded } of bands) {
    const line = isFolded ? undefined : lines.find(({ stores }) => stores[0]?.id === store);
    if (line !== undefined) return { ...box, y: line.y, h: line.h };
  }
  return null;
}

export function storeAtPoint({ bands }: StageLayout, point: Point): StoreId | null {
  const band = bands.find(({ box, isFolded }) => !isFolded && contains(box, point));
  return band?.lines.findLast(({ y }) => y <= point.y)?.stores[0]?.id ?? null;
}

/** Returns the two zones in which a dragged stroke begins and ends; null unless they are two different zones. */
export function zonesAtDragEnds(
  { bands }: StageLayout,
  from: Point,
  to: Point,
): readonly [ZoneBand, ZoneBand] | null {
  const [a, b] = bands.filter(({ box }) => contains(box, from) || contains(box, to));
  return a === undefined || b === undefined ? null : [a, b];
}

export function linkBetweenZones(ends: readonly [ZoneBand, ZoneBand] | null): EntityRef | null {
  return ends === null ? null : refTo.link(ends[0].zone.id, ends[1].zone.id);
}
