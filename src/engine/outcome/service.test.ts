// @module-tag long

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseScenario } from '../../scenario/document/parse.ts';
import { engineOf, withLighterLoad, storyOf } from '../testing.ts';
import { ALL_KEYS, ServiceGapLog } from './gaps.ts';
import { storyWithoutCommands, changedScenario, playToEnd, outcomeInEnglish } from './testing.ts';

const outcomeOf = (...args: Parameters<typeof playToEnd>) => playToEnd(...args).report().outcome;

test('before anything has run, nothing holds', () => {
  const { outcome } = engineOf(storyOf('first-light')).frame();
  expect(outcome).toMatchObject({ result: 'unjudged', safety: { judged: 0 }, notJudged: [{ why: 'idle' }] });
  expect(outcome.delivery).toMatchObject([{ id: 'cf-1', starting: true, lacking: null }]);
  expect(outcomeInEnglish(outcome)).toBe('Nothing has run yet.');
});

test('a calm run is ok, and only checks that judged are counted', () => {
  const report = playToEnd(storyWithoutCommands('first-light', 15)).report();
  expect(report.outcome).toMatchObject({ result: 'ok', service: { withoutServiceMs: 0, gaps: [] } });
  expect(report.outcome.safety.judged).toBe(
    report.checks.filter(({ evaluations }) => evaluations > 0).length,
  );
  expect(outcomeInEnglish(report.outcome)).toBe(
    'All 347 writes were acknowledged, the slowest in 4.3 ms. The downstream cluster is 1.2 s behind.',
  );
});

test('writes that get no answer count with their age', () => {
  const report = playToEnd(storyWithoutCommands('first-light', 15), [
    '5s fault id=f fault=cut-link from=client-1 to=store-2',
  ]).report();
  const { result, service } = report.outcome;
  expect([report.ok, result]).toEqual([true, 'degraded']);
  expect(service).toMatchObject({ offered: 135, answered: 131, failed: 0, waiting: 4 });
  expect(service.withoutServiceMs).toBeCloseTo(9_919, -1);
  expect(service.latency?.maxMs).toBe(service.withoutServiceMs);
  expect(service.gaps).toMatchObject([
    { regions: [2], zone: 'az-1', untilMs: null },
    { regions: [5], zone: 'az-1', untilMs: null },
  ]);
  expect(outcomeInEnglish(report.outcome)).toContain(
    'No write to Region 2 has been acknowledged for 9.9 s, and none to Region 5 for 9.4 s. All four threads are waiting.',
  );
});

test('a merged Region has no gap, although a store that is cut off still holds it', () => {
  // With this seed, Region 2 is last seen stopped, and is merged before the next check.
  const scenario = parseScenario({
    v: 1,
    id: 'merged',
    seed: 868_316,
    untilUs: '40s',
    cluster: { splitKeys: ['h', 'p'] },
    config: { raft: { hibernate: false } },
    workload: [{ kind: 'mixed', id: 'load', threads: 1, thinkUs: '200ms' }],
  });
  if (!scenario.ok) throw new Error(scenario.error);
  const engine = playToEnd(scenario.value, [
    '2s fault id=a fault=cut-link from=store-2 to=store-3',
    '2s fault id=b fault=cut-link from=store-2 to=store-1',
    '8.5s removePeer region=1 store=2',
    '17s mergeRegion region=2 target=1',
  ]);
  expect(engine.frame().regions.map(({ id }) => id)).toEqual([1, 3]);
  const { result, service } = engine.report().outcome;
  expect(service.gaps.filter(({ untilMs }) => untilMs === null)).toEqual([]);
  expect(result).toBe('ok');
});

test('a gap that is over is told, and leaves the result ok', () => {
  const outcome = outcomeOf(storyWithoutCommands('first-light', 7), ['3s kill process=store-1']);
  expect(outcome.result).toBe('ok');
  expect(outcomeInEnglish(outcome)).toMatch(
    /^Regions 1 and 4 were unavailable for up to 1\.\d s\. All \d+ writes were eventually acknowledged/,
  );
});

test('a transaction that waits for its start ts waits for all keys, in the journal too', () => {
  const engine = engineOf(
    changedScenario(storyWithoutCommands('mq-consumer', 4.2), ['1.2s pause process=pd-1']),
  );
  engine.advance(4_200_000);
  const { outcome } = engine.report();
  expect(outcome).toMatchObject({
    result: 'degraded',
    service: { gaps: [{ startKey: '', endKey: '', untilMs: null }] },
  });
  expect(outcomeInEnglish(outcome)).toMatch(/^No write has been acknowledged for 3\.0 s/);
  const waiting = engine.journal(0, engine.at).writes.filter(({ until }) => until === null);
  expect(waiting.length).toBeGreaterThan(0);
  expect(waiting).toHaveLength(outcome.service.waiting);
});

test('an abort by a conflict is an answer, and transactions have reads', () => {
  const engine = engineOf(
    changedScenario(
      storyWithoutCommands('txn-bank', 1.5),
      [],
      ['workload.accounts=2', 'workload.thinkUs=1ms'],
    ),
    false,
  );
  let aborted = 0;
  engine.observe({ onRecord: ({ event }) => (aborted += event.kind === 'txn.aborted' ? 1 : 0) });
  engine.advance(1_500_000);
  const { outcome, latency } = engine.report();
  expect(aborted).toBeGreaterThan(10);
  expect(outcome.service.failed).toBe(0);
  expect(outcome.service.answered).toBeGreaterThanOrEqual(aborted + (latency.write?.count ?? Infinity));
  expect(outcome.service.answered - outcome.service.writes.answered).toBe(aborted);
  expect(outcome.service.writes.slowestMs).toBeCloseTo(latency.write?.maxMs ?? NaN, 0);
  expect(latency.read?.count).toBeGreaterThan(aborted);
});

test('Regions without a majority are a gap although nobody writes', () => {
  const outcome = outcomeOf({ ...storyWithoutCommands('first-light', 8), workload: [] }, [
    '3s kill process=store-1',
    '3s kill process=store-2',
  ]);
  expect(outcome).toMatchObject({ result: 'degraded', service: { offered: 0 } });
  expect(outcome.service.gaps).toMatchObject([
    { regions: [1, 2, 3, 4, 5, 6], zone: null, cause: 'no-majority' },
  ]);
});

test('a disaster is a gap until the application is served downstream', () => {
  const outcome = outcomeOf(storyOf('dr-undo'));
  expect(outcomeInEnglish(outcome)).toBe(
    'Service was restored after 2.3 s. 22 acknowledged transactions were lost.',
  );
  expect(outcome.service).toMatchObject({ waiting: 0, stalled: false });
  expect(outcome.delivery).toMatchObject([{ state: 'lost', lost: 22 }]);
});

describe('no way of stopping the system reads as ok', () => {
  test.each([
    ['first-light', ['3s kill process=client-1'], 'A client has been stopped for 6.0 s'],
    ['first-light', ['3s pause process=client-1'], 'A client has been stopped for 6.0 s'],
    ['txn-bank', ['1s kill process=pd-1'], 'No write has been acknowledged'],
    ['txn-bank', ['1s fault id=f fault=cut-link from=client-1 to=pd-1'], 'No write has been acknowledged'],
    ['first-light', ['3s fault id=f fault=stall-lane process=store-1 lane=apply'], 'unavailable'],
    ['first-light', ['3s fault id=f fault=stall-lane process=store-2 lane=storage'], 'No write to Region'],
    [
      'first-light',
      ['3s fault id=f fault=stall-disk process=store-1', '3s fault id=g fault=stall-disk process=store-2'],
      'unavailable',
    ],
    ['sql-sink', ['1.5s kill process=etcd-1'], 'behind and is missing changes'],
    ['first-light', ['3s fault id=f fault=stall-disk process=r-store-101'], 'behind and is missing changes'],
    ['sql-sink', ['1s pause process=mysql-1'], 'behind and is missing changes'],
    ['mq-consumer', ['1s kill process=kafka-1'], 'has been retrying after an error since'],
    ['ckpt-whole-way', ['3s pause process=mv-compute-1'], 'although their changefeed is keeping up'],
    ['ckpt-whole-way', ['3s removeChangefeed changefeed=cf-1'], 'views have stopped'],
  ])('%s, %j', (story, script, words) => {
    const outcome = outcomeOf(withLighterLoad(storyWithoutCommands(story, 9), 3), script);
    expect([outcome.result, outcomeInEnglish(outcome)]).toEqual(['degraded', expect.stringContaining(words)]);
  });

  test('threads that only read', () => {
    const outcome = outcomeOf(
      storyWithoutCommands('first-light', 9),
      ['3s fault id=f fault=cut-link from=client-1 to=store-2'],
      ['workload.deletePercent=0', 'workload.readPercent=100'],
    );
    expect(outcome).toMatchObject({ result: 'degraded', service: { offered: 0, blockedThreads: 4 } });
  });

  test('reads that are given up', () => {
    const outcome = outcomeOf(
      storyWithoutCommands('first-light', 8),
      ['1s kill process=store-2', '1s kill process=store-3'],
      ['workload.deletePercent=0', 'workload.readPercent=100', 'limits={"client.op-seconds":2}'],
    );
    expect(outcome.result).toBe('degraded');
    expect(outcome.service.failedReads).toBeGreaterThan(0);
  });
});

test('short gaps within a long one count once, also when there are too many to keep', () => {
  const scenario = parseScenario({
    v: 1,
    id: 'nested',
    seed: 1,
    untilUs: '5s',
    cluster: { clients: 2 },
    workload: [1, 2].map((n) => ({
      kind: 'mixed',
      id: `load-${n}`,
      threads: 1,
      thinkUs: '1s',
    })),
  });
  if (!scenario.ok) throw new Error(scenario.error);
  const pauses = Array.from({ length: 300 }, (_, i) => [
    `${1_500 + 10 * i}ms pause process=client-2`,
    `${1_505 + 10 * i}ms resume process=client-2`,
  ]);
  const { service } = outcomeOf(scenario.value, ['1s kill process=client-1', ...pauses.flat()]);
  expect(service.withoutServiceMs).toBe(4_000);
});

test('the time without service is the length of the union of the gaps', async () => {
  const gaps = fc.array(fc.record({ after: fc.nat(20), length: fc.integer({ min: 1, max: 30 }) }), {
    maxLength: 600,
    size: 'max',
  });
  await fc.assert(
    fc.property(gaps, fc.nat(40), (closed, openFor) => {
      const real = new ServiceGapLog();
      const covered = new Set<number>();
      const cover = (from: number, until: number) =>
        Array.from({ length: until - from }, (_, i) => covered.add(from + i));
      let now = 50;
      for (const { after, length } of closed) {
        now += after;
        real.close({ ...ALL_KEYS, zone: null, from: now - length, until: null, cause: 'wait' }, now);
        cover(now - length, now);
      }
      cover(now - openFor, now);
      expect(real.totalUs(now - openFor, now)).toBe(covered.size);
    }),
  );
});

test('a bank that queues for locks between distant zones is slow, but has service', () => {
  const far =
    'cluster.distances=[{"between":["az-1","az-2"],"roundTripUs":"80ms"},{"between":["az-1","az-3"],"roundTripUs":"80ms"}]';
  const bank = 'workload=[{"kind":"bank","id":"bank","threads":8,"accounts":10}]';
  const { service } = outcomeOf(storyWithoutCommands('txn-deadlock', 8), [], [far, bank]);
  expect(service.latency?.maxMs).toBeGreaterThan(1_500);
  expect([service.blockedThreads, service.failed, service.withoutServiceMs]).toEqual([0, 0, 0]);
});

test('a sink that is so slow that its checkpoint hardly moves waits for more capacity', () => {
  const slow = ['config.database.cores=1', 'config.database.rowUs=50ms'];
  const { delivery } = outcomeOf(storyWithoutCommands('sql-sink', 5), [], slow);
  expect(delivery[0]?.cause?.end).toBe('capacity');
});
