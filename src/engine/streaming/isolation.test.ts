// @module-tag long

import { describe, expect, test } from 'vitest';
import type { StreamingSpec } from '../../model/streaming/spec.ts';
import { US_PER_S } from '../../model/time.ts';
import { streamingClusterSpec, MATERIALIZED_VIEWS } from '../../scenario/library/streaming-parts.ts';
import { StreamingTestRun } from './testing.ts';

const { accounts, levels, rich, auditAccounts } = MATERIALIZED_VIEWS;

/** Plays a cluster in which `levels` is alone on node 2, and the database `audit` is on node 3. */
function played(changes: Partial<StreamingSpec> = {}): StreamingTestRun {
  return StreamingTestRun.of(
    streamingClusterSpec([accounts, levels, rich, auditAccounts], {
      nodeTimeoutUs: 4 * US_PER_S,
      ...changes,
    }),
  ).to(3.5);
}

const nodesOf = (run: StreamingTestRun) => run.reports[0]?.views.map(({ process }) => Number(process.at(-1)));

test.each(['compute-1', 'meta', 'frontend'])('a short freeze of %s restarts nothing', (name) => {
  const run = played().do(`pause process=mv-${name}`).wait(2.5).do(`resume process=mv-${name}`).wait(2);
  expect([run.reports[0]?.restarts, run.late]).toEqual([[], []]);
  if (name === 'compute-1') expect(run.reports[0]?.barrierMs?.p99).toBeCloseTo(2_000, -3);
});

test('FLUSH waits only for its own database', () => {
  expect(played().do('kill process=mv-compute-3').sql('FLUSH')).not.toBe('waits');
  expect(played().do('kill process=mv-compute-2').sql('FLUSH')).toBe('waits');
});

test('the report drops the barriers that a DROP completes', () => {
  const run = played().do('slowView view=levels rowUs=2s').wait(4);
  expect(run.reports[0]?.openBarriers?.count).toBeGreaterThan(2);
  run.sql('DROP MATERIALIZED VIEW levels');
  expect(run.wait(1).reports[0]?.openBarriers).toBeNull();
});

test('the report says which views of a restart are not back', () => {
  const run = played().do('kill process=mv-compute-2').wait(1).do('sql text=RECOVER').wait(1);
  expect(run.reports[0]?.restarts.at(-1)).toMatchObject({
    affected: ['accounts', 'levels', 'rich', 'audit.accounts'],
    waiting: ['accounts', 'levels', 'rich'],
  });
});

describe('a lost node', () => {
  test.each(['kill', 'pause'])('is left at the promised time, and joins empty: %s', (stop) => {
    const run = played().do('slowView view=levels rowUs=2ms').do(`${stop} process=mv-compute-2`).to(6.9);
    expect(run.view('levels').cause).toMatchObject({ end: 'timeout', endsAtMs: expect.closeTo(7_000, -1) });
    expect([nodesOf(run), nodesOf(run.to(7.1))]).toEqual([
      [1, 2, 1, 3],
      [1, 3, 1, 3],
    ]);
    run.do(`${stop === 'kill' ? 'restart' : 'resume'} process=mv-compute-2`).wait(3);
    expect([run.late, nodesOf(run), run.view('levels').rowUs]).toEqual([[], [1, 3, 1, 3], 2_000]);
    expect(run.reports[0]?.restarts).toMatchObject([
      { cause: 'node', affected: ['accounts', 'levels', 'rich'] },
    ]);
    // The isolation check must know which node the view has moved to.
    expect(nodesOf(run.do('kill process=mv-compute-3').wait(5))).toEqual([1, 2, 1, 2]);
  });

  test('can be unregistered once, unless it is the last', () => {
    const run = played();
    for (const node of [1, 2])
      run.do(`kill process=mv-compute-${node}`).do(`unregisterNode process=mv-compute-${node}`);
    run.wait(0.2).sql('CREATE MATERIALIZED VIEW poor AS SELECT id FROM accounts');
    expect(nodesOf(run)).toEqual([3, 3, 3, 3, 3]);
    expect(() => run.do('unregisterNode process=mv-compute-2')).toThrow('not registered');
    expect(() => run.do('unregisterNode process=mv-compute-3')).toThrow('the last compute node');
  });

  test('keeps its views while no node is left', () => {
    const run = played();
    for (const node of [1, 2, 3]) run.do(`kill process=mv-compute-${node}`);
    expect(run.wait(2).view('levels').cause?.end).toBe('restart');
    run.wait(4).do('restart process=mv-compute-2').wait(3);
    expect([run.late, nodesOf(run)]).toEqual([[], [2, 2, 2, 2]]);
  });

  test('is not mistaken for a meta that was frozen', () => {
    const run = played().do('pause process=mv-meta').wait(6).do('resume process=mv-meta').wait(2);
    expect([run.reports[0]?.restarts, nodesOf(run)]).toEqual([[], [1, 2, 1, 3]]);
  });
});
