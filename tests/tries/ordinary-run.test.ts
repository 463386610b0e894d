// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { RUN_HEAP_SHARE } from '../../src/cli/memory.ts';
import { cli } from '../../src/cli/testing.ts';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import { MEMORY_SHARE } from '../../src/engine/tries/branch-point.ts';
import type { TriesComparison } from '../../src/model/tries.ts';

/** Tests that the run of a compared remedy is checked, refuses commands and replays like any other run. */

const QUIET = ['--set', 'commands=[]', '--set', 'workload.thinkUs=400ms'];
const flags = (flag: string, texts: readonly string[]) => texts.flatMap((text) => [flag, text]);

async function tries(...args: string[]) {
  const { code, out, err } = await cli(['tries', ...args, '--json'], { real: true });
  expect(err).toBe('');
  const report = JSON.parse(out) as TriesComparison;
  const named = (name: string) =>
    must(
      report.tries.find((each) => each.name.startsWith(name)),
      name,
    );
  return { ...report, code, named };
}

test('a violation is named also for doing nothing, and fails the command', async () => {
  const { code, ok, verdict, named } = await tries(
    ...['zombie-writer', '--off', 'R-FENCE', '--at', '10s', '--until', '11s', '--try', 'resignOwner'],
  );
  expect({ code, ok }).toEqual({ code: 1, ok: false });
  expect(named('Do nothing').violated).toContain('single-writer');
  expect(verdict).toMatch(/^Without intervention, single-writer.* violated\./);
});

test('a run that the memory budget stops claims nothing about the time that it did not play', async () => {
  const limited = (heapBytes: number) =>
    cli(['tries', 'a-store-dies', '--set', 'commands=[]', '--at', '1s', '--until', '5s'], {
      real: true,
      heapBytes,
    });
  const engine = engineOf(storyOf('a-store-dies', { commands: [] }), false);
  engine.advance(2_000_000);
  expect(await limited(1_000)).toMatchObject({
    code: 1,
    out: expect.stringMatching(
      /^The memory budget stopped the run at .*, before any mitigation was applied\.\n$/,
    ) as unknown,
  });
  const { code, out } = await limited(engine.memoryBytes / RUN_HEAP_SHARE / MEMORY_SHARE);
  expect([code, out]).toEqual([
    1,
    expect.stringContaining('The memory budget stopped “Do nothing” before the end.'),
  ]);
  expect(out).not.toMatch(/is healthy|not recovered/);
});

test('an impossible --do is refused as by run', async () => {
  const args = ['one-write', '--do', 'at=0.5s restart process=store-1'];
  const [asRun, asTries] = [
    await cli(['run', ...args], { real: true }),
    await cli(['tries', ...args, '--at', '1s'], { real: true }),
  ];
  expect(asTries).toMatchObject({ code: 2, out: '', err: asRun.err });
});

test('a try that makes a later command impossible has a link that replays it', async () => {
  const script = flags('--do', ['at=1s kill process=store-1', 'at=2s restart process=store-1']);
  const sooner = ['--at', '1.5s', '--until', '3s', '--try', 'restart process=store-1'];
  const { named } = await tries('a-store-dies', ...QUIET, ...script, ...sooner);
  const { link, fingerprint } = named('restart');
  const { code, out, err } = await cli(['open', must(link, 'a link'), '--json'], { real: true });
  expect([code, err]).toEqual([
    0,
    expect.stringMatching(/^note: .*restart process=store-1 was not possible/),
  ]);
  expect(JSON.parse(out)).toMatchObject({ fingerprint });
});

test('a price is what stays at the end, whatever the commands were', async () => {
  const texts = [
    'evictLeader store=1; restart process=store-1',
    'evictLeader store=2; at=2s evictLeader store=2 state=off',
    'drainCapture process=capture-b',
    'storeConfig name=cdc.incremental-scan-speed-limit value=1gb',
    'pdConfig name=max-store-down-time value="1s; touch x"',
  ];
  const {
    named,
    best,
    tries: all,
  } = await tries('a-store-dies', ...QUIET, '--at', '1s', '--until', '4s', ...flags('--try', texts));
  expect(named('evictLeader store=1')).toMatchObject({
    prices: [{ is: 'evicted', store: 1 }],
    realCommand: null,
  });
  expect(named('evictLeader store=2').prices).toEqual([]);
  expect(named('drainCapture').prices).toEqual([{ is: 'drained', process: 'capture-b' }]);
  expect(named('storeConfig')).toMatchObject({
    prices: [{ is: 'setting', value: '1GiB', unmodelled: 'scans' }],
  });
  expect(named('pdConfig')).toMatchObject({ prices: [], realCommand: null });
  expect(all.slice(0, best).filter(({ isWorse }) => isWorse)).toEqual([]);
});

test('an unsafe recovery has a price, and an outage from the first second on is not usual', async () => {
  const script = flags('--do', ['at=0.5s loseDisk store=2', 'at=0.5s loseDisk store=3']);
  const { named, verdict } = await tries(
    ...[
      'a-store-dies',
      ...QUIET,
      ...script,
      '--at',
      '3s',
      '--until',
      '7s',
      '--try',
      'removeFailedStores stores=2,3',
    ],
  );
  expect(named('Do nothing').recoveredAfterMs).toBeNull();
  expect(named('removeFailedStores').prices).toEqual(
    expect.arrayContaining([2, 3].map((store) => ({ is: 'given-up', store }))),
  );
  expect(verdict).not.toContain('no side effects');
});

test('trouble that is built into the document is no all-clear, and is blamed on the capture that has the work', async () => {
  const settings = [
    'commands=[]',
    'workload.0.endAtUs=60s',
    'config.database.rowUs=20ms',
    'cluster.changefeeds.0.sink.worker-count=1',
  ];
  const { verdict, illWithoutIncident } = await tries(
    ...['sql-sink', ...flags('--set', settings), '--at', '5s', '--until', '12s'],
    ...['--try', 'resignOwner; at=5.5s drainCapture process=capture-a'],
  );
  expect(illWithoutIncident).toEqual(['cf-1']);
  expect(verdict).toMatch(/^Raftide cannot tell what is normal.* capture-a[^.]*\.$/);
});
