import { hash32 } from '../../base/hash.ts';
import type { Position, Row } from '../../model/streaming/spec.ts';
import type { Comparison, Select } from '../../model/streaming/sql.ts';
import { parseRecordKey } from '../../model/record-key.ts';
import type { Cell } from '../../model/table-row.ts';
import type { Ts } from '../../model/ts.ts';
import type { Proposal } from '../effective-writes.ts';
import type { Tree } from './catalogue.ts';

export interface Relation {
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
}

interface Version {
  readonly ts: Ts;
  readonly row: Row | null;
  readonly before: Version | undefined;
}

/** Every version of every account upstream: a table that is created late reads the feed from its beginning. */
export class Accounts {
  private readonly newest = new Map<string, Version>();

  /** Locks put the commits of a key in the order of their timestamps. */
  write({ kind, cluster, key, value, ts }: Proposal): void {
    const before = this.newest.get(key);
    if (kind !== 'txn.commit-proposed' || cluster !== 'upstream' || ts <= (before?.ts ?? 0)) return;
    const cells = /^balance=(-?\d+)(?: note=(.*))?$/.exec(value ?? '');
    const row =
      cells === null ? null : [parseRecordKey(key)?.handle ?? null, Number(cells[1]), cells[2] ?? null];
    this.newest.set(key, { ts, row, before });
  }

  /** What a view must hold at a position. */
  viewAt({ select, inputs }: Tree, position: Position[number] | undefined): Relation {
    const read = typeof position === 'object' && position !== null ? position : [];
    if (inputs.length === 0)
      return { columns: ['id', 'balance', 'note'], rows: this.rowsAt(Number(read[0] ?? 0)) };
    const result = evaluate(
      select,
      inputs.map((input, i) => this.viewAt(input, read[i])),
    );
    return read.length === 0 ? { ...result, rows: [] } : result;
  }

  private rowsAt(ts: number): Row[] {
    return [...this.newest.values()].flatMap((version: Version | undefined) => {
      while (version !== undefined && version.ts > ts) version = version.before;
      return version?.row ? [version.row] : [];
    });
  }
}

const TESTS: Readonly<Record<Comparison, (a: number | string, b: number | string) => boolean>> = {
  '=': (a, b) => a === b,
  '<>': (a, b) => a !== b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
};

/** A query over whole relations, by the names of columns. */
export function evaluate({ items, from, on, where, groupBy }: Select, inputs: readonly Relation[]): Relation {
  const short = inputs.flatMap(({ columns }) => columns);
  const full = inputs.flatMap(({ columns }, i) => columns.map((name) => `${from[i]?.alias}.${name}`));
  const cell = (row: Row | undefined, name = ''): Cell =>
    row?.[(name.includes('.') ? full : short).indexOf(name)] ?? null;
  const holds = (a: Cell, op: Comparison, b: Cell) => a !== null && b !== null && TESTS[op](a, b);
  const [left = [], right] = inputs.map((input) => input.rows);
  const joined =
    right === undefined
      ? left
      : left.flatMap((a) =>
          right.map((b) => a.concat(b)).filter((row) => holds(cell(row, on[0]), '=', cell(row, on[1]))),
        );
  const rows = joined.filter((row) =>
    where.every(({ column, op, value }) => holds(cell(row, column), op, value)),
  );
  const isTotal = groupBy.length === 0 && items.some(({ fn }) => fn !== 'value');
  const groups = new Map<string | number, readonly Row[]>(isTotal ? [['', rows]] : []);
  for (const [i, row] of (isTotal ? [] : rows).entries()) {
    const key = groupBy.length === 0 ? i : JSON.stringify(groupBy.map((column) => cell(row, column)));
    groups.set(key, [...(groups.get(key) ?? []), row]);
  }
  if (items.length === 0) return { columns: short, rows: [...groups.values()].map(([first = []]) => first) };
  const resultOf = (group: readonly Row[]): Row =>
    items.map(({ fn, column }) => {
      if (fn !== 'sum') return fn === 'count' ? group.length : cell(group[0], column);
      const values = group.flatMap((row) => cell(row, column) ?? []).map(Number);
      return values.length === 0 ? null : values.reduce((a, b) => a + b);
    });
  return { columns: items.map((item) => item.as), rows: [...groups.values()].map(resultOf) };
}

export function digestOf(rows: readonly Row[]): number {
  return rows.reduce((sum, row) => (sum + hash32(JSON.stringify(row))) >>> 0, 0);
}
