import type { BalanceAlongPipeline } from '../../model/streaming/rows.ts';
import { say } from '../strings/index.ts';

const PIPELINE_STAGES = ['tikv', 'topic', 'actor', 'published'] as const;

/**
 * Shows one account's balance at each stage from the client's commit to a query's answer. A changed balance flashes, so that it is easy to
 * follow.
 */
export function BalanceByStageStrip({ way }: { way: BalanceAlongPipeline }) {
  const words = say.streams.way;
  return (
    <section className="streams-way" aria-label={words.title(way.account)}>
      <h2 className="font-semibold">{words.title(way.account)}</h2>
      <ol>
        {PIPELINE_STAGES.map((stop) => (
          <li key={stop}>
            <b key={way[stop]} className="num">
              {way[stop] ?? '—'}
            </b>{' '}
            {stop === 'actor' ? words.actor(way.table) : words[stop]}
          </li>
        ))}
      </ol>
    </section>
  );
}
