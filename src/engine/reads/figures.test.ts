// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { compareReportNumbers } from '../../model/figures.ts';
import { differencesBetweenRuns } from '../outcome/comparison.ts';
import { simulateReadClients } from './testing.ts';

type Played = ReturnType<typeof simulateReadClients>;

const CUT = '1s fault id=cut fault=partition-az az=az-3';
const HEALED = [CUT, '3s heal id=cut'];

describe('the outcome', () => {
  test('has no gap where distance explains every wait', () => {
    expect(simulateReadClients({ far: {} }).report.outcome.reads).toMatchObject({
      longestGap: null,
      openGaps: [],
    });
  });

  test('keeps the longest gap of any reader once it is over, and stays ok', () => {
    const { report, reader } = simulateReadClients(
      { near: { az: 'az-1' }, far: {} },
      { seconds: 6, script: HEALED },
    );
    const { longestGap, openGaps } = must(report.outcome.reads, 'reads');
    expect(longestGap).toMatchObject({ reader: 'far', lengthMs: reader('far').longestGapMs });
    expect(longestGap?.fromMs).toSatisfy((ms: number) => ms > 900 && ms < 1_300);
    expect(longestGap?.lengthMs).toBeGreaterThan(1_700);
    expect([report.outcome.result, openGaps]).toEqual(['ok', []]);
  });

  test('lists the gaps that are open, the longest first', () => {
    const { report } = simulateReadClients({ late: { startAtUs: '2s' }, far: {} }, { script: [CUT] });
    const { longestGap, openGaps } = must(report.outcome.reads, 'reads');
    expect(openGaps.map(({ reader }) => reader)).toEqual(['far', 'late']);
    expect(longestGap).toEqual(openGaps[0]);
  });
});

describe('latency.read', () => {
  test('has the wait of a reader for its timestamp, and each read once', () => {
    const { report, reader, all } = simulateReadClients({ far: {} }, { seconds: 6, script: HEALED });
    expect(report.latency.read?.maxMs).toBe(reader('far').latency?.maxMs);
    expect(report.latency.read?.maxMs).toBeGreaterThan(1_700);
    expect(report.latency.read?.count).toBe(all('txn.read').filter(({ keys }) => keys.length > 0).length);
  });

  test('has the sums of a bank without readers', () => {
    const { report, all } = simulateReadClients({}, { bank: { sumPercent: 100 } });
    const sums = all('txn.read').filter(({ keys }) => keys.length === 10).length;
    expect(sums).toBeGreaterThan(10);
    expect(report.latency.read?.count).toBeGreaterThanOrEqual(sums);
  });
});

test('the curve and the metrics of a reader have its latency, and then its gap', () => {
  const { engine, reader } = simulateReadClients({ far: {} }, { script: [CUT] });
  const curve = [...must(engine.series(0, 3_000_000, 30).values['read:far'], 'a curve')];
  const before = curve.slice(6, 10).filter((ms) => !Number.isNaN(ms));
  expect(before).not.toEqual([]);
  for (const ms of before) expect(ms).toBeCloseTo(60, -1);
  expect(curve.at(-1)).toBeGreaterThan(1_600);

  const samples = engine.scrape().samples.filter(({ labels }) => labels['instance'] === 'reader-far');
  const { answered, longestGapMs, crossAzBytes } = reader('far');
  expect(Object.fromEntries(samples.map(({ name, value }) => [name, value]))).toEqual({
    raftide_read_seconds_sum: expect.toSatisfy((s: number) => s > 0.055 * answered && s < 0.1 * answered),
    raftide_read_seconds_count: answered,
    raftide_read_failures: 0,
    raftide_read_gap_seconds: expect.closeTo(longestGapMs / 1_000),
    raftide_read_cross_zone_bytes: crossAzBytes,
  });
});

describe('a comparison', () => {
  const play = (script: readonly string[], far: object = {}) =>
    simulateReadClients({ far }, { seconds: 4, script, bank: { noteBytes: 4_000 } });
  /** Returns each difference between two runs, and whether run `b` has the larger value. */
  const between = (a: Played, b: Played) => {
    const compared = ({ engine, report }: Played) => ({ ...report, scenario: engine.doc });
    const effects = differencesBetweenRuns(compared(a), compared(b));
    if (!effects.ok) throw new Error(effects.error);
    return effects.value.map((each) => [each.figure, each.subject, each.b > each.a]);
  };
  const STALE = '1500ms setReads reader=far replicaRead=closest-replicas stalenessUs=1200ms';

  test.each([
    [['1s reroll salt=1'], []],
    [['1s setReads reader=far replicaRead=closest-replicas'], [['readBytes', 'far', false]]],
    [
      [STALE],
      [
        ['readLatency', 'far', false],
        ['readBytes', 'far', false],
      ],
    ],
    [[CUT], [['readGap', 'far', true]]],
    // The read client's few answers are fast and cheap, which must not count as a gain.
    [[STALE, CUT.replace('1s', '2500ms')], [['readGap', 'far', true]]],
    [['1s setReads reader=far stalenessUs=1h'], [['missedReads', 'far', true]]],
  ])('finds what %j does to a reader', (script, effects) => {
    expect(between(play([]), play(script))).toEqual(effects);
  });

  test('tells of a reader that was killed, however many answers it had before', () => {
    const far = { replicaRead: 'closest-replicas', stalenessUs: '1200ms' };
    const killed = play(['500ms reroll salt=1', '3s kill process=reader-far'], far);
    expect(between(play([], far), killed)).toEqual([['missedReads', 'far', true]]);
  });

  test('has the figures of each reader, and no latency for one without an answer', () => {
    const figures = compareReportNumbers(play([]).report, play([CUT.replace('1s', '0s')]).report);
    const of = (name: string) => figures.find((each) => each.name === `reads.far.${name}`);
    expect(of('latency.p50Ms')).toMatchObject({ a: expect.closeTo(60, -1), b: null, ratio: null });
    expect(of('answered')?.b).toBe(0);
    expect(of('longestGapMs')?.b).toBe(3_700);
    expect(of('costUsd')?.a).toBeGreaterThan(0);
  });
});
