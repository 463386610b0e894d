import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';

type Handlers = { readonly [K in keyof HTMLElementEventMap]?: (event: HTMLElementEventMap[K]) => void };

/**
 * Adds delegated event listeners to a container, for the buttons in it. The newest handlers are always the ones called. With `capture`,
 * they run before the button's own.
 */
export function useListeners(
  target: RefObject<HTMLElement | null>,
  handlers: Handlers,
  capture = false,
): void {
  const latestHandlers = useRef(handlers);
  useEffect(() => {
    latestHandlers.current = handlers;
  });
  const eventTypes = Object.keys(handlers).join(' ');
  useEffect(() => {
    const element = target.current;
    if (element === null) return;
    const listener = (event: Event) => {
      const handler = Reflect.get(latestHandlers.current, event.type);
      if (typeof handler === 'function') Reflect.apply(handler, undefined, [event]);
    };
    const names = eventTypes.split(' ');
    for (const name of names) element.addEventListener(name, listener, { capture });
    return () => {
      for (const name of names) element.removeEventListener(name, listener, { capture });
    };
  }, [target, eventTypes, capture]);
}

/** Returns the `data-ref` of the entity on which an event happened; null for the background. */
export function entityRefOfEvent(event: Event): string | null {
  const refElement = event.target instanceof Element ? event.target.closest('[data-ref]') : null;
  return refElement?.getAttribute('data-ref') ?? null;
}
