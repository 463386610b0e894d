import { useEffect, useState } from 'react';
import type { ForkExplanation } from '../../../model/fork.ts';
import { usePage } from '../../state/context.ts';
import type { BrokenRuleResult } from '../run-both.ts';

const SEARCH_BUDGET_MS = 100;

/** Caches the explanations found, so that returning to the screen does not repeat the search. */
const explanationCache = new WeakMap<BrokenRuleResult, ForkExplanation>();

/** Returns the explanation of a failing run or, until that is found, the search's progress from 0 to 1. Leaving the screen ends the search. */
export function useFailureForkSearch(both: BrokenRuleResult | null): ForkExplanation | number {
  const page = usePage();
  const [state, setState] = useState<ForkExplanation | number>(0);
  useEffect(() => {
    if (both === null || explanationCache.has(both)) return undefined;
    const abortController = new AbortController();
    const engine = page.startSpareEngine(abortController.signal);
    const { scenario, violation, violations } = both;
    const rule = both.rule?.id ?? null;
    const search = async () => {
      while (!explanationCache.has(both)) {
        const answer = await engine.findFork({ scenario, rule, violation, violations }, SEARCH_BUDGET_MS);
        if (typeof answer !== 'number') explanationCache.set(both, answer);
        setState(answer);
      }
      engine.close();
    };
    search().catch((error: unknown) => abortController.signal.aborted || page.crashed(error));
    return () => abortController.abort();
  }, [page, both]);
  return (both && explanationCache.get(both)) ?? state;
}
