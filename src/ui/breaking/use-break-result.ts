import { useEffect, useState } from 'react';
import { libraryDoc } from '../../scenario/library/index.ts';
import { withHeadlessEndTime } from '../state/continuation.ts';
import { runWithAndWithoutRule } from './run-both.ts';
import type { BrokenRuleResult } from './run-both.ts';
import type { RuleSpec } from '../../scenario/rules/index.ts';
import { usePage } from '../state/context.ts';
import { tell, namesOf } from '../strings/index.ts';
import { isDeepEqual } from '../../base/deep-equal.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isScenarioForRule, withAndWithoutRule } from '../../scenario/rules/with-and-without.ts';
import { ok } from '../../base/result.ts';
import type { Page } from '../state/page.ts';
import type { UiState } from '../state/store.ts';

export type BrokenRuleLoadState =
  | { readonly share: number }
  | { readonly both: BrokenRuleResult | null }
  | { readonly error: string };

/** Caches the last result, so that returning to the screen does not run the scenarios again. */
let last: { readonly key: unknown; readonly both: BrokenRuleResult | null } | null = null;

/** Returns the open run's scenario if it is about `rule`, or was opened for that rule; else null. */
export function currentScenarioIfForRule(
  { scenario, openedFromRule, openedFromHunt }: UiState,
  rule: RuleSpec | null,
): ScenarioDoc | null {
  if (scenario === null || rule === null) return scenario;
  // A scenario does not list a rule that is off by default, so also check whether the run was opened from this rule's explanation or
  // search.
  const huntedRuleId = openedFromHunt !== null && 'rule' in openedFromHunt ? openedFromHunt.rule : null;
  return isScenarioForRule(rule, scenario) || [openedFromRule, huntedRuleId].includes(rule.id)
    ? scenario
    : null;
}

/** Returns the progress or the result of {@link computeBrokenRule}. */
export function useBrokenRuleResult(rule: RuleSpec | null, ofCaption?: ScenarioDoc): BrokenRuleLoadState {
  const page = usePage();
  const [state, setState] = useState<BrokenRuleLoadState>({ share: 0 });
  useEffect(() => {
    const abortController = new AbortController();
    computeBrokenRule(page, rule, abortController.signal, setState, ofCaption).catch(page.crashed);
    return () => abortController.abort();
  }, [page, rule, ofCaption]);
  return state;
}

/**
 * Computes the runs with and without a safety rule. On the screen for breaking that rule, they start from the open run if that run concerns
 * the rule, and keep the user's actions. Otherwise they start from the rule's story. If `rule` is null, the rule is searched for in the
 * open run. For a caption's picture, they start from `ofCaption`. The failing run is the one that Share exports, until `signal` is aborted.
 */
export async function computeBrokenRule(
  page: Pick<Page, 'store' | 'startSpareEngine'>,
  rule: RuleSpec | null,
  signal: AbortSignal,
  report: (state: BrokenRuleLoadState) => void,
  ofCaption?: ScenarioDoc,
): Promise<void> {
  const { store } = page;
  const scenario = ofCaption ?? scenarioToBreak(store.getState(), rule);
  if (scenario === null) return;
  const isPicture = ofCaption !== undefined;
  const key = rule === null ? [scenario] : [rule.id, withAndWithoutRule(rule, scenario), isPicture];
  const reportProgress = (share: number) => {
    if (!signal.aborted) report({ share });
  };
  const runResult =
    last !== null && isDeepEqual(last.key, key)
      ? ok(last.both)
      : await runWithAndWithoutRule(
          () => page.startSpareEngine(signal),
          rule,
          scenario,
          reportProgress,
          isPicture,
        );
  if (runResult.ok) last = { key, both: runResult.value };
  if (signal.aborted) return;
  if (isPicture && runResult.ok) return report({ both: runResult.value });
  if (!runResult.ok) return report({ error: tell(runResult.error, namesOf(scenario)) });
  const comparison = runResult.value;
  store.setState({
    brokenRun: comparison && {
      document: comparison.scenario,
      at: Math.max(comparison.violation.at, comparison.receiptAt),
    },
  });
  signal.addEventListener('abort', () => store.setState({ brokenRun: null }));
  report({ both: comparison });
}

function scenarioToBreak(ui: UiState, rule: RuleSpec | null): ScenarioDoc | null {
  // A built-in lesson uses the unchanged story, because the user's commands may have removed the violation.
  const isOpen = rule === null || (currentScenarioIfForRule(ui, rule) !== null && ui.screen.kind === 'break');
  const brokenAt = ui.marks.find(({ kind }) => kind === 'violation')?.at ?? null;
  return isOpen
    ? ui.history && withHeadlessEndTime(ui.history.present.document, brokenAt)
    : libraryDoc(rule.story);
}

/** Reports to `idle()` that everything on a rule's screen has been computed. */
export function useSignalRuleScreenReady(rule: string, isReady: boolean): void {
  const { store } = usePage();
  useEffect(() => {
    if (!isReady) return undefined;
    store.setState({ pairedRule: rule });
    return () => store.setState({ pairedRule: null });
  }, [store, rule, isReady]);
}
