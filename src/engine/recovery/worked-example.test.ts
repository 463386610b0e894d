// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { RecoveryMethod } from '../../model/recovery.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { ClientDo } from '../../systems/client/msg.ts';
import type { Program, TxnSpec } from '../../systems/client/operations/txn-program.ts';
import { RunAnalysis } from '../analysis/analysis.ts';
import { startRun } from '../run/start.ts';
import { SECOND_US, storyVariantOf } from './testing.ts';

/** The keys of the example. Two spans represent its tables A and B. */
const [A1, A2, B1, B2] = ['t1_r1', 't1_r2', 't1_r6', 't1_r7'] as const;
const TXNS: readonly (readonly [atS: number, reads: readonly string[], program: Program])[] = [
  [1, [A1, B1], { type: 'open', balance: 1, note: 'tx1' }],
  [11.2, [A1, B1], { type: 'transfer', amount: 1, note: 'tx2' }],
  [12.9, [A2, B2], { type: 'open', balance: 9, note: 'tx3' }],
];

/** Settings for a nearly ideal source: one Region on one store, which resolves every 20 ms. The bank workload never begins. */
const SETTINGS = [
  ...[
    'cluster.splitKeys=[]',
    'cluster.replicas=1',
    'cluster.stores=[{"az":"az-1"}]',
    'config.cdc.minTsIntervalUs=20ms',
  ],

  ...['ownerTickUs', 'processorTickUs', 'heartbeatUs', 'sinkTickUs'].map(
    (tick) => `config.ticdc.${tick}=50ms`,
  ),
  // Flushes count from the start of the changefeed: created now, it flushes just after each even second.
  ...['atUs=2s', 'syncpointIntervalUs=10s', 'redo.flushUs=2s', 'redo.metaFlushUs=200ms'].map(
    (set) => `cluster.changefeeds[0].${set}`,
  ),
  ...['workload[0].endAtUs=0', 'workload[0].startAtUs=60s', 'untilUs=20s'],
];

test('three transactions, a syncpoint at 10 s, a flush every 2 s, a slow table B and a disaster at 14 s', () => {
  const slowB = 'at=12s fault id=slow fault=slow-link from=capture-a to=r-store-101 ways=one addUs=3s';
  const scenario = storyVariantOf('dr-redo', [slowB, 'at=14s disaster'], SETTINGS);
  const started = startRun(scenario, false);
  if (!started.ok) throw new Error(started.error);
  const run = started.value;
  const before: TraceRecord[] = [];
  run.observe({ onRecord: (record) => before.push(record) });
  for (const [atS, reads, program] of TXNS) {
    run.advance(atS * SECOND_US, Infinity);
    const spec: TxnSpec = {
      op: 'txn',
      purpose: ['bank.open'],
      reads,
      program,
      lockTtlMs: 3_000,
      asyncCommit: false,
      keepAlive: false,
    };
    const order: ClientDo = { kind: 'client.do', bytes: 1, spec, typed: '' };
    run.world.external(() => run.world.inject('client-1', order));
  }
  run.advance(14.1 * SECOND_US, Infinity);

  const after = (way: RecoveryMethod | null) => {
    const copy = run.clone();
    const records = [...before];
    copy.observe({ onRecord: (record) => records.push(record) });
    if (way !== null)
      copy.scenario = {
        ...scenario,
        commands: [...scenario.commands, { at: 15 * SECOND_US, do: 'recover', way }],
      };
    copy.advance(16 * SECOND_US, Infinity);
    const analysis = new RunAnalysis(scenario, false);
    expect(records.flatMap((record) => analysis.observe(record))).toEqual([]);
    const rows = records.flatMap(({ event }) =>
      event.kind === 'txn.commit-proposed' && event.cluster === 'recovery'
        ? [[event.key, event.value?.slice(-3)] as const]
        : [],
    );
    const written = new Map(rows);
    return {
      ...must(analysis.losses.report(16 * SECOND_US, true), 'report'),
      rows: [A1, B1, A2, B2].map((key) => written.get(key) ?? ''),
    };
  };
  // The row of 11.2 s waits for the flush of 12 s.
  const arrival = before.findLast(({ event }) => event.kind === 'sink.wrote');
  expect(Math.floor(must(arrival, 'row').at / SECOND_US)).toBe(12);
  expect(after(null)).toMatchObject({ rows: ['tx2', 'tx1', '', ''], lostTxns: 1, tornTxns: 1 });
  const redo = after('redo');
  expect(redo).toMatchObject({ rows: ['tx2', 'tx2', '', ''], lostTxns: 1, tornTxns: 0 });
  // PD's timestamps move in steps of 50 ms.
  expect(Math.abs(redo.rpoMs - 2_000)).toBeLessThan(100);
  for (const way of ['undo', 'flashback'] as const)
    expect(after(way)).toMatchObject({
      rows: ['tx1', 'tx1', '', ''],
      rpoMs: 4_000,
      lostTxns: 2,
      tornTxns: 0,
    });
});
