import { useMemo } from 'react';
import type { TimerPreset } from '../../model/timers.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { timersInUseOf } from '../../scenario/document/timers.ts';
import { say } from '../strings/index.ts';
import { Switch } from './switch.tsx';

const TIMERS: readonly TimerPreset[] = ['watchable', 'real'];

/** Returns the label of a scenario's timers, such as `Timers: Fast and 3 changes`. */
export function timersLabelText(scenario: ScenarioDoc): string {
  const { timers, changes } = timersInUseOf(scenario);
  const name = say.timers.names[timers];
  return say.timers.label(changes.length === 0 ? name : `${name} ${say.timers.changes(changes.length)}`);
}

/** A label that names a run's timers, for places where they cannot be switched. */
export function TimersLabel({ scenario }: { scenario: ScenarioDoc }) {
  const { timers } = timersInUseOf(scenario);
  return (
    <span className="timers-label" data-timers={timers}>
      {timersLabelText(scenario)}
    </span>
  );
}

/** The switch between fast and production timers; only a label if the scenario's timers cannot be switched. */
export function TimersSwitch({
  scenario,
  onSwitch,
}: {
  scenario: ScenarioDoc;
  onSwitch: (timers: TimerPreset) => void;
}) {
  const { timers, changes, canSwitch } = useMemo(() => timersInUseOf(scenario), [scenario]);
  const words = say.timers;
  if (!canSwitch) return <TimersLabel scenario={scenario} />;
  return (
    <span className="timers" data-timers={timers}>
      <b>{words.title}</b>
      <Switch
        label={words.title}
        chosen={timers}
        onChoose={onSwitch}
        choices={TIMERS.map((id) => ({
          id,
          words:
            id === timers && changes.length > 0
              ? `${words.names[id]} ${words.changes(changes.length)}`
              : words.names[id],
          hint: words.hints[id],
        }))}
      />
    </span>
  );
}
