import type { StreamRow } from '../../model/streaming/rows.ts';
import { QUERY_POLICIES, COMMIT_SCOPES } from '../../model/streaming/spec.ts';
import { US_PER_MS } from '../../model/time.ts';
import { actionStatement } from '../../model/actions/index.ts';
import { useNames } from '../state/use-names.ts';
import { say, tell } from '../strings/index.ts';
import { Select } from '../widgets/controls.tsx';
import { usePerformAction } from './use-perform-action.ts';

export const ACTION_FOR_HEALTH = { up: 'kill', down: 'restart', paused: 'resume' } as const;

/**
 * The header of a streaming cluster, with its settings and processes. Changing a setting sends the SQL statement that an operator would
 * type.
 */
export function StreamClusterHeader({
  stream: { id, params, barrierRpc, policy, processes },
}: {
  stream: StreamRow;
}) {
  const names = useNames();
  const performAction = usePerformAction();
  const choice = <T extends string | number>(
    label: string,
    value: T,
    all: readonly T[],
    statement: (value: string) => string,
    labels: Readonly<Record<string, string>> = {},
  ) => (
    <label>
      {label}{' '}
      <Select
        value={value}
        options={[...new Set([...all, value])]}
        labelOf={(each) => labels[String(each)] ?? String(each)}
        onChange={(each) => performAction({ do: 'sql', text: statement(String(each)), stream: id })}
      />
    </label>
  );
  const alter = (name: string) => (value: string) => `ALTER SYSTEM SET ${name} = ${value}`;
  return (
    <header className="streams-head">
      <h2>
        {say.streams.scopes[params.scope]}
        {barrierRpc === 'unary' && say.streams.unary} <span>{say.streams.commits[params.scope]}</span>{' '}
        <span className="num">{id}</span>
      </h2>
      {choice(say.streams.scope, params.scope, COMMIT_SCOPES, alter('scope'), say.streams.choices)}
      <span className="streams-more">
        {choice(
          say.streams.interval,
          params.barrierIntervalUs / US_PER_MS,
          [250, 500, 1_000, 2_000, 5_000],
          alter('barrier_interval_ms'),
        )}
        {choice(
          say.streams.frequency,
          params.checkpointFrequency,
          [1, 2, 5, 10],
          alter('checkpoint_frequency'),
        )}
        {choice(
          say.streams.isolation,
          params.isolation ? 'on' : 'off',
          ['on', 'off'],
          alter('isolation'),
          say.streams.choices,
        )}
        {choice(
          say.streams.policy,
          policy,
          QUERY_POLICIES,
          (value) => `SET query_policy = '${value}'`,
          say.streams.choices,
        )}
      </span>
      {processes.map(({ id: process, health }) => {
        const action = { do: ACTION_FOR_HEALTH[health], process };
        const actionLabel = tell(actionStatement(action), names);
        return (
          <button
            key={process}
            type="button"
            className="streams-process num"
            data-health={health}
            title={actionLabel}

            onClick={() => performAction(action)}
          >
            {health === 'up'
              ? tell(actionStatement(action), { ...names, process: () => process.slice(id.length + 1) })
              : actionLabel}
          </button>
        );
      })}
    </header>
  );
}
