import { expect, test } from 'vitest';
import { LANE_NAMES_WIDTH_PX } from '../../lanes/diagram-layout.ts';
import type { FlowColumn } from './columns.ts';
import { laneGapsCrossed, INSET_PX, placeColumns, labelWidth } from './place.ts';
import { makeArrowColumn, makeRoleColumn, makeStepColumn, testDiagram } from './testing.ts';

const LONG = 'rows, initialized';
const tight = (...columns: FlowColumn[]) => placeColumns(testDiagram(...columns), 0).placed;
const distance = (...columns: [FlowColumn, FlowColumn]) =>
  tight(...columns).reduce((x, each) => each.x - x, 0);

test('an arrow crosses the gaps between its ends', () => {
  expect(
    [makeArrowColumn(0, 3, 1, ''), makeArrowColumn(0, 0, 1, ''), makeStepColumn(0, 1, '')].map(
      laneGapsCrossed,
    ),
  ).toEqual([[1, 2], [0], []]);
});

test('only what would cross a label waits for its end', () => {
  const first = makeArrowColumn(0, 0, 1, LONG);
  expect(distance(first, makeArrowColumn(1, 1, 0, 'ok'))).toBeGreaterThan(INSET_PX.label + labelWidth(LONG));
  expect(distance(first, makeArrowColumn(1, 1, 2, 'ok'))).toBe(11);
  expect(distance(first, { is: 'wait', at: 1, timer: '', lines: ['1 s'] })).toBeGreaterThan(labelWidth(LONG));
  expect(distance(makeStepColumn(0, 0, LONG), makeStepColumn(1, 1, 'next'))).toBeGreaterThan(
    INSET_PX.bar + labelWidth(LONG),
  );
});

test('a label takes the gap that the next arrow leaves free, or else the one at its receiver', () => {
  expect(tight(makeArrowColumn(0, 0, 2, LONG))[0]?.gap).toBe(1);
  expect(tight(makeArrowColumn(0, 2, 0, LONG))[0]?.gap).toBe(0);
  expect(tight(makeArrowColumn(0, 0, 2, LONG), makeArrowColumn(1, 1, 2, 'ok'))[0]?.gap).toBe(0);
});

test('a role from before the command begins at the names, and a later one at its step', () => {
  const [before, mark, after] = tight(
    makeRoleColumn(-1, 0, 'leads'),
    makeStepColumn(5, 0, 'elected'),
    makeRoleColumn(5, 0, 'follows'),
  );
  expect([before?.x, after?.x]).toEqual([LANE_NAMES_WIDTH_PX, mark?.x]);
  expect(mark?.x).toBeGreaterThan(LANE_NAMES_WIDTH_PX + INSET_PX.bar + labelWidth('leads'));
});

test('columns spread to fill the room, and widen it where their labels need more', () => {
  const flow = testDiagram(makeArrowColumn(0, 0, 1, LONG), makeArrowColumn(1, 1, 0, LONG));
  const [narrow, wide] = [placeColumns(flow, 100), placeColumns(flow, 1_000)];
  expect(narrow.width).toBeGreaterThan(LANE_NAMES_WIDTH_PX + 2 * labelWidth(LONG));
  expect(wide.width).toBe(1_000);
  expect(wide.placed[1]?.x).toBeGreaterThan(narrow.placed[1]?.x ?? Infinity);
});
