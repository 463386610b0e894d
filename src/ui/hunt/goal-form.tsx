import type { RunCondition, WatchedLag } from '../../model/condition.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { LAGS } from '../../model/condition.ts';
import { sayLong } from '../strings/long.ts';

const SECONDS = [1, 2, 5, 10, 30, 60];
const FIRST_MS = 5_000;

interface GoalProps {
  readonly goal: RunCondition;
  readonly scenario: ScenarioDoc;
  readonly onChange: (goal: RunCondition) => void;
}

/** What counts as a failure of one's own scenario. */
export function GoalForm({ goal, scenario, onChange }: GoalProps) {
  const words = sayLong().hunt.goal;
  const lags: readonly WatchedLag[] = scenario.cluster.changefeeds.length > 0 ? LAGS : ['write'];
  const choose = (value: string) => {
    const of = lags.find((lag) => lag === value);
    const aboveMs = goal.on === 'lag' ? goal.aboveMs : FIRST_MS;
    onChange(of === undefined ? { on: 'violation' } : { on: 'lag', of, aboveMs });
  };
  return (
    <span className="hunt-goal">
      <label>
        {words.name}
        <select
          value={goal.on === 'lag' ? goal.of : 'violation'}
          onChange={({ target }) => choose(target.value)}
        >
          <option value="violation">{words.violation}</option>
          {lags.map((lag) => (
            <option key={lag} value={lag}>
              {words.lags[lag]}
            </option>
          ))}
        </select>
      </label>
      {goal.on === 'lag' && (
        <label>
          {words.above}
          <select
            value={goal.aboveMs}
            onChange={({ target }) => onChange({ ...goal, aboveMs: Number(target.value) })}
          >
            {SECONDS.map((seconds) => (
              <option key={seconds} value={seconds * 1_000}>
                {sayLong().hunt.futures.seconds(String(seconds))}
              </option>
            ))}
          </select>
        </label>
      )}
    </span>
  );
}
