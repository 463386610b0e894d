import { describe, expect, test } from 'vitest';
import { testMessage, ms, parseTestTrace, testViolation } from '../../../model/fork-testing.ts';
import type { SentMessage } from '../../../model/fork.ts';
import type { HandledQueueItem } from '../recording.ts';
import { fakeDeliveryItem, raceDiagramScopeOfTrace, queueItemMap } from '../testing.ts';
import { buildStateBars } from './bars.ts';
import { raceDiagramMessages } from './messages.ts';

const LOSS = testViolation(1000, 'checkpoint-soundness.lacks');

interface Given {
  /** The messages of one arrow between cards. */
  readonly arrow?: readonly SentMessage[];
  /** The message that leads to the last card. */
  readonly last?: SentMessage;
  readonly items?: Readonly<Record<number, HandledQueueItem>>;
}

function flights(text: string, { arrow = [], last, items = {} }: Given) {
  const trace = parseTestTrace(text);
  const cards = trace.cards.map((card, i, all) =>
    last !== undefined && i === all.length - 1 ? { ...card, messages: [last] } : card,
  );
  const scope = raceDiagramScopeOfTrace({ ...trace, cards }, LOSS);
  return raceDiagramMessages(
    [{ from: 0, to: 1, messages: arrow }],
    buildStateBars(trace.records, [], LOSS.at, scope),
    queueItemMap(items),
    scope,
  );
}

const kinds = (text: string, given: Given) => flights(text, given).map(({ kind }) => kind);
const quick = (kind: string, way = 'a>b') => testMessage(kind, way, 10, 11);
const slow = (kind: string, way = 'b>a') => testMessage(kind, way, 11, 500);

describe('the messages between two cards', () => {
  test('are drawn if there is just one, or if one is slow', () => {
    expect(kinds('', { arrow: [quick('request')] })).toEqual(['request']);
    expect(kinds('', { arrow: [quick('request'), quick('reply', 'b>a')] })).toEqual([]);
    expect(kinds('', { arrow: [quick('request'), slow('reply')] })).toEqual(['request', 'reply']);
  });

  test('are not drawn if one only waited for a frozen process', () => {
    const frozen = (process: string, until: number) =>
      `* 5 - process.paused process=${process}\n${until} - process.resumed process=${process}`;
    const arrow = [quick('request'), slow('reply')];
    expect(
      [frozen('a', 500), frozen('a', 400), frozen('c', 500)].map((text) => kinds(text, { arrow }).length),
    ).toEqual([0, 2, 2]);
  });

  test.each([
    quick('click', 'console>a'),
    quick('to itself', 'a>a'),
    testMessage('too late', 'a>b', 10, 1001),
  ])('leave out a message such as "$kind"', (message) => {
    expect(kinds('', { arrow: [message] })).toEqual([]);
  });

  test('are drawn once if they leave together on one link', () => {
    const arrow = [
      slow('first'),
      slow('second'),
      slow('other link', 'b>c'),
      slow('other sender', 'c>a'),
      quick('earlier', 'b>a'),
    ];
    expect(kinds('', { arrow })).toEqual(['first', 'other link', 'other sender', 'earlier']);
  });

  test("list the types of a Raft batch's messages for the harmed Regions", () => {
    const batch = [
      [1, 'MsgAppend'],
      [2, 'MsgHeartbeat'],
    ] as const;
    expect(flights('* 5 a ts.led region=1', { arrow: [{ ...slow('raft.batch'), batch }] })).toEqual([
      { kind: 'raft.batch', from: 'b', to: 'a', sentAt: ms(11), at: ms(500), types: ['MsgAppend'] },
    ]);
  });
});

test.each<[string, SentMessage, boolean]>([
  ['* 20 client-1 client.acked', quick('raw.get-response'), true],
  ['* 20 store-1 raw.locked', quick('raw.get-response'), false],
  ['* 20 store-1 cdc.unsubscribed', quick('cdc.deregister'), true],
  ['* 20 r-store-1 raw.proposed sourceTs=40', quick('raw.write', 'capture-a>r-store-1'), true],
  ['* 20 store-1 raw.proposed sourceTs=0', quick('raw.write', 'capture-a>store-1'), false],
  ['* 500 store-1 ts.led', slow('raft.batch'), false],
  ['! 500 store-1 ts.led', slow('raft.batch'), true],
  ['! 20 store-1 ts.led', quick('raft.batch'), false],
])('the message to the card "%s" is drawn only if it is part of the story (%#)', (card, last, isDrawn) => {
  expect(kinds(card, { last })).toHaveLength(Number(isDrawn));
});

test.each([
  ['cdc.sent', 'cdc.events'],
  ['cdc.resolved', 'cdc.resolved'],
])('a card with %s is drawn with the message %s that it sends', (event, kind) => {
  const items = {
    7: fakeDeliveryItem(2, quick('cdc.events')),
    8: fakeDeliveryItem(2, quick('cdc.resolved', 'a>c')),
  };
  expect(kinds(`5 a ts.led\n* 10 a ${event}`, { items })).toEqual([kind]);
});

test('the slow message that begins a scan is drawn, if the scan begins after the first card', () => {
  const drawn = (cardAt: number, message: SentMessage) =>
    kinds(`500#7 store-1 cdc.subscribed region=1\n* ${cardAt} store-1 ts.flushed region=1`, {
      items: { 7: fakeDeliveryItem(0, message) },
    });
  const register = slow('cdc.register', 'capture-a>store-1');
  expect(drawn(5, register)).toEqual(['cdc.register']);
  expect([...drawn(600, register), ...drawn(5, { ...register, sentAt: ms(499) })]).toEqual([]);
});
