// @module-tag long

import { expect, test } from 'vitest';
import type { Report } from '../model/report.ts';
import { cli } from './testing.ts';

const real = (...argv: string[]) => cli(argv, { real: true });
const reportOf = async (...argv: string[]) => JSON.parse((await real(...argv, '--json')).out) as Report;

const KILL = ['--do', 'at=0.5s kill process=store-3'];
const CONTINUED = ['hlc-split', '--do', 'at=0.5s continueRun', ...KILL];

test('only continueRun continues a run, which then ends 8 s after its last command or at --until', async () => {
  const { simMs } = await reportOf('run', 'hlc-split');
  expect((await reportOf('run', 'hlc-split', ...KILL)).simMs).toBe(simMs);
  expect((await reportOf('run', ...CONTINUED, '--do', 'at=6s restart process=store-3')).simMs).toBe(14_000);
  expect((await reportOf('run', ...CONTINUED, '--until', '5s')).simMs).toBe(5_000);
});

test('the link to a continued run replays it, and ends 8 s after its moment', async () => {
  const link = await real('url', ...CONTINUED, '--at', '12s');
  const opened = await real('open', link.out.trim(), '--json');
  expect([link.err, opened.err, opened.code]).toEqual(['', '', 0]);
  const { fingerprint } = await reportOf('run', ...CONTINUED, '--until', '20s');
  expect(JSON.parse(opened.out)).toMatchObject({ simMs: 20_000, fingerprint });
});

test('a continued run comes to rest after the nemesis', async () => {
  const { out } = await real(
    'sweep',
    'full-hands',
    '--do',
    'at=1s continueRun',
    '--until',
    '3s',
    '--nemesis',
    '--seeds',
    '1',
    '--jobs',
    '1',
    '--json',
  );
  expect(JSON.parse(out)).toMatchObject({ ok: true, notJudged: [] });
});
