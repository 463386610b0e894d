import { expect, test } from 'vitest';
import { parseTestTrace, testViolation } from '../../../model/fork-testing.ts';
import { raceDiagramScopeOfTrace } from '../testing.ts';

const focusOn = (trace: string, key = '') =>
  raceDiagramScopeOfTrace(parseTestTrace(trace), testViolation(100, 'linearizability.read', key));

test('the key is the one that the violation names, or else the first on a card', () => {
  const trace = '* 1 store-1 raw.locked key=a\n* 2 store-1 raw.locked key=b';
  expect([focusOn(trace, 'b').key, focusOn(trace, 'c').key, focusOn('').key]).toEqual(['b', 'a', '']);
});

test("the Regions are those on the cards, with a merge's source, or else that of the key's last upstream write", () => {
  const writes = `
    1 store-1 raw.proposed cluster=upstream key=a region=1
    2 store-1 raw.proposed cluster=upstream key=a region=2
    3 store-1 raw.proposed cluster=upstream key=b region=3
    4 r-store-1 raw.proposed cluster=recovery key=a region=4
  * 5 client-1 client.acked key=a`;
  expect([...focusOn(writes).regions]).toEqual([2]);
  expect([...focusOn(`${writes}\n* 6 store-1 region.merge-committed region=5 source=6`).regions]).toEqual([
    5, 6,
  ]);
});

test('a process has a lane if a card is on it, or has its crash', () => {
  expect([...focusOn('* 1 store-1 process.crashed process=store-2\n2 store-3 ts.led').lanes]).toEqual([
    'store-1',
    'store-2',
  ]);
});

test('only a write with a source timestamp is a copy', () => {
  const hasCopies = (sourceTs: number) =>
    focusOn(`* 1 a ts.led\n* 2 b raw.proposed sourceTs=${sourceTs}`).hasCopies;
  expect([0, 40].map(hasCopies)).toEqual([false, true]);
});
