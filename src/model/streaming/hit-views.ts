import type { Action } from '../command.ts';
import type { SimTime } from '../time.ts';
import type { ViewRow } from './rows.ts';

type PlacedView = Pick<ViewRow, 'name' | 'process' | 'movedFrom'>;

/**
 * Returns the materialized views that commands have directly affected by `at`: slowed, failed, moved, or on a node that was killed or
 * paused. If that is all views, returns only the slowed and failed ones. These views are late under any checkpoint scope, so comparisons of
 * scopes leave them out.
 */
export function viewsAffectedByFaults<V extends PlacedView>(
  views: readonly V[],
  commands: readonly (Action & { readonly at: SimTime })[],
  at: SimTime,
): V[] {
  const pastCommands = commands.filter((command) => command.at <= at);
  const isNamed = ({ name }: V) =>
    pastCommands.some((each) => (each.do === 'slowView' || each.do === 'failActor') && each.view === name);
  const hasLostNode = ({ process, movedFrom }: V) =>
    movedFrom !== undefined ||
    pastCommands.some((each) => (each.do === 'kill' || each.do === 'pause') && each.process === process);
  const affectedViews = views.filter((view) => isNamed(view) || hasLostNode(view));
  return affectedViews.length < views.length ? affectedViews : views.filter(isNamed);
}
