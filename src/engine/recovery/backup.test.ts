// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { storyOf } from '../testing.ts';
import { QueryableTestRun, storyVariantOf } from './testing.ts';

const STORY = 'br-restore-then-follow';

test.each([1, 2, 3, 4, 5])(
  'a restored backup differs, and a changefeed from its backup ts makes it equal, seed %i',
  (seed) => {
    const run = new QueryableTestRun(storyOf(STORY, { seed }), 3.9);
    expect(run.engine.report().downstream?.equal).toBe(false);
    run.until('run.drained');
    const live = new Map(
      run
        .all('raw.proposed')
        .filter(({ cluster }) => cluster === 'upstream')
        .map(({ key, value }) => [key, value]),
    );
    expect(run.engine.report().downstream).toMatchObject({
      equal: true,
      compared: [...live.values()].filter((value) => value !== null).length,
    });
    expect(run.violated).toEqual([]);
  },
);

test('restored alone after a disaster it claims no timestamp, and a batch between two Regions is torn', () => {
  const before = [
    'at=0.5s batchPut pairs=a=1,k=1,z=1',
    'at=0.6s delete key=k',
    'at=0.7s put key=m value=1 ttl=100s',
  ];
  const run = new QueryableTestRun(
    storyVariantOf(STORY, before, ['workload=[]', 'cluster.recovery.splitKeys=["n"]']),
    2,
  );
  run.type('tikv-br backup raw -s s3://b/1 --safe-interval=500ms', 0);
  run.until('storage.put', 2);
  run.type('batchPut pairs=a=2,z=2');
  run.type('disaster');
  expect(run.type('tikv-br restore raw -s s3://b/1 --checksum')).toBe('');
  const restored = run.all('raw.proposed').filter(({ cluster }) => cluster === 'recovery');
  expect(restored.map(({ key, value, expireS }) => [key, value, expireS !== undefined])).toEqual([
    ['a', '1', false],
    ['m', '1', true],
    ['z', '2', false],
  ]);
  expect(run.bill).toMatchObject({ way: 'restore', claimedTs: null, equal: null, lostTxns: 0, tornTxns: 1 });
  expect(run.type('recover way=undo')).toContain('this applies only to tables');
  expect(run.violated).toEqual([]);
});

test('half a backup, a folder in use and a wrong range are refused', () => {
  const run = new QueryableTestRun(storyVariantOf(STORY, []), 1);
  expect(run.type('createChangefeed changefeed=cf-1 startTs=backup')).toBe('no backup has finished');
  run.type('backup storage=s3://b/half', 0);
  expect(run.type('restore storage=s3://b/half')).toContain('one backup or restore can run at a time');
  run.until('storage.put', 2);
  run.type('kill process=tool-1', 0.1);
  for (const [line, answer] of [
    ['restore storage=s3://b/half', 'load backupmeta failed'],
    ['backup storage=s3://b/half', 'backup lock file and sst file exist in s3://b/half/'],
    ['backup storage=s3://b/busy checksum=yes', 'checksum mismatch'],
    ['backup storage=s3://b/busy', 'backup meta file exists in s3://b/busy/'],
    ['backup storage=s3://b/table startKey=t1_r1', 'expected a raw key'],
  ] as const)
    expect(run.type(line, 0.3)).toContain(answer);
  expect(run.type('backup storage=s3://b/part startKey=c endKey=k', 0.3)).toBe('');
  expect(run.type('restore storage=s3://b/part', 0.1)).toContain('does not cover');
  expect(run.writesDownstream).toBe(0);
  run.type('createChangefeed changefeed=cf-1', 0);
  expect(run.type('restore storage=s3://b/busy')).toContain('cf-1 writes to the downstream cluster');
});

test('a backup keeps its rate limit, and holds garbage collection for its gcttl', () => {
  const gc = ['workload=[]', 'config.pd.gcLifeTimeUs=1s', 'config.pd.gcRunIntervalUs=200ms'];
  const run = new QueryableTestRun(storyVariantOf(STORY, ['at=0.5s put key=a value=x bytes=524288'], gc), 2);
  expect(run.type('backup storage=s3://b/1', 0.2)).toContain('older than GC safe point');
  expect(run.type('backup storage=s3://b/1 safeInterval=500ms gcttl=2s ratelimit=1', 1.9)).toBe('');
  const { at, backupTs } = must(run.all('backup.ended')[0], 'backup');
  expect(at).toBeGreaterThan(2_700_000);
  expect(run.all('pd.gc-safe-point').findLast(({ cluster }) => cluster === 'upstream')?.ts).toBe(
    backupTs - 1,
  );
  run.type('restore storage=s3://b/1');
  run.type('createChangefeed changefeed=cf-1 startTs=backup');
  expect(run.all('changefeed.state-changed').at(-1)?.reason[0]).toBe('feed.start-collected');
});

const HASTY_BACKUP = 'at=1.5s backup storage=s3://b/1 safeInterval=1000';

function restoredAndFollowed(script: readonly string[]) {
  const rest = ['at=2s restore storage=s3://b/1', 'at=2.5s createChangefeed changefeed=cf-1 startTs=backup'];
  return new QueryableTestRun(
    storyVariantOf(STORY, [...script, ...rest], ['workload[0].endAtUs=1s']),
    7,
  ).engine.report();
}

test('a write after a backup arrives, however short the safe interval', () => {
  expect(restoredAndFollowed([HASTY_BACKUP, 'at=1.6s put key=late value=1'])).toMatchObject({
    drained: true,
    damage: [],
    downstream: { equal: true },
  });
});

test('a write in flight for longer than the safe interval is damage from the backup', () => {
  const stores = [1, 2, 3];
  const script = [
    ...stores.map((n) => `at=1.4s fault id=f${n} fault=stall-lane process=store-${n} lane=apply`),
    'at=1.45s put key=stalled value=1',
    HASTY_BACKUP,
    ...stores.map((n) => `at=1.9s heal id=f${n}`),
  ];
  expect(restoredAndFollowed(script)).toMatchObject({
    ok: true,
    drained: true,
    damage: [{ check: 'downstream-equality', cause: HASTY_BACKUP, size: 1 }],
  });
});

test('a backup fails if a store cannot flush its timestamps', () => {
  const run = new QueryableTestRun(
    storyVariantOf(
      STORY,
      ['at=0.9s fault id=f fault=cut-link from=store-1 to=pd-1'],
      ['config.client.rpcTimeoutUs=10s'],
    ),
    1,
  );
  expect(run.type('backup storage=s3://b/1', 6)).toContain('fail to flush causal ts');
  expect(run.all('backup.ended')).toEqual([]);
});
