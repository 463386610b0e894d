import type { CSSProperties, KeyboardEvent, ReactNode } from 'react';
import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { centre } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import type { Scene } from './scene.ts';
import { usePage } from '../state/context.ts';
import type { UiState } from '../state/store.ts';
import type { Verb } from '../narration/verbs.ts';

/** What each row of the stage is given. */
export interface RowProps extends Scene {
  readonly state: UiState;
  readonly frame: Frame;
  readonly scenario: ScenarioDoc;
  readonly lit: ReadonlySet<EntityRef>;
  readonly previewed: Verb | undefined;
}

export function place({ x, y, w, h }: Rect): CSSProperties {
  return { left: x, top: y, width: w, height: h };
}

/** Something on the stage that can be chosen. A click selects it for the verbs, and a second click opens all that can be done to it. */
export function Spot({
  target,
  name,
  description,
  box,
  className,
  state,
  isLit = false,
  isPreviewed = false,
  isTabStop = false,
  opensAtOnce = false,
  onChoose,
  children,
}: {
  target: EntityRef;
  name: string;
  description?: string | undefined;
  box: Rect;
  className: string;
  state?: string | undefined;
  isLit?: boolean;
  isPreviewed?: boolean;
  /** The stage is one stop of the Tab key; the arrow keys move within it. */
  isTabStop?: boolean;
  /** No verb works on it, so the first click opens its menu. */
  opensAtOnce?: boolean;
  onChoose?: () => void;
  children?: ReactNode;
}) {
  const { controller, store } = usePage();
  const isSelected = store.getState().selection === target;
  return (
    <button
      type="button"
      data-ref={target}
      data-spot=""
      data-state={state}
      data-lit={isLit || undefined}
      data-previewed={isPreviewed || undefined}
      className={className}
      style={place(box)}
      tabIndex={isTabStop ? 0 : -1}
      aria-label={name}
      title={description}
      aria-pressed={isSelected}
      onClick={({ currentTarget }) => {
        onChoose?.();
        controller.select(target);
        if (!isSelected && !opensAtOnce) return;
        const { x, y } = centre(boxOf(currentTarget));
        currentTarget.dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, clientX: x, clientY: y }));
      }}
    >
      {children}
    </button>
  );
}

function boxOf(element: Element): Rect {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x, y, w: width, h: height };
}

const DIRECTIONS: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** An arrow key moves the focus to the nearest spot in its direction. */
export function moveFocus(event: KeyboardEvent): void {
  const { target, currentTarget } = event;
  const direction = DIRECTIONS[event.key];
  if (direction === undefined || !(target instanceof Element) || !target.matches('[data-spot]')) return;
  event.preventDefault();
  event.stopPropagation();
  const [dx, dy] = direction;
  const from = centre(boxOf(target));
  const candidates = [...currentTarget.querySelectorAll<HTMLElement>('[data-spot]')].flatMap((spot) => {
    const { x, y } = centre(boxOf(spot));
    const ahead = (x - from.x) * dx + (y - from.y) * dy;
    const aside = Math.abs((x - from.x) * dy + (y - from.y) * dx);
    return ahead > 2 ? [{ spot, distance: ahead + 4 * aside }] : [];
  });
  candidates.sort((a, b) => a.distance - b.distance)[0]?.spot.focus();
}
