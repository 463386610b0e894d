import { expect, test } from 'vitest';
import { rect } from '../base/geometry.ts';
import type { Plot } from '../chart/chart.ts';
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
import { textBoxOf, chartTitleLayout, legendNote, placeChartTexts } from './chart-notes.ts';

const PEN = testPaintContext();
/** In this test lettering, two letters are 22 px wide and 18 px high. */
const LETTERING = { colour: '', size: 20 };

function placesOf(parts: Partial<Plot>) {
  const plot = { box: UPPER_PLOT_BOX, scale: linearScale(2), layers: [], ...parts };
  return textPositionsOf(placeChartTexts(testPaintContext(), TEST_TIME_AXIS, [plot]).texts);
}

test('a text’s box lies around its middle line, on the side that its alignment gives', () => {
  const boxes = (['left', 'center', 'right'] as const).map((align) =>
    textBoxOf(PEN, { is: 'text', words: 'ab', x: 100, y: 50, align, ...LETTERING }),
  );
  expect(boxes).toEqual([100, 89, 78].map((x) => rect(x, 41, 22, 18)));
});

test('a label stays inside its plot: it changes sides, or is left out', () => {
  const labelAt = (words: string, atS: number, value = 1) =>
    ({
      is: 'label',
      words,
      sample: { at: atS * ONE_SECOND_IN_US, value },
      offset: { x: 5, y: 10 },
      ...LETTERING,
    }) as const;
  const layers = [
    labelAt('ab', 3),
    labelAt('cd', 3),
    labelAt('ef', 3),
    labelAt('gh', 4.9, 0),
    labelAt('ij', 0.5),
  ];
  expect(placesOf({ layers })).toEqual({ ab: [305, 160], cd: [273, 160], gh: [463, 241] });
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

test('a note moves right of the title or note that it would cover, or left if it is aligned right', () => {
  const notes = [
    text('on', 110, 36, LETTERING),
    text('ab', 200, 100, LETTERING),
    text('cd', 210, 100, LETTERING),
    text('ef', 205, 100, { ...LETTERING, align: 'right' }),
  ];
  const titleW = say.story.chart.latency.length * 0.55 * 15 + 16;
  expect(placesOf({ notes })).toEqual({
    on: [expect.closeTo(106 + titleW, 0), 36],
    ab: [200, 100],
    cd: [228, 100],
    ef: [172, 100],
  });
});

test('the legend is the longest of its texts that fits beside the title, and a phone has none', () => {
  const legendOf = (isStacked: boolean, letters: number) =>
    placesOf({
      notes: legendNote(
        testPaintContext({ layout: { isStacked } }),
        UPPER_PLOT_BOX,
        'x'.repeat(letters),
        'short',
      ),
    });
  expect([legendOf(false, 40), legendOf(false, 44), legendOf(true, 5)]).toEqual([
    { ['x'.repeat(40)]: [236, 36] },
    { short: [467, 36] },
    {},
  ]);
});

test('the buttons of a range take the legend’s place, unless they have a row of their own', () => {
  const range = { from: ONE_SECOND_IN_US, to: 2 * ONE_SECOND_IN_US };
  const isBeside = (state: object, layout = {}) =>
    hasRangeButtonsBesideTitle(testPaintContext({ state, layout }));
  expect([isBeside({ range }), isBeside({ zoom: range })]).toEqual([true, true]);
  expect([isBeside({}), isBeside({ range }, { rangeButtons: LOWER_PLOT_BOX })]).toEqual([false, false]);
});
