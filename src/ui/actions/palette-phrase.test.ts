import { expect, test } from 'vitest';
import { parseTypedAction } from './form/field-texts.ts';
import { actionTextOfPhrase } from './palette-phrase.ts';

test.each([
  ['Move leader 4 to store 2', 'transferLeader region=4 store=2'],
  ['transfer leader 1 to 2', 'transferLeader region=1 store=2'],
  ['transfer leader to 2 of region 1', 'transferLeader region=1 store=2'],
  ['split region 2 at g', 'splitRegion region=2 key=g'],
  ['split 2 at G', 'splitRegion region=2 key=G'],
  ['merge 4 into 5', 'mergeRegion region=4 target=5'],
  ['move replica of region 1 to 4 from 2', 'movePeer region=1 from=2 to=4'],
  ['load 7', 'setLoad times=7'],
  ['put hello world', 'put key=hello value=world'],
  ['put store "two words"', 'put key=store value="two words"'],
  ['slow disk store 1 50ms', 'fault id=slow-disk-1 fault=slow-disk process=store-1 addUs=50000'],
  ['slow disk of store 1 by 2 s', 'fault id=slow-disk-1 fault=slow-disk process=store-1 addUs=2000000'],
  ['kill store 4', 'kill process=store-4'],
  ['Kill capture B', 'kill process=capture-b'],
  ['kill zone 9', 'killAz az=az-9'],
  ['delete store 2', 'deleteStore store=2'],
])('“%s” is %s', (phrase, text) => {
  expect(actionTextOfPhrase(phrase, [])).toBe(text);
  expect(parseTypedAction(text).ok).toBe(true);
});

test.each(['kill', 'kill 4', 'kill region 3', 'split brain', 'delete store x', 'load 7 8', 'put key=a'])(
  '“%s” is no action',
  (phrase) => expect(actionTextOfPhrase(phrase, [])).toBeNull(),
);

test('a phrase that lacks a value is told what is missing', () => {
  expect(parseTypedAction(actionTextOfPhrase('put hello', []) ?? '')).toEqual({
    ok: false,
    error: 'put: value is missing, as in: put key=g value=hello',
  });
});
