import type { FlightFamily, Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { refTo } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import type { Controller } from './controller.ts';
import { showTool } from './tools.ts';

/** The message in flight beside the selected one, in the order in which they arrive; null when none is drawn. */
export function messageBeside(
  frame: Frame,
  selection: EntityRef | null,
  by: 1 | -1,
  familiesOff: readonly FlightFamily[] = [],
): EntityRef | null {
  const rows = frame.flights
    .filter((row) => !familiesOff.includes(row.family))
    .toSorted((a, b) => a.dueAt - b.dueAt || a.id - b.id);
  const at = rows.findIndex((row) => refTo.message(row.id) === selection);
  const first = by === 1 ? 0 : rows.length - 1;
  const next = at < 0 ? first : (at + by + rows.length) % rows.length;
  const row = rows[next];
  return row === undefined ? null : refTo.message(row.id);
}

/** Stops time and selects the next message in flight, or the one before. */
export function selectMessage(controller: Controller, by: 1 | -1): EntityRef | null {
  controller.pause();
  const { frame, selection, familiesOff } = controller.store.getState();
  const found = frame === null ? null : messageBeside(frame, selection, by, familiesOff);
  if (found === null) {
    controller.toast('info', say.map.noMessages);
    return null;
  }
  controller.select(found);
  showTool(controller, 'messages');
  return found;
}
