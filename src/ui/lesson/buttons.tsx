import { ArrowRight, ChevronLeft } from 'lucide-react';
import { say } from '../strings/index.ts';
import type { Turns } from './use-turns.ts';

/** A button that replaces the focused one takes over its focus. An embed that nobody has touched must not take its host's. */
export function keepFocus(button: HTMLElement | null): void {
  if (
    document.activeElement === document.body &&
    document.hasFocus() &&
    navigator.userActivation?.hasBeenActive
  )
    button?.focus({ preventScroll: true });
}

export function GoButton({ turns: { label, go, isOver } }: { turns: Turns }) {
  return (
    <button
      ref={keepFocus}
      type="button"
      className="btn btn-ink"
      data-lesson-go=""
      data-path-vary={isOver ? '' : undefined}
      onClick={go}
    >
      <span className="truncate">{label}</span>
      <ArrowRight aria-hidden="true" />
    </button>
  );
}

/** A disabled button would drop the focus at the first stop. */
export function BackButton({ turns: { back, canGoBack } }: { turns: Turns }) {
  return (
    <button
      type="button"
      className="btn"
      data-lesson-back=""
      aria-label={say.lesson.back}
      aria-disabled={!canGoBack}
      onClick={back}
    >
      <ChevronLeft aria-hidden="true" />
    </button>
  );
}
