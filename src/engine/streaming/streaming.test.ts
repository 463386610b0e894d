// @module-tag long

import { describe, expect, test } from 'vitest';
import { COMMIT_SCOPES } from '../../model/streaming/spec.ts';
import {
  SLOW_TRANSFERS,
  streamingClusterSpec,
  streamingStory,
  MATERIALIZED_VIEWS,
} from '../../scenario/library/streaming-parts.ts';
import { storyOf } from '../testing.ts';
import { StreamingTestRun } from './testing.ts';

const { accounts, rich, levels, total, alike, ledger, auditTotal } = MATERIALIZED_VIEWS;
const SLOW = { ...levels, rowUs: 200_000 };
const story = (id: string) => new StreamingTestRun(storyOf(id));

describe('the stories show what they tell', () => {
  test('a slow view holds all views of a global checkpoint, and else only itself', () => {
    const run = story('ckpt-global-vs-partial').to(11);
    expect(run.late).toEqual([
      'global/accounts',
      'global/levels',
      'global/rich',
      'global/alike',
      'partial/alike',
    ]);
    expect(run.view('rich').why).toMatch(
      /^waiting for alike on global-compute-2, for [\d.]+ s ← alike on global-compute-2 has \d+ rows left to process, 150 ms each$/,
    );
    expect(run.view('accounts', 1)).toMatchObject({ why: '', logFor: ['alike'] });
    expect(run.to(17.5).late).toEqual([]);
    expect(run.view('accounts', 1).logBytes).toBe(0);
    const [global, partial] = run.reports;
    expect(global).toMatchObject({ id: 'global', scope: 'global', restarts: [], logKeptBytes: 0 });
    expect(partial?.logKeptBytes).toBeGreaterThan(5_000);
    expect(global?.views[1]?.lagMs?.p99).toBeGreaterThan(8_000);
    expect(partial?.views[1]?.lagMs?.p99).toBeLessThan(2_500);
  });

  test('a new view reads a snapshot, then the log, holds nobody, and joins without a restart', () => {
    const run = story('ckpt-backfill');
    expect(run.to(4.5).view('alike').why).toMatch(/^alike has read [1-9]\d? of \d+ rows of its snapshot/);
    expect(run.sql('SELECT * FROM alike')).toContain('cannot be read yet');
    expect(run.to(6.2).view('alike').why).toContain('is reading the log');
    expect(run.to(10.6).answer).toContain('will never catch up');
    expect(run.late).toEqual(['mv/alike']);
    expect(run.to(15.5).view('alike')).toMatchObject({
      state: 'running',
      graph: 'accounts',
      inputs: [{ kind: 'channel' }, { kind: 'channel' }],
    });
    expect(run.answer).toContain('levels is needed by alike');
    expect(run.sql('DROP MATERIALIZED VIEW levels CASCADE')).toBe('dropped levels, alike');
    expect(run.to(17).reports[0]?.restarts).toEqual([]);
  });

  test('a view whose log was truncated says so, and works when it is created again', () => {
    const run = story('ckpt-retention').to(11.5);
    expect(run.late).toEqual(['mv/audit.total']);
    expect(run.view('audit.total').why).toBe(
      'the log of levels was truncated: drop audit.total and create it again',
    );
    expect(run.to(16).late).toEqual([]);
  });

  test('each policy chooses its epoch, and says why', () => {
    const run = story('ckpt-query-epoch');
    expect(run.to(5.6).answer).toMatch(/epoch 5002: the latest .* \| 1000$/);
    expect(run.to(7.6).answer).toMatch(/epoch 2002: .*\(accounts 7002, levels 2002\) \| 1000$/);
    expect(run.to(9.6).answer).toMatch(/may be different points in time .* \| (?!1000)/);
    expect(run.to(11.6).answer).toContain('epoch 3002: the epoch of levels');
    expect(run.to(15.4).answer).toBe('waits');
    expect(run.to(17).answer).toMatch(/not below 9002.* \| 1000$/);
    expect(run.to(19.6).answer).toContain('epoch 17002: this session has pinned it');
  });
});

test('the age of a view counts from the watermark that covers what it has committed', () => {
  const run = StreamingTestRun.of(streamingClusterSpec([accounts]));
  const stood = new Map<unknown, number>();
  let position: unknown;
  run.engine.observe({
    onRecord: ({ at, event }) => {
      if (event.kind === 'queue.watermark' && !stood.has(event.ts)) stood.set(event.ts, at);
      if (event.kind === 'stream.committed') [position] = event.position;
    },
  });
  expect(run.to(4.9).view('accounts').ageUs).toBe(run.engine.at - (stood.get(position) ?? NaN));
});

test('a balance passes the topic and the actor before a query reads it', () => {
  const run = StreamingTestRun.of(streamingClusterSpec([accounts]));
  const ways = Array.from({ length: 88 }, (_, i) => run.to(i / 20).engine.frame().streams[0]?.way);
  const balance = ways.at(-1)?.published;
  expect(run.sql('SELECT balance FROM accounts WHERE id = 0')).toContain(`| ${balance}`);
  const steps = (['tikv', 'topic', 'actor', 'published'] as const).map((stop) =>
    ways.findIndex((way) => way?.[stop] === balance),
  );
  for (const [i, step] of steps.entries()) expect(step).toBeGreaterThan(steps[i - 1] ?? 0);
});

test('a view being created holds queries back under global-min, and not under created-min', () => {
  const run = StreamingTestRun.of(streamingClusterSpec([accounts])).to(2.5);
  run.sql(`CREATE MATERIALIZED VIEW rich WITH (row_cost = '1s') AS ${rich.sql}`);
  run.to(4.5).sql("SET query_policy = 'global-min'");
  expect(run.sql('SELECT count(*) FROM accounts')).toContain('epoch 2002: the epoch of rich');
  run.sql("SET query_policy = 'created-min'");
  expect(run.sql('SELECT count(*) FROM accounts')).toContain('epoch 4002: the epoch of accounts');
});

test('old epochs are deleted, and a session that has pinned one is told', () => {
  const run = StreamingTestRun.of(
    streamingClusterSpec([accounts], { barrierIntervalUs: 100_000, timeTravelUs: 1_000_000 }),
  ).to(2);
  run.sql('SET query_epoch = 1900');
  const answer = run.sql('SELECT * FROM accounts');
  expect(run.to(2.7).sql('SELECT * FROM accounts')).toBe(answer);
  expect(run.to(6).sql('SELECT * FROM accounts')).toContain('accounts has no epoch 1900');
  expect(run.engine.written().filter(({ path }) => path.startsWith('mv-s3/')).length).toBeLessThan(28);
});

test('one of five barriers is a checkpoint; FLUSH forces one, and a new interval holds at once', () => {
  const run = StreamingTestRun.of(streamingClusterSpec([accounts], { checkpointFrequency: 5 }));
  expect(run.to(7.5).view('accounts').committed).toBe(5_002);
  expect(run.sql('FLUSH')).toBe('every view has published epoch 7501');
  run.sql('ALTER SYSTEM SET barrier_interval_ms = 100');
  expect(run.to(8.3).view('accounts').committed).toBeGreaterThan(8_000);
  expect(run.reports[0]?.restarts).toEqual([]);
});

test('no more barriers are in flight than the limit', () => {
  const run = StreamingTestRun.of(
    streamingClusterSpec([accounts, SLOW], { inFlightBarriers: 2 }),
    streamingClusterSpec([accounts, SLOW], { id: 'free' }),
  ).to(9.5);
  expect(run.view('accounts').ready).toBe(2);
  expect(run.view('accounts', 1).ready).toBeGreaterThan(4);
});

test('the lag limit bounds the log, and the quick views pay for it', () => {
  const views = [accounts, rich, SLOW];
  const run = StreamingTestRun.of(
    streamingClusterSpec(views, { scope: 'view', maxLagEpochs: 2 }),
    streamingClusterSpec(views, { id: 'free', scope: 'view' }),
  );
  const said = Array.from({ length: 30 }, (_, i) => run.to(5 + i / 2).view('rich').why);
  expect(said.join('\n')).toContain(
    'accounts has not published a newer epoch ← levels has reached the lag limit of 2 epochs',
  );
  const [limited, free] = run.reports.map(({ logKeptBytes }) => logKeptBytes);
  expect(limited).toBeLessThan((free ?? 0) / 2);
  expect(run.do('slowView view=levels rowUs=50us').wait(4).late).toEqual([]);
});

test('channels and buffers of one row stall nobody', () => {
  const run = StreamingTestRun.of(
    ...COMMIT_SCOPES.map((scope) =>
      streamingClusterSpec([accounts, levels, total, alike, auditTotal], {
        id: scope,
        scope,
        channelRows: 1,
        logBufferEpochs: 1,
      }),
    ),
  );
  expect(run.to(6.5).late).toEqual([]);
  expect(run.do('slowView view=alike rowUs=1s').to(9.5).view('accounts').why).toMatch(
    /the channel to alike is full ← alike on/,
  );
});

test('the scope changes by a restart, and a view that is behind catches up before it joins', () => {
  const run = StreamingTestRun.of(
    streamingClusterSpec([accounts, SLOW, total, ledger, auditTotal], { scope: 'view' }),
  ).to(7.5);
  run.sql('ALTER SYSTEM SET scope = global');
  expect(run.to(9.5).view('levels').state).toBe('catching-up');
  expect(run.view('ledger')).toMatchObject({ graph: 'accounts', why: '' });
  expect(run.do('slowView view=levels rowUs=50us').to(14.5).late).toEqual([]);
  expect(run.view('audit.total').graph).toBe('accounts');
  expect(run.reports[0]?.restarts).toMatchObject([{ cause: 'regroup' }]);
});

test.each([
  ['pause process=mv-compute-2', /^waiting for levels on mv-compute-2, .* ← mv-compute-2 is paused$/],
  ['kill process=mv-meta', /^mv-meta is down$/],
  ['kill process=mv-s3', /an upload of mv-compute-\d failed ← mv-s3 is down$/],
  ['fault id=f fault=stall-disk process=mv-meta', /^waiting for a commit on mv-meta/],
  [
    'kill process=kafka-1',
    /^accounts has not published a newer epoch ← the latest watermark read from cf-1 .* ← kafka-1 is down$/,
  ],
])('after %s a late view names the cause', (action, why) => {
  expect(
    StreamingTestRun.of(streamingClusterSpec([accounts, rich, levels]))
      .to(2.5)
      .do(action)
      .to(7.5)
      .view('rich').why,
  ).toMatch(why);
});

test('a run drains only when its views have caught up', () => {
  const workload = [{ ...SLOW_TRANSFERS, endAtUs: 1_000_000 }];
  const run = new StreamingTestRun(
    streamingStory([streamingClusterSpec([accounts, { ...levels, rowUs: 1_000_000 }])], {
      id: 'test',
      title: '',
      shows: '',
      workload,
    }),
  );
  expect(run.to(6).engine.drained).toBe(false);
  expect(run.do('slowView view=levels rowUs=1ms').to(8).engine.drained).toBe(true);
});

test.each([
  ['sql text="SELEKT 1"', 'syntax error at character 1'],
  ['sql text=FLUSH stream=other', 'there is no streaming cluster other; there are mv'],
  ['failActor view=poor', 'there is no view poor; there are accounts'],
  ['failUpload process=store-1', 'store-1 is not a compute node'],
])('%s is refused', (action, words) => {
  expect(() => StreamingTestRun.of(streamingClusterSpec([accounts])).do(action)).toThrow(words);
});

test('a document without streaming has none of it', () => {
  const run = story('mq-consumer');
  expect(() => run.do('failCommit')).toThrow('this scenario has no streaming cluster');
  expect(run.engine.report().streaming).toBeNull();
  expect(run.engine.frame().checks.filter(({ id }) => id.startsWith('stream-'))).toEqual([]);
});
