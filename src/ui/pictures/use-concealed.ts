import type { Spoiler } from '../../scenario/library/staging.ts';
import { stagingOn } from '../state/composition.ts';
import { useUi } from '../state/context.ts';

/** Whether the open lesson leaves this out of its pictures, also of two that stand side by side. */
export function useConcealed(spoiler: Spoiler): boolean {
  return useUi(
    (state) =>
      state.scenario !== null && stagingOn(state, state.scenario).conceals?.includes(spoiler) === true,
  );
}
