import { useEffect, useRef, useState } from 'react';
import type { Report } from '../../model/report.ts';
import { formatMoment, US_PER_MS } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { Changes } from '../../scenario/document/variant.ts';
import { formatChanges, NO_CHANGES, parseChanges } from '../../scenario/document/variant.ts';
import { seconds } from '../strings/format.ts';
import type { Sides } from '../state/comparison.ts';
import { usePage } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { CompareCharts } from './compare-charts.tsx';
import { CompareFigures } from './compare-figures.tsx';
import { CompareForm } from './compare-form.tsx';
import { useComparison } from './use-comparison.ts';
import { Sheet } from '../widgets/dialog.tsx';

/** A run that has hardly begun says little: then both are run at least this far. */
const LEAST_US = 10_000_000;

/** Two variants of one run on the same arrivals: one time axis, differences first. */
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
  const { outcome, run, stop } = useComparison(scenario, start.ok ? null : start.error);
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

  const running = outcome.stage === 'running';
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
        {outcome.stage === 'done' && (
          <button type="button" className="btn" onClick={() => void page.copyLink()}>
            {say.compare.link}
          </button>
        )}
        <output className="text-xs text-ink-2">
          {running && say.compare.working(Math.round(outcome.done * 100))}
          {!running && isEmpty && say.compare.nothing}
        </output>
      </div>
      {running && <progress className="w-full" value={outcome.done} max={1} />}
      {outcome.stage === 'failed' && (
        <p role="alert" className="text-sm text-warn">
          {outcome.error}
        </p>
      )}
      {outcome.stage === 'done' && (
        <>
          <Verdicts sides={outcome.sides} />
          <div className="grid grid-cols-1 gap-6 lg:grid-cols-[1.35fr_1fr]">
            <CompareCharts sides={outcome.sides} to={outcome.to} />
            <CompareFigures sides={outcome.sides} />
          </div>
        </>
      )}
    </div>
  );
}

/** What a reader wants to know first: does either break a promise? */
function Verdicts({ sides }: { sides: Sides }) {
  return (
    <dl className="grid grid-cols-[auto_1fr] gap-x-4 gap-y-1 text-sm">
      {(['a', 'b'] as const).map((side) => (
        <div key={side} className="contents">
          <dt className="font-semibold">{say.compare.sides[side]}</dt>
          <dd>
            <Verdict report={sides[side].report} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

function Verdict({ report }: { report: Report }) {
  const broken = report.checks.filter((check) => check.violations > 0);
  const first = broken
    .flatMap((check) => (check.first === null ? [] : [check.first]))
    .toSorted((a, b) => a.atMs - b.atMs)[0];
  if (broken.length === 0 && report.damage.length + report.notJudged.length > 0)
    return (
      <span className="text-warn">{report.damage.length > 0 ? say.header.damage : say.header.notJudged}</span>
    );
  if (broken.length === 0) return <span className="text-ok">{say.compare.holds}</span>;
  return (
    <>
      <span className="font-semibold text-bad">
        {say.compare.violates(broken.map((check) => check.id).join(', '))}
      </span>
      {first !== undefined && (
        <span className="block text-xs text-ink-2">
          {say.compare.firstAt(formatMoment(first.atMs * US_PER_MS), first.words)}
        </span>
      )}
    </>
  );
}
