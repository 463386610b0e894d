import { X } from 'lucide-react';
import { useState } from 'react';
import {
  scenarioReseededAt,
  RERUNS_PER_BRANCH_POINT,
  branchTimesOfFailingRun,
  expectsRecovery,
} from '../../hunt/index.ts';
import type {
  BranchPointResults,
  FailingRun,
  BranchedRerunResults,
  HuntState,
  CommandsAfterBranchPoint,
} from '../../hunt/index.ts';
import { formatTimeToMs } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { equalColumnScale } from '../chart/time-scale.ts';
import { say, namesOf } from '../strings/index.ts';
import { commandEffectLanes } from './command-rows.ts';
import { commandLabel } from '../narration/command-labels.ts';

type Open = (scenario: ScenarioDoc, at: SimTime) => void;

const LATER_COMMAND_MODES: readonly CommandsAfterBranchPoint[] = ['dropped', 'kept'];
const LANES_MAX = 4;

/** For each moment of the shrunk failing run, shows how many of the random continuations (futures) from that moment fail. */
export function FailingContinuationsChart({ state, onOpen }: { state: HuntState; onOpen: Open }) {
  const { shrunk, futures } = state;
  const [later, setLater] = useState<CommandsAfterBranchPoint>('dropped');
  const words = say.hunt.futures;
  return (
    <section className="hunt-chart" aria-label={words.name}>
      <header className="flex flex-wrap items-center">
        <h2>{words.name}</h2>
        <p>
          {words.note(RERUNS_PER_BRANCH_POINT)}{' '}
          {shrunk !== null && expectsRecovery(shrunk.scenario) && words.healed}
        </p>
        <span aria-hidden="true">{words.later}</span>
        <fieldset className="switch" aria-label={words.later}>
          {LATER_COMMAND_MODES.map((each) => (
            <button key={each} type="button" aria-pressed={each === later} onClick={() => setLater(each)}>
              {words.laters[each]}
            </button>
          ))}
        </fieldset>
      </header>
      <div className="hunt-plot">
        {shrunk === null || futures === null ? (
          <p>{words[whyNone(state)]}</p>
        ) : (
          <Plot run={shrunk} futures={futures} later={later} onOpen={onOpen} />
        )}
      </div>
    </section>
  );
}

function whyNone({ phase, stopped, shrunk }: HuntState): 'waiting' | 'afterHarm' | 'stopped' {
  if (stopped && shrunk !== null) return 'stopped';
  return phase === 'harm' ? 'afterHarm' : 'waiting';
}

function Plot({
  run,
  futures,
  later,
  onOpen,
}: {
  run: FailingRun;
  futures: BranchedRerunResults;
  later: CommandsAfterBranchPoint;
  onOpen: Open;
}) {
  const { scenario, finding } = run;
  const curve = futures[later];
  const branchTimes = [...new Set([...branchTimesOfFailingRun(run), ...curve.map(({ at }) => at)])].sort(
    (a, b) => a - b,
  );
  const shareOf = equalColumnScale(branchTimes);
  const percent = (at: SimTime) => 100 * shareOf(at);
  const from = later === 'dropped' ? futures.inevitable?.at : undefined;
  const words = say.hunt.futures;
  const isBeforeStep = (at: SimTime) => at > 0 && scenario.commands.some((command) => command.at === at + 1);
  return (
    <>
      {from !== undefined && <div className="hunt-doomed" style={{ left: `${percent(from)}%` }} />}
      <div className="hunt-bouquets">
        {branchTimes.map((at) => {
          const branchResults = curve.find((each) => each.at === at);
          if (branchResults === undefined) return <span key={at} />;
          const failedCount = branchResults.fails.filter(Boolean).length;
          const timeLabel = isBeforeStep(at) ? words.justBefore(formatTimeToMs(at + 1)) : formatTimeToMs(at);
          const label = words.open(timeLabel, failedCount, RERUNS_PER_BRANCH_POINT);
          const firstPassingIndex = Math.max(0, branchResults.fails.indexOf(false));
          return (
            <button
              className="flex flex-col items-center justify-end text-ink-2"
              key={at}
              type="button"
              title={label}
              aria-label={label}
              data-fails={failedCount > 0 || undefined}
              onClick={() => onOpen(scenarioReseededAt(scenario, at, later, firstPassingIndex), at)}
            >
              <b className="num">
                {failedCount}
                <small>/{RERUNS_PER_BRANCH_POINT}</small>
              </b>
              <Bouquet branching={branchResults} />
            </button>
          );
        })}
      </div>
      <div className="hunt-run">
        {from !== undefined && (
          <i className="absolute inset-y-0 right-0 bg-accent" style={{ left: `${percent(from)}%` }} />
        )}
        <span style={{ left: `${percent(finding.seenAt)}%` }}>
          <X aria-hidden="true" />
        </span>
      </div>
      <div className="hunt-times num" aria-hidden="true">
        {branchTimes.map((at) => (
          <span key={at} data-decisive={at === from || undefined}>
            {isBeforeStep(at) ? '' : words.seconds((at / 1e6).toFixed(2))}
          </span>
        ))}
      </div>
      <ol className="hunt-lanes">
        {commandEffectLanes(scenario.commands)
          .map((lane) => ({ ...lane, index: scenario.commands.indexOf(lane.command) }))
          .slice(-LANES_MAX)
          .map(({ command, until, index }) => {
            const left = percent(command.at);
            const right = until === 'end' ? 100 : percent(until ?? command.at);
            return (
              <li key={index}>
                <i style={{ left: `${left}%`, width: `${right - left}%` }} />
                {/* A command's label goes left of its start if the start is near the right edge. */}
                <span
                  className="absolute truncate"
                  data-left={left > 60 || undefined}
                  style={left > 60 ? { left: 0, right: `${100 - left}%` } : { left: `${left}%`, right: 0 }}
                >
                  {commandLabel(command, scenario.commands, namesOf(scenario))}
                </span>
              </li>
            );
          })}
      </ol>
    </>
  );
}

/**
 * The positions of the twelve dots that represent a run's random continuations: two arcs of six, from left to right, in a 100 × 100 box.
 * Their stems begin at the bottom.
 */
const BRANCH_TIP_POINTS = [
  [12, 32],
  [19, 55],
  [23, 17],
  [30, 44],
  [40, 9],
  [43, 35],
  [57, 35],
  [60, 9],
  [70, 44],
  [77, 17],
  [81, 55],
  [88, 32],
] as const;

function Bouquet({ branching }: { branching: BranchPointResults }) {
  // Group the failing continuations on the right, so that their share is easy to see.
  const passingCount = branching.fails.filter((fails) => !fails).length;
  return (
    <svg viewBox="0 0 100 100" preserveAspectRatio="xMidYMax meet" aria-hidden="true">
      {BRANCH_TIP_POINTS.map(([x, y], i) => (
        <g key={x} data-fails={i >= passingCount || undefined}>
          <path d={`M50 100C50 72 ${x} ${y + 30} ${x} ${y}`} />
          <circle cx={x} cy={y} r={5.5} />
        </g>
      ))}
    </svg>
  );
}
