import { memo, useMemo } from 'react';
import type { Timers } from '../../model/timers.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { timersOf } from '../../scenario/document/timers.ts';
import { usePage, useUi } from '../state/context.ts';
import { switchTimers } from '../state/rerun.ts';
import { hasDock, showTool } from '../state/tools.ts';
import { say } from '../strings/index.ts';
import { Switch } from './switch.tsx';

const TIMERS: readonly Timers[] = ['watchable', 'real'];

/** `Timers: Fast and 3 changes`. */
export function timersWords(scenario: ScenarioDoc): string {
  const { timers, changes } = timersOf(scenario);
  const name = say.timers.names[timers];
  return say.timers.label(changes.length === 0 ? name : `${name} ${say.timers.changes(changes.length)}`);
}

/** Names the timers of a run that cannot be switched where it is shown. */
export function TimersLabel({ scenario }: { scenario: ScenarioDoc }) {
  const { timers } = timersOf(scenario);
  return (
    <span className="timers-label" data-timers={timers}>
      {timersWords(scenario)}
    </span>
  );
}

/** Names the timers that every duration depends on, and offers the others. `onAbout` shows their values. */
export function TimersSwitch({
  scenario,
  onSwitch,
  onAbout,
}: {
  scenario: ScenarioDoc;
  onSwitch: (timers: Timers) => void;
  onAbout?: (() => void) | undefined;
}) {
  const { timers, changes, canSwitch } = useMemo(() => timersOf(scenario), [scenario]);
  const words = say.timers;
  if (!canSwitch) return <TimersLabel scenario={scenario} />;
  const changed = changes.length > 0 && (
    <>
      <span className="timers-long"> {words.changes(changes.length)}</span>
      <span className="timers-short" aria-hidden="true">
        {' '}
        +{changes.length}
      </span>
    </>
  );
  return (
    <span className="timers" data-timers={timers}>
      {onAbout === undefined ? (
        <b>{words.title}</b>
      ) : (
        <button type="button" title={words.about} onClick={onAbout}>
          {words.title}
        </button>
      )}
      <Switch
        label={words.title}
        chosen={timers}
        onChoose={onSwitch}
        choices={TIMERS.map((id) => ({
          id,
          words: (
            <>
              {words.names[id]}
              {id === timers && changed}
            </>
          ),
          hint: words.hints[id],
        }))}
      />
    </span>
  );
}

/** The switch of the run that is open. */
export const RunTimers = memo(function RunTimers() {
  const { controller } = usePage();
  const scenario = useUi((state) => state.opening?.scenario ?? state.scenario);
  const hasInspector = useUi(hasDock);
  if (scenario === null) return null;
  const choose = async (timers: Timers) => {
    await switchTimers(controller, timers);
    const { stagesRace } = await import('../../scenario/rules/index.ts');
    if (timers === 'real' && stagesRace(scenario.id)) controller.toast('info', say.timers.race);
  };
  const about = () => {
    controller.select(null);
    showTool(controller, 'inspector');
  };
  return (
    <TimersSwitch
      scenario={scenario}
      onSwitch={(timers) => void choose(timers)}
      onAbout={hasInspector ? about : undefined}
    />
  );
});
