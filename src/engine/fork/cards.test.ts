import { describe, expect, test } from 'vitest';
import { testMessage, ms } from '../../model/fork-testing.ts';
import { buildExplanationCards } from './cards.ts';
import type { HandledQueueItem } from './recording.ts';
import { fakeDeliveryItem, fakeSearchResult, recordTimesMs, fakeWorkItem } from './testing.ts';

/** Builds the event cards for the records marked `*`, and for the step at which the disabled rule matters. */
function drawn(trace: string, items: Readonly<Record<number, HandledQueueItem>> = {}) {
  const search = fakeSearchResult(trace, '', items);
  const chosen = search.cards.flatMap(({ isStep, events }) => (isStep ? [] : events));
  return buildExplanationCards(search, {
    history: search.records.filter(({ event }) => chosen.includes(event)),
    instead: [],
  });
}

test("the rule's step gets a card in its place, with the chosen events of its queue item", () => {
  const { cards } = drawn(`
  * 10 store-1 ts.flushed
  ! 20#7 store-2 raw.locked
  * 20#7 store-2 raw.stamped
  * 30 store-3 ts.led`);
  expect(
    cards.map(({ process, isStep, events }) => [process, isStep, ...events.map(({ kind }) => kind)]),
  ).toEqual([
    ['store-1', false, 'ts.flushed'],
    ['store-2', true, 'raw.stamped'],
    ['store-3', false, 'ts.led'],
  ]);
});

test("a cut link is drawn at the end that takes the rule's step, or else at its first end", () => {
  const laneWith = (process: string) =>
    drawn(`* 10 - fault.began says=["fault.link-cut","store-1","store-2"]\n! 20 ${process} ts.led`).cards[0]
      ?.process;
  expect(['store-2', 'store-3'].map(laneWith)).toEqual(['store-2', 'store-1']);
});

test.each(['raw.proposed', 'txn.commit-proposed'])(
  '%s says when its own store applied that entry',
  (kind) => {
    const { cards } = drawn(`
  * 10 store-1 ${kind} store=1 region=1 index=8 term=2
    11 store-2 raft.applied store=2 region=1 from=8 terms=[2]
    12 store-1 raft.applied store=1 region=2 from=8 terms=[2]
    13 store-1 raft.applied store=1 region=1 from=7 terms=[2,2,3]
    14 store-1 raft.applied store=1 region=1 from=8 terms=[2]
  * 15 store-1 ${kind} store=1 region=1 index=9 term=2`);
    expect(cards.map(({ appliedAt }) => appliedAt)).toEqual([ms(13), null]);
  },
);

describe('faults', () => {
  const fault = (id: string, time = 10) =>
    `${time} - fault.began id=${id} says=["fault.disk-slow","store-1"]`;
  const healed = (id: string, time: number) => `${time} - fault.healed id=${id}`;
  const cardFor = (...lines: string[]) => drawn(lines.join('\n')).cards[0];

  test('say when they were next healed', () => {
    const lines = [healed('a', 5), `* ${fault('a')}`, healed('b', 15), healed('a', 20), healed('a', 30)];
    expect(cardFor(...lines)?.healedAt).toBe(ms(20));
    expect(cardFor(...lines.slice(0, 3))?.healedAt).toBeNull();
  });

  test('share a card, in the order of the run, if they begin and end together', () => {
    const card = cardFor(fault('a'), `* ${fault('b')}`, fault('c'), fault('d', 11), healed('c', 20));
    expect(card?.events).toMatchObject([{ id: 'a' }, { id: 'b' }]);
  });

  test('are the only events that share a card', () => {
    expect(cardFor('* 10 store-1 ts.flushed', '10 store-2 ts.flushed')?.events).toHaveLength(1);
  });
});

describe('an arrow', () => {
  test('joins two cards if a message leads from one to the other', () => {
    const message = testMessage('raw.write', 'client-1>store-1', 10, 20);
    const { cards, arrows } = drawn(
      '* 10 client-1 client.invoked\n* 20 store-1 raw.locked\n* 21 store-1 raw.stamped',
      {
        1: fakeWorkItem(0, 10, 'client-1'),
        2: fakeDeliveryItem(1, message),
        3: fakeWorkItem(2, 21, 'store-1'),
      },
    );
    expect(arrows).toEqual([{ from: 0, to: 1, messages: [message] }]);
    expect(cards.map(({ messages }) => messages)).toEqual([[], [message], []]);
  });

  test("carries a resolved ts to the receiver's first later card with that value, though a timer lies between", () => {
    const message = testMessage('cdc.resolved', 'store-1>capture-a', 10, 20);
    const { cards, arrows } = drawn(
      `
    * 10 store-1 cdc.resolved ts=40
    * 15 capture-a puller.resolved ts=40
    * 30 capture-b puller.resolved ts=40
    * 40 capture-a puller.resolved ts=35
    * 50 capture-a changefeed.checkpoint checkpoint=40`,
      { 8: fakeDeliveryItem(1, { ...message, kind: 'cdc.events' }), 9: fakeDeliveryItem(1, message) },
    );
    expect(recordTimesMs(cards)).toEqual([10, 15, 30, 40, 50]);
    expect(arrows).toEqual([{ from: 0, to: 4, messages: [message] }]);
  });

  test('is not drawn for a resolved ts that no card takes up', () => {
    const message = testMessage('cdc.resolved', 'store-1>capture-a', 10, 20);
    expect(drawn('* 10 store-1 cdc.resolved ts=40', { 9: fakeDeliveryItem(1, message) }).arrows).toEqual([]);
  });
});
