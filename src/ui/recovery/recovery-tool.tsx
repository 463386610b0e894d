import { useMemo, useState } from 'react';
import { must } from '../../base/assert.ts';
import type { DrillRecoveryMethod, DisasterForecast } from '../../model/drill.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { useUi } from '../state/context.ts';
import { isRunReady } from '../state/store.ts';
import { say } from '../strings/index.ts';
import { LossChart } from './loss-chart.tsx';
import { RecoveryMethodDetails } from './method-details.tsx';
import { RecoveryMethodsTable } from './methods-table.tsx';
import { useDisasterForecasts, useSimulatedRecoveries } from './use-simulated-disaster.ts';
import { Watermarks } from './watermarks.tsx';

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
