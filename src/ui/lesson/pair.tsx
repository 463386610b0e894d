import { BothRuns } from '../breaking/both-runs.tsx';
import { useBoth } from '../breaking/use-both.ts';
import { ruleById } from '../state/rules.ts';
import { say } from '../strings/index.ts';

/** A rule's story with the rule and without it, at rest at the harm. */
export function Pair({ rule, isShown }: { rule: string; isShown: boolean }) {
  const state = useBoth(ruleById(rule));
  if (!isShown) return null;
  if ('error' in state) return <p className="m-auto">{say.breaking.failed(state.error)}</p>;
  if ('share' in state)
    return (
      <progress value={state.share} aria-label={say.breaking.working} className="breaking-progress m-auto" />
    );
  return state.both && <BothRuns both={state.both} share={1} />;
}
