import { ArrowRight, ChevronLeft } from 'lucide-react';
import { keepFocus } from '../base/keep-focus.ts';
import { say } from '../strings/index.ts';
import type { Turns } from './use-turns.ts';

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
      <span className="line-clamp-2 leading-tight wrap-anywhere whitespace-normal">{label}</span>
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
