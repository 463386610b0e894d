// @module-tag long

import { expect, test } from 'vitest';
import { userCommandTexts } from '../headless/commands.ts';
import type { SweepReport } from '../headless/sweep-report.ts';
import type { Report } from '../model/report.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { COMMANDS } from './commands.ts';
import { cli } from './testing.ts';

const real = (...argv: string[]) => cli(argv, { real: true });
const PRODUCTION = ['--timers', 'production'];

test('every command with --set has --timers', () => {
  const withFlag = (flag: string) => COMMANDS.filter(({ flags }) => flag in flags).map(({ name }) => name);
  expect(withFlag('--timers')).toEqual(withFlag('--set'));
});

test('on production timers a dead store holds writes up for more than ten seconds', async () => {
  const { code, out } = await real('run', 'a-store-dies', ...PRODUCTION, '--until', '55s', '--json');
  const report = JSON.parse(out) as Report;
  expect([code, report.timers, report.simMs]).toEqual([0, { name: 'production', changes: 0 }, 55_000]);
  expect(report.latency.write?.maxMs).toBeGreaterThan(10_000);
  expect(report.latency.write?.p50Ms).toBeLessThan(5);
});

test('run and compare name the timers', async () => {
  const run = await real('run', 'late-feed', '--until', '1s');
  expect(run.out).toMatch(/^timeouts +shortened, with 1 change$/m);
  const sides = ['--a', '', '--b', '--set config.raft.tickUs=2s'];
  const compared = await real('compare', 'a-store-dies', ...PRODUCTION, '--until', '1s', ...sides);
  expect(compared.out).toContain('seed 4, timeouts: production in a, production, with 1 change in b\n');
});

test('a sweep names the timers of its moments', async () => {
  const sweep = ['sweep', 'h1-transfer-without-flush', '--seeds', '1..1', '--jobs', '1'];
  const report = JSON.parse(
    (await real(...sweep, ...PRODUCTION, '--until', '1s', '--json')).out,
  ) as SweepReport;
  expect(report.timers).toEqual({ name: 'production', changes: 2 });
  expect((await real(...sweep, '--off', 'R-FLUSH-LEADER')).out).toContain(
    'timeouts: shortened, with 2 changes\n',
  );
});

test('the times of other flags are taken as given, and the stretched script is still the story’s', async () => {
  const kill = ['--do', 'at=5s kill process=store-1'];
  const { out } = await real('show', 'a-store-dies', ...PRODUCTION, ...kill, '--full', '--json');
  const scenario = JSON.parse(out) as ScenarioDoc;
  expect(scenario.commands.map(({ at }) => at)).toEqual([5_000_000, 37_500_000, 70_000_000]);
  expect([...userCommandTexts(scenario)]).toEqual(['at=5s kill process=store-1']);
});

test('the moment of a link moves with its timers, there and back', async () => {
  const there = await real('url', '#/a-store-dies?t=0.2s', ...PRODUCTION);
  expect(there.out).toMatch(/#\/run\/.*t=2s/);
  const back = await real('url', there.out.trim(), '--timers', 'fast');
  expect(back.out).toMatch(/#\/a-store-dies\?.*t=0\.2s/);
});

test('a story that stages a race says that it may not happen', async () => {
  const { err } = await real('show', 'h1-transfer-without-flush', ...PRODUCTION);
  expect(err).toMatch(/^note: .* depends on a race .* may not happen\n$/);
});

test('other timers are refused', async () => {
  const { code, err } = await real('run', 'a-store-dies', '--timers', 'slow');
  expect(code).toBe(2);
  expect(err).toContain('--timers: expected production or fast, got "slow"');
});

test('show names fast timers instead of listing them, and --set refuses the field', async () => {
  const shown = async (...flags: string[]) =>
    JSON.parse((await real('show', 'late-feed', ...flags)).out) as object;
  const fast = await shown('--set', 'config.raft.electionTicks=12');
  expect(fast).toHaveProperty('timers', 'fast');
  expect(fast).toHaveProperty('config.raft', { electionTicks: 12 });
  expect(await shown(...PRODUCTION)).not.toHaveProperty('timers');
  expect(await real('show', 'late-feed', '--set', 'timers=fast')).toMatchObject({
    code: 2,
    err: expect.stringContaining('use --timers'),
  });
});
