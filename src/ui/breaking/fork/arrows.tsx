import { useLayoutEffect, useRef, useState } from 'react';
import type { ExplanationArrow } from '../../../model/fork.ts';
import { arrowLabel } from './describe-fork.ts';

interface Line {
  readonly role: 'message' | 'saved' | 'harm';
  readonly path: string;
  readonly label?: { readonly x: number; readonly y: number; readonly text: string };
}

const INSET_PX = 20;
const ARROWHEAD_PATHS = { right: 'm-7 -4l7 4l-7 4', down: 'm-4 -7l4 7l4 -7' };

/**
 * Draws the arrows for messages between an explanation's event cards, and from the cards to the outcomes with and without the rule. The
 * cards' sizes depend on their text, so they are measured.
 */
export function EventCardArrows({
  arrows,
  hasMessages,
}: {
  arrows: readonly ExplanationArrow[];
  hasMessages: boolean;
}) {
  const svg = useRef<SVGSVGElement>(null);
  const [lines, setLines] = useState<readonly Line[]>([]);
  useLayoutEffect(() => {
    const forkElement = svg.current?.parentElement;
    if (!forkElement) return undefined;
    const observer = new ResizeObserver(() => setLines(linesIn(forkElement, hasMessages ? arrows : [])));
    for (const each of [forkElement, ...forkElement.querySelectorAll('button')]) observer.observe(each);
    return () => observer.disconnect();
  }, [arrows, hasMessages]);
  return (
    <svg ref={svg} className="fork-arrows" aria-hidden="true">
      {lines.map(({ role, path, label }, i) => (
        <g key={i} data-role={role}>
          <path d={path} />
          {label && (
            <text x={label.x} y={label.y}>
              {label.text}
            </text>
          )}
        </g>
      ))}
    </svg>
  );
}

function linesIn(fork: HTMLElement, arrows: readonly ExplanationArrow[]): Line[] {
  const origin = fork.getBoundingClientRect();
  const boxesOf = (selector: string) =>
    [...fork.querySelectorAll(selector)]
      .map((element) => element.getBoundingClientRect())
      .map(({ x, y, width, height }) => new DOMRect(x - origin.x, y - origin.y, width, height));
  const cards = boxesOf('.fork-card');
  const toEnding = (role: Line['role'], x: number | undefined, card: DOMRect | undefined): Line[] =>
    boxesOf(`.fork-${role}`).flatMap(({ left, right, top }) => {
      if (card === undefined || x === undefined) return [];
      const end = Math.min(Math.max(x, left + INSET_PX), right - INSET_PX);
      return { role, path: `M${x} ${card.bottom}V${top - 13}H${end}V${top - 2}${ARROWHEAD_PATHS.down}` };
    });
  const [[step], last] = [boxesOf('.fork-card[data-role=step]'), cards.at(-1)];
  return [
    ...toEnding('saved', step && step.left + INSET_PX, step),
    ...toEnding('harm', last && last.right - INSET_PX, last),
    ...arrows.flatMap((arrow) => {
      const [from, to] = [cards[arrow.from], cards[arrow.to]];
      if (from === undefined || to === undefined) return [];
      return messageLine(from, to, cards.slice(arrow.from + 1, arrow.to), arrowLabel(arrow));
    }),
  ];
}

/**
 * Returns the line for a message between two event cards. It goes from the sender's card to the receiver's lane, and along that lane. Empty
 * if it would cross another card, or if the two cards are neighbours on one lane.
 */
function messageLine(from: DOMRect, to: DOMRect, between: readonly DOMRect[], text: string): Line[] {
  const y = to.top + to.height / 2;
  const isOnLane = ({ top, bottom }: DOMRect) => top < y && y < bottom;
  if (between.some(isOnLane) || (isOnLane(from) && between.length === 0)) return [];
  const x = isOnLane(from) ? from.right : from.left + 2 * INSET_PX;
  const start = Math.min(Math.max(y, from.top), from.bottom);
  return [
    {
      role: 'message',
      path: `M${x} ${start}V${y}H${to.left - 2}${ARROWHEAD_PATHS.right}`,
      label: { x: x + 8, y: y - 7, text },
    },
  ];
}
