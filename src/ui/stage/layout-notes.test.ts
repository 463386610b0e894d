import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { FaultStatement } from '../../model/words/faults.ts';
import { overlaps, rect } from '../base/geometry.ts';
import { testFrame } from '../base/testing.ts';
import { statusNotesInFrame } from '../causes/status-notes.ts';
import { keyAxisOf } from './key-axis.ts';
import { layoutStatusNotes } from './layout-notes.ts';
import { layoutStage } from './layout.ts';

function laidOut(faults: readonly FaultStatement[], w = 1_376, h = 640, hasChangefeed = true) {
  const frame = {
    ...testFrame(),
    faults: faults.map((says, i) => ({ id: `${i}`, fault: '', since: 0, says })),
  };
  const parts = {
    hasChangefeed,
    captures: 1,
    hasPd: false,
    hasSubject: false,
    switchLabels: [],
    openZone: null,
    only: null,
  };
  const layout = layoutStage(
    { zones: frame.azs, stores: frame.stores },
    { w, h },
    w <= 700,
    w <= 700 ? 0.8 : 1,
    parts,
  );
  const axis = keyAxisOf(frame.regions, { firstKeys: [], splitKeys: [] }, layout.header, 1);
  const notes = statusNotesInFrame(frame);
  const cells = layout.bands.flatMap(({ lines }) =>
    lines.map(({ cellY, cellH }) => rect(layout.header.x, cellY, layout.header.w, cellH)),
  );
  return { notes, cells, placed: layoutStatusNotes(notes, layout, axis, (end) => end) };
}

test('two delays of one link are one note, between its stores', () => {
  const slow: FaultStatement = ['fault.link-slow', 'store-3', 'store-1', 'one', 650_000];
  const { placed, cells } = laidOut([slow, slow]);
  expect(placed).toMatchObject([{ words: 'slow link +1.3 s', link: { way: 'up' } }]);
  expect(placed[0]?.link?.pieces.map(({ y, h }) => y + h)).toEqual(cells.slice(1).map(({ y }) => y));
});

test('a disk stands below its store, and a process without a row is named', () => {
  const { placed, cells } = laidOut([
    ['fault.disk-stalled', 'store-2'],
    ['fault.link-cut', 'capture-a', 'etcd-1', 'both'],
  ]);
  expect(placed.map(({ words }) => words)).toEqual(['disk stalled', 'capture-a ↔ etcd-1: partitioned']);
  expect(placed.map(({ box }) => cells.filter(({ y }) => y < box.y).length)).toEqual([2, 3]);
});

test('at any size every fault is drawn, and no words lie on a cell or on each other', async () => {
  const end = fc.constantFrom('store-1', 'store-2', 'store-3', 'az:az-2', 'client-1', 'capture-a');
  const fault = fc.oneof(
    fc.tuple(end, end).map(([a, b]): FaultStatement => ['fault.link-cut', a, b, 'both']),
    end.map((process): FaultStatement => ['fault.disk-slow', process, 300_000]),
  );
  const size = [
    fc.integer({ min: 340, max: 2_000 }),
    fc.integer({ min: 200, max: 900 }),
    fc.boolean(),
  ] as const;
  await fc.assert(
    fc.property(fc.array(fault, { maxLength: 3 }), ...size, (faults, w, h, hasChangefeed) => {
      const { notes, placed, cells } = laidOut(faults, w, h, hasChangefeed);
      expect(new Set(placed.map(({ note }) => note.id))).toEqual(new Set(notes.map(({ id }) => id)));
      const pills = placed.flatMap(({ box, words }) =>
        words === '' ? [] : [{ ...box, y: box.y + 0.01, h: box.h - 0.02 }],
      );
      expect(
        pills.filter((box, i) => [...cells, ...pills.slice(0, i)].some((other) => overlaps(box, other))),
      ).toEqual([]);
    }),
  );
});
