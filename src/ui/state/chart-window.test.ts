import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import {
  visiblePastDurationUs,
  PLAYHEAD_X_FRACTION,
  seriesWindowOf,
  defaultWindowUs,
  chartWindowAt,
} from './chart-window.ts';
import { INITIAL_UI_STATE } from './store.ts';
import type { UiState } from './store.ts';

const S = 1_000_000;
const ZOOMED = { ...INITIAL_UI_STATE, zoom: { from: 4 * S, to: 5 * S } };

test('a zoomed chart shows its range up to where the playhead usually stands, wherever in it the playhead is', () => {
  for (const now of [4 * S, 4.5 * S, 5 * S])
    expect(chartWindowAt(ZOOMED, now)).toEqual({ from: 4 * S, to: 4 * S + S / PLAYHEAD_X_FRACTION });
});

test('outside its range it follows the playhead, at the same scale', () => {
  expect([3 * S, 7 * S].map((now) => chartWindowAt(ZOOMED, now).from)).toEqual([2 * S, 6 * S]);
});

test('a zoom wins over the whole run', () => {
  expect(chartWindowAt({ ...INITIAL_UI_STATE, showsWholeRun: true }, 50 * S).from).toBe(0);
  expect(chartWindowAt({ ...ZOOMED, showsWholeRun: true }, 5 * S).from).toBe(4 * S);
});

test('the chart usually shows what 12 s of play cover, from 1 s to 30 s, and a design up to four times that', () => {
  const story = must(libraryDoc('first-light'), 'the default story');
  const shownAt = (rate: number, scenario = story) =>
    defaultWindowUs({ ...INITIAL_UI_STATE, scenario: { ...scenario, rate } }) / S;
  expect([0.01, 0.5, 10].map((rate) => shownAt(rate))).toEqual([1, 6, 30]);
  const design = { ...story, cluster: { ...story.cluster, streaming: [] } };
  expect([0.125, 0.5, 2].map((rate) => shownAt(rate, design))).toEqual([6, 12, 24]);
});

test('it stretches to keep an episode in sight, up to six times, and shrinks back when its mark has gone', () => {
  const shownAt = (now: number, closedAt: number | null) =>
    visiblePastDurationUs(
      { ...INITIAL_UI_STATE, episode: { from: 10 * S }, experiment: { closedAt } } as UiState,
      now * S,
    ) / S;
  expect([11, 30, 200].map((now) => shownAt(now, null))).toEqual([12, 23, 72]);
  expect([32, 37, 60].map((now) => shownAt(now, 20 * S))).toEqual([25, 20, 12]);
});

test('a story’s end shows the whole run, unless that runs on beyond a minute', () => {
  const shownAt = (now: number, run: 'running' | 'ended') =>
    visiblePastDurationUs({ ...INITIAL_UI_STATE, hasStoryEnded: true, frame: { run } } as UiState, now * S) /
    S;
  expect([shownAt(50, 'running'), shownAt(70, 'running'), shownAt(70, 'ended')]).toEqual([50, 12, 70]);
});

test('series cover the minute around the playhead, within what has been run', () => {
  const around = (cursor: number, showsWholeRun = false) => {
    const { from, to } = seriesWindowOf({
      ...INITIAL_UI_STATE,
      cursor: cursor * S,
      newest: 200 * S,
      showsWholeRun,
    });
    return `${from / S}–${to / S}`;
  };
  expect([around(10), around(100), around(190), around(100, true)]).toEqual([
    '0–60',
    '70–130',
    '140–200',
    '0–200',
  ]);
  expect(seriesWindowOf(INITIAL_UI_STATE)).toEqual({ from: 0, to: 1, points: 200 });
});
