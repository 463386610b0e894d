// @module-tag long

import { describe, expect, test } from 'vitest';
import { streamingClusterSpec, MATERIALIZED_VIEWS } from '../../scenario/library/streaming-parts.ts';
import { storyOf } from '../testing.ts';
import { StreamingTestRun } from './testing.ts';

const { accounts, rich, levels, total } = MATERIALIZED_VIEWS;
const unary = (changes = {}) =>
  StreamingTestRun.of(
    streamingClusterSpec([accounts, levels, rich, total], { barrierRpc: 'unary', ...changes }),
  );

describe('barriers by unary calls', () => {
  test('take two round trips, and a failure waits for the next call', () => {
    const run = new StreamingTestRun(storyOf('ckpt-barrier-rpc')).to(10);
    const [byStream, byCalls] = run.reports;
    expect(byStream?.barrierMs?.p50).toBeCloseTo(430, -2);
    expect(byCalls?.barrierMs?.p50).toBeCloseTo(800, -2);
    expect(byStream?.restarts).toMatchObject([{ cause: 'actor', atMs: expect.closeTo(6_900, -1) as number }]);
    expect(byCalls?.restarts).toMatchObject([{ cause: 'actor', atMs: expect.closeTo(7_400, -1) as number }]);
    expect(run.late).toEqual([]);
  });

  test('go no faster than one for each round trip', () => {
    const run = unary({ barrierIntervalUs: 50_000 });
    run.do('fault id=far fault=slow-link from=mv-meta to=mv-compute-2 addUs=100ms').to(1);
    const epochs = new Set<number>();
    while (run.engine.at < 3_000_000) epochs.add(run.wait(0.05).view('total').committed);
    expect(epochs.size).toBeGreaterThanOrEqual(9);
    expect(epochs.size).toBeLessThanOrEqual(11);
  });

  test('name the slow view of a node, and are answered when it is dropped', () => {
    const run = unary().to(2).do('slowView view=rich rowUs=2s').to(5);
    expect(run.view('accounts').why).toMatch(/^waiting for rich on mv-compute-1/);
    expect(run.sql('DROP MATERIALIZED VIEW rich')).toBe('dropped rich');
    expect(run.to(6.5).late).toEqual([]);
    expect(run.reports[0]?.restarts).toEqual([]);
  });

  test('recover from a broken channel although no more barriers may be in flight', () => {
    const limited = { barrierRpc: 'unary', barrierIntervalUs: 250_000, inFlightBarriers: 2 } as const;
    const run = StreamingTestRun.of(streamingClusterSpec([accounts, levels], limited)).to(2);
    run.do('fault id=f fault=cut-link from=mv-compute-1 to=mv-compute-2').to(4).do('heal id=f').to(12);
    expect(run.reports[0]?.restarts.map(({ cause }) => cause)).toContain('channel');
    expect(run.late).toEqual([]);
  });

  test('end with the error of an actor that fails while the call is open', () => {
    const run = unary({ scope: 'view' }).to(2).do('slowView view=rich rowUs=2s').to(4.5);
    expect(run.do('failActor view=rich').wait(0.01).reports[0]?.restarts).toMatchObject([
      { cause: 'actor', affected: ['rich'] },
    ]);
  });
});

test('the safe epoch is the oldest that a query can read, and rises as old epochs are dropped', () => {
  const run = StreamingTestRun.of(
    streamingClusterSpec([accounts], { barrierIntervalUs: 100_000, timeTravelUs: 500_000 }),
  );
  const first = run.to(1).view('accounts').safe;
  const { safe, committed } = run.to(4.05).view('accounts');
  expect(first).toBeGreaterThan(0);
  expect(safe).toBeGreaterThan(first);
  expect(safe).toBeLessThanOrEqual(committed - 500);
  expect(run.reports[0]?.views[0]).toMatchObject({ safeEpoch: safe, committedEpoch: committed });
  const readAt = (epoch: number) => {
    run.do(`sql text="SET query_epoch = ${epoch}"`);
    return run.sql('SELECT count(*) FROM accounts');
  };
  expect(readAt(safe)).toMatch(/\| 10$/);
  expect(readAt(safe - 1)).toContain(`${safe}`);
  expect(run.engine.frame().streams[0]?.answer?.says[0]).toBe('sql.no-epoch');
});
