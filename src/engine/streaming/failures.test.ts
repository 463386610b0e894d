// @module-tag long

import { describe, expect, test } from 'vitest';
import { drawsOf } from '../../../tests/matrix.ts';
import { COMMIT_SCOPES } from '../../model/streaming/spec.ts';
import {
  SLOW_TRANSFERS,
  streamingClusterSpec,
  streamingStory,
  MATERIALIZED_VIEWS,
} from '../../scenario/library/streaming-parts.ts';
import { runTrial } from '../sweep/trial.ts';
import { storyOf } from '../testing.ts';
import { StreamingTestRun } from './testing.ts';

const { accounts, levels, total, alike, ledger, auditAccounts, auditRich } = MATERIALIZED_VIEWS;
/** Six views: node 1 has views of both databases, and node 2 only `levels`. */
const SIX = [accounts, levels, total, ledger, auditAccounts, { ...auditRich, node: 1 }];
const CHAIN = 'accounts levels total';
const BANK = `${CHAIN} ledger`;
const ALL = `${BANK} audit.accounts audit.rich`;

/**
 * Each case: what fails, the actions (`$` is the cluster), the cause, and which views restart in the scopes global, database, connected and
 * view.
 */
const MATRIX: readonly (readonly [string, readonly string[], string, readonly string[]])[] = [
  ['an actor', ['failActor view=levels stream=$'], 'actor', [ALL, BANK, CHAIN, 'levels']],
  [
    'the actor of a view being created',
    [
      'sql text="CREATE MATERIALIZED VIEW new AS SELECT * FROM levels" stream=$',
      'failActor view=new stream=$',
    ],
    'actor',
    [`${ALL} new`, `${BANK} new`, `${CHAIN} new`, 'new'],
  ],
  [
    'a node of one database',
    ['kill process=$-compute-2', 'restart process=$-compute-2'],
    'node',
    [ALL, BANK, CHAIN, 'levels'],
  ],
  [
    'a node of both databases',
    ['kill process=$-compute-1', 'restart process=$-compute-1'],
    'node',
    [ALL, ALL, ALL, 'accounts total ledger audit.rich'],
  ],
  [
    'an upload',
    ['failUpload process=$-compute-3'],
    'upload',
    [ALL, 'audit.accounts audit.rich', 'audit.accounts audit.rich', 'audit.accounts'],
  ],
  ['a commit', ['failCommit stream=$'], 'commit', [ALL, ALL, ALL, ALL]],
  ['meta', ['kill process=$-meta', 'restart process=$-meta'], 'meta', [ALL, ALL, ALL, ALL]],
  ['RECOVER', ['sql text=RECOVER stream=$'], 'recover', [ALL, ALL, ALL, ALL]],
];

describe.each([true, false])('with isolation %s', (isolation) => {
  // Isolation makes no difference if all views restart anyway.
  const rows = MATRIX.filter(([, , , affected]) => isolation || affected[1] !== ALL);
  test.each(rows)('who restarts for %s', (_, actions, cause, affected) => {
    const run = StreamingTestRun.of(
      ...COMMIT_SCOPES.map((scope) => streamingClusterSpec(SIX, { id: scope, scope, isolation })),
    ).to(2.5);
    for (const action of actions) {
      for (const scope of COMMIT_SCOPES) run.do(action.replace('$', scope));
      run.wait(0.2);
    }
    expect(run.to(5.5).late).toEqual([]);
    const restarts = run.reports.map((report) =>
      report.restarts.map((restart) => [restart.cause, restart.affected.join(' ')]),
    );
    expect(restarts).toEqual(affected.map((views) => [[cause, isolation ? views : affected[0]]]));
  });

  test('a database that cannot start again holds the others only without it', () => {
    const run = StreamingTestRun.of(streamingClusterSpec(SIX, { isolation }))
      .to(2.5)
      .do('kill process=mv-compute-3');
    run.sql('RECOVER');
    expect(run.to(7).late).toHaveLength(isolation ? 2 : 6);
    expect(run.view('audit.rich').why).toMatch(/^restarting for 4.50 s: .* ← mv-compute-3 is down$/);
    expect(run.sql('SELECT sum(balance) FROM audit.accounts')).toMatch(/epoch 2002.* \| 1000$/);
  });
});

describe('the object store', () => {
  const slowed = (by: string) =>
    StreamingTestRun.of(streamingClusterSpec([accounts, levels, total]))
      .to(3)
      .do(`fault id=f fault=slow-link from=mv-compute-1 to=mv-s3 addUs=${by}`);

  test('makes views late when it is slow, and is named as the reason', () => {
    const run = slowed('1600ms').to(7);
    for (let step = 0; step < 20; step++) {
      expect(run.wait(0.37).view('total').why).toMatch(/mv-compute-1 is waiting for mv-s3$/);
      expect(run.view('total').ageS).toBeLessThan(6);
    }
    expect(run.reports[0]?.restarts).toEqual([]);
    expect(run.do('heal id=f').wait(5).late).toEqual([]);
  });

  test('fails an upload after three attempts of 8 s, and is named while the views restart', () => {
    const run = slowed('4500ms').to(29.9);
    expect(run.reports[0]?.restarts).toEqual([]);
    expect(run.to(33).view('total').why).toMatch(
      /upload of mv-compute-1 failed ← mv-compute-1 is waiting for mv-s3$/,
    );
  });

  test('fails an upload after 3 s when it refuses connections', () => {
    const run = StreamingTestRun.of(streamingClusterSpec([accounts]))
      .to(2.5)
      .do('kill process=mv-s3')
      .to(6.5);
    expect(run.reports[0]?.restarts.map(({ cause, atMs }) => [cause, Math.floor(atMs / 1_000)])).toEqual([
      ['upload', 6],
    ]);
    expect(run.view('accounts').why).toMatch(/mv-s3 is down$/);
    expect(run.do('restart process=mv-s3').to(11).late).toEqual([]);
  });
});

test('restarts back off from 20 ms to 5 s', () => {
  const run = StreamingTestRun.of(streamingClusterSpec([accounts])).to(0.5);
  const atMs: number[] = [];
  run.engine.observe({
    onRecord: ({ at, event }) => event.kind === 'stream.opening' && atMs.push(at / 1_000),
  });
  run.do('kill process=mv-compute-1').to(17);
  expect(atMs.length).toBeGreaterThan(10);
  for (const [i, at] of atMs.slice(1).entries()) {
    const share = (at - (atMs[i] ?? 0)) / Math.min(5_000, 20 << i);
    expect(share).toBeGreaterThanOrEqual(0.5);
    expect(share).toBeLessThan(1.1);
  }
});

test.each(['meta', 'compute-1', 'compute-2', 's3'])(
  'nothing is lost wherever in a checkpoint %s crashes',
  (process) => {
    const run = StreamingTestRun.of(streamingClusterSpec([accounts, levels, alike])).to(1.5);
    for (const afterMs of [0.3, 0.7, 1.2, 15, 31, 32, 33, 45, 52.5, 53, 54]) {
      run
        .do('sql text=FLUSH')
        .wait(afterMs / 1_000)
        .do(`kill process=mv-${process}`)
        .do(`restart process=mv-${process}`)
        .wait(1.3);
    }
    expect(run.late).toEqual([]);
    expect(run.sql('SELECT sum(money) FROM levels')).toMatch(/\| 1000$/);
  },
);

test('a join that outgrows memory fails its actor, until it is dropped', () => {
  const workload = [{ ...SLOW_TRANSFERS, accounts: 150, endAtUs: 1 }];
  const run = new StreamingTestRun(
    streamingStory([streamingClusterSpec([accounts])], { id: 'test', title: '', shows: '', workload }),
  ).to(2.5);
  const pairs = 'SELECT a.id FROM accounts a JOIN accounts b ON a.balance = b.balance';
  expect(run.sql(pairs)).toContain('the query produces more than 10000 rows');
  run.sql(`CREATE MATERIALIZED VIEW pairs AS ${pairs}`);
  expect(run.reports[0]?.restarts[0]?.cause).toBe('memory');
  run.sql('DROP MATERIALIZED VIEW pairs');
  expect(run.to(5.5).late).toEqual([]);
});

test('every scope catches up after random trouble @full', () => {
  for (let seed = 0; seed < drawsOf(25); seed++)
    expect(runTrial(storyOf('nemesis-streaming', { seed }), { nemesis: true }), `seed ${seed}`).toMatchObject(
      { ok: true, value: { failure: null } },
    );
}, 180_000);

test('commits that take longer than the time between checkpoints need a change, and slow ones that keep up do not', () => {
  const run = StreamingTestRun.of(
    streamingClusterSpec([accounts], { commitUs: 1_300_000 }),
    streamingClusterSpec([accounts], { id: 'cured', commitUs: 1_300_000, checkpointFrequency: 2 }),
  ).to(20);
  const ends = new Set<string>();
  for (let i = 0; i < 10; i++) {
    const [behind, cured] = run
      .wait(0.2)
      .engine.frame()
      .outcome.delivery.filter(({ kind }) => kind === 'view');
    expect(behind?.cause).toMatchObject({
      says: ['cause.commits-slow', 'mv-meta'],
      who: ['mv-meta'],
      end: 'change',
    });
    if (cured?.cause) ends.add(cured.cause.end);
  }
  expect([...ends]).toEqual(['step']);
  // In 22 s there are 22 checkpoints, of which meta can have committed 22 / 1.3.
  expect(run.view('accounts').why).toMatch(/has [56] of its checkpoints queued/);
});
