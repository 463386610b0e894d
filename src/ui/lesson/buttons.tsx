import { ArrowRight, ChevronLeft } from 'lucide-react';
import { focusIfFocusWasLost } from '../base/keep-focus.ts';
import { say } from '../strings/index.ts';
import type { LessonNavigation } from './use-navigation.ts';

export function ContinueButton({ navigation: { label, go, isOver } }: { navigation: LessonNavigation }) {
  return (
    <button
      ref={focusIfFocusWasLost}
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

/** The lesson's Back button. It uses `aria-disabled`, since a disabled button would lose the focus at the start of the lesson. */
export function BackButton({ navigation: { back, canGoBack } }: { navigation: LessonNavigation }) {
  return (
    <button
      type="button"
      className="btn"
      data-lesson-back=""
      data-repeats=""
      aria-label={say.lesson.back}
      aria-disabled={!canGoBack}
      onClick={back}
    >
      <ChevronLeft aria-hidden="true" />
    </button>
  );
}
