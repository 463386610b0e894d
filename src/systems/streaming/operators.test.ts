import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Result } from '../../base/result.ts';
import { digestOfRows, evaluateQuery } from '../../checks/streaming/oracle.ts';
import { defineView, planSelect } from '../../model/streaming/plan.ts';
import { DEFAULT_VIEW } from '../../model/streaming/spec.ts';
import type { Row } from '../../model/streaming/spec.ts';
import { parseSelect } from '../../model/streaming/sql.ts';
import { Operators } from './operators.ts';
import { Bag } from './state-table.ts';

function valueOf<T>(result: Result<T, unknown>): T {
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

const TABLE = valueOf(defineView({ name: 't', sql: 'SELECT * FROM feed', ...DEFAULT_VIEW }, [], 1));
const upserts = fc.array(
  fc.tuple(
    fc.nat(5),
    fc.option(fc.tuple(fc.option(fc.integer({ min: -2, max: 2 })), fc.constantFrom('a', 'b', null))),
  ),
  { maxLength: 30, size: 'max' },
);

test.each([
  ...['=', '<>', '!=', '<', '<=', '>', '>='].map(
    (op) => `SELECT balance FROM t WHERE balance ${op} 0 AND note <= 'a'`,
  ),
  'SELECT count(*), sum(balance) FROM t',
  'SELECT sum(balance), note, count(*) FROM t GROUP BY note',
  'SELECT balance FROM t GROUP BY note, balance',
  'SELECT * FROM t a JOIN t b ON b.id = a.balance',
  'SELECT a.note, sum(b.id) FROM t a JOIN t b ON a.balance = b.balance WHERE b.id > 1 GROUP BY a.note',
  'SELECT count(*), sum(a.balance), sum(b.id) FROM t a JOIN t b ON b.note = a.note WHERE a.id < 4',
  'SELECT b.id, a.balance, count(*) FROM t a JOIN t b ON a.note = b.note GROUP BY b.id, a.balance',
  'SELECT b.balance FROM t a JOIN t b ON a.note = b.note',
])('%s, kept up to date, equals the query over the whole table', async (sql) => {
  const select = valueOf(parseSelect(sql, 'bank'));
  const plan = valueOf(planSelect(select, [TABLE]));
  const holds = fc.property(upserts, (steps) => {
    const table = new Map<number, Row>();
    const operators = new Operators(plan);
    operators.begin();
    const downstream = new Bag(operators.rows.all);
    for (const [id, cells] of steps) {
      const change = (weight: number) =>
        [table.get(id)].flatMap((row) => (row === undefined ? [] : [{ row, weight }]));
      const before = change(-1);
      if (cells === null) table.delete(id);
      else table.set(id, [id, ...cells]);
      for (const input of plan.inputs.keys())
        operators.take(input, [...before, ...change(1)])?.forEach((each) => downstream.add(each));
    }
    const { rows } = evaluateQuery(
      select,
      plan.inputs.map(() => ({ columns: ['id', 'balance', 'note'], rows: [...table.values()] })),
    );
    expect([operators.rows.count, operators.rows.digest]).toEqual([rows.length, digestOfRows(rows)]);
    for (const row of rows) downstream.add({ row, weight: -1 });
    expect(downstream.all).toEqual([]);
  });
  await fc.assert(holds, { numRuns: 60 });
});
