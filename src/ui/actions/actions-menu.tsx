import { Suspense, useEffect, useRef, useState } from 'react';
import type { ReactNode } from 'react';
import type { EntityRef } from '../../model/inspection.ts';
import { messageOfRef } from '../base/refs.ts';
import type { Point } from '../base/geometry.ts';
import { usePage } from '../state/context.ts';
import { lazyWithPrefetch } from '../widgets/lazy-with-prefetch.ts';
import { entityRefOfEvent, useListeners } from '../widgets/listeners.ts';

const ActionsList = lazyWithPrefetch(async () => (await import('./actions-list.tsx')).ActionsList);

/** A touch held this long opens the menu, because not every touch screen fires a `contextmenu` event. */
const LONG_TOUCH_MS = 700;

/**
 * Opens the actions menu for the entity under a right click, a long touch or Enter; impossible actions are listed with the reason.
 * `targetAt` can find entities that are only painted and have no DOM element.
 */
export function ActionsMenu({
  children,
  targetAt = entityRefOfEvent,
}: {
  children: ReactNode;
  targetAt?: (event: MouseEvent) => EntityRef | null;
}) {
  const { controller } = usePage();
  const areaRef = useRef<HTMLDivElement>(null);
  const longPressTimer = useRef(0);
  const [opened, setOpened] = useState<{ target: EntityRef; point: Point; byKeyboard: boolean } | null>(null);
  const openMenu = (target: EntityRef, event: MouseEvent) => {
    // Pressing Enter on an entity arrives as a `contextmenu` event without a pointer.
    const byKeyboard = !event.isTrusted || ('pointerType' in event && event.pointerType === '');
    setOpened({ target, point: { x: event.clientX, y: event.clientY }, byKeyboard });
    // Pause and select a message in flight, or the message would be gone before the user has chosen an action.
    if (messageOfRef(target) === null) return;
    controller.pause();
    controller.select(target);
  };
  const cancelLongPress = () => clearTimeout(longPressTimer.current);
  useEffect(() => () => clearTimeout(longPressTimer.current), []);
  useListeners(areaRef, {
    contextmenu: (event) => {
      cancelLongPress();
      event.preventDefault();
      const target = targetAt(event);
      if (target !== null) openMenu(target, event);
    },
    pointerdown: (event) => {
      cancelLongPress();
      const target = event.pointerType === 'mouse' ? null : targetAt(event);
      if (target === null) return;
      longPressTimer.current = window.setTimeout(() => openMenu(target, event), LONG_TOUCH_MS);
    },
    pointermove: cancelLongPress,
    pointerup: cancelLongPress,
    pointercancel: cancelLongPress,
  });
  return (
    <div ref={areaRef} className="contents [-webkit-touch-callout:none]">
      {children}
      {opened !== null && (
        <Suspense fallback={null}>
          <ActionsList key={opened.target} {...opened} onClose={() => setOpened(null)} />
        </Suspense>
      )}
    </div>
  );
}
