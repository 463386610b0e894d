import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { orThrow } from '../../model/arguments.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { TRADE_OFF_DIAL_IDS, type TradeOffDialId } from '../../scenario/trade-off/dials.ts';
import { linkNameOfChartPoint, planVary } from '../../scenario/trade-off/plan.ts';
import { rect } from '../base/geometry.ts';
import { lineSegmentsOf } from '../chart/samples.ts';
import { stripMarkup } from '../narration/markup.ts';
import {
  plotLineName,
  noteOnTradeOff,
  describeTradeOff,
  type TradeOffCurves,
} from '../narration/trade-off.ts';
import { RECORDED_RESULTS } from '../subjects/recorded.ts';
import type { Palette } from '../theme/palette.ts';
import { layoutCurves } from './layout-curves.ts';

function curvesOf(id: TradeOffDialId, name: string): TradeOffCurves {
  const plan = orThrow(planVary(must(libraryDoc(id), 'a story'), [], { over: [] }));
  return {
    plan,
    answers: RECORDED_RESULTS.dials[id].answers,
    chosen: must(
      plan.points.find((each) => linkNameOfChartPoint(each) === name),
      'a point',
    ),
  };
}

test.each([
  ['fr-vs-leader', 'own:1', /1 replica per zone, agents save nothing/],
  ['fr-vs-leader', 'baseline:3', /from 7.4.kB to 2.8.kB\. The cost/],
  ['ckpt-global-vs-partial', 'own:20ms', /do not help/],
  ['capture-joins', 'own:1s', /3 of the healthy captures/],
] as const)('%s at %s tells a gain only where there is one', (id, name, words) => {
  expect(stripMarkup(describeTradeOff(curvesOf(id, name)))).toMatch(words);
});

test.each(['broken', 'unjudged', 'unfinished', 'degraded'] as const)(
  'a point that is %s is on no line, and is not told as a result',
  (status) => {
    const fine = curvesOf('a-store-dies', 'own:100ms');
    const curves = {
      ...fine,
      answers: fine.answers.with(2, fine.answers[2]?.map((each) => ({ ...each, status })) ?? null),
    };
    const { layers } = layoutCurves(curves, 'withoutServiceMs', rect(0, 0, 300, 200), 0, {} as Palette);
    const joined = layers.flatMap((layer) =>
      layer.is === 'curve' ? lineSegmentsOf(layer.samples, Infinity) : [],
    );
    expect(joined.map((run) => run.map(({ at }) => at))).toEqual([
      [0, 1],
      [3, 4],
    ]);
    expect(describeTradeOff(curves)).not.toContain('makes writes unavailable');
    expect(noteOnTradeOff(curves).warns).toBe(status);
  },
);

test.each([100, 105, 110, 120, 140])('no label lies on a flat curve in a plot of %i px', (height) => {
  const box = rect(0, 0, 324, height);
  const { marks, shapes } = layoutCurves(
    curvesOf('dr-undo', 'own:2s'),
    'medianLagMs',
    box,
    24,
    {} as Palette,
  );
  const curve = must(
    marks.find(({ point }) => point.line === 'baseline'),
    'a mark',
  );
  const [y = curve.y] = shapes.flatMap((each) =>
    each.is === 'text' && each.words === 'redo log' ? each.y : [],
  );
  expect(Math.abs(y - curve.y)).toBeGreaterThan(7);
});

// The plot sizes of a narrow window, of phones from 340 px, and of a desktop.
const PLOTS = [rect(0, 0, 235, 88), rect(0, 0, 274, 100), rect(0, 0, 324, 140), rect(0, 0, 420, 280)];

test.each(TRADE_OFF_DIAL_IDS)('the labels of %s keep the vertical order of their points', (dial) => {
  const plan = orThrow(planVary(must(libraryDoc(dial), 'a story'), [], { over: [] }));
  const cases = plan.figures.flatMap((id) => PLOTS.map((box) => ({ id, box })));
  for (const chosen of plan.points.filter(({ line }) => line === 'own'))
    for (const { id, box } of cases) {
      const curves = { plan, answers: RECORDED_RESULTS.dials[dial].answers, chosen };
      const { marks, shapes } = layoutCurves(curves, id, box, 24, {} as Palette);
      const texts = shapes.filter((shape) => shape.is === 'text');
      // A label consists of two texts: a value, followed by the name of its line.
      const figureBefore = (name: string) => texts[texts.findLastIndex(({ words }) => words === name) - 1];
      const heights = marks
        .filter(({ point, result }) => point.value === chosen.value && result?.status === 'ok')
        .sort((a, b) => a.y - b.y)
        .map(({ point }) => Math.round(must(figureBefore(plotLineName(plan, point)), 'a label').y));
      expect(heights, `${id} at ${linkNameOfChartPoint(chosen)}, ${box.w} px`).toEqual(
        heights.toSorted((a, b) => a - b),
      );
    }
});

test('a dial says which of its values TiCDC does not accept', () => {
  expect(noteOnTradeOff(curvesOf('dr-undo', 'own:2s')).words).toMatch(/rejects .* under 30 s/);
  expect(noteOnTradeOff(curvesOf('capture-joins', 'own:3s')).words).toMatch(/under 5 s .* 10 s/);
});

test('RPO points to the median at risk', () => {
  const curves = curvesOf('dr-undo', 'own:2s');
  expect(noteOnTradeOff({ ...curves, plan: { ...curves.plan, figures: ['rpoMs', 'rtoMs'] } })).toMatchObject({
    words: expect.stringContaining('timing of the disaster'),
    offer: { change: { figures: 'medianAtRiskMs,rpoMs' } },
  });
});

test('an outage that nearly doubles is given as a range', () => {
  const curves = curvesOf('a-store-dies', 'own:100ms');
  const first = must(curves.answers[0]?.[0], 'a result');
  const answers = curves.answers.map((_, i) => [
    { ...first, figures: { ...first.figures, withoutServiceMs: 1_100 + 250 * i } },
  ]);
  expect(noteOnTradeOff({ ...curves, answers }).words).toMatch(
    /from 1.1.s to 2.1.s, but one seed cannot distinguish/,
  );
});

test('a note names the line whose runs have no result, if the other line is fine', () => {
  const fine = curvesOf('fr-vs-leader', 'own:1');
  const baselineRuns = fine.plan.points.flatMap(({ line, run }) =>
    line === 'baseline' ? fine.plan.runs.indexOf(run) : [],
  );
  const failure = { status: 'unjudged', why: [['outcome.not-judged', ['unjudged.rest']]] } as const;
  const answers = fine.answers.map((results, i) =>
    baselineRuns.includes(i) ? (results?.map((each) => ({ ...each, ...failure })) ?? null) : results,
  );
  expect(noteOnTradeOff({ ...fine, answers }).words).toMatch(
    /only the run “by leader” could not be checked\. .*quiesce/,
  );
});
