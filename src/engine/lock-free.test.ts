// @module-tag long

import { describe, expect, test } from 'vitest';
import { physicalMs } from '../model/ts.ts';
import { QueryableTestRun, storyVariantOf } from './recovery/testing.ts';

const LOCK_FREE = 'config.cdc.rawResolvedTs=lock-free';

/** The newest resolved ts of each Region, in whole seconds. */
function resolvedS(run: QueryableTestRun): number[] {
  return ([1, 2, 3, 4] as const).map((region) => {
    const newest = run.all('cdc.resolved').findLast(({ regions }) => regions.includes(region));
    return newest === undefined ? NaN : Math.floor(physicalMs(newest.ts) / 1_000);
  });
}

describe('resolved ts without a lock per write', () => {
  test('a stuck write holds back its own Region, where a lock holds back its store', () => {
    const run = new QueryableTestRun(storyVariantOf('rts-lock-free', null), 4.9);
    expect(resolvedS(run)).toEqual([1, 1, 4, 1]);
    const { regions } = run.engine.frame();
    expect(regions.slice(0, 4).map(({ heldBy }) => heldBy?.slice(0, 3))).toEqual([
      ['held.memory-lock', 'h', 2],
      ['held.memory-lock', 'h', 2],
      undefined,
      ['held.unapplied-write', 'x', 4],
    ]);
    expect(regions[3]?.inFlight[0]).toMatchObject({ lock: 'none', key: 'x' });
    expect(run.all('raw.locked').filter(({ store }) => store === 2)).toEqual([]);
    run.engine.advance(run.engine.doc.untilUs);
    expect(resolvedS(run)).toEqual([6, 6, 6, 6]);
    expect(run.violated).toEqual([]);
  });

  test('the cluster’s setting holds for stores without their own', () => {
    const run = new QueryableTestRun(storyVariantOf('rts-lock-free', null, [LOCK_FREE]), 4.9);
    expect(resolvedS(run)).toEqual([4, 1, 4, 1]);
    expect(run.all('raw.locked')).toEqual([]);
  });

  test('a resolved ts that passes an unapplied write is caught', () => {
    const run = new QueryableTestRun(
      storyVariantOf('rts-lock-free', null, [LOCK_FREE], ['R-GLOBAL-MIN-LOCK']),
      7,
    );
    expect(run.violated).toContain('resolved-ts-safety');
  });

  test('a new leader without its flush is caught as it is with locks', () => {
    const without = (set: readonly string[]) =>
      new QueryableTestRun(storyVariantOf('h1-transfer-without-flush', null, set, ['R-FLUSH-LEADER']), 6)
        .violated;
    expect(without([LOCK_FREE])).toEqual(without([]));
    expect(without([LOCK_FREE])).not.toEqual([]);
  });

  test('a write that finds no cached timestamp waits for the next batch', () => {
    const puts = ['n', 'o', 'p', 'q', 'r'].map((key) => `at=1s put key=${key} value=v`);
    const small = ['config.causalTs.batchMin=1', 'config.causalTs.batchMax=1'];
    const run = new QueryableTestRun(storyVariantOf('rts-lock-free', puts, small), 1.1);
    const proposedAt = run.all('raw.proposed').map(({ at }) => at);
    expect(new Set(proposedAt).size).toBeGreaterThan(1);
    expect(run.all('client.acked')).toHaveLength(5);
    expect(run.all('raw.refused')).toEqual([]);
    expect(run.violated).toEqual([]);
  });
});
