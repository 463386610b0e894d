import type { HuntPlan } from '../../hunt/index.ts';
import type { RunCondition, StopConditionMetric } from '../../model/condition.ts';
import { STOP_CONDITION_METRICS } from '../../model/condition.ts';
import { usePage } from '../state/context.ts';
import { huntFailuresInOpenScenario, openFailureHunt } from '../state/navigate.ts';
import { RANDOM_SCENARIO_HUNT } from '../state/screen.ts';
import { say } from '../strings/index.ts';
import { Select } from '../widgets/controls.tsx';
import type { HuntSearchOptions } from './session.ts';

const LAG_LIMITS_MS = [1_000, 2_000, 5_000, 10_000, 30_000, 60_000];
const DEFAULT_LAG_LIMIT_MS = 5_000;

/** The form that chooses in which scenarios to search for a failing run, and what counts as a failure. */
export function SearchForm({
  plan,
  onChange,
}: {
  plan: HuntPlan;
  onChange: (change: Partial<HuntSearchOptions>) => void;
}) {
  const page = usePage();
  const { scenario, goal, seed } = plan;
  const words = say.hunt.search;
  const hasChangefeed = scenario === null || scenario.cluster.changefeeds.length > 0;
  return (
    <span className="hunt-search">
      <GoalFields
        goal={goal}
        lags={hasChangefeed ? STOP_CONDITION_METRICS : ['write']}
        onChange={(other) => onChange({ goal: other })}
      />
      <label>
        {words.in}
        <Select
          aria-label={words.where}
          value={scenario === null ? 'drawn' : 'open'}
          options={['open', 'drawn']}
          labelOf={(id) => words[id]}
          onChange={(id) =>
            id === 'drawn'
              ? openFailureHunt(page.store, RANDOM_SCENARIO_HUNT)
              : huntFailuresInOpenScenario(page.store)
          }
        />
      </label>
      {scenario === null && <SeedField seed={seed} onChange={(other) => onChange({ seed: other })} />}
    </span>
  );
}

/**
 * The input for the search's seed. Invalid input leaves the search running with its current seed, which the field shows again when it loses
 * focus.
 */
function SeedField({ seed, onChange }: { seed: number; onChange: (seed: number) => void }) {
  return (
    <label>
      {say.hunt.search.seed}
      <input
        type="number"
        required
        min={0}
        max={Number.MAX_SAFE_INTEGER}
        defaultValue={seed}
        onChange={({ target }) =>
          target.validity.valid && target.valueAsNumber !== seed && onChange(target.valueAsNumber)
        }
        onBlur={({ target }) => {
          target.value = String(seed);
        }}
      />
    </label>
  );
}

interface GoalProps {
  readonly goal: RunCondition;
  readonly lags: readonly StopConditionMetric[];
  readonly onChange: (goal: RunCondition) => void;
}

function GoalFields({ goal, lags, onChange }: GoalProps) {
  const words = say.hunt.goal;
  const aboveMs = goal.on === 'lag' ? goal.aboveMs : DEFAULT_LAG_LIMIT_MS;
  return (
    <>
      <label>
        {words.name}
        <Select
          value={goal.on === 'lag' ? goal.of : 'violation'}
          options={['violation', ...lags]}
          labelOf={(id) => (id === 'violation' ? words.violation : words.lags[id])}
          onChange={(id) => onChange(id === 'violation' ? { on: id } : { on: 'lag', of: id, aboveMs })}
        />
      </label>
      {goal.on === 'lag' && (
        <label>
          {words.above}
          <Select
            value={goal.aboveMs}
            options={LAG_LIMITS_MS}
            labelOf={(ms) => say.hunt.futures.seconds(String(ms / 1_000))}
            onChange={(ms) => onChange({ ...goal, aboveMs: ms })}
          />
        </label>
      )}
    </>
  );
}
