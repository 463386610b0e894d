import { hash32 } from '../../base/hash.ts';
import { ACCOUNTS_ONLY_CATALOGUE, tableAt } from '../../model/catalogue.ts';
import { upstreamTableNamed } from '../../model/streaming/plan.ts';
import type { FeedPosition, Row } from '../../model/streaming/spec.ts';
import type { Comparison, Select } from '../../model/streaming/sql.ts';
import { parseRecordKey } from '../../model/record-key.ts';
import { ACCOUNTS_TABLE, INITIAL_COLUMNS } from '../../model/table-row.ts';
import type { Cell, Table } from '../../model/table-row.ts';
import type { Ts } from '../../model/ts.ts';
import type { WriteProposal } from '../shared/applied-writes.ts';
import type { ViewTree } from './catalogue.ts';

export interface SqlRelation {
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
}

interface Version {
  readonly ts: Ts;
  /** The row's value as the trace shows it; null for a delete. */
  readonly value: string | null;
  readonly before: Version | undefined;
}

/** Every version of every upstream row. All are kept because a streaming table that is created late reads the changefeed from its beginning. */
export class UpstreamRowHistory {
  catalogue = ACCOUNTS_ONLY_CATALOGUE;
  private readonly newest = new Map<string, Version>();

  /** Records an upstream commit. Locks ensure that the commits of a key arrive in timestamp order. */
  write({ kind, cluster, key, value, ts }: WriteProposal): void {
    const previousVersion = this.newest.get(key);
    if (kind !== 'txn.commit-proposed' || cluster !== 'upstream' || ts <= (previousVersion?.ts ?? 0)) return;
    this.newest.set(key, { ts, value, before: previousVersion });
  }

  /** Returns the rows that a view must hold at a position in the changefeed. */
  viewAt({ select, inputs }: ViewTree, position: FeedPosition[number] | undefined): SqlRelation {
    const feedPosition = typeof position === 'object' && position !== null ? position : [];
    if (inputs.length === 0)
      return this.tableAt(upstreamTableNamed(select.from[0]?.view ?? '') ?? '', Number(feedPosition[0] ?? 0));
    const result = evaluateQuery(
      select,
      inputs.map((input, i) => this.viewAt(input, feedPosition[i])),
    );
    return feedPosition.length === 0 ? { ...result, rows: [] } : result;
  }

  /**
   * Returns the rows of a streaming source table at `ts`: for each primary key, the newest change that was committed under this table name.
   * Schema changes never remove rows from it.
   */
  private tableAt(name: string, ts: number): SqlRelation {
    const amount = name === ACCOUNTS_TABLE.name ? 'balance' : 'amount';
    const newestVersions = new Map<number, Version & { readonly table: Table }>();
    for (const [key, newest] of this.newest) {
      const { table: id = 0, handle = 0 } = parseRecordKey(key) ?? {};
      for (let version: Version | undefined = newest; version !== undefined; version = version.before) {
        const table = version.ts > ts ? null : tableAt(this.catalogue, id, version.ts - 1);
        if (table?.name !== name) continue;
        if (version.ts > (newestVersions.get(handle)?.ts ?? 0))
          newestVersions.set(handle, { ...version, table });
        break;
      }
    }
    const rows = [...newestVersions].flatMap(([handle, { value, table }]): Row[] => {
      if (value === null) return [];
      const amountText = cellOf(table, amount, value);
      return [[handle, amountText === null ? null : Number(amountText), cellOf(table, 'note', value)]];
    });
    return { columns: ['id', amount, 'note'], rows };
  }
}

/** Returns one cell of a traced row, or the column's default. The trace names an added column by its id: `amount=5 note=x c4=7`. */
function cellOf({ columns }: Table, name: string, value: string): string | null {
  const column = columns.find((each) => each.name === name);
  if (column === undefined) return null;
  const label = INITIAL_COLUMNS.some(({ id }) => id === column.id) ? name : `c${column.id}`;
  const pair = value.split(/ (?=note=|c\d+=)/).find((each) => each.startsWith(`${label}=`));
  return pair?.slice(label.length + 1) ?? column.default?.toString() ?? null;
}

const COMPARATORS: Readonly<Record<Comparison, (a: number | string, b: number | string) => boolean>> = {
  '=': (a, b) => a === b,
  '<>': (a, b) => a !== b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
};

/** Every row of the first list paired with every row of the second. A query without a join has one empty row as its second list. */
type Product = readonly [left: readonly Row[], right: readonly Row[]];

/** Evaluates a query over whole relations, finding columns by name. A join can have millions of pairs, so aggregates never list them. */
export function evaluateQuery(
  { items, from, on, where, groupBy }: Select,
  inputs: readonly SqlRelation[],
): SqlRelation {
  /** Finds a column by name: returns which input has it, and a function that reads it from a row. */
  const findColumn = (name: string) => {
    const columnIndexes = inputs.map(({ columns }, i) =>
      columns.findIndex((column) => name === column || name === `${from[i]?.alias}.${column}`),
    );
    const inputIndex = columnIndexes.findIndex((place) => place >= 0);
    return {
      side: inputIndex,
      cell: (row: Row | undefined): Cell => row?.[columnIndexes[inputIndex] ?? -1] ?? null,
    };
  };
  /** Groups the rows of one input that pass its filters by their join key, and then by their part of the group key. */
  const partition = (side: number): Map<Cell, Map<string, Row[]>> => {
    const filters = where
      .map((test) => ({ ...test, ...findColumn(test.column) }))
      .filter((test) => test.side === side);
    const joinColumn = on.map(findColumn).find((column) => column.side === side);
    const groupColumns = groupBy.map(findColumn).filter((column) => column.side === side);
    const partitions = new Map<Cell, Map<string, Row[]>>();
    for (const row of inputs[side]?.rows ?? [[]]) {
      const key = joinColumn === undefined ? '' : joinColumn.cell(row);
      if (key === null || !filters.every(({ cell, op, value }) => holds(cell(row), op, value))) continue;
      const part = partitions.get(key) ?? new Map<string, Row[]>();
      partitions.set(key, part);
      append(part, JSON.stringify(groupColumns.map(({ cell }) => cell(row))), row);
    }
    return partitions;
  };
  const isGlobalAggregate = groupBy.length === 0 && items.some(({ fn }) => fn !== 'value');
  const groups = new Map<string, Product[]>(isGlobalAggregate ? [['[][]', []]] : []);
  const rightPartitions = partition(1);
  for (const [key, lefts] of partition(0))
    for (const [leftKey, left] of lefts)
      for (const [rightKey, right] of rightPartitions.get(key) ?? [])
        append(groups, leftKey + rightKey, [left, right]);
  const results =
    isGlobalAggregate || groupBy.length > 0
      ? [...groups.values()]
      : [...groups.values()].flat().flatMap(pairsOf);
  if (items.length === 0) {
    const rows = results.map(([first]) => first?.flatMap(([row = []]) => row) ?? []);
    return { columns: inputs.flatMap(({ columns }) => columns), rows };
  }
  const cells = items.map(({ fn, column }) => {
    const { side, cell } = findColumn(column);
    return (group: readonly Product[]): Cell => {
      if (fn === 'value') return cell(group[0]?.[side]?.[0]);
      if (fn === 'count')
        return group.reduce((count, [left, right]) => count + left.length * right.length, 0);
      let sum: number | null = null;
      for (const product of group) {
        const joinMatchCount = product[1 - side]?.length ?? 0;
        for (const value of product[side]?.map(cell) ?? [])
          if (value !== null) sum = (sum ?? 0) + Number(value) * joinMatchCount;
      }
      return sum;
    };
  });
  return {
    columns: items.map((item) => item.as),
    rows: results.map((group) => cells.map((of) => of(group))),
  };
}

/** Splits a cross product of rows into its pairs, each as a group of its own. */
function pairsOf([left, right]: Product): Product[][] {
  return left.flatMap((a) => right.map((b): Product[] => [[[a], [b]]]));
}

function holds(cell: Cell, op: Comparison, value: number | string): boolean {
  return cell !== null && COMPARATORS[op](cell, value);
}

function append<T>(lists: Map<string, T[]>, key: string, item: T): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [item]);
  else list.push(item);
}

export function digestOfRows(rows: readonly Row[]): number {
  return rows.reduce((sum, row) => (sum + hash32(JSON.stringify(row))) >>> 0, 0);
}
