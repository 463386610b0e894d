import { expect, test } from 'vitest';
import type { Cost } from '../../model/cost.ts';
import type { Frame } from '../../model/frame.ts';
import type { SeriesWindow } from '../../model/series.ts';
import { US_PER_S } from '../../model/time.ts';
import type { CauseStatement } from '../../model/words/causes.ts';
import { rect } from '../base/geometry.ts';
import type { Pen } from '../base/pen.ts';
import { boxOf } from './chart-notes.ts';
import { costsOn, labelsOf } from './cost-labels.ts';
import { placeOf, roomOf } from './cost-notes.ts';

const S = US_PER_S;
const FRAME = { azs: [] } as Partial<Frame> as Frame;
const PLOT = rect(0, 0, 400, 100);
const AXIS = { box: PLOT, window: { from: 0, to: 40 * S } };
const down = (process: string) => ['cause.down', process] as const;

function spike(from: number, to: number, says: CauseStatement, isFailure = true): Cost {
  return {
    ...{ of: 'changefeed', id: 'cf-1', from: from * S, to: to * S },
    peak: { at: to * S, us: 3 * S, usualUs: S },
    causes: [{ says, chain: [], from: from * S, us: S, isFailure }],
  };
}

test('each root has a label, and one that two costs share at a time is told once', () => {
  const both = spike(1, 3, ['cause.several', [down('pd-1'), ['cause.paused', 'pd-2']]]);
  const labels = labelsOf([both, spike(2, 4, down('pd-1')), spike(8, 9, down('pd-1'))], FRAME);
  expect(labels.map(({ words, from }) => [words, from / S])).toEqual([
    ['pd-1 is down', 1],
    ['pd-2 is paused', 1],
    ['pd-1 is down', 8],
  ]);
});

test('data at risk is labelled only where a failure lifts it above its teeth', () => {
  const isLabelled = (cost: Cost, riskMs: number, spec: object) => {
    const scenario = { cluster: { changefeeds: [{ id: 'cf-1', ...spec }] } };
    const series = {
      t: Float64Array.of(2 * S),
      bucketUs: 1,
      values: { 'data-at-risk': Float64Array.of(riskMs) },
    } as SeriesWindow;
    return costsOn('rpo', 0, { scenario, series, journal: { costs: [cost] } }, FRAME, 9 * S).length > 0;
  };
  const [failure, syncpoints] = [spike(1, 3, down('pd-1')), { syncpointIntervalUs: 2 * S }];
  expect([2_900, 4_000].map((ms) => isLabelled(failure, ms, syncpoints))).toEqual([false, true]);
  expect([900, 2_900].map((ms) => isLabelled(failure, ms, { ...syncpoints, redo: {} }))).toEqual([
    false,
    true,
  ]);
  expect(isLabelled(spike(1, 3, ['cause.no-owner'], false), 4_000, syncpoints)).toBe(false);
});

test('a label has the room between the peaks of other causes', () => {
  const own = spike(20, 22, down('pd-1'));
  const room = (...others: Cost[]) => roomOf(own, [own, ...others], PLOT, AXIS);
  expect(room()).toEqual(PLOT);
  expect(room(spike(5, 10, down('pd-2')), spike(28, 30, down('pd-3')))).toEqual(rect(100, 0, 200, 100));
  expect(room(spike(5, 10, down('pd-1')), spike(19, 21, down('pd-2')))).toEqual(PLOT);
});

test('a label stays in its room, or is left out', () => {
  const room = rect(100, 0, 200, 100);
  expect([50, 150, 250].map((w) => placeOf(room, w, [200, 220 - w], [])?.x)).toEqual([200, 148, undefined]);
});

test('a label keeps clear of the top of a large figure', () => {
  const figure = boxOf({ unit: 1 } as Pen, {
    is: 'text',
    words: '8.6 s',
    x: 300,
    y: 22,
    colour: '',
    size: 21,
  });
  expect(placeOf(PLOT, 390, [0, 0], [figure])?.y).toBe(32);
});
