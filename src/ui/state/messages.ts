import type { MessageFamily, Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { RaftMessageRow } from '../../model/journal.ts';
import type { Point, Rect } from '../base/geometry.ts';
import { inFlightMessageOfRef, messageOfRef, refTo } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import type { Controller } from './controller.ts';
import type { UiState } from './store.ts';
import { showTool } from './tools.ts';

/** The clickable area of a message arrow while playback is paused: `box`, between two rows of cells, and the line `path`. */
export interface ArrowHitArea {
  readonly key: string;
  readonly message: RaftMessageRow;
  readonly box: Rect;
  readonly path: readonly Point[];
}

/** Returns the frame as if the message `ref` were still in flight, since the cluster diagram draws a message for longer than it flies. */
export function frameWithMessage({ frame, arrows }: UiState, ref: EntityRef): Frame | null {
  const drawnMessage = arrows.find(({ message }) => message.seq === messageOfRef(ref))?.message;
  if (frame === null || drawnMessage === undefined || inFlightMessageOfRef(ref, frame) !== null) return frame;
  return {
    ...frame,
    flights: [
      ...frame.flights,
      { ...drawnMessage, id: drawnMessage.seq, family: 'raft', shape: 'request', count: 1, bytes: 0 },
    ],
  };
}

/**
 * If a drawn message has already arrived, queues a seek back to when it was in flight, but not to before a command issued during the
 * flight.
 */
export function seekToMessageFlight(
  controller: Controller,
  seq: number | null,
  { arrows, cursor, commands }: UiState = controller.store.getState(),
): void {
  const drawnMessage = arrows.find(({ message }) => message.seq === seq)?.message;
  if (drawnMessage !== undefined && drawnMessage.dueAt <= cursor)
    void controller.seek(
      Math.max(drawnMessage.sentAt, commands.findLast(({ at }) => at < drawnMessage.dueAt)?.at ?? 0),
    );
}

export function openMessageArrowPopover(controller: Controller, { key, message }: ArrowHitArea): void {
  controller.select(refTo.message(message.seq));
  controller.store.setState({ openArrow: key });
}

/** Opens the popover of the next or previous message arrow in the cluster diagram. Returns false if no arrow is drawn. */
export function openAdjacentArrow(controller: Controller, by: 1 | -1): boolean {
  const { arrows, openArrow: open } = controller.store.getState();
  const index = arrows.findIndex(({ key }) => key === open);
  const next = arrows.at(index < 0 ? Math.min(0, by) : (index + by) % arrows.length);
  if (next !== undefined) openMessageArrowPopover(controller, next);
  return next !== undefined;
}

/** Returns the in-flight message after or before the selected one, in order of arrival; null if none is drawn. */
export function adjacentMessage(
  frame: Frame,
  selection: EntityRef | null,
  by: 1 | -1,
  familiesOff: readonly MessageFamily[] = [],
): EntityRef | null {
  const rows = frame.flights
    .filter((row) => !familiesOff.includes(row.family))
    .toSorted((a, b) => a.dueAt - b.dueAt || a.id - b.id);
  const index = rows.findIndex((row) => refTo.message(row.id) === selection);
  const first = by === 1 ? 0 : rows.length - 1;
  const next = index < 0 ? first : (index + by + rows.length) % rows.length;
  const row = rows[next];
  return row === undefined ? null : refTo.message(row.id);
}

/** Pauses, and selects the next message or the one before: an arrow of the cluster diagram, or with the dock open any message in flight. */
export async function selectMessage(controller: Controller, by: 1 | -1): Promise<void> {
  const { playing, tool } = controller.store.getState();
  controller.pause();
  // Wait for the paused cluster diagram to be painted, since only then are its message arrows known.
  if (playing && tool === null) await controller.idle().then(() => new Promise(requestAnimationFrame));
  if (tool === null && openAdjacentArrow(controller, by)) return;
  const { frame, selection, familiesOff } = controller.store.getState();
  const adjacentRef = frame === null ? null : adjacentMessage(frame, selection, by, familiesOff);
  if (adjacentRef === null) {
    controller.toast('info', say.map.noMessages);
    return;
  }
  controller.select(adjacentRef);
  showTool(controller, 'messages');
}
