import { expect, test } from 'vitest';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { RunProgress } from './progress.ts';

const CASE = libraryDoc('rawkv-case-1') as ScenarioDoc;

function finished(ts: number): TraceEvent {
  return { kind: 'workload.finished', client: 'client-1', workload: 'counter', ts: ts as Ts };
}

function checkpoint(changefeed: string, ts: number): TraceEvent {
  return {
    kind: 'changefeed.checkpoint',
    changefeed,
    checkpoint: ts as Ts,
    resolved: ts as Ts,
    pdNow: ts as Ts,
    heldBy: [],
  };
}

function invoked(request: number): TraceEvent {
  return { kind: 'client.invoked', client: 'client-1', request, op: 'put', key: 'a', value: 'v' };
}

function acked(request: number, ts: number): TraceEvent {
  return {
    kind: 'client.acked',
    client: 'client-1',
    request,
    op: 'put',
    key: 'a',
    value: 'v',
    ts: ts as Ts,
    latencyUs: 1,
  };
}

function leads(region: RegionId, store: StoreId): TraceEvent {
  return { kind: 'raft.role-changed', region, store, peer: 1, term: 7, role: 'leader', lead: 1 };
}

test('the writes are delivered when the workload has ended and every changefeed has passed that moment', () => {
  const progress = new RunProgress(CASE);
  progress.observe(checkpoint('cf-1', 90));
  expect(progress.haveWritesEnded).toBe(false);
  progress.observe(finished(100));
  progress.observe(checkpoint('cf-1', 99));
  expect([progress.haveWritesEnded, progress.isDelivered]).toEqual([true, false]);
  const copy = progress.clone(CASE);
  copy.observe(checkpoint('cf-1', 100));
  expect([copy.isDelivered, progress.isDelivered]).toEqual([true, false]);
});

test('a later write, and a changefeed of a command, must be waited for too', () => {
  const progress = new RunProgress(CASE);
  progress.expectChangefeed('cf-2');
  const events = [finished(100), invoked(1), checkpoint('cf-1', 200), acked(1, 150), checkpoint('cf-2', 149)];
  for (const event of events) progress.observe(event);
  expect([progress.hasCaughtUp('cf-1'), progress.hasCaughtUp('cf-2'), progress.isDelivered]).toEqual([
    true,
    false,
    false,
  ]);
  progress.observe(checkpoint('cf-2', 150));
  expect(progress.isDelivered).toBe(true);
});

test('a workload without an end never finishes; nor does a run without any', () => {
  const endless: ScenarioDoc = {
    ...CASE,
    workload: [
      {
        ...({ kind: 'mixed', id: 'm', threads: 1, keys: 1, startAtUs: 0, endAtUs: 0 } as const),
        thinkUs: 1,
        readPercent: 0,
        deletePercent: 0,
        valueBytes: 8,
      },
    ],
  };
  for (const scenario of [endless, { ...CASE, workload: [] }]) {
    const progress = new RunProgress(scenario);
    progress.observe(finished(1));
    expect(progress.workloadsFinished).toBe(false);
  }
});

test('operations are counted once for all peers, and apart when a write was in flight', () => {
  const progress = new RunProgress(CASE);
  const split = (store: StoreId, version: number): TraceEvent => ({
    kind: 'region.updated',
    region: 1,
    store,
    cluster: 'upstream',
    reason: 'split',
    startKey: '',
    endKey: '',
    confVer: 1,
    version,
    stores: [1, 2, 3],
    index: 9,
  });
  for (const store of [1, 2, 3] as const) progress.observe(split(store, 2));
  progress.observe(invoked(1));
  for (const store of [1, 2, 3] as const) progress.observe(split(store, 3));
  for (const store of [1, 2] as const) {
    progress.observe({
      kind: 'region.merge-committed',
      region: 1,
      store,
      source: 4,
      index: 12,
      sourceIndex: 8,
    });
  }
  progress.observe(acked(1, 5));
  progress.observe({ kind: 'raft.transfer-started', region: 1, store: 1, to: 2 });
  progress.observe(leads(1, 2));
  progress.observe(leads(1, 3));
  progress.observe({ kind: 'raft.transfer-started', region: 2, store: 1, to: 2 });
  progress.observe(leads(2, 3));
  expect(progress.operations).toEqual({ splits: 2, merges: 1, transfers: 1, whileWriting: 2 });
});
