import { noteFocusPassedOn } from './space-key.ts';

/**
 * Gives the focus to a control that has replaced the focused one. Does nothing before the user has interacted, so that an embed does not
 * take its host page's focus.
 */
export function focusIfFocusWasLost(control: HTMLElement | null): void {
  if (
    control !== null &&
    document.activeElement === document.body &&
    document.hasFocus() &&
    navigator.userActivation?.hasBeenActive
  ) {
    control.focus({ preventScroll: true });
    noteFocusPassedOn(control);
  }
}
