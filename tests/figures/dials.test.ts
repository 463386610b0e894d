// @module-tag long

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { hash32 } from '../../src/base/hash.ts';
import { simulateTradeOffPoint } from '../../src/engine/figures/trade-off-point.ts';
import { storyOf } from '../../src/engine/testing.ts';
import { parseDuration } from '../../src/model/time.ts';
import { buildPointFigures, type PlottedFigureId, type CurveKind } from '../../src/model/trade-off.ts';
import { TRADE_OFF_DIAL_IDS, type TradeOffDialId } from '../../src/scenario/trade-off/dials.ts';
import { linkNameOfChartPoint, planVary, type VaryPlan } from '../../src/scenario/trade-off/plan.ts';
import { resultOfPoint, type TradeOffRunResults } from '../../src/scenario/trade-off/report.ts';
import { measured } from '../measured.ts';
import { expectRecorded, readRecording, RECORD_AGAIN } from './recording.ts';

function planOf(id: TradeOffDialId, seed = storyOf(id).seed): VaryPlan {
  const plan = planVary({ ...storyOf(id), seed }, [], { over: [] });
  if (!plan.ok) throw new Error(plan.error);
  return plan.value;
}

/** A recording is outdated when its documents change, or the golden run of its own story. */
function hashOf(id: TradeOffDialId): number {
  const file = new URL(`../../src/engine/golden/${id}.json`, import.meta.url);
  const golden: unknown = JSON.parse(readFileSync(file, 'utf8'));
  const documents = planOf(id).runs.map((run) => ({ ...run, title: '', shows: '', beats: [] }));
  return hash32(JSON.stringify([golden, documents]));
}

type Bounds = readonly (readonly [CurveKind, PlottedFigureId, least: number, most: number])[];

/** What follows from each protocol, for a value in ms. The protocol pages give the reasons. */
const ARITHMETIC: Readonly<Record<TradeOffDialId, (value: number) => Bounds>> = {
  'ycsb-a': (roundTrip) => [
    ['own', 'writeP50Ms', 3, 3.5],
    ['hlc', 'writeP50Ms', 3, 3.5],
    ['baseline', 'writeP50Ms', 3 + roundTrip, 4 + 2 * roundTrip],
    ['own', 'medianLagMs', 1_000, 1_300],
    ['baseline', 'medianLagMs', 400, 750],
  ],
  'capture-joins': (lease) => [
    ['own', 'worstLagMs', (2 / 3) * lease + 1_000, lease + 2_300],
    ['own', 'sessionsLost', 0, 0],
    lease < 1_200 ? ['baseline', 'sessionsLost', 3, 3] : ['baseline', 'sessionsLost', 0, 0],
  ],
  'dr-undo': (interval) => [
    ['own', 'medianAtRiskMs', interval / 2, interval / 2 + 1_400],
    ['baseline', 'medianAtRiskMs', 500, 1_000],
  ],
  'ckpt-global-vs-partial': (row) => [
    ['own', 'othersAgeMs', 1_000, 2_600],
    row <= 20
      ? ['baseline', 'othersAgeMs', 1_000, 2_600]
      : ['baseline', 'othersAgeMs', 11_000 * (1 - 40 / row), 13_000],
    ['baseline', 'logKeptBytes', 0, 0],
  ],
  'fr-vs-leader': (replicas) => [
    ['own', 'crossZoneBytes', 2 * 1_000, 2 * (1_200 + 100 * replicas)],
    ['baseline', 'crossZoneBytes', 2 * replicas * 1_150, 2 * replicas * 1_300],
  ],
  // A follower's timer has run for up to a heartbeat, and a client needs a moment to find the new leader.
  'a-store-dies': (tick) => [['own', 'withoutServiceMs', 8 * tick, 20 * tick + 300]],
};

function missesOf(id: TradeOffDialId, plan: VaryPlan, answers: TradeOffRunResults): string[] {
  return plan.points.flatMap((point) => {
    const { status, figures } = must(resultOfPoint(plan, answers, point), 'a result');
    const value = Number(point.value) || (parseDuration(point.value) ?? 0) / 1_000;
    return ARITHMETIC[id](value).flatMap(([line, name, least, most]) => {
      const figure = figures[name] ?? Number.NaN;
      return line !== point.line || (status === 'ok' && figure >= least && figure <= most)
        ? []
        : `${linkNameOfChartPoint(point)} is ${status}, ${name} ${figure}, not ${least} to ${most}`;
    });
  });
}

test.each(TRADE_OFF_DIAL_IDS)(
  'the dial of %s shows what its runs measure @full',
  { timeout: 240_000 },
  (id) => {
    expectRecorded('dials', id, { of: hashOf(id), answers: planOf(id).runs.map(simulateTradeOffPoint) });
  },
);

test.each(TRADE_OFF_DIAL_IDS)(
  'the recording of %s is of today’s model and documents, and agrees with arithmetic',
  (id) => {
    const { of, answers } = readRecording().dials[id];
    expect(of, RECORD_AGAIN).toBe(hashOf(id));
    expect(missesOf(id, planOf(id), answers)).toEqual([]);
  },
);

test.each(TRADE_OFF_DIAL_IDS)(
  'a recorded point of %s has the figures that the page measures in its run',
  (id) => {
    const { summary, frame } = measured(must(planOf(id).runs[0], 'a run'));
    const figures = buildPointFigures((name) => {
      const value = summary.figures[name];
      return value === null ? null : (expect.closeTo(value, 2) as number);
    });
    expect(readRecording().dials[id].answers[0]?.[0], RECORD_AGAIN).toMatchObject({
      figures,
      fingerprint: frame.fingerprint,
    });
  },
);

test.each(
  TRADE_OFF_DIAL_IDS.flatMap(
    (id) =>
      [
        [id, 2],
        [id, 3],
      ] as const,
  ),
)('the dial of %s agrees with arithmetic on seed %i too @full', { timeout: 240_000 }, (id, seed) => {
  const plan = planOf(id, seed);
  expect(missesOf(id, plan, plan.runs.map(simulateTradeOffPoint))).toEqual([]);
});
