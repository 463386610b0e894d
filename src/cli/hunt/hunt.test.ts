// @module-tag long

import { expect, test } from 'vitest';
import type { HuntReport } from './report.ts';
import { cli } from '../testing.ts';
import { Rng } from '../../base/rng.ts';

const RULE = 'R-FLUSH-LEADER';
/** A search budget so small that the hunt's second phase, which looks for a violation that a user would notice, gets only one trial. */
const SHORT = ['--budget', '4'];

test('a find exits with 1, and its link fails the same check', async () => {
  const { code, out } = await cli(['hunt', '--off', RULE, ...SHORT, '--json']);
  const { found, harm } = JSON.parse(out) as HuntReport;
  expect([code, found?.control]).toEqual([1, 'clean']);
  const opened = await cli(['open', found?.link ?? '', '--json'], { real: true });
  const { checks } = JSON.parse(opened.out) as { checks: { id: string; first: { words: string } | null }[] };
  expect(checks.find(({ id }) => id === found?.check)?.first?.words).toBe(found?.words);

  const text = (await cli(['hunt', '--off', RULE, ...SHORT, '--jobs', '3'])).out.split('\n');
  expect(harm).toEqual({ runs: 1, found: null });
  expect(text.splice(-3, 2)).toEqual(['', '1 more run found no client-visible anomaly.']);
  expect(text.slice(1, -6).map((line) => line.trim())).toEqual(found?.commands);
  expect(text.slice(-6)).toEqual([
    expect.stringContaining(`${found?.check} fails: ${found?.words}`),
    'No client or downstream was affected: only an internal invariant was violated.',
    `With ${RULE} enabled, the same run is clean.`,
    'Timeouts: shortened, with 2 changes.',
    found?.link,
    '',
  ]);
});

test('nothing found exits with 0, and says what was tried', async () => {
  const words = ['hunt', 'hlc-transfer', '--budget', '1', '--from', '7'];
  const { code, out } = await cli(words);
  expect(code).toBe(0);
  expect(out).toMatch(
    /^Nothing found in 1 run .*1 checked to the end, \d+ of \d+ coverage points reached.*This does not prove that there is no bug\. .* --from 8\.\n$/s,
  );
  const { found, tried } = JSON.parse((await cli([...words, '--json'])).out) as HuntReport;
  expect([found, tried.runs]).toEqual([null, 1]);
  expect(tried.marksNotReached).toContain('raft.leader-forced');
  expect(out).not.toContain('raft.leader-forced');
});

test('Ctrl-C prints what was tried', async () => {
  const { code, out } = await cli(['hunt', 'hlc-transfer'], { interruptAfter: 2 });
  expect(code).toBe(130);
  expect(out).toMatch(/^Stopped\. Nothing found in 2 runs .* --from 2\.\n$/s);
});

test('bench hunt has a row for each rule, and sums them up', async () => {
  const { code, out } = await cli(['bench', 'hunt', RULE, 'R-TSO-SAVE-GUARDED', '--budget', '1']);
  expect(code).toBe(0);
  expect(out.split('\n').slice(1)).toEqual([
    expect.stringMatching(
      /^R-FLUSH-LEADER +1 +[\d,]+ +1 {2}stamped-under-leadership \(not its guard\), from h5/,
    ),
    expect.stringMatching(/^R-TSO-SAVE-GUARDED +1 .* not found$/),
    '1 of 2 found (50%) within 1 events each; median steps: 1',
    '',
  ]);
});

test.each([
  ['hunt --off R-SORTT', 'no rule "R-SORTT" (did you mean R-SORT?)'],
  ['hunt --goal slow', '--goal: expected violation,'],
  ['hunt --goal lag_write_2h', '--goal: expected a lag below 1h'],
  ['hunt hlc-transfer --goal lag_checkpoint_5s', 'hlc-transfer has no changefeed'],
  ['hunt --budget 60s', '--budget: expected a number of events'],
  ['hunt --seed -1', '--seed: expected a whole number'],
  ['hunt --until 5s', '--until changes a scenario, and none is given'],
  ['bench hunt R-FENCE', 'no rule "R-FENCE" that is enabled and guarded'],
  ['bench raft --budget 5', '--budget is only for bench hunt'],
  ['bench raft writes', 'unexpected argument "writes"'],
])('%s is refused in one line', async (line, words) => {
  const { code, out, err } = await cli(line.split(' ').map((word) => word.replaceAll('_', ' ')));
  expect([code, out, err.split('\n').length]).toEqual([2, '', 2]);
  expect(err).toContain(words);
});

test('--cpu says only where the series stops', async () => {
  const tried = async (...words: string[]) =>
    (JSON.parse((await cli(['hunt', 'hlc-transfer', ...words, '--json'])).out) as HuntReport).tried;
  const byTime = await tried('--cpu', '2');
  expect(byTime.runs).toBeGreaterThan(1);
  expect(await tried('--budget', String(byTime.events))).toEqual(byTime);
});

test.each([
  [['--cpu', '1.5'], '--cpu: expected a number of seconds, such as 60, got "1.5"'],
  [['--cpu', '0'], '--cpu: expected a number of seconds'],
  [['--cpu', '5', '--budget', '5'], '--cpu: cannot be combined with --budget'],
  [['--shards', '2'], 'hunt: --print is missing'],
  [['--off', 'R-NONE', '--shards', '2', '--print', 'slurm'], 'no rule "R-NONE"'],
])('refuses %j with one line', async (words, line) => {
  const { code, err } = await cli(['hunt', ...words]);
  expect([code, err.trim().split('\n')]).toEqual([2, [expect.stringContaining(line)]]);
});

test('each shard has a series of its own', async () => {
  const seedOf = async (seed: number, shard: string) => {
    const words = [
      'hunt',
      'hlc-transfer',
      '--budget',
      '1',
      '--seed',
      String(seed),
      '--shard',
      shard,
      '--json',
    ];
    return (JSON.parse((await cli(words)).out) as HuntReport).seed;
  };
  expect([await seedOf(0, '1/2'), await seedOf(1, '0/2'), await seedOf(1, '1/2')]).toEqual([1, 2, 3]);
});

test.each(['slurm', 'kubernetes', 'github'])('prints a job for %s', async (scheduler) => {
  const { code, out } = await cli([
    'hunt',
    '--cpu',
    '600',
    '--off',
    RULE,
    '--shards',
    '4',
    '--print',
    scheduler,
  ]);
  expect(code).toBe(0);
  expect(out.replaceAll(/[",]/g, '')).toMatch(
    /hunt --off R-FLUSH-LEADER --cpu 600 --jobs 1 --json --shard \S+\/4/,
  );
  expect(out).not.toContain('sweep');
});

test.each([['hunt'], ['sweep', '--seeds', '0..9']])(
  '%s prints no job that GitHub would refuse @full',
  async (command, ...more) => {
    const rng = Rng.fromSeed(1);
    const commands = Array.from({ length: 900 }, () => ({
      at: 1,
      do: 'put',
      key: 'a',
      value: Array.from({ length: 5 }, () => rng.below(1e9).toString(36)).join(''),
    }));
    const files = { 'large.json': JSON.stringify({ v: 1, id: 'large', commands }) };
    const print = (where: string) =>
      cli([command, 'large.json', ...more, '--shards', '2', '--print', where], { files });
    expect(await print('github')).toMatchObject({
      code: 2,
      out: '',
      err: expect.stringContaining('21000 characters') as string,
    });
    expect((await print('slurm')).code).toBe(0);
  },
);

test('a rule that is not found leads to its known failure, which is no find', async () => {
  const { code, out } = await cli(['hunt', '--off', 'R-RELAY-TERM', '--budget', '1']);
  expect(code).toBe(0);
  expect(out).toMatch(/fr-late-read, is known to fail.*\nraftide exhibit R-RELAY-TERM --seeds 0\.\.0\n/);
  expect(out).toMatch(/\nraftide hunt fr-late-read --off R-RELAY-TERM --futures\n$/);
});

test('trial 0 is the scenario as it is, whatever --seed is', async () => {
  const words = ['hunt', 'forgotten-lease', '--off', 'R-NO-EARLY-VOTE', '--budget', '1'];
  const { code, out } = await cli(words);
  expect(code).toBe(1);
  expect(out).toMatch(/^The scenario fails as it is.*lease-disjoint fails/s);
  expect(out).toContain('read-your-writes');
  expect((await cli([...words, '--seed', '77'])).out).toBe(out);
  expect((await cli([...words, '--from', '1'])).out).not.toContain('as it is');
});

test.each([
  ['needs a setting', 'R-SAFE-INTERVAL'],
  ['is disabled by default', 'R-RTS-HONOUR-DISCARD'],
])('the command after a miss finds the failure of a rule that %s', async (_, rule) => {
  const missed = await cli(['hunt', '--off', rule, '--budget', '1']);
  const words = /^raftide (hunt .*) --futures$/m.exec(missed.out)?.[1]?.split(' ') ?? [];
  const { out } = await cli([...words, '--json'], { interruptAfter: 2 });
  expect(JSON.parse(out)).toMatchObject({ found: { trial: 0, control: 'clean' } });
});

test('the link of Shrink this failure names the rule of the control', async () => {
  const link = '#/forgotten-lease?break=R-NO-EARLY-VOTE&hunt';
  const { out } = await cli(['hunt', link, '--json'], { interruptAfter: 2 });
  expect(JSON.parse(out)).toMatchObject({ off: ['R-NO-EARLY-VOTE'], found: { control: 'clean' } });
});
