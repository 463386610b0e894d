import { expect, test } from 'vitest';
import { parseSelect } from '../../model/streaming/sql.ts';
import { evaluateQuery } from './oracle.ts';

// Listing the 400 million pairs of this join would exhaust the heap.
test('an aggregate over a join is evaluated without listing its pairs', () => {
  const table = { columns: ['id', 'balance'], rows: Array.from({ length: 20_000 }, (_, id) => [id, 5]) };
  const select = parseSelect(
    'SELECT x.balance, count(*), sum(y.balance) FROM a x JOIN a y ON x.balance = y.balance GROUP BY x.balance',
    'bank',
  );
  expect(select.ok && evaluateQuery(select.value, [table, table]).rows).toEqual([
    [5, 400_000_000, 2_000_000_000],
  ]);
});
