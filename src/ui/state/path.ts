import type { SimTime } from '../../model/time.ts';
import type { PathPlace } from '../../scenario/library/paths.ts';
import { isUntouched } from './lesson.ts';
import type { UiState } from './store.ts';

/** The open step, unless its run has been changed. Beyond its first stop, it has the playhead's moment. */
export function untouchedStep(state: UiState): (PathPlace & { readonly at?: SimTime }) | null {
  const { screen, lesson, cursor } = state;
  if (screen.kind !== 'path' || lesson === null || !isUntouched(lesson.run, state)) return null;
  const isAtStart = lesson.isOpen && lesson.index === 0;
  return { design: screen.design, step: screen.step, ...(!isAtStart && { at: Math.round(cursor) }) };
}
