import { useEffect, useState } from 'react';
import { untilDone } from '../../../jobs/until-done.ts';
import type { ForkExplanation } from '../../../model/fork.ts';
import { usePage } from '../../state/context.ts';
import type { Page } from '../../state/page.ts';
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
    const { signal } = abortController;
    explainFailure(page, both, signal, setState).then(
      (explanation) => {
        explanationCache.set(both, explanation);
        setState(explanation);
      },
      (error: unknown) => signal.aborted || page.crashed(error),
    );
    return () => abortController.abort();
  }, [page, both]);
  return (both && explanationCache.get(both)) ?? state;
}

/** Finds why a run fails, on a spare engine. `onProgress` gets the fraction done. */
export function explainFailure(
  page: Pick<Page, 'startSpareEngine'>,
  { scenario, rule, violation, violations }: BrokenRuleResult,
  signal: AbortSignal,
  onProgress: (fraction: number) => void,
): Promise<ForkExplanation> {
  const engine = page.startSpareEngine(signal);
  const failure = { scenario, rule: rule?.id ?? null, violation, violations };
  return untilDone(() => engine.findFork(failure, SEARCH_BUDGET_MS), signal, onProgress).finally(() =>
    engine.close(),
  );
}
