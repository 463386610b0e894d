import { expect, test } from 'vitest';
import type { WriteAndLagWindow, LagCurve } from '../../model/journal.ts';
import type { Gap } from '../../model/outcome.ts';
import { outcomeWith } from '../../model/testing.ts';
import { TS_MAX, TS_ZERO } from '../../model/ts.ts';
import { rect } from '../base/geometry.ts';
import type { Palette } from '../theme/palette.ts';
import { lagSamplesUntil } from './lag.ts';
import { latencyLayers } from './latency.ts';
import { plotShapes } from './plot.ts';
import { linearScale } from './scales.ts';
import { gapLayers, mergeGaps, oldestWaitingWriteStart } from './service-gaps.ts';

const S = 1_000_000;
const COLOURS = { accent: 'accent', warn: 'warn' } as Palette;

function gap(fromMs: number, untilMs: number | null, cause: Gap['cause'] = 'silence'): Gap {
  return { startKey: '', endKey: '', regions: [], zone: null, fromMs, untilMs, cause };
}

test('gaps that overlap are one shade, and an open one reaches the playhead', () => {
  const gaps = [
    gap(1_000, 2_000),
    gap(1_200, 1_300),
    gap(1_500, 2_500),
    gap(4_000, null),
    gap(3_500, 4_200),
    gap(5_000, 5_100),
  ];
  expect(mergeGaps(gaps, 6 * S)).toEqual([
    { from: S, to: 2.5 * S, state: 'over' },
    { from: 3.5 * S, to: 6 * S, state: 'open' },
  ]);
});

test('a shade has the height of its plot, and ends at the edges of the window', () => {
  const box = rect(0, 0, 100, 50);
  const layers = gapLayers(outcomeWith({}, { gaps: [gap(0, 500), gap(1_500, null)] }), 9 * S, 'warn');
  const shapes = plotShapes(
    { box, scale: linearScale(1), layers },
    { box, window: { from: S, to: 2 * S } },
    COLOURS,
  );
  const points = [
    { x: 50, y: 0 },
    { x: 50, y: 50 },
    { x: 100, y: 50 },
    { x: 100, y: 0 },
  ];
  expect(shapes).toMatchObject([{ is: 'polygon', points, data: { 'data-gap': 'open' } }]);
});

test('the oldest waiting write rises to the playhead, also where the journal has none', () => {
  const journal: WriteAndLagWindow = {
    to: 5 * S,
    waitsUs: 50_000,
    isSample: true,
    keptFrom: 0,
    writes: [],
    figures: { writeP50Ms: null, failedWrites: 0 },
    slowest: [],
    lags: [],
    costs: [],
    copies: [],
    splitKeys: [],
  };
  const outcome = outcomeWith({ atMs: 5_000 }, { oldestWaitingMs: 2_000, gaps: [gap(3_000, null)] });
  const layers = latencyLayers(
    { journal, outcome, now: 5 * S, medianUs: null, dotRadius: 2, twin: null },
    COLOURS,
  );
  const [rising] = layers.flatMap((layer) => (layer.is === 'curve' ? [layer.samples] : []));
  expect(rising?.at(-1)).toEqual({ at: 5 * S, value: 2 * S });
});

test('a write that is merely on its way does not wait', () => {
  expect(
    oldestWaitingWriteStart(outcomeWith({}, { oldestWaitingMs: 2, gaps: [gap(0, null, 'no-leader')] })),
  ).toBeNull();
});

test('a lag rises up to the playhead while its checkpoint stands still, and before there is one', () => {
  const checkpoint = { at: S, ts: TS_MAX, ageUs: S };
  const stuck: LagCurve = { changefeed: 'cf-1', points: [{ at: S, us: 1.2 * S }], checkpoint };
  const start = { at: 2 * S, ts: TS_ZERO, ageUs: 0 };
  const curves = [stuck, { changefeed: 'cf-2', points: [], checkpoint: start }];
  expect(curves.map((curve) => lagSamplesUntil(curve, 8 * S).at(-1))).toEqual([
    { at: 8 * S, value: 8 * S },
    { at: 8 * S, value: 6 * S },
  ]);
});
