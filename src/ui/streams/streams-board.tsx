import { actionStatement } from '../../model/actions/index.ts';
import type { Action } from '../../model/command.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { BalanceAlongPipeline, StreamRow, ViewRow } from '../../model/streaming/rows.ts';
import { DEFAULT_VIEW } from '../../model/streaming/spec.ts';
import { formatDuration } from '../../model/time.ts';
import { causeChainOfLateView } from '../base/cause-text.ts';
import { materializedViewOfRef } from '../base/refs.ts';
import { isSlowView, SLOW_VIEW_ROW_US } from '../narration/design-verbs/views.ts';
import { useUi } from '../state/context.ts';
import { designOfShownScenario } from '../state/story-view-contents.ts';
import { say, tell } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { StreamClusterHeader, ACTION_FOR_HEALTH } from './cluster-header.tsx';
import { ClusterPicture } from './cluster-picture.tsx';
import { SqlBox } from './sql-box.tsx';
import { usePerformAction } from './use-perform-action.ts';
import './streams.css';

/**
 * Shows every streaming cluster, the selected view's details, and an SQL input once a statement was sent or if there are no action buttons.
 * `lit` holds the entities on which the hovered action button would act.
 */
export function StreamsBoard({ lit = [] }: { lit?: readonly EntityRef[] | undefined }) {
  const { streams, selection, hasVerbs } = useUi((state) => ({
    streams: state.shown?.streams,
    selection: state.selection,
    hasVerbs: designOfShownScenario(state) !== null,
  }));
  if (streams === undefined) return null;
  if (streams.length === 0) return <p className="m-auto text-ink-2">{say.streams.none}</p>;
  const selectedView = materializedViewOfRef(selection, { streams });
  const wasAsked = streams.some(({ answer, running }) => answer !== null || running !== '');
  return (
    <div
      className="streams"
      data-alone={streams.length === 1 || undefined}
      data-crowded={streams.length > 2 || undefined}
    >
      <div className="streams-clusters">
        {streams.map((row) => (
          <section key={row.id} aria-label={say.streams.cluster(row.id)}>
            {row.way !== null && <BalanceByStageStrip way={row.way} />}
            <StreamClusterHeader stream={row} />
            <ClusterPicture
              stream={row}
              selected={row === selectedView?.stream ? selectedView.view : undefined}
              lit={lit}
            />
          </section>
        ))}
      </div>
      {selectedView !== null && <ViewDetails streams={streams} {...selectedView} hasVerbs={hasVerbs} />}
      {(wasAsked || !hasVerbs) && <SqlBox streams={streams} />}
    </div>
  );
}

const PIPELINE_STAGES = ['tikv', 'topic', 'actor', 'published'] as const;

/**
 * Shows one account's balance at each stage from the client's commit to a query's answer. A changed balance flashes, so that it is easy to
 * follow.
 */
function BalanceByStageStrip({ way }: { way: BalanceAlongPipeline }) {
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

/** Shows a materialized view's definition, the whole chain of causes that delays the view, and buttons for its actions. */
function ViewDetails({
  streams,
  stream,
  view,
  hasVerbs,
}: {
  streams: readonly StreamRow[];
  stream: StreamRow;
  view: ViewRow;
  /** True if the four main action buttons are shown. They already offer the most common actions, so those are left out here. */
  hasVerbs: boolean;
}) {
  const performAction = usePerformAction();
  const { name, process, rowUs, cause, logBytes, logFor } = view;
  const health = stream.processes.find(({ id }) => id === process)?.health ?? 'up';
  // Several clusters are shown in order to be compared, so an action on a view applies to all of them if all have this view and it is not
  // restarting.
  const isInEveryStream = streams.every(({ views }) =>
    views.some((other) => other.name === name && other.state !== 'restarting'),
  );
  const where = isInEveryStream ? {} : { stream: stream.id };
  const processAction = { do: ACTION_FOR_HEALTH[health], process };
  const actionButton = (words: string, action: Action, possible = health === 'up') => (
    <Button disabled={!possible} onClick={() => performAction(action)}>
      {words}
    </Button>
  );
  return (
    <section className="streams-details" aria-label={say.streams.view(name)}>
      <p>
        <b>{name}</b> = <span className="num">{view.sql}</span> · epoch {view.committed} ·{' '}
        {view.safe > 0 && `${say.streams.safeEpoch(view.safe)} · `}
        {say.streams.rows(view.rows)} · {say.streams.cost(formatDuration(rowUs))}
        {logFor.length > 0 && ` · ${say.streams.log((logBytes / 1_000).toFixed(1), logFor.join(', '))}`}
      </p>
      {cause !== undefined && (
        <p className="text-accent">
          {view.ready > 0 && say.streams.ready(view.ready)}
          {tell(causeChainOfLateView(cause))}
        </p>
      )}
      <div>
        {!hasVerbs && (
          <>
            {actionButton(say.streams.query, { do: 'sql', text: `SELECT * FROM ${name}`, ...where }, true)}
            {actionButton(isSlowView(view) ? say.streams.quick : say.streams.slow, {
              do: 'slowView',
              view: name,
              rowUs: isSlowView(view) ? DEFAULT_VIEW.rowUs : SLOW_VIEW_ROW_US,
              ...where,
            })}
            {actionButton(
              say.streams.failActor,
              { do: 'failActor', view: name, ...where },
              health === 'up' && view.state !== 'restarting',
            )}
          </>
        )}
        {actionButton(say.streams.failUpload, { do: 'failUpload', process })}
        {actionButton(tell(actionStatement(processAction)), processAction, true)}
      </div>
    </section>
  );
}
