import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ViewRow } from '../../model/streaming/rows.ts';
import { layoutStreams } from './layout-streams.ts';

const CALM = {
  sql: '',
  process: '',
  rowUs: 1,
  state: 'running',
  committed: 0,
  safe: 0,
  ready: 0,
  rows: 0,
  ageUs: 0,
  heldBy: [],
  logBytes: 0,
  epochs: [],
  logFor: [],
} as const;

test('each view has a cell of its own, right of its input and inside the line of its graph alone', async () => {
  const holds = fc.property(fc.array(fc.tuple(fc.nat(3), fc.nat(6))), (drawn) => {
    const views = drawn.map(([graph, input], i): ViewRow => ({
      ...CALM,
      name: `v${i}`,
      graph: `g${graph}`,
      inputs: [{ from: input < i ? `v${input}` : 'feed', kind: 'log', rows: 0, barriers: 0 }],
    }));
    const boxes = layoutStreams(views);
    const places = boxes.flatMap((box) => box.places);
    expect(new Set(places.map(({ row, column }) => `${row}/${column}`)).size).toBe(views.length);
    for (const { view, row, column } of places) {
      const around = boxes.filter(
        (box) =>
          row >= box.row &&
          row < box.row + box.rows &&
          column >= box.column &&
          column < box.column + box.columns,
      );
      expect(around.map(({ id }) => id)).toEqual([view.graph]);
      expect(column).toBeGreaterThan(
        places.find((other) => other.view.name === view.inputs[0]?.from)?.column ?? -1,
      );
    }
  });
  await fc.assert(holds);
});
