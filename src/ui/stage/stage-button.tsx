import { memo, Suspense, useState } from 'react';
import type { CSSProperties, KeyboardEvent, ReactNode } from 'react';
import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { ARROW_KEY_STEPS } from '../base/arrow-keys.ts';
import { centre } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { lazyWithPrefetch } from '../widgets/lazy-with-prefetch.ts';
import type { StageRenderState } from './render-state.ts';
import { usePage } from '../state/context.ts';
import type { UiState } from '../state/store.ts';
import type { ActionButtonVerb } from '../narration/verbs.ts';

const LikelyActions = lazyWithPrefetch(
  async () => (await import('./quick-actions-popover.tsx')).QuickActionsPopover,
);

/** The props that every row of the cluster diagram receives. */
export interface StageRowProps extends StageRenderState {
  readonly state: UiState;
  readonly frame: Frame;
  readonly scenario: ScenarioDoc;
  readonly lit: ReadonlySet<EntityRef>;
  readonly previewed: ActionButtonVerb | undefined;
}

export function rectStyle({ x, y, w, h }: Rect): CSSProperties {
  return { left: x, top: y, width: w, height: h };
}

interface SpotProps {
  readonly id?: string;
  readonly target: EntityRef;
  readonly name: string;
  readonly description?: string | undefined;
  readonly box: Rect;
  readonly className: string;
  readonly state?: string | undefined;
  readonly isLit?: boolean;
  readonly isPreviewed?: boolean;
  /** True for the element that the Tab key reaches. The arrow keys move the focus to the others in the cluster diagram. */
  readonly isTabStop?: boolean;
  /** True if the first click opens the element's menu, because no main action button (verb) works on the element. */
  readonly opensAtOnce?: boolean;
  /** True if a click shows the element's likeliest actions beside it. */
  readonly hasActions?: boolean;
  readonly onChoose?: (() => void) | undefined;
  readonly children?: ReactNode;
}

/**
 * A selectable element of the cluster diagram. A click selects it as the target of the action buttons, and a second click opens its menu of
 * all actions.
 */
export function StageButton({ box, ...props }: SpotProps) {
  const { store } = usePage();
  return (
    <SpotButton
      {...props}
      x={box.x}
      y={box.y}
      w={box.w}
      h={box.h}
      isSelected={store.getState().selection === props.target}
    />
  );
}

/**
 * The memoised button of a cluster diagram element. Its box is passed as four numbers, so that React can skip a button whose other props,
 * children included, are unchanged.
 */
const SpotButton = memo(function SpotButton({
  id,
  target,
  name,
  description,
  x,
  y,
  w,
  h,
  className,
  state,
  isLit = false,
  isPreviewed = false,
  isTabStop = false,
  opensAtOnce = false,
  hasActions = false,
  isSelected,
  onChoose,
  children,
}: Omit<SpotProps, 'box'> & Rect & { isSelected: boolean }) {
  const { controller } = usePage();
  const [opened, setOpened] = useState<HTMLElement | null>(null);
  return (
    <>
      <button
        type="button"
        id={id}
        data-ref={target}
        data-spot=""
        data-state={state}
        data-lit={isLit || undefined}
        data-previewed={isPreviewed || undefined}
        className={className}
        style={rectStyle({ x, y, w, h })}
        tabIndex={isTabStop ? 0 : -1}
        aria-label={name}
        title={description}
        aria-pressed={isSelected}
        onClick={({ currentTarget, detail }) => {
          onChoose?.();
          controller.select(target);
          // A keyboard click (`detail` is 0) opens the menu at once, since that suits the keyboard better than the row of likely actions.
          const showsActions = hasActions && detail > 0 && opened === null;
          setOpened(showsActions ? currentTarget : null);
          if (!showsActions && (isSelected || opensAtOnce || detail === 0)) openMenuOf(currentTarget);
        }}
      >
        {children}
      </button>
      {opened !== null && isSelected && (
        <Suspense fallback={null}>
          <LikelyActions
            target={target}
            name={name}
            spot={opened}
            onMore={() => openMenuOf(opened)}
            onClose={() => setOpened(null)}
          />
        </Suspense>
      )}
    </>
  );
});

function openMenuOf(spot: HTMLElement): void {
  const { x: clientX, y: clientY } = centre(boxOf(spot));
  spot.dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, clientX, clientY }));
}

function boxOf(element: Element): Rect {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x, y, w: width, h: height };
}

/** Handles an arrow key by moving the focus to the nearest cluster diagram element in that direction. */
export function moveFocus(event: KeyboardEvent): void {
  const { target, currentTarget } = event;
  const direction = ARROW_KEY_STEPS[event.key];
  if (direction === undefined || !(target instanceof Element) || !target.matches('[data-spot]')) return;
  event.preventDefault();
  event.stopPropagation();
  const [dx, dy] = direction;
  const from = centre(boxOf(target));
  const candidates = [...currentTarget.querySelectorAll<HTMLElement>('[data-spot]')].flatMap((spot) => {
    const { x, y } = centre(boxOf(spot));
    const forwardDistance = (x - from.x) * dx + (y - from.y) * dy;
    const sidewaysDistance = Math.abs((x - from.x) * dy + (y - from.y) * dx);
    return forwardDistance > 2 ? [{ spot, distance: forwardDistance + 4 * sidewaysDistance }] : [];
  });
  candidates.sort((a, b) => a.distance - b.distance)[0]?.spot.focus();
}
