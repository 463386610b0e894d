import { must } from '../../base/assert.ts';
import type { Plan } from '../../model/streaming/plan.ts';
import { FEED_SOURCE_NAME, STREAM_LIMITS } from '../../model/streaming/spec.ts';
import type { Row } from '../../model/streaming/spec.ts';
import type { Change } from './msg.ts';
import { Bag, cellsOf, StateTable } from './state-table.ts';

export type TableName = 'rows' | 'left' | 'right' | 'groups';

/**
 * The change that one chunk of rows makes to a GROUP BY group. `terms` holds the row count, then two numbers for each column: the count of
 * its non-null values and their sum. Both stay 0 unless the column is a SUM.
 */
interface GroupDelta {
  readonly key: Row;
  readonly terms: number[];
}

/**
 * The operators that maintain the result of a plan incrementally. A query uses them too, with every row as an insertion.
 *
 *     changes ──▶ join (left, right) ──▶ filter ──▶ aggregate (groups) or project ──▶ rows
 */
export class Operators {
  readonly tables = new Map<TableName, StateTable>();

  constructor(private readonly plan: Plan) {
    const { inputs, on, groupBy } = plan;
    this.tables.set('rows', new StateTable(inputs[0] === FEED_SOURCE_NAME ? [0] : []));
    if (on !== null) this.tables.set('left', new StateTable([on[0]])).set('right', new StateTable([on[1]]));
    if (groupBy !== null) this.tables.set('groups', new StateTable(groupBy.map((_, i) => i)));
  }

  get rows(): StateTable {
    return this.table('rows');
  }

  /** Initializes operators that have no saved state. An aggregate without GROUP BY has a result row even if there are no rows. */
  begin(): void {
    if (this.plan.groupBy?.length === 0) for (const change of this.results([], [], 1)) this.rows.add(change);
  }

  /**
   * Returns how many changes from the front of `changes` a join can take without producing more than `pairs` joined rows. The first change
   * is always included.
   */
  countWithinJoinLimit(input: number, changes: readonly Change[], pairs: number): number {
    const column = this.plan.on?.[input];
    if (column === undefined) return changes.length;
    const otherSideTable = this.table(input === 0 ? 'right' : 'left');
    let pairsLeft = pairs;
    const overflowIndex = changes.findIndex(({ row }) => {
      pairsLeft -= otherSideTable.matches([row[column] ?? null]);
      return pairsLeft < 0;
    });
    return overflowIndex < 0 ? changes.length : Math.max(1, overflowIndex);
  }

  /**
   * Applies changes from one input, and returns the changes to the result. Returns null if the state exceeds its row limits, after which
   * the operators are unusable.
   */
  take(input: number, changes: readonly Change[]): Change[] | null {
    const { where, groupBy, columns } = this.plan;
    const columnIndexes = columns.map(({ of }) => of);
    const outputChanges = new Bag();
    const emit = (result: Change): void => {
      outputChanges.add(result);
      this.rows.add(result);
    };
    // A join can put millions of rows into one group, so the state of a group is written once for all of them.
    const deltas = new Map<string, GroupDelta>();
    const flush = (): void => {
      for (const delta of deltas.values()) this.updateGroup(delta).forEach(emit);
      deltas.clear();
    };
    const consume = (row: Row, weight: number): void => {
      for (const test of where) if (!passes(row, test)) return;
      if (groupBy === null) emit({ row: cellsOf(row, columnIndexes), weight });
      else this.accumulate(deltas, cellsOf(row, groupBy), row, weight);
    };
    for (const change of changes) {
      if (this.plan.on === null) consume(change.row, change.weight);
      else this.join(input, change, consume);
      if (deltas.size > STREAM_LIMITS.rows) flush();
      if (this.isTooLarge) return null;
    }
    flush();
    return this.isTooLarge ? null : outputChanges.all;
  }

  private get isTooLarge(): boolean {
    const joinPairCount = this.plan.on === null ? 0 : this.table('left').count * this.table('right').count;
    return this.rows.count > STREAM_LIMITS.rows || joinPairCount > STREAM_LIMITS.pairs;
  }

  /** Calls `consume` with each joined row. All calls share one array, since there may be millions. */
  private join(input: number, change: Change, consume: (row: Row, weight: number) => void): void {
    const key = change.row[this.plan.on?.[input] ?? -1] ?? null;
    if (key === null) return;
    this.table(input === 0 ? 'left' : 'right').add(change);
    const matches = this.table(input === 0 ? 'right' : 'left').find([key]);
    const first = matches[0]?.row ?? [];
    const joinedRow = input === 0 ? [...change.row, ...first] : [...first, ...change.row];
    const offset = input === 0 ? change.row.length : 0;
    for (const { row, weight } of matches) {
      for (let i = 0; i < row.length; i++) joinedRow[offset + i] = row[i] ?? null;
      consume(joinedRow, weight * change.weight);
    }
  }

  private accumulate(deltas: Map<string, GroupDelta>, key: Row, row: Row, weight: number): void {
    const { columns } = this.plan;
    const name = key.length === 0 ? '' : JSON.stringify(key);
    let delta = deltas.get(name);
    if (delta === undefined) {
      delta = { key, terms: Array.from({ length: 1 + 2 * columns.length }, () => 0) };
      deltas.set(name, delta);
    }
    const { terms } = delta;
    terms[0] = (terms[0] ?? 0) + weight;
    columns.forEach(({ fn, of }, i) => {
      if (fn !== 'sum' || row[of] === null) return;
      terms[2 * i + 1] = (terms[2 * i + 1] ?? 0) + weight;
      terms[2 * i + 2] = (terms[2 * i + 2] ?? 0) + weight * Number(row[of]);
    });
  }

  /**
   * Applies a delta to an aggregate's group, and returns the changes to the result. The state table `groups` has one row per group: its
   * key, followed by the sum of all its deltas.
   */
  private updateGroup({ key, terms }: GroupDelta): Change[] {
    const groups = this.table('groups');
    const previousAggregates = groups.find(key)[0]?.row.slice(key.length) ?? [];
    const updatedAggregates = terms.map((term, i) => Number(previousAggregates[i] ?? 0) + term);
    if (previousAggregates.length > 0) groups.add({ row: [...key, ...previousAggregates], weight: -1 });
    if (updatedAggregates[0] !== 0) groups.add({ row: [...key, ...updatedAggregates], weight: 1 });
    return [...this.results(key, previousAggregates, -1), ...this.results(key, updatedAggregates, 1)];
  }

  private results(key: Row, [count = 0, ...sums]: Row, weight: number): Change[] {
    if (count === 0 && key.length > 0) return [];
    const row = this.plan.columns.map(({ fn, of }, i) => {
      if (fn === 'value') return key[this.plan.groupBy?.indexOf(of) ?? 0] ?? null;
      if (fn === 'count') return count;
      return (sums[2 * i] ?? 0) === 0 ? null : (sums[2 * i + 1] ?? null);
    });
    return [{ row, weight }];
  }

  private table(name: TableName): StateTable {
    return must(this.tables.get(name), 'state table');
  }
}

function passes(row: Row, { column, op, value }: Plan['where'][number]): boolean {
  const cell = row[column] ?? null;
  if (cell === null) return false;
  const normalizedOp = op === '!=' ? '<>' : op;
  if (cell < value) return normalizedOp.includes('<');
  return normalizedOp.includes(cell > value ? '>' : '=');
}
