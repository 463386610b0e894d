const CONTROLS = 'button, a, label, summary, [role^="menuitem"], [role="option"]';

/**
 * Makes a double click on a control count as one click. The first click may change what the control means, or put another one under the
 * pointer, such as the next row's Delete. Only a control inside `data-repeats`, such as Undo or a stepper, takes every click that it gets.
 */
export function installDoubleClickGuard(): () => void {
  let firstControl: Element | null = null;
  const guard = (event: MouseEvent) => {
    const control = event.target instanceof Element ? event.target.closest(CONTROLS) : null;
    if (event.type === 'mousedown' && event.detail === 1) firstControl = control;
    if (event.detail < 2 || firstControl === null) return;
    if (control === firstControl && control.closest('[data-repeats]') !== null) return;
    event.preventDefault();
    event.stopPropagation();
  };
  const listening = new AbortController();
  for (const type of ['mousedown', 'click'] as const)
    window.addEventListener(type, guard, { capture: true, signal: listening.signal });
  return () => listening.abort();
}
