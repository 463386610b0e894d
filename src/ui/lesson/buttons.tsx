import { ArrowRight, ChevronLeft } from 'lucide-react';
import { focusIfFocusWasLost } from '../base/keep-focus.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import type { LessonNavigation } from './use-navigation.ts';

export function ContinueButton({ navigation: { label, go, isOver } }: { navigation: LessonNavigation }) {
  return (
    <Button
      ref={focusIfFocusWasLost}
      look="ink"
      data-lesson-go=""
      data-path-vary={isOver ? '' : undefined}
      onClick={go}
    >
      <span className="line-clamp-2 leading-tight wrap-anywhere whitespace-normal">{label}</span>
      <ArrowRight aria-hidden="true" />
    </Button>
  );
}

/** The lesson's Back button. It uses `aria-disabled`, since a disabled button would lose the focus at the start of the lesson. */
export function BackButton({ navigation: { back, canGoBack } }: { navigation: LessonNavigation }) {
  return (
    <Button
      data-lesson-back=""
      data-repeats=""
      aria-label={say.lesson.back}
      aria-disabled={!canGoBack}
      onClick={back}
    >
      <ChevronLeft aria-hidden="true" />
    </Button>
  );
}
