import { fail, ok } from '../../../base/result.ts';
import type { Result } from '../../../base/result.ts';
import { planSelect } from '../../../model/streaming/plan.ts';
import type { Plan } from '../../../model/streaming/plan.ts';
import { STREAM_LIMITS } from '../../../model/streaming/spec.ts';
import type { Row } from '../../../model/streaming/spec.ts';
import type { Select } from '../../../model/streaming/sql.ts';
import type { SqlError } from '../../../model/words/streaming.ts';
import { Operators } from '../operators.ts';
import type { StateTable } from '../state-table.ts';
import { tableIn } from '../storage.ts';
import type { StorageClient } from '../storage.ts';
import { isReadable, pathsAt, safeEpochOf, viewOf } from '../version.ts';
import type { Version } from '../version.ts';
import { readEpoch } from './read-epoch.ts';
import type { EpochChoice, Session } from './read-epoch.ts';

export interface Query extends EpochChoice {
  readonly plan: Plan;
  readonly version: number;
  /** For each view that the query reads, the paths of the objects that hold its rows. */
  readonly paths: readonly (readonly string[])[];
}

/** Plans a query, and chooses its epochs and objects. The result is null if the query must wait for a newer version. */
export function prepare(select: Select, version: Version, session: Session): Result<Query | null, SqlError> {
  const plan = planSelect(select, version.views);
  if (!plan.ok) return plan;
  const views = plan.value.inputs.map((name) => viewOf(version, name));
  const unreadableView = views.find((view) => !isReadable(view));
  if (unreadableView !== undefined) return fail(['sql.not-ready', unreadableView.name]);
  const choice = readEpoch(views, version, session);
  if (choice === null) return ok(null);
  const paths: string[][] = [];
  for (const [i, view] of views.entries()) {
    const epoch = choice.epochs[i] ?? 0;
    const first = safeEpochOf(view);
    if (epoch < first || epoch > view.committed)
      return fail(['sql.no-epoch', view.name, epoch, first, view.committed]);
    paths.push(pathsAt(view, epoch));
  }
  return ok({ ...choice, plan: plan.value, version: version.id, paths });
}

/** Computes the result of a query. Its objects must have been fetched. */
export function evaluate({ plan, paths }: Query, storage: StorageClient): Result<StateTable, SqlError> {
  const operators = new Operators(plan);
  operators.begin();
  for (const [input, each] of paths.entries()) {
    const objects = storage.read(each);
    if (objects === null) return fail(['sql.vacuumed']);
    if (operators.take(input, tableIn(objects, 'rows')) === null)
      return fail(['sql.rows-max', STREAM_LIMITS.rows, STREAM_LIMITS.pairs]);
  }
  return ok(operators.rows);
}

/** Returns the first `count` rows in ascending order, so that two results can be compared by eye. */
export function firstRows(table: StateTable, count: number): Row[] {
  const rows = table.all.flatMap(({ row, weight }) => Array.from({ length: weight }, () => row));
  return rows
    .sort((a, b) => {
      const column = a.findIndex((cell, i) => cell !== b[i]);
      if (column < 0) return 0;
      const [x = null, y = null] = [a[column], b[column]];
      return y === null || (x !== null && x < y) ? -1 : 1;
    })
    .slice(0, count);
}
