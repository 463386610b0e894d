/** Decides whether Space presses the focused control. It does so only for a user who has reached that control by keyboard. */

const CONTROLS =
  'button, a, summary, select, [role=tab], [role=switch], input[type=checkbox], input[type=radio]';
/** The keys that take the focus somewhere. After Enter or Escape, a closing dialog only returns the focus to where it was. */
const MOVES_FOCUS = /^(Tab|Arrow|Home|End|Digit)/;

const focusedByPointer = new WeakSet<Element>();

function controlOf({ target }: Event): Element | null {
  return target instanceof Element ? target.closest(CONTROLS) : null;
}

/** Treats a control that has just taken the focus from a clicked one as clicked too. */
export function noteFocusPassedOn(control: Element): void {
  if (!control.matches(':focus-visible')) focusedByPointer.add(control);
}

/** True for Space on a control that has the focus only because of a click or a tap. */
export function isSpaceAfterClick(event: KeyboardEvent): boolean {
  const control = controlOf(event);
  return event.code === 'Space' && control !== null && focusedByPointer.has(control);
}

/** True for Space on a control that the user has reached by keyboard. The cluster diagram's buttons use only Enter. */
export function isSpaceForControl(event: KeyboardEvent): boolean {
  const control = controlOf(event);
  return event.code === 'Space' && control?.hasAttribute('data-spot') === false && !isSpaceAfterClick(event);
}

/**
 * Keeps Space from repeating a click, and returns a function that removes the listeners. `:focus-visible` cannot decide this when the key
 * arrives, because any key press turns it on.
 */
export function installSpaceGuard(): () => void {
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  let isNavigatingByKeys = false;
  const notePointer = (event: PointerEvent) => {
    isNavigatingByKeys = false;
    const control = controlOf(event);
    if (control !== null) focusedByPointer.add(control);
  };
  const noteFocus = (event: FocusEvent) => {
    const control = controlOf(event);
    if (control !== null && isNavigatingByKeys) focusedByPointer.delete(control);
  };
  const guard = (event: KeyboardEvent) => {
    if (event.type === 'keydown') isNavigatingByKeys = MOVES_FOCUS.test(event.code);
    if (isSpaceAfterClick(event)) event.preventDefault();
  };
  window.addEventListener('pointerdown', notePointer, options);
  window.addEventListener('focusin', noteFocus, options);
  // A list opens when the key goes down, and a button is pressed when it comes up.
  for (const type of ['keydown', 'keyup'] as const) window.addEventListener(type, guard, options);
  return () => listening.abort();
}
