import { actionStatement } from '../../model/actions/index.ts';
import type { Action } from '../../model/command.ts';
import type { StreamRow, ViewRow } from '../../model/streaming/rows.ts';
import { DEFAULT_VIEW } from '../../model/streaming/spec.ts';
import { formatDuration } from '../../model/time.ts';
import { causeChainOfLateView } from '../base/cause-text.ts';
import { isSlowView, SLOW_VIEW_ROW_US } from '../narration/design-verbs/views.ts';
import { useNames } from '../state/use-names.ts';
import { say, tell } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { ACTION_FOR_HEALTH } from './cluster-header.tsx';
import { usePerformAction } from './use-perform-action.ts';

/** Shows a materialized view's definition, the whole chain of causes that delays the view, and buttons for its actions. */
export function ViewDetails({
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
  const names = useNames();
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
          {tell(causeChainOfLateView(cause), names)}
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
        {actionButton(tell(actionStatement(processAction), names), processAction, true)}
      </div>
    </section>
  );
}
