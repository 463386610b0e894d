import { type ReactNode, useMemo, useRef } from 'react';
import { must } from '../../base/assert.ts';
import { isStoryId } from '../../scenario/library/catalogue.ts';
import { RunsWithAndWithoutRule } from '../breaking/both-runs.tsx';
import { useBrokenRuleResult, useSignalRuleScreenReady } from '../breaking/use-break-result.ts';
import { ruleById } from '../state/rules.ts';
import { say } from '../strings/index.ts';
import { useSize } from '../widgets/canvas-layer.tsx';
import { Progress } from '../widgets/progress.tsx';
import { useDisplayMode, useWindowSize } from '../widgets/use-display-mode.ts';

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
      <div className="m-auto">
        <Progress done={state.share} total={1} label={say.breaking.working} />
      </div>
    );
  return (
    state.both?.halves && (
      <FittedToHeight>
        <RunsWithAndWithoutRule halves={state.both.halves} share={1} />
      </FittedToHeight>
    )
  );
}

/** The least height for the runs with and without a rule, one above the other, as on a phone. In less height they are scaled down. */
const STACKED_HEIGHT_PX = 456;

function FittedToHeight({ children }: { children: ReactNode }) {
  const box = useRef<HTMLDivElement>(null);
  const { h } = useSize(box);
  const screen = useWindowSize();
  // `lesson.css` has the same condition: a phone that is held sideways keeps the pictures side by side.
  const isStacked = useDisplayMode().isPhone && (screen.h > 450 || screen.w <= 520);
  const scale = isStacked && h > 0 ? Math.min(1, h / STACKED_HEIGHT_PX) : 1;
  const size = `${100 / scale}%`;
  return (
    <div ref={box} className="relative min-h-0 flex-1">
      <div
        className="absolute flex origin-top-left flex-col"
        style={{ width: size, height: size, scale: String(scale) }}
      >
        {children}
      </div>
    </div>
  );
}
