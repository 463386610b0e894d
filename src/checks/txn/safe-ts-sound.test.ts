import { expect, it } from 'vitest';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { Ts } from '../../model/ts.ts';
import { safeTsSoundCheck } from './safe-ts-sound.ts';
import { runCheck, TraceBuilder } from '../testing.ts';

/** Builds traces in which Region 1 covers all keys, with replicas on stores 1 and 2. */
class Replicas extends TraceBuilder {
  constructor() {
    super();
    for (const store of [1, 2] as const) this.region(1, store, 'bootstrap', ['', ''], 1);
  }

  /** Adds a commit that only store 1 applies. */
  commit(ts: number, region: RegionId = 1, version = 1): this {
    const entry = { store: 1, cluster: 'upstream', region, index: 6, term: 1, version, request: 1 } as const;
    const write = { key: 't1_r0', value: 'v', startTs: 1 as Ts, ts: ts as Ts, sourceTs: 0 as Ts };
    return this.add({ kind: 'txn.commit-proposed', ...entry, ...write }).apply(1, region);
  }

  apply(store: StoreId, region: RegionId = 1): this {
    return this.add({ kind: 'raft.applied', region, store, from: 6, terms: [1], digests: [0] });
  }

  safe(ts: number): this {
    return this.add({ kind: 'safe-ts.advanced', store: 2, region: 1, ts: ts as Ts, index: 5 });
  }
}

it.each([
  ['a safe ts below a commit that it lacks', new Replicas().commit(10).safe(9).apply(2).safe(10)],
  ['a later commit above it', new Replicas().safe(9).commit(10).apply(2)],
])('accepts %s', (_, history) => {
  expect(runCheck(safeTsSoundCheck, history)).toMatchObject({ words: [], evaluations: 1 });
});

it.each([
  ['a commit that the replica has not applied', new Replicas().commit(10).safe(10)],
  ['a commit that comes later', new Replicas().safe(10).commit(10).apply(2)],
  ['a commit of the Region that has taken its range over', new Replicas().commit(10, 2, 3).safe(10)],
])('reports a safe ts at or above %s', (_, history) => {
  expect(runCheck(safeTsSoundCheck, history).words).toEqual([
    'Region 1: store 2 had safe ts 0 ms, logical 10 without the commit of t1_r0 at 0 ms, logical 10',
  ]);
});
