import { useMemo } from 'react';
import { must } from '../../base/assert.ts';
import { isStoryId } from '../../scenario/library/catalogue.ts';
import { RunsWithAndWithoutRule } from '../breaking/both-runs.tsx';
import { useBrokenRuleResult, useSignalRuleScreenReady } from '../breaking/use-break-result.ts';
import { ruleById } from '../state/rules.ts';
import { say } from '../strings/index.ts';

/** Shows a lesson's story side by side with and without a rule, both at the end of their animation. */
export function RuleComparison({ rule, story, isShown }: { rule: string; story: string; isShown: boolean }) {
  const brokenRule = useMemo(() => {
    const ruleSpec = must(ruleById(rule), 'the rule of a lesson’s pair');
    return isStoryId(story) ? { ...ruleSpec, story } : ruleSpec;
  }, [rule, story]);
  const state = useBrokenRuleResult(brokenRule);
  useSignalRuleScreenReady(rule, !('share' in state));
  if (!isShown) return null;
  if ('error' in state) return <p className="m-auto">{say.breaking.failed(state.error)}</p>;
  if ('share' in state)
    return (
      <progress value={state.share} aria-label={say.breaking.working} className="breaking-progress m-auto" />
    );
  return state.both?.halves && <RunsWithAndWithoutRule halves={state.both.halves} share={1} />;
}
