import { useEffect, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { describeOutcome } from '../../model/describe-outcome.ts';
import { formatTimeToMs, US_PER_MS } from '../../model/time.ts';
import { formatSeconds } from '../../scenario/actions/index.ts';
import { interactiveEndTime } from '../../scenario/document/continuation.ts';
import { endsTooSoonAfterDivergence } from '../../scenario/document/divergence.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { formatChanges, NO_VARIANT_CHANGES, parseChanges } from '../../scenario/document/variant.ts';
import type { VariantChanges } from '../../scenario/document/variant.ts';
import { describeRunDifference } from '../narration/describe-difference.ts';
import { COMPARED_RUN_KEYS, defaultComparisonEnd } from '../state/comparison.ts';
import type { ComparedRunResult, RunComparison } from '../state/comparison.ts';
import { usePage, useUi } from '../state/context.ts';
import { startComparison } from '../state/start-comparison.ts';
import type { UiState } from '../state/store.ts';
import { seconds } from '../strings/format.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import { CodeInput, Button } from '../widgets/controls.tsx';
import { OutcomeBadge } from '../widgets/outcome-badge.tsx';
import { Progress } from '../widgets/progress.tsx';
import { CompareForm } from './compare-form.tsx';
import { ComparedMetricsTable } from './compared-metrics-table.tsx';
import { exampleVariantFor } from './example.ts';

/**
 * The tool that compares a run with a variant on the same client requests: the differences beyond random variation, and the metrics of
 * both. The chart draws the variant dashed.
 */
export function CompareWithVariantTool() {
  const scenario = useUi(({ history, shown }) => (shown !== null ? history?.present.document : undefined));
  return (
    <div className="@container relative h-full overflow-y-auto px-[14px] py-2" data-view="variant">
      {/* The key resets the form's end time when the times or kinds of the commands change. */}
      {scenario !== undefined && (
        <Comparison
          key={scenario.commands.map((command) => `${command.at} ${command.do}`).join()}
          scenario={scenario}
        />
      )}
    </div>
  );
}

function Comparison({ scenario }: { scenario: ScenarioDoc }) {
  const page = usePage();
  const { store } = page;
  const [start] = useState(() => parseChanges(store.getState().variantFlags));
  const [changes, setChanges] = useState<VariantChanges>(start.ok ? start.value : NO_VARIANT_CHANGES);
  const progress = useUi((state) => state.variant);
  const [until, setUntil] = useState(() => {
    const { comparedUntil, newest } = store.getState();
    return comparedUntil === null
      ? seconds(defaultComparisonEnd(scenario, newest))
      : formatSeconds(Math.min(interactiveEndTime(scenario), comparedUntil));
  });
  const [linkError, setLinkError] = useState(start.ok ? null : start.error);
  const stop = () => store.getState().variant?.stop();
  const runComparison = (variantChanges: VariantChanges, to: string) =>
    startComparison(page, scenario, variantChanges, to);
  const hasNoChanges = formatChanges(changes) === '';

  const change = (next: VariantChanges) => {
    stop();
    setLinkError(null);
    setChanges(next);
    store.setState({ variantFlags: formatChanges(next) });
  };
  const example = useMemo(() => exampleVariantFor(scenario), [scenario]);
  const runButton = useRef<HTMLButtonElement>(null);
  const runExample = () => {
    const to = seconds(example.until);
    // Render synchronously before moving the focus: the example's button disappears, and the Run button is disabled until the render.
    flushSync(() => {
      setUntil(to);
      change(example.changes);
      runComparison(example.changes, to);
    });
    runButton.current?.focus();
  };
  // If there are changes but no comparison yet, as when the page was opened from a link to one, start the comparison at once.
  const startOnMount = useRef(() => {
    if (!hasNoChanges && store.getState().variant === null) runComparison(changes, until);
  });
  useEffect(() => {
    startOnMount.current();
  }, []);

  return (
    <div className="flex flex-col gap-2">
      <div className="flex flex-wrap items-baseline gap-2">
        <CompareForm scenario={scenario} changes={changes} onChange={change} />
        <label className="flex items-center gap-2 text-xs text-ink-2">
          {say.compare.until}
          <CodeInput className="field num w-[64px]" value={until} onChange={setUntil} />
        </label>
        <Button
          ref={runButton}
          look="ink"
          disabled={hasNoChanges}
          style={hasNoChanges ? { opacity: 0.45 } : {}}
          onClick={() => runComparison(changes, until)}
        >
          {say.tradeOff.card.run}
        </Button>
      </div>
      {hasNoChanges && (
        <p className="flex flex-wrap items-center gap-2 text-xs text-ink-2">
          {say.compare.nothing}
          <Button className="whitespace-normal" data-example="" onClick={runExample}>
            {example.question}
          </Button>
        </p>
      )}
      <Answer progress={progress} linkError={linkError} />
    </div>
  );
}

function Answer({ progress, linkError }: { progress: UiState['variant']; linkError: string | null }) {
  const error = progress?.stage === 'failed' ? progress.error : linkError;
  return (
    <>
      {progress?.stage === 'running' && (
        <Progress
          done={progress.done < 1 ? progress.done : null}
          total={1}
          label={
            progress.done < 1 ? say.compare.working(Math.round(progress.done * 100)) : say.difference.pending
          }
          onCancel={progress.stop}
        />
      )}
      {error !== null && (
        <p role="alert" className="text-sm text-warn">
          {error}
        </p>
      )}
      {progress?.stage === 'done' && (
        <div className="grid grid-cols-1 items-start gap-x-8 gap-y-2 @3xl:grid-cols-[minmax(0,1fr)_400px]">
          <Findings sides={progress.sides} />
          <ComparedMetricsTable sides={progress.sides} end={progress.to} />
        </div>
      )}
      {progress === null && <p className="text-2xs text-ink-3">{say.compare.intro}</p>}
    </>
  );
}

/** The summary of a comparison: the differences beyond random variation, and each run's outcome. */
function Findings({ sides }: { sides: RunComparison }) {
  const page = usePage();
  const isTooSoon = endsTooSoonAfterDivergence(sides.a.scenario, sides.b.scenario, sides.b.report.outcome);
  return (
    <div>
      <p className="chart-voice what-if-answer variant-answer" data-effects={sides.effects.length}>
        {describeRunDifference(sides.effects, 'variant', isTooSoon)}
      </p>
      <dl className="grid grid-cols-[auto_1fr] items-center gap-x-4 gap-y-1 text-sm">
        {COMPARED_RUN_KEYS.map((side) => (
          <div key={side} className="contents">
            <dt className="font-semibold">{say.compare.sides[side]}</dt>
            <dd className="flex flex-wrap items-center gap-x-3 gap-y-1">
              <SideOutcome side={sides[side]} />
              {side === 'b' && (
                <Button onClick={() => void page.openDocument(sides.b.scenario)}>
                  {say.compare.openVariant}
                </Button>
              )}
            </dd>
          </div>
        ))}
      </dl>
    </div>
  );
}

function SideOutcome({ side: { scenario, report } }: { side: ComparedRunResult }) {
  const { checks, outcome } = report;
  const { violated } = outcome.safety;
  const first = checks.flatMap((check) => check.first ?? []).toSorted((a, b) => a.atMs - b.atMs)[0];
  return (
    <>
      <OutcomeBadge run={{ scenario, checks, outcome }} />
      {violated.length > 0 && (
        <span className="font-semibold text-bad">{say.compare.violates(violated.join(', '))}</span>
      )}
      <span className="min-w-[240px] flex-1 text-xs text-ink-2">
        {first === undefined
          ? describeOutcome(outcome)
              .map((each) => tell(each, namesOf(scenario)))
              .join(say.story.space)
          : say.compare.firstAt(formatTimeToMs(first.atMs * US_PER_MS), first.words)}
      </span>
    </>
  );
}
