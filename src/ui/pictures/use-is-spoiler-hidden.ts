import type { DetailHiddenInLesson } from '../../scenario/library/staging.ts';
import { effectiveDisplayOptions } from '../state/story-view-contents.ts';
import { useUi } from '../state/context.ts';

/**
 * True if the open lesson hides this detail from its pictures, such as Raft terms or timestamps. It also applies to two pictures side by
 * side.
 */
export function useIsSpoilerHidden(spoiler: DetailHiddenInLesson): boolean {
  return useUi(
    (state) =>
      state.scenario !== null &&
      effectiveDisplayOptions(state, state.scenario).conceals?.includes(spoiler) === true,
  );
}
