// @module-tag long

import { describe, expect, test } from 'vitest';
import { partOf } from '../../tests/matrix.ts';
import { LIMIT_IDS, type LimitId, SERVER_LIMITS } from '../model/server-limits.ts';
import { US_PER_MS } from '../model/time.ts';
import { parseTimedCommand } from '../scenario/actions/parse-action.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { setScenarioFields } from '../scenario/document/set-fields.ts';
import { trackFirstCoverageHits } from './sweep/coverage-hits.ts';
import { engineOf, storyOf } from './testing.ts';

/** A story in which some limits matter. */
interface Case {
  readonly limits: readonly LimitId[];
  readonly story: string;
  /** Settings written as for `--set`. */
  readonly set?: readonly string[];
  /** Replaces the story's script. Lines are written as for `--do`, without `at=`. */
  readonly script?: readonly string[];
}

const SHORT = 'workload.endAtUs=3s';
const outage = (process: string) => [`1s kill process=${process}`, `3s restart process=${process}`];

const CASES: readonly Case[] = [
  {
    limits: [
      'raft.apply-bytes',
      'raft.log-gc-skips',
      'client.route-page',
      'ticdc.region-page',
      'cdc.scan-chunk',
    ],
    story: 'txn-bank',
    set: ['workload.endAtUs=4500ms', 'workload.threads=3'],
  },
  {
    limits: [
      'etcd.message-bytes',
      'etcd.inflight',
      'etcd.history',
      'ts.renew-batch',
      'ticdc.span-adds',
      'cdc.scan-chunk-bytes',
    ],
    story: 'first-light',
    set: [SHORT],
    script: [...outage('pd-1'), '2s kill process=store-2', '4s restart process=store-2'],
  },
  {
    limits: ['split.load-windows', 'split.load-samples'],
    story: 'hot-region',
    set: ['workload.endAtUs=1500ms'],
  },
  {
    limits: ['split.batch'],
    story: 'first-light',
    set: [SHORT, 'config.store.regionSplitBytes=512', 'config.store.regionHeartbeatUs=1s'],
    script: [],
  },
  {
    limits: ['ts.write-tries'],
    story: 'ycsb-a',
    set: ['workload.endAtUs=1s', 'config.causalTs.batchMin=2', 'config.causalTs.batchMax=2'],
    script: [],
  },
  {
    limits: ['pd.tso-tries'],
    story: 'lost-lease',
    set: [
      SHORT,
      'config.causalTs.batchMin=200000',
      'config.causalTs.batchMax=200000',
      'config.pd.tsoWindowMs=5',
    ],
    script: ['1s fault id=disk fault=stall-disk process=pd-1', '2s heal id=disk'],
  },
  {
    limits: ['read.waiting-pairs'],
    story: 'txn-bank',
    set: ['workload=[{"kind":"bank","id":"bank","endAtUs":"3s"},{"kind":"reads","id":"far","endAtUs":"3s"}]'],
    script: ['500ms fault id=s fault=stall-lane process=store-3 lane=apply', '2500ms heal id=s'],
  },
  {
    limits: ['txn.batch-bytes', 'txn.commit-concurrency', 'txn.async-keys'],
    story: 'async-commit',
    set: [SHORT],
  },
  { limits: ['txn.memory-lock-bytes'], story: 'txn-deadlock' },
  {
    limits: ['sink.sql-txn-bytes'],
    story: 'capture-joins',
    set: ['workload.0.endAtUs=3s', 'workload.1.endAtUs=3s'],
    script: [],
  },
  { limits: ['pd.id-step'], story: 'rawkv-case-3-1-split' },
  { limits: ['ticdc.region-failures'], story: 'merged-away' },
  { limits: ['cdc.scan-channel', 'cdc.scan-chunk'], story: 'slow-capture' },
  {
    limits: ['ticdc.session-resets'],
    story: 'lost-lease',
    set: ['config.ticdc.sessionResetUs=12s'],
  },
  { limits: ['ticdc.lock-page'], story: 'stuck-lock', set: ['workload.1.threads=8'] },
  {
    limits: ['ticdc.span-moves', 'sink.sql-txn-rows', 'sink.sql-look-ahead'],
    story: 'capture-joins',
    set: ['workload.0.endAtUs=6s', 'workload.1.endAtUs=6s'],
  },
  {
    limits: ['client.op-seconds'],
    story: 'txn-bank',
    set: [SHORT],
    script: ['1s kill process=pd-1', '9s restart process=pd-1'],
  },
  {
    limits: ['sink.raw-seconds'],
    story: 'resolved-ts',
    set: [SHORT],
    script: ['1s kill process=r-store-101', '10s restart process=r-store-101'],
  },
  { limits: ['sink.sql-tries'], story: 'sql-sink', set: [SHORT], script: outage('mysql-1') },
  {
    limits: ['sink.ddl-tries'],
    story: 'ddl-lost-alter',
    set: ['workload.1.endAtUs=1s', 'workload.0.endAtUs=1s'],
    script: [
      '3s kill process=mysql-1',
      '3s ddl op=addColumn table=journal column=fee default=0',
      '6s restart process=mysql-1',
    ],
  },
  { limits: ['sink.tries', 'broker.fetch'], story: 'mq-consumer', set: [SHORT], script: outage('kafka-1') },
  {
    limits: ['sink.tries'],
    story: 'storage-sink',
    set: [SHORT],
    script: ['1s kill process=s3', '5s restart process=s3'],
  },
  {
    limits: ['redo.tries', 'recovery.redo-batch'],
    story: 'dr-redo',
    script: [
      ...outage('s3'),
      '5.2s fault id=cut fault=cut-link from=capture-b to=r-store-101',
      '5.9s disaster',
      '6s heal id=cut',
      '8s recover way=redo',
    ],
  },
  { limits: ['recovery.undo-batch', 'ticdc.syncpoints'], story: 'dr-undo' },
  { limits: ['txn.flashback-batch'], story: 'dr-flashback' },
  { limits: ['recovery.restore-bytes'], story: 'br-restore-then-follow' },
  {
    limits: ['stream.chunk-pairs', 'stream.object-chain'],
    story: 'ckpt-backfill',
    set: ['workload.endAtUs=6s'],
  },
  {
    limits: ['stream.put-tries', 'broker.fetch'],
    story: 'ckpt-upload-fails',
    set: [SHORT],
    script: outage('mv-s3'),
  },
];

function documentOf({ limits, story, set = [], script }: Case, value: number): ScenarioDoc {
  const commands = script?.map((line) => {
    const parsed = parseTimedCommand(`at=${line}`);
    if (!parsed.ok) throw new Error(parsed.error);
    return { at: parsed.value.at, ...parsed.value.action };
  });
  const lowered = limits.map((id) => {
    const { least, usual } = SERVER_LIMITS[id];
    return `limits.${id}=${Math.min(usual, Math.max(least, value))}`;
  });
  const doc = setScenarioFields(storyOf(story, commands && { commands }), [
    ...set,
    ...lowered,
    'untilUs=60s',
    'stopWhenDrained=false',
  ]);
  if (!doc.ok) throw new Error(doc.error);
  return doc.value;
}

test('every limit has a case', () => {
  expect(LIMIT_IDS.filter((id) => !CASES.some(({ limits }) => limits.includes(id)))).toEqual([]);
});

describe.each(CASES)('$story with $limits', (each) => {
  test.each(partOf([1, 2, 7]))('at %i keeps every check and comes to rest', (value) => {
    const engine = engineOf(documentOf(each, value), false);
    const marks = trackFirstCoverageHits(engine);
    engine.advance(engine.doc.commands.at(-1)?.at ?? 0);
    do engine.advance(engine.at + 200 * US_PER_MS);
    while (!engine.ended && !(engine.atRest && engine.unequalRegions.length === 0));
    expect(engine.refusals).toEqual([]);
    expect(engine.violations).toEqual([]);
    expect(engine.ended).toBe(false);
    // Only a limit of 1 must be reached; a larger value need not be.
    if (value === 1) expect(each.limits.filter((id) => !marks.has(`limit.${id}`))).toEqual([]);
  });
});
