import { expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import type { FlowColumn } from './columns.ts';
import { layoutFlow, minFlowHeight } from './layout.ts';
import { makeArrowColumn, makeRoleColumn, makeStepColumn, testDiagram } from './testing.ts';

/** Lays out the columns at the minimum height, where the lanes are at y = 33, 63 and 93. */
const laid = (...columns: FlowColumn[]) => layoutFlow(testDiagram(...columns), { w: 0, h: 0 }, () => '');

test('lanes keep their least distance, and spread in a higher pane up to a limit', () => {
  const heights = [0, 120, 900].map((h) => layoutFlow(testDiagram(), { w: 0, h }, () => '').h);
  expect(heights).toEqual([minFlowHeight(3), 120, 140]);
});

test('an arrow ends at the edge of a bar, or else on the lane’s line', () => {
  const { arrows } = laid(
    makeRoleColumn(-1, 1, 'leads'),
    makeArrowColumn(0, 0, 1, 'in'),
    makeArrowColumn(1, 1, 2, 'out'),
  ).drawing;
  expect(arrows.map(({ from, to }) => [from.y, to.y])).toEqual([
    [33, 56],
    [70, 93],
  ]);
});

test('a label has air towards one bar, and between two', () => {
  const topOf = (...bars: FlowColumn[]) =>
    laid(...bars, makeArrowColumn(0, 0, 1, 'vote?')).drawing.arrows[0]?.text?.box.y;
  const [upper, lower] = [makeRoleColumn(-1, 0, 'leads'), makeRoleColumn(-1, 1, 'leads')];
  // A label is 12 px high, and the bars' edges are at 40 and 56.
  expect([topOf(), topOf(upper), topOf(lower), topOf(upper, lower)]).toEqual([42, 45.5, 38.5, 42]);
});

test('a seam parts two bars of a lane, and only the last one goes on', () => {
  const { bars } = laid(
    makeRoleColumn(-1, 0, 'leads Region 4'),
    makeRoleColumn(5, 0, 'leads Regions 4, 7'),
  ).drawing;
  const [first, second] = [must(bars[0], 'a bar').box, must(bars[1], 'a bar').box];
  expect(second.x - (first.x + first.w)).toBe(2);
  expect(bars.map(({ goesOn }) => goesOn)).toEqual([false, true]);
});

test('a bar’s words begin after an arrow that would cross them', () => {
  const later = [makeArrowColumn(1, 0, 2, 'a label that is longer than the words')];
  const { bars, arrows } = laid(makeRoleColumn(-1, 1, 'leads'), ...later).drawing;
  expect(bars[0]?.text.box.x).toBeGreaterThan(must(arrows[0], 'an arrow').from.x);
});

test('a step’s guide leaves out a label that it passes', () => {
  const { guides } = laid(makeArrowColumn(0, 0, 1, 'timestamps'), makeStepColumn(1, 2, 'ready')).drawing;
  expect(guides.map(({ ys }) => ys)).toEqual([
    [11, 42],
    [54, 93],
  ]);
});

test('the drawing reaches up to the first column after a moment', () => {
  const layout = laid(makeArrowColumn(10, 0, 1, 'a'), makeArrowColumn(20, 1, 0, 'b'));
  const reached = (at: number) => layout.placed.filter(({ x }) => x < layout.edgeAt(at)).length;
  expect([9, 10, 19, 20].map(reached)).toEqual([0, 1, 1, 2]);
});
