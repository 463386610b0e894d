// @module-tag long

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { agrees, valuesText, type FigureType, type Value } from './agreement.ts';
import { EXPERIMENT_IDS, surpriseOf } from './compare.ts';
import { countsOf } from './counts.ts';
import { DIFFERENCES } from './differences.ts';
import { unique } from './figure.ts';
import { experimentOf, PREDICTED_FIGURES, PREDICTED_SERIES, RECORDED_FIGURES } from './recorded.ts';

test.each<[FigureType, Value[], Value[], boolean]>([
  ['wait', [0, 4, 99], [2, 3], true],
  ['wait', [4.1], [2, 3], false],
  ['wait', [0.9], [2, 3], false],
  ['wait', [114], [100], true],
  ['wait', [116], [100], false],
  ['period', [111], [100], false],
  ['rate', [1.3], [1], false],
  ['wait', ['never', 'never', 3], [3, 'never'], true],
  ['wait', ['never', 'never', 3], [3], false],
  ['wait', [3], ['never'], false],
  ['wait', [3], [3, null], false],
  ['exact', ['a', 'b', 'c'], ['a', 'b'], true],
  ['exact', ['a', 'b', 'b'], ['a'], false],
])('a %s of %j beside the simulated %j agrees: %s', (type, real, simulated, expected) => {
  expect(agrees(type, real, simulated)).toBe(expected);
});

test('values are printed as a range, and each other value once', () => {
  expect(
    [
      [2, 2],
      [3, 'never', 1, 'never'],
      [true, null],
    ].map(valuesText),
  ).toEqual(['2', '1–3 or never', 'true or missing']);
});

test.each([
  ['rest.rowTsAge', 'agrees', 3, null],
  ['rest.rowTsAge', 'differs', 9, 'differs, and is no known difference'],
  ['zone-2s.outage', 'differs', 2, null],
  ['zone-2s.outage', 'agrees', 3.5, 'agrees now, but is listed as a difference'],
  ['zone-2s.outage', 'differs', 9, 'is no longer 2, as its difference says'],
  ['gc.refusedAfter', 'differs', null, 'could not be measured'],
] as const)('%s, which %s with %s, is reported as: %s', (id, verdict, value, expected) => {
  expect(surpriseOf({ id, type: 'wait', real: [], predicted: [], today: [value], verdict })).toBe(expected);
});

test('every recorded figure has an experiment, and every known difference is one judged figure', () => {
  expect(unique(RECORDED_FIGURES.map(({ id }) => experimentOf(id))).sort()).toEqual(
    EXPERIMENT_IDS.toSorted(),
  );
  const { judged, today } = countsOf(RECORDED_FIGURES);
  expect(DIFFERENCES.flatMap(({ figures }) => figures)).toHaveLength(judged - today);
});

test('the predictions keep the scores that they had on the day of the real runs', () => {
  expect(PREDICTED_SERIES.map(({ figures }) => countsOf(figures).predicted)).toEqual([214, 114, 98, 13, 300]);
});

test('the README has today’s count and the predicted one', () => {
  const readme = readFileSync(new URL('../../README.md', import.meta.url), 'utf8');
  const { judged, today } = countsOf(RECORDED_FIGURES);
  const foretold = countsOf(PREDICTED_FIGURES);
  const stated = [...readme.matchAll(/\[(\d+ of \d+)[^\]]*\]\(docs\/validation/g)].map(([, count]) => count);
  expect(stated).toEqual([`${today} of ${judged}`, `${foretold.predicted} of ${foretold.judged}`]);
});
