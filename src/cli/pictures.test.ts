import { expect, test } from 'vitest';
import { ok } from '../base/result.ts';
import { CHECKS } from '../checks/index.ts';
import { SHIVIZ_REGEX } from '../engine/export/index.ts';
import { createEngine, differencesBetweenRuns } from '../engine/index.ts';
import { runCli } from './app.ts';
import { describeRecord } from './describe.ts';
import type { CliDependencies } from './dependencies.ts';

const deps: CliDependencies = {
  createEngine,
  effectsBetween: differencesBetweenRuns,
  checks: CHECKS,
  runScriptText: () => ({ passed: 0, failed: 0, differences: [], rewritten: null }),
  inFreshThread: () => Promise.reject(new Error('not measured here')),
  benchSeek: () => Promise.resolve(ok([])),
  startThread: () => {
    throw new Error('no thread is needed');
  },
  heapBytes: 2 ** 32,
  cpus: 1,
  runTasks: () => Promise.resolve(),
  describe: describeRecord,
};

test('the expression is told to whoever runs the command', async () => {
  let out = '';
  let err = '';
  const io = {
    out: (text: string) => void (out += text),
    err: (text: string) => void (err += text),
    redraw: () => undefined,
    outIsClosed: () => false,
    errIsTerminal: false,
    readBytes: () => Promise.resolve({ problem: 'there is no such file' }),
    readFile: () => Promise.resolve({ problem: 'there is no such file' }),
    writeFile: () => Promise.resolve(null),
    probeFile: () => Promise.resolve({ end: '' }),
    makeFolder: () => Promise.resolve(null),
    findFile: () => Promise.resolve({ path: null }),
    emptyFolder: () => Promise.resolve(null),
    serve: () => Promise.resolve({ problem: 'is taken' }),
    cpuMs: () => 0,
    now: () => 0,
    sleep: () => Promise.resolve(),
  };
  const argv = [
    'trace',
    'rawkv-case-1',
    '--until',
    '800ms',
    '--format',
    'shiviz',
    '--kinds',
    'raft.role-changed',
  ];
  expect(await runCli(argv, io, deps)).toBe(0);
  expect(err).toBe(`parse it with: ${SHIVIZ_REGEX}\n`);
  expect(
    out
      .split('\n')
      .slice(2)
      .filter((line) => line !== '').length,
  ).toBeLessThan(20);
  expect(out).toContain('Region 1');
});
