import { useCallback } from 'react';
import { isImported } from '../../scenario/document/imported.ts';
import { useUi } from '../state/context.ts';
import { withRealIds } from '../subjects/imported.ts';

/** Gives stores and Regions the ids that the stage shows: in an imported cluster, the operator's. */
export function useRealIds(): (words: string) => string {
  const scenario = useUi((state) => state.opening?.scenario ?? state.scenario);
  return useCallback(
    (words) => (scenario !== null && isImported(scenario) ? withRealIds(words, scenario) : words),
    [scenario],
  );
}
