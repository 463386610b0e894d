import { type ReactNode, useMemo, useRef } from 'react';
import { must } from '../../base/assert.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { RunsWithAndWithoutRule } from '../breaking/both-runs.tsx';
import { useBrokenRuleResult, useSignalRuleScreenReady } from '../breaking/use-break-result.ts';
import { withHeadlessEndTime } from '../state/continuation.ts';
import { ruleById } from '../state/rules.ts';
import { say } from '../strings/index.ts';
import { useSize } from '../widgets/canvas-layer.tsx';
import { Progress } from '../widgets/progress.tsx';
import { useDisplayMode, useWindowSize } from '../widgets/use-display-mode.ts';

/** Shows a run side by side with and without a rule, both at the violation. While `isShown` is false, the two are only computed. */
export function RuleComparison({ rule, run, isShown }: { rule: string; run: ScenarioDoc; isShown: boolean }) {
  // The texts are left out, so that editing a caption does not compute both runs again.
  const scenario = useMemo(() => ({ ...withHeadlessEndTime(run), title: '', shows: '', beats: [] }), [run]);
  const state = useBrokenRuleResult(must(ruleById(rule), 'the rule of a caption’s picture'), scenario);
  useSignalRuleScreenReady(rule, !('share' in state));
  if (!isShown) return null;
  if ('error' in state) return <p className="picture-note">{say.breaking.failed(state.error)}</p>;
  if ('share' in state)
    return (
      <div className="m-auto">
        <Progress done={state.share} total={1} label={say.breaking.working} />
      </div>
    );
  const halves = state.both?.rule?.id === rule ? state.both.halves : null;
  if (halves === null)
    return <p className="picture-note">{say.breaking.held((scenario.untilUs / 1e6).toFixed(1))}</p>;
  return (
    <FittedToHeight>
      <RunsWithAndWithoutRule halves={halves} share={1} />
    </FittedToHeight>
  );
}

/** The least height for the runs with and without a rule, one above the other, as on a phone. In less height they are scaled down. */
const STACKED_HEIGHT_PX = 456;
/** The same for the runs side by side, as in the preview above Script. */
const SIDE_BY_SIDE_HEIGHT_PX = 220;

function FittedToHeight({ children }: { children: ReactNode }) {
  const box = useRef<HTMLDivElement>(null);
  const { h } = useSize(box);
  const screen = useWindowSize();
  // `lesson.css` has the same condition: a phone that is held sideways keeps the pictures side by side.
  const isStacked = useDisplayMode().isPhone && (screen.h > 450 || screen.w <= 520);
  const scale = h > 0 ? Math.min(1, h / (isStacked ? STACKED_HEIGHT_PX : SIDE_BY_SIDE_HEIGHT_PX)) : 1;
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
