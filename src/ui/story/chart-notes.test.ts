import { expect, test } from 'vitest';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import type { CanvasPen } from '../base/pen.ts';
import { linearScale } from '../chart/scales.ts';
import { text } from '../chart/shapes.ts';
import {
  TEST_TIME_AXIS,
  testPaintContext,
  LOWER_PLOT_BOX,
  textPositionsOf,
  ONE_SECOND_IN_US,
  UPPER_PLOT_BOX,
} from '../chart/testing.ts';
import { say } from '../strings/index.ts';
import { hasRangeButtonsBesideTitle } from '../stage/render-state.ts';
import {
  textBoxOf,
  fitLabels,
  labelBoxes,
  separateOverlappingNotes,
  chartTitleLayout,
} from './chart-notes.ts';

function sideAt(at: number, ...notes: Rect[]) {
  const box = rect(0, 0, 400, 100);
  const label = {
    is: 'label',
    words: '2.7 ms',
    colour: '',
    align: 'right',
    offset: { x: -4, y: 0 },
  } as const;
  const plot = { box, scale: linearScale(2), layers: [{ ...label, sample: { at, value: 1 } }] };
  const [fitted] = fitLabels(
    { unit: 1 } as CanvasPen,
    plot,
    { box, window: { from: 0, to: 400 } },
    notes,
  ).layers;
  return fitted?.is === 'label' ? fitted.align : null;
}

test('a label changes sides or is left out, and is neither clipped nor on a title', () => {
  expect([200, 10, -20].map((at) => sideAt(at))).toEqual(['right', 'left', null]);
  expect([300, 200, 150].map((at) => sideAt(at, rect(100, 45, 95, 10)))).toEqual(['right', 'left', null]);
});

const PEN = testPaintContext();
/** In this test lettering, two letters are 22 px wide and 18 px high. */
const LETTERING = { colour: '', size: 20 };
const PLOT = { box: UPPER_PLOT_BOX, scale: linearScale(2), layers: [] };

test('a text’s box lies around its middle line, on the side that its alignment gives', () => {
  const boxes = (['left', 'center', 'right'] as const).map((align) =>
    textBoxOf(PEN, { is: 'text', words: 'ab', x: 100, y: 50, align, ...LETTERING }),
  );
  expect(boxes).toEqual([100, 89, 78].map((x) => rect(x, 41, 22, 18)));
});

test('a second label at the same point takes the other side, and a third is left out', () => {
  const sample = { at: 3 * ONE_SECOND_IN_US, value: 1 };
  const label = { is: 'label', words: 'ab', sample, offset: { x: 5, y: 10 }, ...LETTERING } as const;
  const fitted = fitLabels(PEN, { ...PLOT, layers: [label, label, label] }, TEST_TIME_AXIS, []);
  expect(labelBoxes(PEN, fitted, TEST_TIME_AXIS)).toEqual([rect(305, 151, 22, 18), rect(273, 151, 22, 18)]);
});

test('the title stands above the first plot, and on a phone inside it', () => {
  expect(chartTitleLayout(PEN.layout)).toMatchObject({ words: say.story.chart.latency, left: 100, top: 24 });
  const { layout } = testPaintContext({
    layout: { chart: 'rpo', panels: [LOWER_PLOT_BOX], isStacked: true },
  });
  expect(chartTitleLayout(layout)).toMatchObject({
    words: say.designs.charts.rpo.title,
    left: 106,
    top: 300,
  });
});

test('a note moves right of the title or note that it would cover, unless it is aligned right', () => {
  const notes = [
    text('on', 110, 36, LETTERING),
    text('ab', 200, 100, LETTERING),
    text('cd', 210, 100, LETTERING),
    text('ef', 215, 100, { ...LETTERING, align: 'right' }),
  ];
  const { plots, boxes } = separateOverlappingNotes(PEN, PEN.layout, [{ ...PLOT, notes }]);
  const titleW = say.story.chart.latency.length * 0.55 * 15 + 16;
  expect(boxes[0]).toEqual({ x: 100, y: 29.25, w: expect.closeTo(titleW), h: 13.5 });
  expect(textPositionsOf(plots[0]?.notes)).toEqual({
    on: [expect.closeTo(106 + titleW, 0), 36],
    ab: [200, 100],
    cd: [228, 100],
    ef: [215, 100],
  });
  expect(boxes.slice(2).map(({ x }) => x)).toEqual([200, 228, 193]);
});

test('the buttons of a range take the legend’s place, unless they have a row of their own', () => {
  const range = { from: ONE_SECOND_IN_US, to: 2 * ONE_SECOND_IN_US };
  const isBeside = (state: object, layout = {}) =>
    hasRangeButtonsBesideTitle(testPaintContext({ state, layout }));
  expect([isBeside({ range }), isBeside({ zoom: range })]).toEqual([true, true]);
  expect([isBeside({}), isBeside({ range }, { rangeButtons: LOWER_PLOT_BOX })]).toEqual([false, false]);
});
