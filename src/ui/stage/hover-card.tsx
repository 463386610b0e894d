import type { RefObject } from 'react';
import { useEffect, useRef, useState } from 'react';
import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { clamp } from '../base/geometry.ts';
import { asLine } from '../base/server-name.ts';
import { describeEntity } from '../state/describe.ts';
import { entityRefOfEvent, useListeners } from '../widgets/listeners.ts';

/** The pointer must rest this long before the hover card appears. */
const HOVER_DELAY_MS = 350;
const CARD_W = 268;

/** A card that describes the element under the mouse. The card is placed below the element, and never covers it. */
export function HoverCard({ scene, frame }: { scene: RefObject<HTMLElement | null>; frame: Frame }) {
  const [hovered, setHovered] = useState<{ readonly ref: EntityRef; readonly box: DOMRect } | null>(null);
  const timer = useRef(0);
  const clearHover = () => {
    clearTimeout(timer.current);
    setHovered(null);
  };
  useEffect(() => () => clearTimeout(timer.current), []);
  useListeners(scene, {
    pointerover: (event) => {
      clearHover();
      const { target, pointerType, buttons } = event;
      const ref = entityRefOfEvent(event);
      if (ref === null || pointerType !== 'mouse' || buttons !== 0 || !(target instanceof Element)) return;
      const box = (target.closest('[data-ref]') ?? target).getBoundingClientRect();
      timer.current = window.setTimeout(() => setHovered({ ref, box }), HOVER_DELAY_MS);
    },
    pointerleave: clearHover,
    pointerdown: clearHover,
  });
  const description = hovered === null ? null : describeEntity(frame, hovered.ref);
  if (hovered === null || description === null || description.lines.length === 0) return null;
  const { left, bottom } = hovered.box;
  return (
    <aside
      aria-hidden="true"
      data-hover-card=""
      className="pointer-events-none fixed z-20 w-max rounded-lg border border-line bg-raised px-3 py-2 shadow-float"
      style={{ left: clamp(left, 6, window.innerWidth - CARD_W - 6), top: bottom + 6, maxWidth: CARD_W }}
    >
      <div className="text-xs font-semibold">{asLine(description.name)}</div>
      {description.lines.map((line) => (
        <div key={line} className="num text-2xs text-ink-2">
          {line}
        </div>
      ))}
    </aside>
  );
}
