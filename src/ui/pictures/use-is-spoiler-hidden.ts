import type { Spoiler } from '../../scenario/library/staging.ts';
import { effectiveStaging } from '../state/composition.ts';
import { useUi } from '../state/context.ts';

/**
 * True if the open lesson hides this detail from its pictures, such as Raft terms or timestamps. It also applies to two pictures side by
 * side.
 */
export function useIsSpoilerHidden(spoiler: Spoiler): boolean {
  return useUi(
    (state) =>
      state.scenario !== null && effectiveStaging(state, state.scenario).conceals?.includes(spoiler) === true,
  );
}
