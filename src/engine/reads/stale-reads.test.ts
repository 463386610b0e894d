// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { Rng } from '../../base/rng.ts';
import { physicalMs } from '../../model/ts.ts';
import { engineOf } from '../testing.ts';
import { clusterWithFarZone, simulateReadClients } from './testing.ts';

const CLOSEST = { replicaRead: 'closest-replicas' };
const stale = (stalenessUs: string) => ({ ...CLOSEST, stalenessUs });
const CUT = 'fault id=cut fault=partition-az az=az-3';

test.each([1, 2, 3, 4, 5])(
  'on random distances each way takes the sum of its round trips: seed %i',
  (seed) => {
    const rng = Rng.fromSeed(seed);
    const [toLeader = 0, toPd = 0] = [0, 1].map(() => rng.between(2, 120));
    const distances = [
      { between: ['az-1', 'az-3'], roundTripUs: toLeader * 1_000 },
      { between: ['az-2', 'az-3'], roundTripUs: toPd * 1_000 },
    ];
    const { reader, report, engine } = simulateReadClients(
      { leader: {}, follower: CLOSEST, stale: stale('2s') },
      { seconds: 4, cluster: { leaderAz: 'az-1', pd: { az: 'az-2' }, distances } },
    );
    const local = (2 * engine.doc.config.net.intraAzUs) / 1_000;
    const sums = { leader: toPd + toLeader, follower: toPd + local + toLeader, stale: local };
    for (const [id, ms] of Object.entries(sums))
      expect(Math.abs((reader(id).latency?.p50Ms ?? Infinity) - ms), id).toBeLessThan(Math.max(5, ms / 10));
    expect(reader('stale').staleness?.p50Ms).toSatisfy((ms: number) => Math.abs(ms - 2_000) < 60);
    expect(report.outcome.result).toBe('ok');
  },
);

describe('in a zone that is cut off', () => {
  test.each([
    [2, 3.1],
    [3, 4.4],
  ])('reads as of %i s ago go on for that long, less the age of the safe ts', (staleness, cutS) => {
    const { all, report, reader } = simulateReadClients(
      { follower: CLOSEST, stale: { ...stale(`${staleness}s`), thinkUs: '10ms' } },
      { seconds: cutS + staleness + 2, script: [`${cutS}s ${CUT}`] },
    );
    const granted = must(all('tso.granted', 1)[0], 'a timestamp');
    const safe = must(
      all('safe-ts.advanced').findLast(({ store }) => store === 3),
      'a safe ts',
    );
    const ageS = cutS - (granted.s + (physicalMs(safe.ts) - physicalMs(granted.last)) / 1_000);
    const after = all('read.served', cutS + 0.01);
    expect(new Set(after.map(({ reader: who, way }) => `${who} ${way}`))).toEqual(
      new Set(['reader-stale stale']),
    );
    expect(ageS).toSatisfy((s: number) => s > 0.5 && s < 1.2);
    expect(Math.abs((after.at(-1)?.s ?? 0) - (cutS + staleness - ageS))).toBeLessThan(0.1);
    expect([reader('stale').waiting, reader('follower').waiting]).toEqual([1, 1]);
    expect(report.outcome).toMatchObject({ result: 'degraded', reads: { stuck: 2 } });
  });

  test('they stop earlier where garbage collection may have begun', () => {
    const { all, report } = simulateReadClients(
      { far: stale('3s') },
      { seconds: 5, script: [`3200ms ${CUT}`], set: ['reads.gcNoticeUs=1s'] },
    );
    expect(all('read.served').at(-1)?.s).toSatisfy((s: number) => s > 3.6 && s < 4.2);
    expect(report.warnings.join()).toContain('may be below the GC safe point');
  });
});

describe('a stale read', () => {
  test('above the safe ts goes to the leader, and the report says so', () => {
    const script = ['2s read reader=far key=t1_r3 store=3'];
    const { reader, report, first } = simulateReadClients({ far: stale('300ms') }, { script });
    const { answered, served, fallbacks } = reader('far');
    expect([served.stale, served.lease, fallbacks]).toEqual([0, answered, answered]);
    expect(first('client.answered').answer).toMatchObject({ 1: { 0: 'failure.data-is-not-ready' } });
    expect(report.warnings).toEqual([expect.stringContaining('keys of its stale reads another way')]);
  });

  test('with a bound is as new as the slowest store allows, and no older than the bound', () => {
    const cluster = { distances: clusterWithFarZone(30_000).distances, splitKeys: ['t1_r3', 't1_r6'] };
    const { reader } = simulateReadClients(
      { far: { ...stale('1h'), bounded: true, startAtUs: '2s' } },
      { seconds: 4, cluster },
    );
    expect(reader('far').staleness?.maxMs).toSatisfy((ms: number) => ms > 500 && ms < 1_600);
    expect(reader('far').fallbacks).toBe(0);
    const tight = simulateReadClients({ far: { ...stale('300ms'), bounded: true } }, { cluster });
    expect(tight.reader('far').staleness?.maxMs).toBeLessThan(400);
  });

  test('brings the rounds of a leader forward to one in 5 s', () => {
    const { all } = simulateReadClients(
      { far: { stalenessUs: '1s', thinkUs: '200ms' } },
      { seconds: 12, set: ['reads.advanceTsIntervalUs=20s'], bank: { endAtUs: '1s' } },
    );
    const rounds = all('safe-ts.advanced').filter(({ store }) => store === 1);
    expect(rounds.map(({ s }) => Math.round(s))).toEqual([5, 10]);
  });

  test('below the safe point is refused', () => {
    const set = [
      'pd.gcLifeTimeUs=1s',
      'pd.gcRunIntervalUs=200ms',
      'store.gcPollUs=100ms',
      'reads.gcNoticeUs=500ms',
    ];
    const { reader, report, all } = simulateReadClients(
      { old: stale('3s'), young: stale('900ms') },
      { seconds: 4, set },
    );
    expect(all('gc.collected')).not.toEqual([]);
    expect(reader('old')).toMatchObject({ answered: 0, latency: null, failed: reader('old').issued });
    expect(reader('young').answered).toBeGreaterThan(20);
    expect(reader('young').failed).toBe(0);
    expect(report.outcome.result).toBe('degraded');
    expect(report.warnings.join()).toContain('error 9006');
  });

  test('of a key with hundreds of newer versions is judged', () => {
    const { report, all, reader } = simulateReadClients(
      { far: stale('2s') },
      { bank: { accounts: 2, thinkUs: 0 }, cluster: {} },
    );
    expect(all('txn.committed', 1).length).toBeGreaterThan(100);
    expect(reader('far').served.stale).toBeGreaterThan(5);
    expect(report.outcome).toMatchObject({ result: 'ok', notJudged: [] });
  });

  test('waits until the run is that old, unless setReads ends the wait', () => {
    const script = ['1s setReads reader=changed stalenessUs=0'];
    const { reader, report } = simulateReadClients(
      { far: stale('1h'), changed: stale('1h') },
      { seconds: 2, script },
    );
    expect(reader('changed').served.follower).toBeGreaterThan(3);
    expect(report.warnings).toEqual(['reader far in az-3 has made no read']);
  });
});

test('a seek with readers comes to the same run and the same report', () => {
  const script = [
    '1200ms splitRegion region=1 key=t1_r5',
    '1500ms setReads reader=leader replicaRead=follower',
    '2s kill process=store-3',
    '2400ms restart process=store-3',
    '3s kill process=reader-stale',
    '3100ms restart process=reader-stale',
  ];
  const readers = { leader: {}, follower: { ...CLOSEST, keys: 0 }, stale: stale('1200ms') };
  const { engine: straight, report } = simulateReadClients(readers, {
    seconds: 5,
    script,
    bank: { threads: 4, thinkUs: '10ms' },
  });
  const engine = engineOf(straight.doc);
  engine.advance(5_000_000);
  for (const at of [4_100_000, 1_600_000, 2_900_000, 300_000, 5_000_000]) engine.seek(at);
  expect(engine.keyframes?.count).toBeGreaterThan(2);
  expect(engine.fingerprint).toBe(straight.fingerprint);
  expect(engine.report().reads).toEqual(report.reads);
  expect(engine.series(0, 5_000_000, 50).values).toEqual(straight.series(0, 5_000_000, 50).values);
});
