import { expect, it } from 'vitest';
import type { EventOf } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { gcSafePointCheck } from './gc-safe-point.ts';
import { runCheck, TraceBuilder } from '../testing.ts';

const MS = 262_144;

/** Builds traces of PD's GC safe point and of changefeed subscriptions. */
class Collected extends TraceBuilder {
  upTo(ms: number, cluster: 'upstream' | 'recovery' = 'upstream'): this {
    return this.add({ kind: 'pd.gc-safe-point', pd: 'pd-1', cluster, ts: (ms * MS) as Ts });
  }

  stored(ms: number, changefeed = 'cf-1'): this {
    const ts = (ms * MS) as Ts;
    const status = { checkpoint: ts, resolved: ts, state: 'normal', fresh: false, revision: 1 };
    return this.add({ kind: 'changefeed.persisted', changefeed, process: 'capture-a', ...status });
  }

  from(ms: number): this {
    const whole = { startKey: '', endKey: '', observeId: 1, capture: 'capture-a#1', changefeed: 'cf-1' };
    const checkpointTs = (ms * MS) as Ts;
    return this.add({ kind: 'cdc.subscribed', store: 1, region: 1, requestId: 7, checkpointTs, ...whole });
  }
}

it('accepts subscriptions from the safe point on, and any before there is one', () => {
  const history = new Collected().from(0).upTo(10).from(10).from(20).upTo(30, 'recovery').from(12);
  expect(runCheck(gcSafePointCheck, history)).toMatchObject({ words: [], evaluations: 3 });
});

it('reports one that begins where versions may be gone', () => {
  expect(runCheck(gcSafePointCheck, new Collected().upTo(10).from(9)).words).toEqual([
    'Region 1: cf-1 subscribes on store 1 from 9 ms, logical 0, but versions up to 10 ms, logical 0 may have been garbage collected',
  ]);
});

it('accepts one from further back than its changefeed needs, as of a span that is being prepared', () => {
  expect(runCheck(gcSafePointCheck, new Collected().stored(11).upTo(10).from(5)).words).toEqual([]);
});

it.each([
  ['is below the safe point too', new Collected().stored(9)],
  ['was set back', new Collected().stored(11).stored(5)],
  ['is not the one that has advanced', new Collected().stored(11, 'cf-2')],
])('reports that one where the checkpoint %s', (_, history) => {
  expect(runCheck(gcSafePointCheck, history.upTo(10).from(5)).words).toHaveLength(1);
});

/** The event in which store 1 garbage-collects the version of `t1_r0` at `ms`, with a safe point of 7 ms. */
const collectionOf = (ms: number): EventOf<'gc.rows-collected'> => ({
  kind: 'gc.rows-collected',
  store: 1,
  cluster: 'upstream',
  safePoint: (7 * MS) as Ts,
  keys: ['t1_r0'],
  tss: [(ms * MS) as Ts],
});

it('reports the collection of the value that a row has at the safe point, and of no older one', () => {
  const collecting = (ms: number) =>
    new Collected()
      .region(1, 1, 'bootstrap', ['', ''], 1)
      .upTo(1)
      .commitKey('t1_r0', 2 * MS, 3 * MS)
      .commitKey('t1_r0', 4 * MS, 5 * MS)
      .commitKey('t1_r0', 8 * MS, 9 * MS)
      .add(collectionOf(ms));
  expect(runCheck(gcSafePointCheck, collecting(3))).toMatchObject({ words: [], evaluations: 1 });
  expect(runCheck(gcSafePointCheck, collecting(5)).words).toEqual([
    'Store 1 has garbage collected t1_r0 at 5 ms, logical 0, which a read at the safe point 7 ms, logical 0 still needs',
  ]);
});

it('reports that also for a row that was last written before the first safe point', () => {
  const history = new Collected()
    .region(1, 1, 'bootstrap', ['', ''], 1)
    .commitKey('t1_r0', 2 * MS, 3 * MS)
    .upTo(7)
    .add(collectionOf(3));
  expect(runCheck(gcSafePointCheck, history).words).toHaveLength(1);
});
