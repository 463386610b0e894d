import { useEffect, useRef, useState } from 'react';
import { tellOutcome } from '../../model/tell-outcome.ts';
import { formatMoment, US_PER_MS } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { Changes } from '../../scenario/document/variant.ts';
import { formatChanges, NO_CHANGES, parseChanges } from '../../scenario/document/variant.ts';
import { endsTooSoon } from '../../scenario/document/parting.ts';
import { tellDifference } from '../narration/tell-difference.ts';
import { seconds } from '../strings/format.ts';
import type { Side, Sides } from '../state/comparison.ts';
import { usePage } from '../state/context.ts';
import { say, tell } from '../strings/index.ts';
import { withRealRegions } from '../subjects/imported.ts';
import { CompareCharts } from './compare-charts.tsx';
import { CompareFigures } from './compare-figures.tsx';
import { CompareForm } from './compare-form.tsx';
import { useComparison } from './use-comparison.ts';
import { Sheet } from '../widgets/dialog.tsx';
import { OutcomeBadge } from '../widgets/outcome-badge.tsx';
import { SIDES } from './layout-compare.ts';

/** A run that has hardly begun says little: then both are run at least this far. */
const LEAST_US = 10_000_000;

/** Two variants of one run on the same arrivals: what differs beyond chance, then both on one time axis. */
export function CompareDialog() {
  const { store, controller, engine } = usePage();
  const close = () => store.setState({ dialog: null });
  const [scenario, setScenario] = useState<ScenarioDoc | null>(null);
  useEffect(() => {
    // As it stands, with every command carried out so far.
    engine.document().then(setScenario, () => store.setState({ dialog: null }));
    controller.pause();
  }, [engine, controller, store]);
  return (
    <Sheet title={say.compare.title} intro={say.compare.intro} width="gallery" onClose={close}>
      {scenario !== null && <Comparison scenario={scenario} />}
    </Sheet>
  );
}

function Comparison({ scenario }: { scenario: ScenarioDoc }) {
  const page = usePage();
  const { store } = page;
  const [start] = useState(() => parseChanges(store.getState().compared));
  const [changes, setChanges] = useState<Changes>(start.ok ? start.value : NO_CHANGES);
  const [until, setUntil] = useState(() =>
    seconds(Math.min(scenario.untilUs, Math.max(store.getState().newest, LEAST_US))),
  );
  const { progress, run, stop } = useComparison(scenario, start.ok ? null : start.error);
  const isEmpty = formatChanges(changes) === '';

  const change = (next: Changes) => {
    stop();
    setChanges(next);
    store.setState({ compared: formatChanges(next) });
  };
  // A link to a comparison shows it at once.
  const begin = useRef(() => {
    if (!isEmpty) run(changes, until);
  });
  useEffect(() => begin.current(), []);

  const running = progress.stage === 'running';
  return (
    <div className="flex flex-col gap-4">
      <CompareForm scenario={scenario} changes={changes} onChange={change} />
      <div className="flex flex-wrap items-center gap-2">
        <label className="flex items-center gap-2 text-xs text-ink-2">
          {say.compare.until}
          <input
            className="field num w-[90px]"
            value={until}
            onChange={(event) => setUntil(event.target.value)}
            spellCheck={false}
            autoComplete="off"
          />
        </label>
        <button
          type="button"
          className="btn btn-ink"
          disabled={isEmpty && !running}
          style={isEmpty && !running ? { opacity: 0.45 } : {}}
          onClick={running ? stop : () => run(changes, until)}
        >
          {running ? say.compare.stop : say.compare.run}
        </button>
        {progress.stage === 'done' && (
          <button type="button" className="btn" onClick={() => void page.copyLink()}>
            {say.compare.link}
          </button>
        )}
        <output className="text-xs text-ink-2">
          {running &&
            (progress.done < 1
              ? say.compare.working(Math.round(progress.done * 100))
              : say.difference.pending)}
          {!running && isEmpty && say.compare.nothing}
        </output>
      </div>
      {running && (
        <progress className="w-full" value={progress.done < 1 ? progress.done : undefined} max={1} />
      )}
      {progress.stage === 'failed' && (
        <p role="alert" className="text-sm text-warn">
          {progress.error}
        </p>
      )}
      {progress.stage === 'done' && (
        <>
          <Findings sides={progress.sides} />
          <div className="grid grid-cols-1 gap-6 lg:grid-cols-[1.35fr_1fr]">
            <CompareCharts sides={progress.sides} to={progress.to} />
            <CompareFigures sides={progress.sides} />
          </div>
        </>
      )}
    </div>
  );
}

/** What a reader wants to know first: what differs beyond chance, and how each run went. */
function Findings({ sides }: { sides: Sides }) {
  const isTooSoon = endsTooSoon(sides.a.scenario, sides.b.scenario, sides.b.report.outcome);
  return (
    <>
      <p className="chart-voice text-[20px] leading-[26px]" data-effects={sides.effects.length}>
        {tellDifference(sides.effects, 'variant', isTooSoon)}
      </p>
      <dl className="grid grid-cols-[auto_1fr] items-center gap-x-4 gap-y-2 text-sm">
        {SIDES.map((side) => (
          <div key={side} className="contents">
            <dt className="font-semibold">{say.compare.sides[side]}</dt>
            <dd className="flex flex-wrap items-center gap-x-3 gap-y-1">
              <SideOutcome side={sides[side]} />
            </dd>
          </div>
        ))}
      </dl>
    </>
  );
}

function SideOutcome({ side: { scenario, report } }: { side: Side }) {
  const { checks, outcome } = report;
  const { violated } = outcome.safety;
  const first = checks.flatMap((check) => check.first ?? []).toSorted((a, b) => a.atMs - b.atMs)[0];
  return (
    <>
      <OutcomeBadge run={{ scenario, checks, outcome }} />
      {violated.length > 0 && (
        <span className="font-semibold text-bad">{say.compare.violates(violated.join(', '))}</span>
      )}
      <span className="text-xs text-ink-2">
        {first === undefined
          ? tellOutcome(withRealRegions(outcome, scenario)).map(tell).join(say.story.space)
          : say.compare.firstAt(formatMoment(first.atMs * US_PER_MS), first.words)}
      </span>
    </>
  );
}
