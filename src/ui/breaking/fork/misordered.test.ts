import { expect, test } from 'vitest';
import { parseTestTrace, testViolation } from '../../../model/fork-testing.ts';
import { composeTs } from '../../../model/ts.ts';
import { makeTestFork } from '../testing.ts';
import { misorderedValuesIn } from './misordered.ts';

const ts = (physical: number) => composeTs(physical, 0);
const marked = (origin: ReturnType<typeof testViolation>, trace = '') =>
  misorderedValuesIn(makeTestFork(parseTestTrace(trace).cards, { origin }))?.map((text) => parseInt(text));
const READ = testViolation(0, 'linearizability.read');

test('the two timestamps, bounds or epochs of a violation are marked, the smaller first', () => {
  expect(marked(testViolation(0, 'checkpoint-soundness.lacks', 'cf', ts(50), 'a', ts(40)))).toEqual([40, 50]);
  expect(marked(testViolation(0, 'tso-window.bound-fell', 'pd-2', 30, 'pd-1', 60))).toEqual([30, 60]);
  expect(marked(testViolation(0, 'stream-epoch-order.not-next', 's', 'v', 7, 5))).toEqual([5, 7]);
  expect(marked(READ)).toBeUndefined();
});

test('a row that is sent late is compared with the resolved ts, if its subscription had one', () => {
  const sent = (...state: unknown[]) =>
    testViolation(0, 'resolved-ts-safety.sent', 1, 2, 'a', ts(40), 7, state);
  expect(marked(sent('subscription.resolved', ts(50)))).toEqual([40, 50]);
  expect(marked(sent('subscription.closed'))).toBeUndefined();
});

test('two versions of one key in one cluster are marked if the later has the older timestamp', () => {
  const write = (key: string, physical: number, cluster = 'upstream') =>
    `* 1 a raw.proposed cluster=${cluster} key=${key} ts=${ts(physical)} sourceTs=0`;
  const writes = [
    write('a', 50),
    write('b', 10),
    write('a', 20, 'recovery'),
    write('a', 60),
    write('a', 40),
    write('a', 30),
  ];
  expect(marked(READ, writes.join('\n'))).toEqual([40, 50]);
  expect(marked(READ, writes.slice(0, 4).join('\n'))).toBeUndefined();
});

test('copies are compared by their source timestamps, and stored checkpoints by their values', () => {
  const copy = (own: number, source: number) =>
    `* 1 a raw.proposed key=a ts=${ts(own)} sourceTs=${ts(source)}`;
  expect(marked(READ, `${copy(70, 50)}\n${copy(80, 40)}`)).toEqual([40, 50]);
  const stored = (physical: number) => `* 1 a changefeed.persisted changefeed=cf checkpoint=${ts(physical)}`;
  expect(marked(READ, `${stored(50)}\n${stored(40)}`)).toEqual([40, 50]);
});
