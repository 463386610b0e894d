import type { Action } from '../../../model/command.ts';
import { computeNodeNumberOf } from '../../../model/ids.ts';
import type { Frame } from '../../../model/frame.ts';
import type { StreamRow, ViewRow } from '../../../model/streaming/rows.ts';
import { DEFAULT_VIEW, frontendProcessOf, computeProcessOf } from '../../../model/streaming/spec.ts';
import { US_PER_MS } from '../../../model/time.ts';
import { refTo, materializedViewOfRef } from '../../base/refs.ts';
import { say } from '../../strings/index.ts';
import { disabledActionVerb } from '../verbs.ts';
import type { ActionButtonVerb } from '../verbs.ts';
import type { ActionButtonVerbInput } from './context.ts';

export const SLOW_VIEW_ROW_US = 150 * US_PER_MS;

export function isSlowView({ rowUs }: Pick<ViewRow, 'rowUs'>): boolean {
  return rowUs > US_PER_MS;
}

/** Returns when a view will be moved off its unresponsive compute node; null if the view is not waiting for that timeout. */
export function pendingViewMove({ cause, process }: ViewRow) {
  if (cause?.end !== 'timeout' || cause.endsAtMs === null || !cause.who.includes(process)) return null;
  return { process, node: computeNodeNumberOf(process) ?? '', endsAtMs: cause.endsAtMs };
}

interface Placed {
  readonly stream: StreamRow;
  readonly view: ViewRow;
}

/**
 * Returns the action buttons for materialized views. The buttons act on the selected view, else on a slow one, else on the last. If every
 * streaming cluster has that view, they act in all clusters alike, so that the clusters stay comparable.
 */
export function materializedViewActionVerbs({
  frame,
  selection,
}: Pick<ActionButtonVerbInput, 'frame' | 'selection'>): ActionButtonVerb[] {
  const allViews = frame.streams.flatMap((stream) => stream.views.map((view) => ({ stream, view })));
  const chosenView =
    materializedViewOfRef(selection, frame) ??
    allViews.find(({ view }) => isSlowView(view)) ??
    allViews.at(-1);
  const { why } = say.story.verbs;
  if (chosenView === undefined)
    return (['slow-view', 'fail-view', 'kill-node', 'query'] as const).map((id) =>
      disabledActionVerb(id, why.noView),
    );
  const { name } = chosenView.view;
  const copies = allViews.filter(({ view }) => view.name === name);
  const viewRefs = copies.map(({ stream }) => refTo.view(stream.id, name));
  const streamField = copies.length === frame.streams.length ? {} : { stream: chosenView.stream.id };
  const verb = (id: ActionButtonVerb['id'], action: Action): ActionButtonVerb => ({
    id,
    action,
    target: name,
    about: viewRefs,
  });
  const stoppedCopy = copies.find(({ view }) => !isUp(view.process, frame));
  const obstacle = stoppedCopy && why.nodeDown(computeNodeNumberOf(stoppedCopy.view.process) ?? '');
  const isRestarting = copies.some(({ view }) => view.state === 'restarting' || view.lacksActor === true);
  const rowUs = isSlowView(chosenView.view) ? DEFAULT_VIEW.rowUs : SLOW_VIEW_ROW_US;
  const slow = verb('slow-view', { do: 'slowView', view: name, rowUs, ...streamField });
  return [
    obstacle === undefined
      ? { ...slow, ...(isSlowView(chosenView.view) && { name: 'restore-speed' }) }
      : disabledActionVerb('slow-view', obstacle),
    obstacle === undefined && !isRestarting
      ? verb('fail-view', { do: 'failActor', view: name, ...streamField })
      : disabledActionVerb('fail-view', obstacle ?? why.restarting(name)),
    nodeVerb(stoppedCopy ?? chosenView, copies, frame),
    copies.every(({ stream }) => isUp(frontendProcessOf(stream.id), frame))
      ? verb('query', { do: 'sql', text: `SELECT * FROM ${name}`, ...streamField })
      : disabledActionVerb('query', why.noFrontend),
  ];
}

function isUp(process: string, { processes }: Frame): boolean {
  return processes.some(({ id, health }) => id === process && health === 'up');
}

function nodeVerb(placed: Placed, copies: readonly Placed[], { processes }: Frame): ActionButtonVerb {
  const healthOf = (id: string) => processes.find((row) => row.id === id)?.health ?? 'up';
  // If the view has moved off a failed compute node, the button still targets that node, so that it can be restarted.
  const nodeFor = ({ stream, view: { process: own, movedFrom } }: Placed) => {
    const formerProcess = movedFrom === undefined ? own : computeProcessOf(stream.id, movedFrom);
    return healthOf(own) === 'up' && healthOf(formerProcess) !== 'up' ? formerProcess : own;
  };
  const process = nodeFor(placed);
  const health = healthOf(process);
  const signal = ({ up: 'kill', down: 'restart', paused: 'resume' } as const)[health];
  const otherNodes = copies.map(nodeFor).filter((id) => id !== process && healthOf(id) === health);
  return {
    id: 'kill-node',
    action: { do: signal, process },
    also: otherNodes.map((id) => ({ do: signal, process: id })),
    target: computeNodeNumberOf(process) ?? process,
    about: [],
    ...(health !== 'up' && { name: 'restart-node' }),
  };
}
