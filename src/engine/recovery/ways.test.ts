// @module-tag long

import { describe, expect, test } from 'vitest';
import { partOf } from '../../../tests/matrix.ts';
import { must } from '../../base/assert.ts';
import type { Ts } from '../../model/ts.ts';
import { runToCompletion, DisasterDrill } from '../drill/drill.ts';
import { storyOf } from '../testing.ts';
import { QueryableTestRun, SECOND_US, storyVariantOf } from './testing.ts';

const CUT = 'at=4.6s fault id=cut fault=cut-link from=capture-b to=r-store-101';
/** Plays a run to just after the disaster, with syncpoints, a redo log and a downstream cluster of three Regions. */
const struck = (set: readonly string[] = []) =>
  new QueryableTestRun(
    storyVariantOf(
      'dr-redo',
      [CUT, 'at=5.2s disaster'],
      ['untilUs=60s', 'cluster.recovery.splitKeys=["t1_r2","t1_r8"]', ...set],
    ),
    5.3,
  );

test.each(partOf([1, 2, 3, 4, 5]))('each way reaches what the watermarks had promised, seed %i', (seed) => {
  const drill = DisasterDrill.of(
    storyOf('dr-redo', { seed, untilUs: (4.5 + seed / 4) * SECOND_US, commands: [] }),
  );
  if (!drill.ok) throw new Error(drill.error);
  const { at, losses } = must(runToCompletion(drill.value.survey()).at(-1), 'prospect');
  for (const [way, mode] of [
    ['undo'],
    ['undo', 'reverse'],
    ['flashback'],
    ['redo'],
    ['switchover'],
  ] as const) {
    const { report, violations } = runToCompletion(drill.value.rehearse(at, way, mode));
    expect({ ...report, violations }).toMatchObject({ way, equal: true, tornTxns: 0, violations: 0 });
    const { rpoMs, rtoMs, lostTxns, phases } = must(report, 'report');
    expect(phases.reduce((sum, { ms }) => sum + ms, 0)).toBeCloseTo(must(rtoMs, 'RTO'));
    expect(phases.at(-1)?.name).toBe('first-commit');
    if (way === 'switchover') expect([rpoMs, lostTxns]).toEqual([0, 0]);
    else expect({ rpoMs, lostTxns, tornTxns: 0 }).toEqual(losses[way]);
  }
});

test('the commands of a rehearsal replay it', () => {
  const drill = DisasterDrill.of(storyOf('dr-undo'));
  if (!drill.ok) throw new Error(drill.error);
  const { commands, report } = runToCompletion(drill.value.rehearse(4.2 * SECOND_US, 'undo'));
  expect(new QueryableTestRun(storyOf('dr-undo', { commands }), 14).bill).toEqual(report);
});

describe.each([
  'recover way=undo',
  'recover way=undo mode=reverse',
  'recover way=flashback',
  'recover way=redo',
])('%s', (line) => {
  test('ends in the same state when it is killed in its writes, and a second run changes nothing', () => {
    const run = struck();
    const torn = run.accounts('recovery');
    expect(run.type(line, 0)).toBe('');
    run.until('recovery.phase', 2);
    for (let kills = 0; kills < 2; kills++) {
      run.until('txn.commit-proposed');
      expect(run.type('kill process=tool-1', 0.1)).toBe('');
      expect(run.bill.equal).toBeNull();
      expect(run.type('restart process=tool-1', 0)).toBe('');
    }
    run.until('recovery.served');
    const { claimedTs } = run.bill;
    const then = run.accounts('upstream', must(claimedTs, 'claim'));
    expect(torn).not.toEqual(then);
    expect(run.accounts('recovery')).toEqual(then);
    expect(run.type(line)).toBe('');
    expect(run.all('recovery.served')).toHaveLength(2);
    expect(run.accounts('recovery')).toEqual(then);
    expect(run.bill).toMatchObject({ claimedTs, equal: true, tornTxns: 0 });
    expect(run.violated).toEqual([]);
  });
});

test('without a recovery the report finds the transfers that a second count finds torn', () => {
  const run = new QueryableTestRun(storyOf('dr-nothing'), 7);
  const arrived = run
    .all('txn.prewrite-proposed')
    .filter(
      ({ cluster, startTs }) =>
        cluster === 'recovery' &&
        run
          .all('txn.commit-proposed')
          .some((commit) => commit.cluster === cluster && commit.startTs === startTs),
    );
  const sources = run.all('txn.commit-proposed').filter(({ cluster }) => cluster === 'upstream');
  const has = (key: string, ts: Ts) =>
    sources.some(
      (source) =>
        source.key === key &&
        source.ts >= ts &&
        arrived.some((row) => row.key === key && row.value === source.value),
    );
  const parts = run
    .all('txn.committed')
    .map(({ keys, commitTs }) => keys.filter((key) => has(key, commitTs)).length);
  expect(run.bill).toMatchObject({
    way: null,
    claimedTs: null,
    rtoMs: null,
    equal: null,
    lostTxns: parts.filter((n) => n === 0).length,
    tornTxns: parts.filter((n) => n === 1).length,
  });
  expect(run.bill.tornTxns).toBeGreaterThan(0);
  expect(run.type('recover way=undo')).toContain('no changefeed writes syncpoints');
  expect(run.type('recover way=redo')).toContain('no changefeed has a redo log');
});

test('a flashback goes to an older syncpoint, outlives a restart of its store, and cannot be cancelled', () => {
  const run = new QueryableTestRun(
    storyVariantOf('dr-flashback', ['at=6s disaster'], ['workload[0].noteBytes=300', 'untilUs=30s']),
    6.1,
  );
  const { primaryTs, secondaryTs } = must(run.all('syncpoint.written').at(-2), 'older point');
  run.type(`FLASHBACK CLUSTER TO TSO ${secondaryTs};`, 0);
  run.until('recovery.phase', 2);
  for (const line of ['kill process=tool-1', 'kill process=r-store-101', 'restart process=r-store-101'])
    run.type(line, 0.1);
  expect(run.type('cdc cli undo')).toContain('cannot be canceled');
  expect(run.type('recover way=flashback', 0)).toBe('');
  run.until('recovery.served');
  expect(run.bill).toMatchObject({ claimedTs: primaryTs, equal: true, tornTxns: 0 });
  expect(run.violated).toEqual([]);
});

describe('what cannot be done touches no data', () => {
  test('wrong arguments, and ways that exclude each other', () => {
    const run = struck();
    const before = run.writesDownstream;
    for (const [line, answer] of [
      ['FLASHBACK CLUSTER TO TSO 99999999999999', 'cannot set flashback timestamp to future time'],
      ['FLASHBACK CLUSTER TO TSO 77', 'expected the secondary_ts of a recent syncpoint'],
      ['cdc redo apply --storage s3://elsewhere --sink-uri tidb://', 'ErrRedoMetaFileNotFound'],
      ['cdc redo meta --storage s3://elsewhere', 'ErrRedoMetaFileNotFound'],
      ['recover way=redo mode=reverse', 'mode applies only to way=undo'],
      ['switchover', 'this needs the upstream cluster'],
      ['disaster', 'lost'],
      ['restart process=store-1', 'store-1'],
    ] as const)
      expect(run.type(line, 0.1)).toContain(answer);
    expect(run.writesDownstream).toBe(before);
    run.type('cdc redo meta --storage=s3://redo/cf-1', 0);
    expect(run.all('redo.meta-read')[0]?.resolved).toBe(run.all('redo.durable').at(-1)?.resolved);
    run.type('cdc cli undo', 0.01);
    expect(run.type('recover way=flashback')).toContain('tool-4 may');
    run.until('recovery.served');
    expect(run.type('recover way=redo')).toContain('rolled back to a syncpoint');
  });

  test.each([
    ['dr-undo', 1.5, 'no syncpoint was written'],
    ['dr-gc-too-short', 4, 'snapshot is older than GC safe point'],
  ])('%s, lost after %f s', (id, atS, answer) => {
    const run = new QueryableTestRun(storyVariantOf(id, []), atS);
    expect(run.type('recover way=undo')).toContain('has not been lost');
    run.type('disaster', 2);
    const before = run.writesDownstream;
    for (const way of ['undo', 'flashback']) expect(run.type(`recover way=${way}`)).toContain(answer);
    expect([run.writesDownstream, run.bill.way]).toEqual([before, null]);
  });

  test('a capture beside the second cluster may write until its lease ends', () => {
    const run = new QueryableTestRun(
      storyVariantOf('dr-undo', ['at=4s disaster'], ['cluster.captures[0].az=dr']),
      4.1,
    );
    expect(run.type('recover way=undo')).toContain('capture-a may');
    run.until('capture.session-lost');
    expect(run.type('recover way=undo', 5)).toBe('');
    expect([run.bill.equal, run.violated]).toEqual([true, []]);
  });
});

test('a switchover outlives its captures, and then the first cluster follows the second', () => {
  const faults = ['at=2s switchover', 'at=2.3s kill process=capture-b', 'at=3s restart process=capture-b'];
  const run = new QueryableTestRun(
    storyVariantOf('dr-switchover', faults, ['workload[0].endAtUs=9s', 'untilUs=20s']),
    3,
  );
  run.until('recovery.served');
  expect(run.type('switchover')).toContain('once a switchover has begun');
  expect(run.type('put key=a value=1')).toContain('the upstream cluster is the standby');
  expect(run.type('createChangefeed changefeed=cf-2')).toContain('BDR mode');
  // Restarting a capture must not bring back the changefeed that the document declares.
  for (const line of ['kill process=capture-a', 'restart process=capture-a']) run.type(line, 0.1);
  run.until('run.drained');
  const { claimedTs } = run.bill;
  expect(
    run
      .all('changefeed.persisted')
      .filter(({ fresh }) => fresh)
      .map(({ changefeed }) => changefeed),
  ).toEqual(['cf-1', 'cf-1-back']);
  expect(run.accounts('upstream')).toEqual(run.accounts('recovery'));
  expect(run.accounts('upstream')).not.toEqual(run.accounts('upstream', must(claimedTs, 'claim')));
  expect(run.bill).toMatchObject({ rpoMs: 0, lostTxns: 0, equal: true });
  expect(run.violated).toEqual([]);
});
