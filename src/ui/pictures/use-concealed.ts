import type { Spoiler } from '../../scenario/library/staging.ts';
import { stagingOn } from '../state/composition.ts';
import { useUi } from '../state/context.ts';

/** True if the open lesson hides this spoiler from its pictures, including two pictures side by side. */
export function useConcealed(spoiler: Spoiler): boolean {
  return useUi(
    (state) =>
      state.scenario !== null && stagingOn(state, state.scenario).conceals?.includes(spoiler) === true,
  );
}
