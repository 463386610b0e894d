import { expect, test } from 'vitest';
import { parseTestTrace, testViolation } from '../../../model/fork-testing.ts';
import { makeTestBrokenRuleResult, makeTestFork } from '../testing.ts';
import { KeyValueFormatter } from './quotes.ts';

const [FIRST, HARMED] = ['long-key-0001', 'long-key-0002'];

function quotesOf(trace: string): KeyValueFormatter {
  const origin = testViolation(0, 'linearizability.read', HARMED, 'a-long-client-name');
  return new KeyValueFormatter(
    makeTestBrokenRuleResult({}, [{ at: 0, do: 'get', key: 'j' }]),
    makeTestFork(parseTestTrace(trace).cards, { origin }),
  );
}

test('long keys get letters, the harmed one first, and no letter is a key of the run', () => {
  const cards = `* 1 a raw.locked key=${FIRST}\n* 2 a raw.locked key=${HARMED}\n* 3 a txn.read keys=["m"]\n* 4 a raw.locked key=short`;
  expect([...quotesOf(cards).letters]).toEqual([
    [HARMED, 'k'],
    [FIRST, 'n'],
  ]);
});

test('a key is called a key if it looks like a word, and before "=" only if it is a letter for one', () => {
  const quotes = quotesOf(`* 1 a raw.locked key=${HARMED}`);
  expect(['cat', 't1_7', HARMED].map((key) => quotes.key(key))).toEqual(['key cat', 't1_7', 'key k']);
  expect(['cat', HARMED].map((key) => quotes.bareKey(key))).toEqual(['cat', 'key k']);
});

test('a value is quoted, and long values are shortened so that they still differ', () => {
  const long = (end: string) => `${'x'.repeat(60)}${end}`;
  const quotes = quotesOf(`* 1 a raw.proposed value=${long('1')}\n* 2 a cdc.sent oldValue=${long('2')}`);
  expect([quotes.value('new'), quotes.value(null)]).toEqual(['“new”', 'nothing']);
  expect(quotes.value(long('1')).length).toBeLessThan(60);
  expect(quotes.value(long('1'))).not.toBe(quotes.value(long('2')));
});
