/** A control that replaces the focused one takes over its focus. An embed that nobody has touched must not take its host's. */
export function keepFocus(control: HTMLElement | null): void {
  if (
    document.activeElement === document.body &&
    document.hasFocus() &&
    navigator.userActivation?.hasBeenActive
  )
    control?.focus({ preventScroll: true });
}
