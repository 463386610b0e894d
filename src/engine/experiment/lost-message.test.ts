import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { StoreId } from '../../model/ids.ts';
import type { Message as RaftMessage } from '../../raft/index.ts';
import type { Delivery } from '../../sim/item.ts';
import type { World } from '../../sim/world.ts';
import { fakeRaftBatch, raftMessageOf, fakeTraceRecord, stubStoreProcess } from '../journal/testing.ts';
import { LostMessageWatcher } from './lost-message.ts';

const [THERE, BACK, OTHER] = ['store-1>store-2', 'store-2>store-1', 'store-3>store-2'];
const append = (...indexes: number[]) =>
  raftMessageOf('MsgApp', { entries: indexes.map((index) => ({ index })) });
const [HEARTBEAT, VOTE, GRANT] = [
  raftMessageOf('MsgHeartbeat'),
  raftMessageOf('MsgVote'),
  raftMessageOf('MsgVoteResp'),
];

/** A world at 62 µs, with one message in flight. */
function worldWith(flight: Delivery, leader = ''): World {
  const process = (id: string) => stubStoreProcess({ replica: () => ({ isLeader: id === leader }) });
  return { now: 62, process, flight: (seq) => (seq === flight.seq ? flight : null) } as World;
}

/** Watches message 5, from store 1 to store 2 in Region 2, while these batches arrive. */
function watched(lost: RaftMessage, later: readonly Delivery[] = [], leader = ''): LostMessageWatcher {
  const watcher = must(
    LostMessageWatcher.of(5, worldWith(fakeRaftBatch(5, THERE, [2, lost]), leader)),
    'watcher',
  );
  for (const batch of later) watcher.onDelivered(batch, batch.dueAt);
  return watcher;
}

test('of a batch it watches a vote, else an append with entries, else the first message', () => {
  const labelOf = (...messages: RaftMessage[]) =>
    LostMessageWatcher.of(
      5,
      worldWith(fakeRaftBatch(5, THERE, ...messages.map((each) => [2, each] as const))),
    )?.outcome.label;
  const broadcast = raftMessageOf('MsgBroadcast', { entries: [{}] });
  expect(labelOf(HEARTBEAT, append(1), VOTE, GRANT)).toBe(labelOf(VOTE));
  expect(labelOf(HEARTBEAT, append(1), broadcast)).toBe('append');
  expect(labelOf(append(), HEARTBEAT)).toBe('append');
  expect([labelOf(), LostMessageWatcher.of(6, worldWith(fakeRaftBatch(5, THERE)))]).toEqual([
    undefined,
    null,
  ]);
});

test('a delayed message arrives, and only the first ending counts', () => {
  const itself = fakeRaftBatch(5, THERE, [2, HEARTBEAT]);
  expect(watched(HEARTBEAT, [itself]).outcome.end).toEqual({ how: 'arrived', at: 55, by: 'store-1' });
  expect(watched(HEARTBEAT, [fakeRaftBatch(7, THERE, [2, HEARTBEAT]), itself]).outcome.end?.how).toBe(
    'superseded',
  );
});

test.each<[string, RaftMessage, string, RaftMessage, string | undefined]>([
  ['entries by the first of them, from anyone', append(8, 9), OTHER, append(7, 8), 'resent'],
  ['entries by a snapshot', append(8), THERE, raftMessageOf('MsgSnap'), 'resent'],
  [
    'a broadcast by its entries',
    raftMessageOf('MsgBroadcast', { entries: [{ index: 8 }] }),
    OTHER,
    append(8),
    'resent',
  ],
  ['entries not by later ones', append(8), THERE, append(9), undefined],
  ['entries not by those for another replica', append(8), 'store-1>store-3', append(8), undefined],
  ['an empty append by a heartbeat', append(), THERE, HEARTBEAT, 'superseded'],
  [
    'a reply by the next of its kind',
    raftMessageOf('MsgAppResp'),
    THERE,
    raftMessageOf('MsgAppResp'),
    'superseded',
  ],
  ['a reply not by a heartbeat', raftMessageOf('MsgAppResp'), THERE, HEARTBEAT, undefined],
  ['a heartbeat not by that of another sender', HEARTBEAT, OTHER, HEARTBEAT, undefined],
  ['a vote by no message', VOTE, THERE, VOTE, undefined],
])('a lost message is made up for: %s', (_, lost, way, later, how) => {
  expect(watched(lost, [fakeRaftBatch(7, way, [2, later])]).outcome.end?.how).toBe(how);
});

test('earlier messages, and those of other Regions, make up for nothing', () => {
  expect(
    watched(HEARTBEAT, [fakeRaftBatch(4, THERE, [2, HEARTBEAT]), fakeRaftBatch(7, THERE, [4, HEARTBEAT])])
      .outcome.end,
  ).toBeNull();
});

test('it notes when the receiver first rejects an append', () => {
  const rejection = raftMessageOf('MsgAppResp', { reject: true });
  const later = [
    fakeRaftBatch(
      7,
      BACK,
      [2, raftMessageOf('MsgAppResp')],
      [2, raftMessageOf('MsgVoteResp', { reject: true })],
    ),
    fakeRaftBatch(8, 'store-3>store-1', [2, rejection]),
    fakeRaftBatch(9, BACK, [2, rejection]),
    fakeRaftBatch(10, BACK, [2, rejection]),
  ];
  expect(watched(append(8), later).outcome.rejectedAt).toBe(95);
});

describe('after a lost vote', () => {
  const ELECTED = { kind: 'raft.role-changed', role: 'leader', region: 2 } as const;
  function endOnceElected(store: StoreId, watcher: LostMessageWatcher) {
    watcher.onRecord(fakeTraceRecord(200, { ...ELECTED, store }));
    return watcher.outcome.end;
  }

  test('the candidate wins anyway, or another replica is elected', () => {
    expect(endOnceElected(1, watched(VOTE))).toEqual({ how: 'won', at: 200, by: 'store-1' });
    expect(endOnceElected(3, watched(VOTE))).toEqual({ how: 'elected', at: 200, by: 'store-3' });
    expect(endOnceElected(2, watched(GRANT))?.how).toBe('won');
  });

  test('a candidate that leads already has won at once', () => {
    expect(watched(GRANT, [], 'store-2').outcome.end).toEqual({ how: 'won', at: 62, by: 'store-2' });
    expect(watched(HEARTBEAT, [], 'store-1').outcome.end).toBeNull();
  });

  test('it took another election only if the candidate has asked again since', () => {
    const after = (batch: Delivery) => endOnceElected(1, watched(VOTE, [batch]))?.how;
    expect(after(fakeRaftBatch(7, THERE, [2, VOTE]))).toBe('elected');
    const others = [
      fakeRaftBatch(6, THERE, [2, VOTE]),
      fakeRaftBatch(7, OTHER, [2, VOTE]),
      fakeRaftBatch(7, THERE, [2, HEARTBEAT]),
    ];
    expect(others.map(after)).toEqual(['won', 'won', 'won']);
  });

  test('only a new leader of its Region ends the wait', () => {
    const watcher = watched(VOTE);
    watcher.onRecord(fakeTraceRecord(100, { ...ELECTED, store: 1, region: 4 }));
    watcher.onRecord(fakeTraceRecord(100, { ...ELECTED, store: 1, role: 'follower' }));
    expect(watcher.outcome.end).toBeNull();
  });
});
