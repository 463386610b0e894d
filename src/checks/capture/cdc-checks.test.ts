import { describe, expect, it } from 'vitest';
import type { StoreId } from '../../model/ids.ts';
import type { EventOf, RegionChange } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { resolvedTsProgressCheck } from './resolved-ts-progress.ts';
import { resolvedTsQuorumCheck } from './resolved-ts-quorum.ts';
import { sinkOrderCheck } from './sink-order.ts';
import { sinkMemoryQuotaCheck } from './sink-memory.ts';
import { scanStreamBoundaryCheck } from './scan-stream-boundary.ts';
import { runCheck, TraceBuilder } from '../testing.ts';

/** Builds a trace of Region 1 on store 1, with one write before and two after the snapshot of request 11. */
const cut = () =>
  new TraceBuilder()
    .subscribed(1, 1, 11)
    .write('a', 10)
    .snapshotTaken(1, 1, 11, 6)
    .write('b', 20)
    .write('c', 30);

describe('snapshot and stream meet', () => {
  it('accepts the stream that begins behind the snapshot and skips nothing', () => {
    const verdict = runCheck(
      scanStreamBoundaryCheck,
      cut()
        .sent(1, 1, 11, 'a', 10, 'scan')
        .sent(1, 1, 11, 'b', 20)
        .resolved(1, 25, [1, 11])
        .sent(1, 1, 11, 'c', 30)
        .resolved(1, 40, [1, 11]),
    );
    expect(verdict.words).toEqual([]);
    expect(verdict.evaluations).toBe(4);
  });

  it('reports what lies in the snapshot and comes from the stream again', () => {
    expect(runCheck(scanStreamBoundaryCheck, cut().sent(1, 1, 11, 'a', 10)).words[0]).toContain(
      'though it is in its snapshot',
    );
  });

  it('reports a change that is sent twice', () => {
    const twice = cut().sent(1, 1, 11, 'b', 20).sent(1, 1, 11, 'b', 20);
    expect(runCheck(scanStreamBoundaryCheck, twice).words).toHaveLength(1);
  });

  it('reports a change that is left out, when its successor is sent and when a resolved ts passes it', () => {
    expect(runCheck(scanStreamBoundaryCheck, cut().sent(1, 1, 11, 'c', 30)).words[0]).toContain(
      'before key b',
    );
    expect(runCheck(scanStreamBoundaryCheck, cut().resolved(1, 20, [1, 11])).words[0]).toContain(
      'without having sent key b',
    );
  });

  it('knows what others had applied when the snapshot was taken', () => {
    const late = new TraceBuilder()
      .subscribed(1, 1, 11)
      .write('a', 10)
      .write('b', 20)
      .snapshotTaken(1, 1, 11, 6);
    expect(runCheck(scanStreamBoundaryCheck, late.resolved(1, 20, [1, 11])).words).toHaveLength(1);
  });

  it('asks nothing of a subscription that has ended, or of keys outside', () => {
    const ended = cut().add({ kind: 'cdc.unsubscribed', store: 1, region: 1, requestId: 11 });
    expect(runCheck(scanStreamBoundaryCheck, ended.resolved(1, 40, [1, 11])).words).toEqual([]);
    const outside = new TraceBuilder()
      .subscribed(1, 1, 11, ['m', 'z'])
      .snapshotTaken(1, 1, 11, 5)
      .write('a', 10);
    expect(runCheck(scanStreamBoundaryCheck, outside.resolved(1, 40, [1, 11])).words).toEqual([]);
  });
});

/** Region 1 on three stores, store 1 leads in term 5. */
function three(version = 1): TraceBuilder {
  const trace = new TraceBuilder();
  for (const store of [1, 2, 3] as const) updated(trace, store, 'bootstrap', version);
  return trace.leader(1, 1, 5).follows(1, 2, 5, 1).follows(1, 3, 5, 1);
}

function updated(trace: TraceBuilder, store: StoreId, reason: RegionChange, version: number): TraceBuilder {
  const event = { kind: 'region.updated', region: 1, store, cluster: 'upstream', reason } as const;
  return trace.add({ ...event, startKey: '', endKey: '', confVer: 1, version, stores: [1, 2, 3], index: 5 });
}

describe('resolved timestamps of real leaders', () => {
  it('accepts a leader that two of three stores follow', () => {
    const verdict = runCheck(
      resolvedTsQuorumCheck,
      three().follows(1, 3, 6, 3).granted('store-1', 100, 1).resolved(1, 90, [1, 11]),
    );
    expect(verdict.words).toEqual([]);
    expect(verdict.evaluations).toBe(1);
  });

  it('reports a leader that the others have left before the timestamp was granted', () => {
    const stale = three()
      .leader(1, 2, 6)
      .follows(1, 3, 6, 2)
      .granted('store-1', 100, 1)
      .resolved(1, 90, [1, 11]);
    expect(runCheck(resolvedTsQuorumCheck, stale).words[0]).toContain('store 1 published resolved ts');
  });

  it('accepts what was granted before they left', () => {
    const justInTime = three()
      .granted('store-1', 100, 1)
      .leader(1, 2, 6)
      .follows(1, 3, 6, 2)
      .resolved(1, 90, [1, 11]);
    expect(runCheck(resolvedTsQuorumCheck, justInTime).words).toEqual([]);
  });

  it('reports a leader that has missed a split', () => {
    const behind = updated(updated(three(), 2, 'split', 2), 3, 'split', 2).granted('store-1', 100, 1);
    expect(runCheck(resolvedTsQuorumCheck, behind.resolved(1, 90, [1, 11])).words).toHaveLength(1);
  });
});

describe('resolved timestamps move on', () => {
  const changefeed = () => three().subscribed(1, 1, 11).initialized(1, 1, 11);
  /** Adds `seconds` seconds to the trace, in each of which the leader gets timestamps and commits an entry. */
  const busy = (trace: TraceBuilder, seconds: number, resolve: boolean) => {
    for (let i = 1; i <= seconds; i++) {
      trace
        .wait(900)
        .granted('store-1', 100 * i, 1)
        .committed(1, 1, 6 + i, 5);
      if (resolve) trace.resolved(1, 100 * i, [1, 11]);
    }
    return trace;
  };

  it('accepts a resolved ts that rises with the writes', () => {
    expect(runCheck(resolvedTsProgressCheck, busy(changefeed(), 12, true)).words).toEqual([]);
  });

  it('reports one that stands still while the leader commits', () => {
    const { words } = runCheck(resolvedTsProgressCheck, busy(changefeed(), 7, false));
    expect(words).toHaveLength(1);
    expect(words[0]).toContain('has not advanced for');
  });

  it('excuses it while a fault is active, while a write is in flight, and while PD is silent', () => {
    const fault = changefeed().add({
      kind: 'fault.began',
      id: 'f',
      fault: 'cut-link',
      says: ['fault.disk-stalled', 'store-1'],
    });
    expect(runCheck(resolvedTsProgressCheck, busy(fault, 12, false)).words).toEqual([]);
    const inFlight = changefeed().proposed({ region: 1, index: 6, key: 'a', ts: 5 });
    expect(runCheck(resolvedTsProgressCheck, busy(inFlight, 12, false)).words).toEqual([]);
    const silent = changefeed();
    for (let i = 1; i <= 12; i++) silent.wait(900).committed(1, 1, 6 + i, 5);
    expect(runCheck(resolvedTsProgressCheck, silent).words).toEqual([]);
  });

  it.each([
    ['TsoBatchUsedUp', 0],
    ['NotLeader', 1],
  ])(
    'after a write refused with %s, has %i findings: only a lack of timestamps excuses it',
    (error, count) => {
      const refused = busy(changefeed(), 4, false).add({
        kind: 'raw.refused',
        store: 1,
        region: 1,
        request: 1,
        error,
      });
      expect(runCheck(resolvedTsProgressCheck, busy(refused, 3, false)).words).toHaveLength(count);
    },
  );

  it('excuses a Region where a lock stands, for as long as it stands, and no other', () => {
    const lock: Omit<EventOf<'txn.rollback-proposed'>, 'kind' | 'index' | 'key'> = {
      store: 1,
      cluster: 'upstream',
      region: 1,
      term: 5,
      version: 1,
      request: 1,
      startTs: 5 as Ts,
    };
    const locked = (key: string): TraceBuilder =>
      changefeed()
        .region(1, 1, 'bootstrap', ['', 'm'], 1)
        .add({
          kind: 'txn.prewrite-proposed',
          ...lock,
          index: 6,
          key,
          op: 'put',
          value: 'v',
          primary: key,
          ttlMs: 3_000,
          minCommitTs: 6 as Ts,
          asyncCommit: false,
        })
        .applied(1, 1, 6, '5:1');
    expect(runCheck(resolvedTsProgressCheck, busy(locked('b'), 12, false)).words).toEqual([]);
    expect(runCheck(resolvedTsProgressCheck, busy(locked('x'), 12, false)).words).toHaveLength(2);
    const released = busy(locked('b'), 7, false)
      .add({ kind: 'txn.rollback-proposed', ...lock, index: 7, key: 'b' })
      .applied(1, 1, 7, '5:2');
    expect(runCheck(resolvedTsProgressCheck, busy(released, 7, false)).words).toHaveLength(1);
  });

  it('reports a lock whose time was over long ago, once, and not while its client may come back', () => {
    const lock = { store: 1, cluster: 'upstream', region: 1, term: 5, version: 1, request: 1 } as const;
    const locked = (ttlMs: number): TraceBuilder =>
      changefeed()
        .region(1, 1, 'bootstrap', ['', 'm'], 1)
        .add({
          kind: 'txn.prewrite-proposed',
          ...lock,
          index: 6,
          key: 'b',
          startTs: 5 as Ts,
          op: 'put',
          value: 'v',
          primary: 'b',
          ttlMs,
          minCommitTs: 6 as Ts,
          asyncCommit: false,
        })
        .applied(1, 1, 6, '5:1');
    const words = runCheck(resolvedTsProgressCheck, busy(locked(3_000), 45, false)).words;
    expect(words).toHaveLength(1);
    expect(words[0]).toContain('on b is blocking its resolved ts on store 1, though it expired 33');
    expect(runCheck(resolvedTsProgressCheck, busy(locked(20_000), 45, false)).words).toEqual([]);
    // A capture restarts its wait for a lock when the resolved ts rises, as happens when an older lock is released.
    expect(
      runCheck(
        resolvedTsProgressCheck,
        busy(busy(locked(3_000), 20, false).resolved(1, 4, [1, 11]), 25, false),
      ).words,
    ).toEqual([]);
  });

  it('leaves a lock in peace for as long as its client says that it is alive, in whatever Region the lock is', () => {
    const lock = { store: 1, cluster: 'upstream', region: 1, term: 5, version: 1, request: 1 } as const;
    /**
     * Builds a trace in which a lock's client sends `beats` heartbeats, one every two seconds. Its primary is in another Region than the
     * lock.
     */
    const alive = (beats: number): TraceBuilder => {
      const history = changefeed()
        .region(1, 1, 'bootstrap', ['', 'm'], 1)
        .region(2, 1, 'bootstrap', ['m', ''], 1);
      history
        .leader(2, 1, 5)
        .add({
          kind: 'txn.prewrite-proposed',
          ...lock,
          index: 6,
          key: 'b',
          startTs: 5 as Ts,
          op: 'put',
          value: 'v',
          primary: 'x',
          ttlMs: 3_000,
          minCommitTs: 6 as Ts,
          asyncCommit: false,
        })
        .applied(1, 1, 6, '5:1');
      for (let beat = 1; beat <= beats; beat++) {
        busy(history, 2, false)
          .add({
            kind: 'txn.heart-beat-proposed',
            ...lock,
            region: 2,
            index: 6 + beat,
            key: 'x',
            startTs: 5 as Ts,
            ttlMs: 3_000 + beat * 2_000,
          })
          .applied(2, 1, 6 + beat, `5:${beat}`);
      }
      return history;
    };
    expect(runCheck(resolvedTsProgressCheck, alive(25)).words).toEqual([]);
    expect(runCheck(resolvedTsProgressCheck, busy(alive(5), 45, false)).words).toHaveLength(1);
  });

  it('reports a subscriber that is never told that its Region is gone', () => {
    const gone = changefeed().add({
      kind: 'region.destroyed',
      region: 1,
      store: 1,
      reason: ['gone.merged', 2],
    });
    expect(runCheck(resolvedTsProgressCheck, gone.wait(6_000).resolved(1, 100, [2, 12])).words[0]).toContain(
      'was never notified',
    );
  });

  it.each(['store-1', 'r-store-1'])(
    'takes the crash of %s for the end of its subscriptions, also of a Region that has left it',
    (process) => {
      const gone = changefeed()
        .add({ kind: 'region.destroyed', region: 1, store: 1, reason: ['gone.no-member'] })
        .add({ kind: 'process.crashed', process });
      expect(runCheck(resolvedTsProgressCheck, gone.wait(6_000).resolved(2, 100, [2, 12])).words).toEqual([]);
    },
  );
});

describe('memory of the event feeds', () => {
  const used = (bytes: number) =>
    new TraceBuilder().add({
      kind: 'cdc.sink-memory',
      store: 2,
      used: bytes,
      quota: 100_000,
      largest: 1_000,
    });

  it('accepts the quota and one message, and reports more', () => {
    expect(runCheck(sinkMemoryQuotaCheck, used(101_000)).words).toEqual([]);
    expect(runCheck(sinkMemoryQuotaCheck, used(120_000)).words).toEqual([
      'Store 2 buffers 120000 bytes for captures that are not receiving them, with a quota of 100000',
    ]);
  });

  it('lets what was buffered under a higher quota drain, but not grow', () => {
    const violationsOf = (...uses: number[]) => {
      const change = { store: 2, name: 'cdc.sink-memory-quota', value: 10_000, was: 100_000 } as const;
      const trace = new TraceBuilder().add({ kind: 'store.configured', ...change });
      for (const bytes of uses)
        trace.add({ kind: 'cdc.sink-memory', store: 2, used: bytes, quota: 10_000, largest: 1_000 });
      return runCheck(sinkMemoryQuotaCheck, trace).words.length;
    };
    expect(violationsOf(90_000, 50_000, 0, 10_500)).toBe(0);
    expect([
      violationsOf(90_000, 99_000),
      violationsOf(90_000, 50_000, 60_000),
      violationsOf(90_000, 0, 20_000),
    ]).toEqual([1, 1, 1]);
  });
});

describe('order of the sink', () => {
  const where = { capture: 'c', changefeed: 'cf-1', span: 's' };
  const begin = (trace = new TraceBuilder()) =>
    trace.add({ kind: 'span.table-state', ...where, state: 'Preparing', checkpoint: 0 as Ts });
  const wrote = (trace: TraceBuilder, ts: number) =>
    trace.add({ kind: 'sink.wrote', ...where, key: 'a', ts: ts as Ts });
  const passed = (trace: TraceBuilder, ts: number) =>
    trace.add({ kind: 'puller.resolved', ...where, ts: ts as Ts });

  it('accepts order, repeats, and a pipeline that begins again', () => {
    const history = wrote(wrote(wrote(passed(begin(), 50), 10), 10), 20);
    expect(runCheck(sinkOrderCheck, wrote(passed(begin(history), 50), 10)).words).toEqual([]);
  });

  it('reports an older change behind a newer one, and one beyond the resolved ts', () => {
    expect(runCheck(sinkOrderCheck, wrote(wrote(passed(begin(), 50), 20), 10)).words[0]).toContain(
      'after the one at',
    );
    expect(runCheck(sinkOrderCheck, wrote(passed(begin(), 50), 60)).words[0]).toContain(
      'while its resolved ts was',
    );
  });
});
