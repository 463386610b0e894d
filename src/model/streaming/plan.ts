import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { qualifiedTableName } from '../catalogue.ts';
import { ACCOUNTS_TABLE, INITIAL_COLUMNS } from '../table-row.ts';
import type { SqlError } from '../words/streaming.ts';
import { databaseOfView, FEED_SOURCE_NAME, STREAM_LIMITS } from './spec.ts';
import type { ViewName, ViewSpec } from './spec.ts';
import { parseSelect, parseViewName, SqlRejection, catchSqlRejection } from './sql.ts';
import type { Comparison, Select } from './sql.ts';

interface Column {
  readonly name: string;
  readonly type: 'int' | 'text';
}

/** A query with its names resolved. A column is an index into the input row; for a join, into both rows concatenated. */
export interface Plan {
  readonly inputs: readonly ViewName[];
  /** The upstream table whose rows the view takes from the changefeed; absent for the accounts table. */
  readonly source?: string;
  /** The join column of each side, as an index into that side's own row. */
  readonly on: readonly [number, number] | null;
  readonly where: readonly {
    readonly column: number;
    readonly op: Comparison;
    readonly value: number | string;
  }[];
  /** The GROUP BY columns. Null if the query does not aggregate, and empty if all rows form one group. */
  readonly groupBy: readonly number[] | null;
  readonly columns: readonly (Column & { readonly fn: 'value' | 'count' | 'sum'; readonly of: number })[];
  /** The number of paths from the changefeed to this view. */
  readonly paths: number;
}

export interface ViewDefinition extends ViewSpec {
  readonly plan: Plan;
}

/** Returns the plan of a table: the changefeed's rows unchanged, with the initial columns of the upstream table `source`. */
function tablePlan(source: string): Plan {
  const isAccounts = source === ACCOUNTS_TABLE.name;
  const columns: readonly Column[] = [
    { name: 'id', type: 'int' },
    ...(isAccounts ? ACCOUNTS_TABLE.columns : INITIAL_COLUMNS),
  ];
  const plan = {
    inputs: [FEED_SOURCE_NAME],
    on: null,
    where: [],
    groupBy: null,
    columns: columns.map(asItIs),
    paths: 1,
  };
  return isAccounts ? plan : { ...plan, source };
}

/** Returns the upstream table that `feed` or `feed.journal` refers to; null for any other name. */
export function upstreamTableNamed(view: ViewName): string | null {
  if (view === FEED_SOURCE_NAME) return ACCOUNTS_TABLE.name;
  return databaseOfView(view) === FEED_SOURCE_NAME
    ? qualifiedTableName(view.slice(FEED_SOURCE_NAME.length + 1))
    : null;
}

function asItIs({ name, type }: Column, of: number): Plan['columns'][number] {
  return { name, type, fn: 'value', of };
}

/** Validates and plans a new view, given the `others` that exist and the number of compute nodes. */
export function defineView(
  spec: ViewSpec,
  others: readonly ViewDefinition[],
  nodes: number,
): Result<ViewDefinition, SqlError> {
  const parsedName = parseViewName(spec.name);
  if (!parsedName.ok) return parsedName;
  const name = parsedName.value;
  if (name === FEED_SOURCE_NAME || others.some((other) => other.name === name))
    return fail(['sql.exists', name]);
  if (others.length >= STREAM_LIMITS.views) return fail(['sql.views-max', STREAM_LIMITS.views]);
  if (spec.node > nodes) return fail(['sql.no-node', spec.node, nodes]);
  const select = parseSelect(spec.sql, databaseOfView(name));
  if (!select.ok) return select;
  const { from, items, on, where, groupBy } = select.value;
  const first = from[0]?.view ?? '';
  const source = others.some((other) => other.name === first) ? null : upstreamTableNamed(first);
  const isTable = source !== null && [items, on, where, groupBy].every((part) => part.length === 0);
  const plan = isTable ? ok(tablePlan(source)) : planSelect(select.value, others);
  if (!plan.ok) return plan;
  const names = plan.value.columns.map((column) => column.name);
  const duplicateName = names.find((each, i) => names.indexOf(each) < i);
  return duplicateName === undefined
    ? ok({ ...spec, name, plan: plan.value })
    : fail(['sql.column-twice', duplicateName]);
}

export function planSelect(select: Select, views: readonly ViewDefinition[]): Result<Plan, SqlError> {
  return catchSqlRejection(() => {
    const inputs = select.from.map(({ view, alias }) => ({ alias, ...planNamed(view, views) }));
    const paths = inputs.reduce((sum, input) => sum + input.paths, 0);
    if (paths > STREAM_LIMITS.paths) throw new SqlRejection(['sql.paths-max', STREAM_LIMITS.paths]);
    const inputColumns = inputs
      .flatMap(({ alias, columns }) =>
        columns.map(({ name, type }) => ({ name, type, full: `${alias}.${name}` })),
      )
      .map((column, place) => ({ ...column, place }));
    const findColumn = (written: string, type?: Column['type']) => {
      const [found, other] = inputColumns.filter(({ name, full }) => name === written || full === written);
      if (found === undefined)
        throw new SqlRejection(['sql.no-column', written, inputColumns.map(({ full }) => full).join(', ')]);
      if (other !== undefined) throw new SqlRejection(['sql.ambiguous', written]);
      if (type !== undefined && found.type !== type)
        throw new SqlRejection(['sql.type', written, found.type, type]);
      return found;
    };
    const items = select.items.map(({ fn, column, as: name }): Plan['columns'][number] => {
      if (fn === 'count') return { name, type: 'int', fn, of: 0 };
      const { type, place } = findColumn(column, fn === 'sum' ? 'int' : undefined);
      return { name, type, fn, of: place };
    });
    const columns = items.length > 0 ? items : inputColumns.map(asItIs);
    const isAggregation = select.groupBy.length > 0 || items.some(({ fn }) => fn !== 'value');
    const groupBy = isAggregation ? select.groupBy.map((column) => findColumn(column).place) : null;
    const ungroupedColumn = columns.find(({ fn, of }) => fn === 'value' && groupBy?.includes(of) === false);
    if (ungroupedColumn !== undefined) throw new SqlRejection(['sql.not-grouped', ungroupedColumn.name]);
    const joinColumnIndexes = select.on.map(
      (column) => findColumn(column, findColumn(select.on[0] ?? '').type).place,
    );
    return {
      inputs: select.from.map(({ view }) => view),
      on: joinColumnIndexes.length === 0 ? null : sidesOf(joinColumnIndexes, inputs[0]?.columns.length ?? 0),
      where: select.where.map((test) => ({
        ...test,
        column: findColumn(test.column, typeof test.value === 'number' ? 'int' : 'text').place,
      })),
      groupBy,
      columns,
      paths,
    };
  });
}

function planNamed(view: ViewName, views: readonly ViewDefinition[]): Plan {
  const definition = views.find(({ name }) => name === view);
  if (definition === undefined)
    throw new SqlRejection(upstreamTableNamed(view) === null ? noSuchView(view, views) : ['sql.feed']);
  return definition.plan;
}

export function noSuchView(view: ViewName, views: readonly ViewDefinition[]): SqlError {
  return ['sql.no-view', view, views.map(({ name }) => name).join(', ') || '—'];
}

function sidesOf(places: readonly number[], leftWidth: number): Plan['on'] {
  const [left, right] = [Math.min(...places), Math.max(...places)];
  if (left >= leftWidth || right < leftWidth) throw new SqlRejection(['sql.join-sides']);
  return [left, right - leftWidth];
}
