import { expect, test } from 'vitest';
import { rect } from '../base/geometry.ts';
import type { PlotLayer, Sample } from './chart.ts';
import { chartTooltipAt } from './tooltip.ts';
import { linearScale } from './scales.ts';

/** The test plot's box: a time equals its x, and a value is drawn that many pixels above y = 100. */
const BOX = rect(0, 0, 100, 100);

function readAt(x: number, y: number, ...layers: PlotLayer[]) {
  const axis = { box: BOX, window: { from: 0, to: 100 } };
  return chartTooltipAt([{ box: BOX, scale: linearScale(100), layers }], axis, { x, y }, 5);
}

function curve(name: string, ...samples: Sample[]): PlotLayer {
  return { is: 'curve', colour: '', samples, describe: ({ value }) => `${name} ${value}` };
}

const RISING = curve('rising', { at: 0, value: 0 }, { at: 50, value: 50 });

test('pointing at a line between two measurements reads the nearer one, where that is drawn', () => {
  expect(readAt(40, 62, RISING)).toEqual({ x: 50, y: 50, words: 'rising 50' });
  expect(readAt(10, 88, RISING)).toEqual({ x: 0, y: 100, words: 'rising 0' });
});

test('nothing is read beside a line, beyond its end, or outside the plot', () => {
  expect([readAt(40, 70, RISING), readAt(70, 30, RISING), readAt(-1, 100, RISING)]).toEqual([
    null,
    null,
    null,
  ]);
});

test('of two lines the nearer is read, and one without words never', () => {
  const flat = [0, 100].map((at) => ({ at, value: 46 }));
  expect(readAt(50, 53, RISING, curve('flat', ...flat))?.words).toBe('flat 46');
  expect(readAt(50, 53, RISING, { is: 'curve', colour: '', samples: flat })?.words).toBe('rising 50');
});

test('dots are read one by one, and nothing between them', () => {
  const samples = [10, 50].map((at) => ({ at, value: 20 }));
  const dots: PlotLayer = { is: 'dots', samples, radius: 2, colour: '', describe: ({ at }) => `dot ${at}` };
  expect([readAt(48, 81, dots)?.words, readAt(30, 80, dots)]).toEqual(['dot 50', null]);
});

test('a corner that only shapes a line is not read', () => {
  const tooth = curve(
    'tooth',
    { at: 50, value: 50 },
    { at: 50, value: 10, isCorner: true },
    { at: 60, value: 12 },
  );
  expect(readAt(50, 90, tooth)?.words).toBe('tooth 12');
});

test('a gap in a line is no line', () => {
  const broken = curve('broken', { at: 0, value: 50 }, { at: 50, value: Number.NaN }, { at: 100, value: 50 });
  expect([readAt(50, 50, broken), readAt(98, 50, broken)?.words]).toEqual([null, 'broken 50']);
});
