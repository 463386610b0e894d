import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { WriteAndLagWindow, WriteRow } from '../../model/journal.ts';
import { outcomeWith } from '../../model/testing.ts';
import { TS_ZERO } from '../../model/ts.ts';
import { rect } from '../base/geometry.ts';
import type { Palette } from '../theme/palette.ts';
import type { Chart, PlotLayer, TimeAxis } from './chart.ts';
import { Easing } from './easing.ts';
import { lagSamplesUntil } from './lag.ts';
import { latencyScale } from './latency-scale.ts';
import { latencyLayers } from './latency.ts';
import { layOutChart } from './layout.ts';
import { plotShapes } from './plot.ts';
import { LINE_BREAK_US, lineSegmentsOf, toStepLine } from './samples.ts';
import { easedLinearScale, linearScale, logScale } from './scales.ts';
import { ticksOnTimeAxis } from './time-axis.ts';
import { equalColumnScale, timeAtX, xOfTime } from './time-scale.ts';

const S = 1_000_000;
const AXIS: TimeAxis = { box: rect(100, 50, 400, 20), window: { from: 0, to: 4 * S } };
const COLOURS = { ink: 'ink', ink2: 'ink2', ink3: 'ink3', accent: 'accent', panel: 'panel' } as Palette;
const flat = (...moments: readonly number[]) => moments.map((at) => ({ at, value: 1 }));

describe('ticks', () => {
  test('read the operator’s clock, and stand at the run’s moments', () => {
    const clock = { name: '', speedup: 1_500 };
    expect(ticksOnTimeAxis({ ...AXIS, tickPx: 100, clock })).toEqual([
      { x: 100, words: '0 min' },
      { x: 220, words: '30 min' },
      { x: 340, words: '1 h' },
      { x: 460, words: '1 h 30 min' },
    ]);
  });

  test('of a short window keep their digits', () => {
    const ticks = ticksOnTimeAxis({ ...AXIS, window: { from: 0, to: 100_000 }, tickPx: 200 });
    expect(ticks.map(({ words }) => words)).toEqual(['0.00 s', '0.05 s', '0.10 s']);
  });
});

describe('scales', () => {
  test('of time can be read both ways, and a pointer beyond an end is at it', () => {
    expect(xOfTime(AXIS, S)).toBe(200);
    expect([0, 200, 900].map((x) => timeAtX(AXIS, x))).toEqual([0, S, 4 * S]);
  });

  test('of columns give moments a microsecond apart a column each', () => {
    const shares = [0, 499.5, 999, 1_000, 2_000, 9_000].map(equalColumnScale([0, 999, 1_000, 2_000]));
    expect(shares).toEqual([0, 0.125, 0.25, 0.5, 0.75, 0.75]);
  });

  test('that are logarithmic give each decade the same height', () => {
    expect([0, 10, 1e4].map(logScale(1, 100).heightOf)).toEqual([0, 0.5, 2]);
  });

  test('of lag grow upward, with the goal’s ticks as far as they are in sight', () => {
    const scale = easedLinearScale(2 * S, 5 * S);
    expect([0, S].map(scale.heightOf)).toEqual([0, 0.5]);
    expect(scale.ticks(5)).toEqual([S]);
  });

  test('of latency have two ticks or more when logarithmic, however low the plot', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 100, max: 50_000 }),
        fc.nat(5_000),
        fc.nat(6),
        (medianUs, times, count) => {
          const scale = latencyScale(medianUs, (6 + times) * medianUs, new Easing().after(null));
          expect(scale.ticks(count).length).toBeGreaterThan(1);
        },
      ),
    );
  });

  test('of latency and of lag have a tick above 0, however low the plot', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 100, max: 50_000 }), fc.nat(9), fc.nat(40), (medianUs, times, tenths) => {
        const latency = latencyScale(medianUs, times * medianUs, new Easing().after(null));
        for (const scale of [latency, easedLinearScale(medianUs, medianUs)]) {
          const heights = scale.ticks(tenths / 10).map(scale.heightOf);
          expect(heights.some((height) => height > 0 && height < 1)).toBe(true);
        }
      }),
    );
  });

  test('of latency turn logarithmic once a write waits, and get there smoothly', () => {
    const easing = new Easing();
    const calm = latencyScale(3_000, 4_000, easing.after(null));
    expect(calm.ticks(3)).toEqual([2_000, 4_000]);
    const turning = latencyScale(3_000, 2 * S, easing.after(110));
    const turned = latencyScale(3_000, 2 * S, easing.after(null));
    expect(turning.ticks(6)).toEqual([10_000, 100_000, S]);
    const heights = [calm, turning, turned].map((scale) => scale.heightOf(3_000));
    expect(heights).toEqual(heights.toSorted((a, b) => b - a));
    expect(new Set(heights).size).toBe(3);
  });
});

describe('a line', () => {
  test('of lag joins ordinary peaks, and falls from a stall at once', () => {
    const points = [
      [1, 2],
      [2, 2],
      [3, 2],
      [11, 10],
      [14, 4],
    ].map(([at = 0, us = 0]) => ({ at, us }));
    const samples = lagSamplesUntil({ changefeed: 'cf-1', points, checkpoint: null }, 14);
    expect(samples.map(({ at, value }) => `${at},${value}`).join(' ')).toBe('1,2 2,2 3,2 11,10 11,2 14,4');
  });

  test('breaks after a second without a sample, and at NaN', () => {
    expect(lineSegmentsOf(flat(0, LINE_BREAK_US - 1, 2 * LINE_BREAK_US - 1))).toEqual([
      flat(0, LINE_BREAK_US - 1),
      flat(2 * LINE_BREAK_US - 1),
    ]);
    expect(lineSegmentsOf([...flat(0), { at: 1, value: Number.NaN }, ...flat(2)])).toEqual([
      flat(0),
      flat(2),
    ]);
  });

  test('joins neighbouring buckets however long they are', () => {
    expect(lineSegmentsOf(flat(0, 4 * S, 12 * S), 4 * S)).toEqual([flat(0, 4 * S), flat(12 * S)]);
  });

  test('of counts holds each value until the next', () => {
    const steps = toStepLine([...flat(0), { at: 5, value: 2 }]);
    expect(steps).toEqual([...flat(0, 5), { at: 5, value: 2 }]);
  });
});

describe('the shapes of a chart', () => {
  const chartOf = (layer: PlotLayer): Chart => ({
    axis: AXIS,
    plots: [{ box: rect(100, 0, 400, 50), scale: linearScale(2), layers: [layer] }],
  });
  const drawn = (chart: Chart) =>
    layOutChart(chart, COLOURS).flatMap((shape) =>
      shape.colour === 'red' && 'points' in shape
        ? [shape.points.map(({ x, y }) => `${x},${y}`).join(' ')]
        : [],
    );

  test('break a line in silence, and not a curve', () => {
    const samples = flat(0, S / 2, 3 * S);
    expect(drawn(chartOf({ is: 'line', samples, colour: 'red' }))).toEqual(['100,25 150,25', '400,25']);
    expect(drawn(chartOf({ is: 'curve', samples, colour: 'red' }))).toEqual(['100,25 150,25 400,25']);
  });

  test('close an area along its base', () => {
    const area = chartOf({ is: 'area', samples: flat(0, S), base: 0, colour: 'red' });
    expect(drawn(area)).toEqual(['100,25 200,25 200,50 100,50']);
  });

  test('lead the cursor through the plots, and on to the knob of a track', () => {
    const chart = { ...chartOf({ is: 'level', value: 0, colour: '' }), cursor: { at: S, colour: 'red' } };
    expect(drawn(chart)).toEqual(['200,0 200,50']);
    const tracked = { ...chart, axis: { ...AXIS, filledTo: S } };
    expect(drawn(tracked)).toEqual(['200,0 200,60', '200,60']);
    const labels = layOutChart(tracked, COLOURS).flatMap((shape) =>
      shape.is === 'text' ? [shape.words] : [],
    );
    expect(labels).toEqual(['2 s', '3 s']);
  });

  test('interrupt the cursor where it would cross a note', () => {
    const note = (x: number, y: number) => ({ x, y, w: 40, h: 10 });
    const avoids = [note(180, 30), note(208, 15), note(170, 0), note(180, -30)];
    const cursor = { at: S, colour: 'red', avoids };
    expect(drawn({ ...chartOf({ is: 'level', value: 0, colour: '' }), cursor })).toEqual([
      '200,13 200,27',
      '200,43 200,50',
    ]);
  });
});

describe('the layers of latency', () => {
  const write = (at: number, until: number | null, outcome: WriteRow['outcome']): WriteRow => ({
    request: at,
    op: 'put',
    key: 'a',
    ts: TS_ZERO,
    retries: 0,
    at,
    until,
    outcome,
  });
  const journal: WriteAndLagWindow = {
    to: S,
    waitsUs: 50_000,
    isSample: false,
    keptFrom: 0,
    figures: { writeP50Ms: null, failedWrites: 0 },
    slowest: [],
    lags: [],
    costs: [],
    copies: [],
    splitKeys: [],
    writes: [write(0, 3_000, 'acked'), write(10_000, 14_000, 'failed'), write(20_000, null, null)],
  };
  const dotsOf = (showsOutcomes: boolean) =>
    latencyLayers(
      { journal, outcome: outcomeWith(), now: S, medianUs: 3_000, dotRadius: 2, showsOutcomes, twin: null },
      COLOURS,
    ).flatMap((layer) =>
      layer.is === 'dots' ? layer.samples.map(({ at, value }) => [layer.colour, at, value]) : [],
    );

  test('have a dot where each write ended, hollow if it failed, and let one that waits climb to now', () => {
    expect(dotsOf(false)).toEqual([
      ['ink2', 3_000, 3_000],
      ['panel', 14_000, 4_000],
      ['accent', S, 980_000],
    ]);
  });

  test('can single out a write that failed', () => {
    expect(dotsOf(true)).toContainEqual(['accent', 14_000, 4_000]);
  });
});

test('a curve that leaves its plot keeps its slope up to the edge', () => {
  const samples = [0, 4 * S].map((at) => ({ at, value: at }));
  const layers: PlotLayer[] = [{ is: 'curve', samples, colour: 'ink' }];
  const [curve] = plotShapes(
    { box: rect(100, 0, 400, 100), scale: easedLinearScale(S, S), layers },
    AXIS,
    COLOURS,
  );
  const points = curve?.is === 'polyline' ? curve.points : [];
  expect(points.map(({ x, y }) => [Math.round(x), Math.round(y)])).toEqual([
    [100, 100],
    [205, -5],
    [500, -5],
  ]);
});
