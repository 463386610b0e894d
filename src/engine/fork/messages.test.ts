import { describe, expect, test } from 'vitest';
import { testMessage } from '../../model/fork-testing.ts';
import { messagesSentWhileHandling, causalMessageChainTo } from './messages.ts';
import { fakeDeliveryItem, queueItemMap, fakeWorkItem } from './testing.ts';

const REQUEST = testMessage('request', 'a>b', 10, 11);
const REPLY = testMessage('reply', 'b>a', 11, 12);
const EXCHANGE = {
  1: fakeWorkItem(0, 10, 'a'),
  2: fakeDeliveryItem(1, REQUEST),
  3: fakeDeliveryItem(2, REPLY),
};

describe('the messages that lead to a queue item', () => {
  const leadingTo4 = (item: ReturnType<typeof fakeWorkItem>, more = {}) =>
    causalMessageChainTo(queueItemMap({ ...EXCHANGE, 4: item, ...more }), 4, [1]);

  test('are listed oldest first, back to the nearest source', () => {
    expect(causalMessageChainTo(queueItemMap(EXCHANGE), 3, [9, 1])).toEqual({
      source: 1,
      messages: [REQUEST, REPLY],
    });
    expect(causalMessageChainTo(queueItemMap(EXCHANGE), 3, [1, 2])).toEqual({
      source: 1,
      messages: [REPLY],
    });
    expect(causalMessageChainTo(queueItemMap(EXCHANGE), 3, [])).toEqual({
      source: -1,
      messages: [REQUEST, REPLY],
    });
  });

  test('are at most a request and its reply', () => {
    const third = testMessage('third', 'a>c', 12, 13);
    expect(leadingTo4(fakeDeliveryItem(3, third))).toEqual({ source: -1, messages: [REPLY, third] });
  });

  test('are followed through a timer of up to 1 ms, and through no longer one', () => {
    expect(leadingTo4(fakeWorkItem(3, 13, 'a', { isTimer: true })).source).toBe(0);
    expect(leadingTo4(fakeWorkItem(3, 14, 'a', { isTimer: true }))).toEqual({ source: -1, messages: [] });
  });

  test('are followed through work on a thread, but not through the work that was ahead in its queue', () => {
    const apply = { lane: 'lane/apply' };
    expect(leadingTo4(fakeWorkItem(3, 20, 'a', apply)).source).toBe(0);
    expect(leadingTo4(fakeWorkItem(5, 30, 'a', apply), { 5: fakeWorkItem(3, 20, 'a', apply) }).source).toBe(
      -1,
    );
  });

  test('end at an item that another process caused without a message', () => {
    expect(leadingTo4(fakeWorkItem(3, 13, 'c'))).toEqual({ source: -1, messages: [] });
  });
});

test('the messages of a queue item are the deliveries that it caused', () => {
  expect(messagesSentWhileHandling(queueItemMap({ ...EXCHANGE, 4: fakeWorkItem(1, 15, 'a') }), 1)).toEqual([
    REQUEST,
  ]);
});
