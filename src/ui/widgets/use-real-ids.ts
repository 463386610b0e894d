import { useCallback } from 'react';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import { useUi } from '../state/context.ts';
import { withRealIds } from '../subjects/imported.ts';

/**
 * Returns a function that gives the stores and Regions in a text the ids that the cluster diagram shows: in an imported cluster, the real
 * ids.
 */
export function useRealIds(): (words: string) => string {
  const scenario = useUi((state) => state.scenario);
  const showsRealIds = useUi(({ screen }) => screen.kind === 'builder') || isImportedScenario(scenario);
  return useCallback(
    (words) => (scenario !== null && showsRealIds ? withRealIds(words, scenario) : words),
    [scenario, showsRealIds],
  );
}
