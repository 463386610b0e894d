import type { AgeId } from '../../model/series.ts';
import type { StreamRow, ViewRow } from '../../model/streaming/rows.ts';
import { US_PER_S } from '../../model/time.ts';
import { viewChain } from '../base/cause-words.ts';
import { useUi } from '../state/context.ts';
import { say, tell } from '../strings/index.ts';

/** One view, with one large figure: how old is what a query would read now. */
export function ViewCard({
  stream,
  view,
  area,
  selected,
  onClick,
}: {
  stream: StreamRow;
  view: ViewRow;
  area: string | undefined;
  selected: boolean;
  onClick: () => void;
}) {
  const { name, process, state, ageUs, cause, committed, ready, logBytes, logFor } = view;
  // A reader that keeps up is owed some log for a moment of every epoch.
  const owes = stream.views.some((reader) => logFor.includes(reader.name) && reader.cause !== undefined);
  const calm = owes ? say.streams.log((logBytes / 1_000).toFixed(1), logFor.join(', ')) : '';
  const chain = cause === undefined ? [] : viewChain(cause);
  // The view that is waited for tells the rest on its own card.
  const waitsForOther = chain[0]?.[0] === 'late.waits' || chain[0]?.[0] === 'late.upstream';
  const why = waitsForOther ? chain.slice(0, 1) : chain;
  return (
    <button
      type="button"
      className="streams-card"
      style={{ gridArea: area }}
      data-state={state}
      data-late={chain.length > 0 || undefined}
      data-holds={(chain.length > 0 && !waitsForOther) || undefined}
      aria-pressed={selected}
      onClick={onClick}
    >
      <span className="streams-name">
        <b title={name}>{name}</b> <small>{process.slice(stream.id.length + 1)}</small>{' '}
        {committed > 0 && (
          <small>
            epoch {committed} · {say.streams.safe(view.safe)}
          </small>
        )}
      </span>{' '}
      <span className="streams-age">
        {ageUs === null ? (
          <span>{state === 'creating' ? say.streams.creating : say.streams.nothing}</span>
        ) : (
          <span>
            <strong className="num">{(ageUs / US_PER_S).toFixed(1)}</strong> {say.streams.old}
          </span>
        )}
        <Past id={`age:${stream.id}/${name}`} />
      </span>{' '}
      <span className="streams-why">
        {why[0]?.[0] === 'late.waits' && ready > 0 && say.streams.ready(ready)}
        {why.length > 0
          ? tell(why)
          : calm || (
              <span aria-hidden="true" className="line-clamp-2 text-ink-3">
                {view.sql}
              </span>
            )}
      </span>
    </button>
  );
}

/** All cards have these scales, so that they can be compared. */
const PAST_US = 12 * US_PER_S;
const AGE_MAX_MS = 10_000;

function Past({ id }: { id: AgeId }) {
  const { series, now } = useUi((state) => ({ series: state.series, now: state.shownAt }));
  const points = Array.from(series?.values[id] ?? []).flatMap((ms, i) => {
    const x = 1 - (now - (series?.t[i] ?? 0)) / PAST_US;
    return x < 0 || x > 1 || Number.isNaN(ms) ? [] : [[x, 1 - Math.min(1, ms / AGE_MAX_MS)]];
  });
  return (
    <svg aria-hidden="true" viewBox="0 0 1 1" preserveAspectRatio="none">
      {points.length > 1 && <path d={`M${points[0]?.[0]} 1L${points.join(' ')}V1z`} />}
    </svg>
  );
}
