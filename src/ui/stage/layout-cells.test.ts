import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { Frame, PeerRow } from '../../model/frame.ts';
import { encodeRawKey } from '../../model/key.ts';
import { testFrame } from '../base/testing.ts';
import { keyAxisOf } from './key-axis.ts';
import { replicaCellsOfRow } from './layout-cells.ts';

const M = encodeRawKey('m');

/** Returns store 1's cells, given that it has these replicas. The run began with a Region boundary at the key "m". */
function cellsIn(frame: Frame, peers: readonly Partial<PeerRow>[]): string[] {
  const template = must(frame.peers[0], 'a peer');
  const changed = { ...frame, peers: peers.map((peer) => ({ ...template, store: 1 as const, ...peer })) };
  const axis = keyAxisOf(frame.regions, { firstKeys: [M], splitKeys: [] }, { x: 0, w: 200 }, 1);
  const line = { stores: frame.stores.slice(0, 1), y: 0, h: 0, cellY: 0, cellH: 0 };
  return replicaCellsOfRow(line, changed, axis).map(
    ({ peer, extent }) => `${peer.region}: ${extent.x}+${extent.w}`,
  );
}

test('a store that has not split yet has one cell across both halves', () => {
  const frame = testFrame(3, ['m']);
  expect(cellsIn(frame, [{ region: 1 }, { region: 2 }])).toEqual(['1: 0+100', '2: 100+100']);
  expect(cellsIn(frame, [{ region: 2, own: { startKey: '', endKey: '', version: 1 } }])).toEqual([
    '2: 0+200',
  ]);
});

test('a store that has not merged yet keeps both replicas', () => {
  const peers = [
    { region: 1, own: { startKey: '', endKey: M, version: 1 } },
    { region: 2, own: { startKey: M, endKey: '', version: 1 } },
  ] as const;
  expect(cellsIn(testFrame(3, []), peers)).toEqual(['1: 0+100', '2: 100+100']);
});
