import type { RefObject } from 'react';
import type { EntityRef } from '../../model/inspection.ts';
import type { Names } from '../../model/names.ts';
import type { SpaceTimeDiagramData } from '../../model/spacetime.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { serverName } from '../base/server-name.ts';
import { useNames } from '../state/use-names.ts';
import { bytes } from '../strings/format.ts';
import { refTo } from '../base/refs.ts';
import type { CausalRelations } from './causality.ts';
import type { Point } from '../base/geometry.ts';
import { arrowAt, eventMarkAt } from './layout-spacetime.ts';
import type { SpaceTimeLayout } from './layout-spacetime.ts';
import { usePage } from '../state/context.ts';
import { eventLogText } from '../strings/index.ts';
import { useListeners } from '../widgets/listeners.ts';
import { firstTrueKey } from '../base/first-true.ts';
import { messageHoverCardLines } from './labels.ts';
import { messageName } from './message-filter.ts';
import type { HoverTooltip } from './spacetime-labels.tsx';

interface Shown {
  readonly layout: SpaceTimeLayout | null;
  readonly diagram: SpaceTimeDiagramData | null;
  /** The sequence number of the selected message; null if none is selected. */
  readonly chosen: number | null;
  readonly causality: CausalRelations | null;
}

/** Handles pointer and keyboard input on the message diagram. The returned `visit` selects a message and seeks to it. */
export function useDiagramInput(
  pane: RefObject<HTMLElement | null>,
  { layout, diagram, chosen, causality }: Shown,
  setHover: (hover: HoverTooltip | null) => void,
): { visit: (seq: number) => void; messageAt: (event: MouseEvent) => EntityRef | null } {
  const { store, controller } = usePage();
  const names = useNames();
  const selectMessage = (seq: number) => controller.select(refTo.message(seq));
  const goTo = (seq: number) => {
    const at = diagram === null ? undefined : momentOf(diagram, seq);
    if (at === undefined) return;
    controller.pauseAt(at);
  };
  const goToItem = (seq: number) => {
    selectMessage(seq);
    goTo(seq);
  };
  const pointOf = (event: MouseEvent): Point => {
    const box = pane.current?.getBoundingClientRect();
    return {
      x: event.clientX - (box?.left ?? 0),
      y: event.clientY - (box?.top ?? 0) + (pane.current?.scrollTop ?? 0),
    };
  };
  useListeners(pane, {
    pointermove: (event) =>
      setHover(layout === null || diagram === null ? null : under(layout, pointOf(event), names)),
    pointerleave: () => setHover(null),
    click: (event) => {
      if (layout === null || !isDiagram(event.target)) return;
      const point = pointOf(event);
      const arrow = arrowAt(layout, point);
      if (arrow === null) controller.select(store.getState().focus);
      else goToItem(arrow.message.seq);
    },
    keydown: (event) => {
      if (layout === null || !isDiagram(event.target)) return;
      const next = step(event.key, layout, chosen, causality, store.getState().cursor);
      if (next === undefined) return;
      event.preventDefault();
      event.stopPropagation();
      if (next === null) return;
      if (event.key === 'Enter') goTo(next);
      else selectMessage(next);
    },
  });
  const messageAt = (event: MouseEvent) => {
    const arrow = layout === null ? null : arrowAt(layout, pointOf(event));
    return arrow === null ? null : refTo.message(arrow.message.seq);
  };
  return { visit: goToItem, messageAt };
}

/** True if the event's target is the diagram itself, not a lane's name or a button on top of it. */
function isDiagram(target: EventTarget | null): boolean {
  return target instanceof HTMLElement && target.dataset['diagram'] !== undefined;
}

function under(layout: SpaceTimeLayout, point: Point, names: Names): HoverTooltip | null {
  const mark = eventMarkAt(layout, point);
  if (mark !== null)
    return {
      point,
      title: eventLogText(mark.note.event, names),
      lines: [formatTimeToMs(mark.note.at), serverName(mark.note.process)],
      seq: -1,
    };
  const arrow = arrowAt(layout, point);
  if (arrow === null) return null;
  const { message } = arrow;
  const { content, sentAt: at, dropped, waits = false } = message;
  const outcome = firstTrueKey({ waits, lost: dropped }, 'arrives');
  const lines = content === undefined ? [] : messageHoverCardLines({ ...message, content, at, outcome });
  return { point, title: messageName(message), seq: message.seq, lines: [...lines, bytes(message.bytes)] };
}

/** Returns the time at which a message was sent, to which the page seeks to show the message. */
function momentOf(diagram: SpaceTimeDiagramData, seq: number): number | undefined {
  const message =
    diagram.items.find((item) => item.seq === seq)?.message ?? diagram.pending.find((one) => one.seq === seq);
  return message?.sentAt;
}

/** Returns the message that a key press selects; null if there is none in that direction, undefined if the key is not handled. */
function step(
  key: string,
  { arrows }: SpaceTimeLayout,
  chosen: number | null,
  causality: CausalRelations | null,
  cursor: number,
): number | null | undefined {
  const orderedMessages = arrows.map(({ message }) => message);
  const selectedIndex = orderedMessages.findIndex((message) => message.seq === chosen);
  const isMessage = (seq: number) => orderedMessages.some((message) => message.seq === seq);
  switch (key) {
    case 'ArrowRight':
    case 'ArrowLeft': {
      if (selectedIndex < 0)
        return orderedMessages.findLast((message) => message.sentAt <= cursor)?.seq ?? null;
      return orderedMessages[selectedIndex + (key === 'ArrowRight' ? 1 : -1)]?.seq ?? null;
    }
    case 'ArrowUp':
      return causality?.causes.slice(0, -1).findLast(isMessage) ?? null;
    case 'ArrowDown':
      return [...(causality?.effects ?? [])].find(isMessage) ?? null;
    case 'Enter':
      return chosen;
    default:
      return undefined;
  }
}
