// @module-tag long

import { expect, test } from 'vitest';
import { cli } from './testing.ts';

const KILL = 'at=12s killAz az=az-1';
const QUIET = ['ack-before-disk', '--set', 'workload=[]'];
const OUTAGE = ['first-light', '--until', '6s', '--set', 'commands=[]'].concat(
  [1, 2].flatMap((store) => ['--do', `at=2s kill process=store-${store}`]),
);

async function simulatedMs(argv: readonly string[], files: Record<string, string> = {}): Promise<unknown> {
  const { out } = await cli(['run', ...argv, '--json'], { real: true, files });
  return (JSON.parse(out) as { simMs: number }).simMs;
}

test.each([
  [1, ['run', 'first-light', '--until', '1s', '--checks', 'bank-sum']],
  [1, ['sweep', 'rawkv-case-1', '--until', '0.5s', '--seeds', '0..1']],
  [0, ['run', ...OUTAGE]],
  [0, ['sweep', ...OUTAGE, '--seeds', '0..1']],
  [1, ['run', ...OUTAGE, '--strict']],
  [1, ['sweep', ...OUTAGE, '--seeds', '0..0', '--strict']],
])('the exit code is %i for %j, and `ok` agrees', async (code, argv) => {
  const result = await cli([...argv, '--json'], { real: true });
  expect([result.code, JSON.parse(result.out)]).toMatchObject([code, { ok: code === 0 }]);
});

test('a run goes on past a command that is added after its end', async () => {
  expect(await simulatedMs([...QUIET, '--do', KILL])).toBe(20_000);
  expect(await simulatedMs([...QUIET, '--do', 'at=9s killAz az=az-1'])).toBe(10_000);
});

test('a file without a length goes on past its last command', async () => {
  const mine = JSON.stringify({
    v: 2,
    id: 'mine',
    commands: [{ at: '70s', do: 'kill', process: 'store-1' }],
  });
  expect(await simulatedMs(['mine.json'], { 'mine.json': mine })).toBe(110_000);
  expect(await simulatedMs(['mine.json', '--until', '2s'], { 'mine.json': mine })).toBe(2_000);
});

test('both runs of a comparison go on past it', async () => {
  const argv = ['compare', ...QUIET, '--a', '', '--b', `--do '${KILL}'`, '--json'];
  expect(JSON.parse((await cli(argv, { real: true })).out)).toMatchObject({
    a: { report: { simMs: 20_000 } },
    b: { report: { simMs: 20_000 } },
  });
});

test.each([
  ['--until', '10s'],
  ['--set', 'untilUs=5s'],
])('a command after the end that %s %s fixes is refused', async (...flags) => {
  const { code, err } = await cli(['run', ...QUIET, '--do', KILL, ...flags]);
  expect([code, err]).toEqual([
    2,
    expect.stringMatching(/^raftide: "at=12s killAz az=az-1" comes after .*\n$/),
  ]);
});
