import { fail, ok } from '../../../base/result.ts';
import type { Result } from '../../../base/result.ts';
import { defineView, noSuchView } from '../../../model/streaming/plan.ts';
import type { ViewName, ViewSpec } from '../../../model/streaming/spec.ts';
import type { SystemStatement } from '../../../model/streaming/sql.ts';
import type { SqlError, SqlOutcome } from '../../../model/words/streaming.ts';
import { isReadable, isTable, storedView, upstreamsOf, withDependents } from '../version.ts';
import type { Version } from '../version.ts';

export type Ddl = Extract<SystemStatement, { is: 'create' | 'drop' | 'alter' }>;
type Changed = Result<{ readonly version: Version; readonly says: SqlOutcome }, SqlError>;

/** Returns the version that results from a DDL statement. `nodes` is the number of compute nodes. */
export function applyDdl(ddl: Ddl, version: Version, nodes: number): Changed {
  if (ddl.is === 'create') return create(ddl.view, version, nodes);
  if (ddl.is === 'drop') return drop(ddl.view, ddl.cascade, version);
  return ok({ version: { ...version, params: { ...version.params, ...ddl.params } }, says: ['sql.done'] });
}

/**
 * Adds a materialized view, which starts from a snapshot of its upstream views' committed state. Its cursors keep their logs from being
 * truncated after that point.
 */
function create(spec: ViewSpec, version: Version, nodes: number): Changed {
  const viewDefinition = defineView(spec, version.views, nodes);
  if (!viewDefinition.ok) return viewDefinition;
  const upstreams = upstreamsOf(viewDefinition.value, version);
  const unreadableView = upstreams.find((upstream) => !isReadable(upstream));
  if (unreadableView !== undefined) return fail(['sql.not-ready', unreadableView.name]);
  const view = {
    ...storedView(viewDefinition.value, version.nextViewId),
    creating: true,
    snapshotRows: isTable(viewDefinition.value)
      ? null
      : upstreams.reduce((sum, { history }) => sum + (history.at(-1)?.rows ?? 0), 0),
    cursors: upstreams.map(({ committed }) => committed),
  };
  return ok({
    version: { ...version, views: [...version.views, view], nextViewId: view.id + 1 },
    says: ['sql.creating', view.name],
  });
}

function drop(view: ViewName, cascade: boolean, version: Version): Changed {
  if (!version.views.some(({ name }) => name === view)) return fail(noSuchView(view, version.views));
  const affectedViewNames = withDependents([view], version);
  if (affectedViewNames.length > 1 && !cascade)
    return fail(['sql.depended-on', view, affectedViewNames.slice(1).join(', ')]);
  const views = version.views.filter(({ name }) => !affectedViewNames.includes(name));
  return ok({ version: { ...version, views }, says: ['sql.dropped', affectedViewNames.join(', ')] });
}
