import { useMemo, useState } from 'react';
import { must } from '../../base/assert.ts';
import { RECOVERY_WATERMARK_KINDS } from '../../model/drill.ts';
import type { DrillRecoveryMethod, DisasterForecast } from '../../model/drill.ts';
import { formatTimeToMs, US_PER_MS } from '../../model/time.ts';
import { physicalMs } from '../../model/ts.ts';
import { useColours } from '../chart/use-colours.ts';
import { useUi } from '../state/context.ts';
import { isRunReady } from '../state/store.ts';
import { say } from '../strings/index.ts';
import { LossChart } from './loss-chart.tsx';
import { RecoveryMethodDetails } from './method-details.tsx';
import { recoveryMethodStroke } from './method-stroke.ts';
import { RecoveryMethodsTable } from './methods-table.tsx';
import { useDisasterForecasts, useSimulatedRecoveries } from './use-simulated-disaster.ts';

/** The dock's tool that simulates a disaster at a chosen moment of the run, and compares the results of the recovery methods. */
export function RecoveryTool() {
  const { scenario, commands, ready } = useUi((state) => ({
    scenario: state.scenario,
    commands: state.commands,
    ready: isRunReady(state),
  }));
  const runKey = useMemo(() => JSON.stringify([scenario, commands]), [scenario, commands]);
  return (
    <section
      aria-label={say.dock.tools.recovery}
      className="flex min-h-0 min-w-0 flex-1 flex-col"
      data-view="recovery"
    >
      <div className="@container-[size] relative min-h-0 flex-1 overflow-y-auto px-[14px] pt-2 pb-4 text-xs">
        {scenario?.cluster.recovery === null ? (
          <p className="chart-voice mt-8 text-center text-[17px] text-ink-3">{say.recovery.noSecond}</p>
        ) : (
          ready && <Survey key={runKey} />
        )}
        {scenario?.cluster.changefeeds.some(
          ({ redo, syncpointIntervalUs }) => redo !== undefined && syncpointIntervalUs !== undefined,
        ) === false && (
          <p className="mt-4 text-center">
            <a href="#/dr-redo" className="text-ink-2 underline">
              {say.recovery.openStory}
            </a>
          </p>
        )}
      </div>
    </section>
  );
}

function Survey() {
  const forecasts = useDisasterForecasts();
  if (forecasts === null)
    return <p className="chart-voice mt-8 text-center text-[17px] text-ink-3">{say.recovery.working}</p>;
  return <Ways forecasts={forecasts} />;
}

/** Compares the recovery methods at a chosen disaster time. It starts with the run's own disaster and recovery method, if the run has any. */
function Ways({ forecasts }: { forecasts: readonly DisasterForecast[] }) {
  const commands = useUi((state) => state.commands);
  const scenarioDisaster = commands.find(
    (command) => command.do === 'disaster' || command.do === 'switchover',
  );
  const [place, setPlace] = useState(() =>
    scenarioDisaster === undefined
      ? Math.floor(forecasts.length / 2)
      : Math.max(
          0,
          forecasts.findLastIndex(({ at }) => at <= scenarioDisaster.at),
        ),
  );
  const [method, setWay] = useState<DrillRecoveryMethod>(
    scenarioDisaster?.do === 'switchover'
      ? scenarioDisaster.do
      : (commands.find((command) => command.do === 'recover')?.way ?? 'nothing'),
  );
  const forecast = must(forecasts[place], 'prospect');
  const rehearsals = useSimulatedRecoveries(forecast.at);
  return (
    <>
      <h3 className="chart-voice text-[19px] leading-6">
        {say.recovery.ifLost(formatTimeToMs(forecast.at))}
      </h3>
      <p className="text-ink-3">{say.recovery.drag}</p>
      <LossChart forecasts={forecasts} place={place} onPlace={setPlace} />
      <div className="mt-3 grid gap-x-8 gap-y-4 @2xl:grid-cols-[6fr_5fr]">
        <RecoveryMethodsTable forecast={forecast} rehearsals={rehearsals} chosen={method} onChoose={setWay} />
        <Watermarks forecast={forecast} />
      </div>
      <RecoveryMethodDetails
        way={method}
        forecast={forecast}
        rehearsal={rehearsals.find((each) => each.way === method) ?? null}
      />
    </>
  );
}

/** The recovery method that can restore data up to each watermark. The watermark's bar gets that method's colour. */
const METHOD_BY_WATERMARK: Partial<Record<(typeof RECOVERY_WATERMARK_KINDS)[number], DrillRecoveryMethod>> = {
  durable: 'redo',
  syncpoint: 'undo',
};

/** A bar for the watermark of each stage of replication that has one, on a shared time axis that ends at the disaster. */
function Watermarks({ forecast: { at, marks } }: { forecast: DisasterForecast }) {
  const colours = useColours();
  const nowMs = at / US_PER_MS;
  const rows = [
    { name: say.recovery.upstream, ms: nowMs, colour: colours.ink3 },
    ...RECOVERY_WATERMARK_KINDS.filter((mark) => marks[mark] > 0).map((mark) => ({
      name: say.recovery.marks[mark],
      ms: Math.min(nowMs, physicalMs(marks[mark])),
      colour: recoveryMethodStroke(METHOD_BY_WATERMARK[mark] ?? 'nothing', colours).colour,
    })),
  ];
  const spanMs = 1.25 * Math.max(1_000, ...rows.map(({ ms }) => nowMs - ms));
  return (
    <div>
      <h4 className="py-1 text-2xs text-ink-3">{say.recovery.watermarks}</h4>
      <ul className="grid grid-cols-[auto_1fr_auto] gap-x-2">
        {rows.map(({ name, ms, colour }) => (
          <li key={name} className="col-span-3 grid h-[22px] grid-cols-subgrid items-center">
            <span className="text-ink-2">{name}</span>
            <span className="flex h-full items-center border-r-2 border-bad">
              <span
                className="h-[7px] rounded-r-sm"
                style={{ width: `${100 - (100 * (nowMs - ms)) / spanMs}%`, background: colour }}
              />
            </span>
            <span className="num text-right">{formatTimeToMs(ms * US_PER_MS)}</span>
          </li>
        ))}
      </ul>
    </div>
  );
}
