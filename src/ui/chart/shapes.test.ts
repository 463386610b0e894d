import { describe, expect, test } from 'vitest';
import { rect } from '../base/geometry.ts';
import type { Plot, PlotLayer } from './chart.ts';
import { layOutChart } from './layout.ts';
import { paintShapes } from './paint.ts';
import { plotShapes, yOfValue } from './plot.ts';
import { linearScale } from './scales.ts';
import { roundedPanelShape, text } from './shapes.ts';
import type { Shape } from './shapes.ts';
import {
  TEST_TIME_AXIS,
  TEST_PALETTE,
  LOWER_PLOT_BOX,
  textPositionsOf,
  recordingCanvas,
  ONE_SECOND_IN_US,
  textsOf,
  UPPER_PLOT_BOX,
} from './testing.ts';
import { sliderKnobShape, tickLabelShapes, sliderTrackShapes } from './time-axis.ts';
import { timeAtX } from './time-scale.ts';

/** The test plot: the value 0 is at y = 250, and 2 at y = 50. */
const PLOT: Plot = { box: UPPER_PLOT_BOX, scale: linearScale(2), layers: [] };
const cornersOf = (shapes: readonly Shape[]) =>
  shapes.flatMap((shape) => ('points' in shape ? shape.points.map(({ x, y }) => `${x},${y}`).join(' ') : []));

describe('a plot', () => {
  const drawn = (layer: PlotLayer) => plotShapes({ ...PLOT, layers: [layer] }, TEST_TIME_AXIS, TEST_PALETTE);

  test('spreads its scale over what the padding leaves', () => {
    const padded = { ...PLOT, padding: { top: 20, bottom: 10 } };
    expect([0, 1, 2].map((value) => yOfValue(padded, value))).toEqual([240, 155, 70]);
  });

  test('has a line and a label for each tick, and on a panel keeps both off its top edge', () => {
    const ruled = { ...PLOT, grid: { tickPx: 100, label: String } };
    const open = plotShapes(ruled, TEST_TIME_AXIS, TEST_PALETTE);
    expect(textPositionsOf(open)).toEqual({ 0: [93, 250], 1: [93, 150], 2: [93, 50] });
    expect(cornersOf(open)).toEqual(['100,250 500,250', '100,150 500,150', '100,50 500,50']);
    const framed = plotShapes({ ...ruled, hasPanel: true }, TEST_TIME_AXIS, TEST_PALETTE);
    expect(textPositionsOf(framed)[2]).toEqual([93, 55]);
    expect(framed.flatMap((shape) => (shape.is === 'panel' ? cornersOf(shape.shapes) : []))).toHaveLength(2);
  });

  test('cuts a band to the window', () => {
    const band = (from: number, to: number) => cornersOf(drawn({ is: 'band', from, to, colour: '' }));
    expect(band(0, 2 * ONE_SECOND_IN_US)).toEqual(['100,50 100,250 200,250 200,50']);
    expect(band(4 * ONE_SECOND_IN_US, 9 * ONE_SECOND_IN_US)).toEqual(['400,50 400,250 500,250 500,50']);
    expect(band(6 * ONE_SECOND_IN_US, 9 * ONE_SECOND_IN_US)).toEqual([]);
  });

  test('draws a mark and a level from edge to edge, and a label at its offset', () => {
    expect(cornersOf(drawn({ is: 'mark', at: 2 * ONE_SECOND_IN_US, colour: '' }))).toEqual([
      '200,50 200,250',
    ]);
    expect(cornersOf(drawn({ is: 'level', value: 1, colour: '' }))).toEqual(['100,150 500,150']);
    const label = {
      sample: { at: 2 * ONE_SECOND_IN_US, value: 1 },
      offset: { x: 3, y: 4 },
      words: 'a',
      colour: '',
    };
    expect(textPositionsOf(drawn({ is: 'label', ...label }))).toEqual({ a: [203, 154] });
  });

  test('fills an area between two curves', () => {
    const level = (value: number) => [ONE_SECOND_IN_US, 2 * ONE_SECOND_IN_US].map((at) => ({ at, value }));
    const area = drawn({ is: 'area', samples: level(2), base: level(1), colour: '' });
    expect(cornersOf(area)).toEqual(['100,50 200,50 200,150 100,150']);
  });
});

describe('the time axis', () => {
  test('has a tick and a label for each round moment, the last label ending at the edge', () => {
    const shapes = tickLabelShapes(TEST_TIME_AXIS, TEST_PALETTE);
    expect(cornersOf(shapes)[1]).toBe('200,260 200,263');
    expect(textsOf(shapes).slice(3)).toMatchObject([
      { words: '4 s', x: 400, y: 271, align: 'center' },
      { words: '5 s', x: 500, align: 'right' },
    ]);
  });

  test('begins with the name of another clock, and drops the labels near it and near the edge', () => {
    const wordsWith = (letters: number) => {
      const clock = { name: 'x'.repeat(letters), speedup: 10 };
      return Object.keys(textPositionsOf(tickLabelShapes({ ...TEST_TIME_AXIS, clock }, TEST_PALETTE))).slice(
        1,
      );
    };
    expect([wordsWith(11), wordsWith(12)]).toEqual([
      ['20 s', '30 s', '40 s'],
      ['30 s', '40 s'],
    ]);
  });

  test('is a track that is filled up to a moment, without labels near the knob or a button', () => {
    const [track, ...labels] = sliderTrackShapes(
      { ...TEST_TIME_AXIS, coveredPx: 90 },
      3 * ONE_SECOND_IN_US,
      220,
      TEST_PALETTE,
    );
    expect(track).toMatchObject({
      box: { x: 100, y: 263.2, w: 400, h: expect.closeTo(13.6) },
      shapes: [{ box: { x: 100, w: 200 } }],
    });
    expect(textPositionsOf(labels)).toEqual({ '3 s': [300, 270] });
    expect(sliderKnobShape(TEST_TIME_AXIS, 220, '', TEST_PALETTE)).toMatchObject({
      points: [{ x: 220, y: 270 }],
      radius: expect.closeTo(0.42 * 13.6),
    });
  });

  test('gives the moment under the pointer', () => {
    expect(timeAtX(TEST_TIME_AXIS, 250)).toBe(2.5 * ONE_SECOND_IN_US);
  });
});

test('the cursor runs from the top of the first plot to the bottom of the last', () => {
  const plots = [PLOT, { ...PLOT, box: LOWER_PLOT_BOX }];
  const shapes = layOutChart(
    { plots, axis: TEST_TIME_AXIS, cursor: { at: 2.5 * ONE_SECOND_IN_US, colour: '' } },
    TEST_PALETTE,
  );
  expect(cornersOf(shapes).at(-1)).toBe('250,50 250,500');
  expect(layOutChart({ plots, axis: TEST_TIME_AXIS }, TEST_PALETTE)).toEqual(shapes.slice(0, -1));
});

test('a panel’s corners are at most half as large as its shorter side', () => {
  const boxes = [rect(0, 0, 40, 40), rect(0, 0, 6, 40), rect(0, 0, 40, 4)];
  expect(boxes.map((box) => roundedPanelShape(box, 8, ''))).toMatchObject([
    { radius: 8 },
    { radius: 3 },
    { radius: 2 },
  ]);
});

test('on a canvas, a panel clips its shapes, and an opacity holds only for its own shape', () => {
  const { ctx, calls } = recordingCanvas();
  const word = text('a', 0, 0, { colour: '' });
  paintShapes({ ctx, colours: TEST_PALETTE, unit: 1 }, [
    roundedPanelShape(UPPER_PLOT_BOX, 8, '', [{ ...word, opacity: 0.5 }]),
    word,
  ]);
  const steps = calls.filter(({ name }) => ['clip', 'fillText', 'restore'].includes(name));
  expect(steps.map(({ name, alpha }) => `${name} ${alpha}`)).toEqual([
    'clip 1',
    'fillText 0.5',
    'restore 1',
    'fillText 1',
  ]);
});
