import { expect, test } from 'vitest';
import type { TraceEvent } from '../../model/trace.ts';
import { accountOf } from './account.ts';

test('a store that stops is a blow, unless it is a Tombstone', () => {
  const events: TraceEvent[] = [
    { kind: 'pd.store-state', pd: 'pd-1', store: 1, state: 'Tombstone' },
    { kind: 'pd.store-state', pd: 'pd-1', store: 2, state: 'Offline' },
    { kind: 'process.crashed', process: 'store-1' },
    { kind: 'process.crashed', process: 'store-2' },
  ];
  const records = events.map((event, n) => ({ n, at: n, by: '', item: n, cause: 0, event }));
  expect(accountOf(records, []).blows).toEqual([{ at: 3, type: 'down', what: 'store-2' }]);
});
