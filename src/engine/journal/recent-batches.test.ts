import { expect, test } from 'vitest';
import { asRegionId } from '../../model/ids.ts';
import type { RegionId } from '../../model/ids.ts';
import type { Delivery } from '../../sim/item.ts';
import type { World } from '../../sim/world.ts';
import { RecentRaftBatches } from './recent-batches.ts';
import { fakeRaftBatch, raftMessageOf, stubStoreProcess } from './testing.ts';

const WAY = 'store-1>store-2';
const APPEND = raftMessageOf('MsgApp', { term: 6, index: 11, commit: 10, entries: [{}, {}] });
const IN_FLIGHT = fakeRaftBatch(99, WAY, [
  2,
  raftMessageOf('MsgApp', { index: 40, snapshot: { index: 50 } }),
]);
/** A stub world whose stores reject no message. */
const WORLD = {
  flight: (seq: number) => (seq === IN_FLIGHT.seq ? IN_FLIGHT : null),
  process: (id: string) => stubStoreProcess({ id, dropsRaftMessage: () => false }),
} as World;

function deliveredOf(...batches: Delivery[]): RecentRaftBatches {
  const delivered = new RecentRaftBatches();
  for (const batch of batches) delivered.note(batch, 'arrives', WORLD);
  return delivered;
}

/** Delivers `count` batches, each with one append for the Region that `regionOf` returns for its number. */
const appends = (count: number, regionOf: (seq: number) => number) =>
  deliveredOf(
    ...Array.from({ length: count }, (_, seq) =>
      fakeRaftBatch(seq, WAY, [asRegionId(regionOf(seq)), APPEND]),
    ),
  );
const seqsIn = (delivered: RecentRaftBatches, after = -1, preferred: RegionId = 0) =>
  delivered.since(after, preferred).map(({ seq }) => seq);

test('it lists the Raft messages that ended after a moment, oldest first', () => {
  const other = { ...fakeRaftBatch(3, WAY), message: { kind: 'pd.tso', bytes: 0 } };
  const delivered = deliveredOf(
    fakeRaftBatch(1, WAY, [2, APPEND]),
    fakeRaftBatch(2, WAY, [4, APPEND]),
    other,
  );
  delivered.note(fakeRaftBatch(4, WAY, [2, raftMessageOf('MsgApp', { reject: true })]), 'waits', WORLD);
  const row = { from: 'store-1', to: 'store-2', label: 'append', doomed: false };
  expect(delivered.since(15, 0)).toEqual([
    { ...row, seq: 2, region: 4, sentAt: 20, dueAt: 25 },
    { ...row, seq: 4, region: 2, sentAt: 40, dueAt: 45, waits: true, refused: true },
  ]);
});

test('of one Region it lists the newest 24', () => {
  expect(seqsIn(appends(30, () => 2))).toEqual(Array.from({ length: 24 }, (_, i) => 6 + i));
});

test('it lists the newest 400, and beyond them only the favourite Region, out of the last 512 batches', () => {
  const delivered = appends(600, (seq) => (seq === 87 || seq === 88 ? 1 : 1_000 + seq));
  expect(seqsIn(delivered)).toHaveLength(400);
  expect(seqsIn(delivered, -1, 1).slice(0, 2)).toEqual([88, 200]);
});

test('a message is found by its batch, Region and label, also while it is in flight', () => {
  const delivered = deliveredOf(
    fakeRaftBatch(
      1,
      WAY,
      [4, raftMessageOf('MsgApp')],
      [2, raftMessageOf('MsgVote')],
      [2, APPEND],
      [2, raftMessageOf('MsgApp')],
    ),
  );
  const contentOf = (seq: number, region: RegionId = 2) =>
    delivered.contentOf({ seq, region, label: 'append' }, WORLD);
  expect(contentOf(1)).toEqual({
    type: 'MsgAppend',
    term: 6,
    index: 11,
    entries: 2,
    commit: 10,
    reject: false,
    others: 3,
  });
  expect(contentOf(99)).toMatchObject({ index: 50, others: 0 });
  expect([contentOf(2), contentOf(1, 6)]).toEqual([null, null]);
  delivered.clear();
  expect([contentOf(1), seqsIn(delivered)]).toEqual([null, []]);
});
