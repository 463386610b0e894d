import { expect, test } from 'vitest';
import { messagesEn } from '../strings/en/messages.ts';
import { messagesZh } from '../strings/zh/messages.ts';
import { messageHoverCardLines, messageContentLabel, timerName } from './labels.ts';

test.each([
  ['MsgApp', ['prepare-merge', 'txn'], 'append: prepare merge, transaction'],
  ['gone', ['capture-b'], 'capture B left'],
  ['error', ['EpochNotMatch'], 'EpochNotMatch'],
  ['pd.get-members-response', [], 'get members reply'],
])('%s %j is labelled in plain words', (what, of, label) => {
  expect(messageContentLabel({ what, of })).toBe(label);
});

test('a timer without a name of its own is called by its kind', () => {
  expect(['ticdc.kv-retry', 'ticdc.owner-tick'].map(timerName)).toEqual(['retry timer', 'owner tick']);
});

test('a card has the real name with its fields, the way and the time', () => {
  const facts = [
    ['term', '6'],
    ['ts', '364 ms · 3'],
  ] as const;
  const content = { what: 'MsgTimeoutNow', of: [], name: 'MsgTimeoutNow', facts };
  expect(
    messageHoverCardLines({
      content,
      from: 'store-1',
      to: 'store-2',
      at: 3_000_000,
      dueAt: 3_000_800,
      outcome: 'lost',
    }),
  ).toEqual(['MsgTimeoutNow · term 6', 'ts 364 ms · 3', 'store 1 → store 2', '3.000 s · lost in flight']);
});

test('both languages label the same messages', () => {
  expect(Object.keys(messagesZh.labels)).toEqual(Object.keys(messagesEn.labels));
});
