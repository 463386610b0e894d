// @module-tag long

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { createEngine } from '../engine/index.ts';
import { storyOf } from '../engine/testing.ts';
import { main } from './main.ts';
import { nodeIo } from './node-io.ts';
import { reportText } from './report-text.ts';
import { writeSinkFiles } from './sink-out.ts';

const SHORT = ['run', 'first-light', '--until', '100ms'];
const VIOLATING = ['run', 'h1-transfer-without-flush', '--off', 'R-FLUSH-LEADER'];

let folder = '';
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'raftide-'))));
afterEach(() => rmSync(folder, { recursive: true }));

/** Runs a command on real files. Its standard output fails with the code `failure`, if one is given. */
async function run(argv: readonly string[], failure?: string, writeProblem?: string) {
  const text = { out: '', err: '' };
  const stream = (name: 'out' | 'err', code?: string) =>
    new Writable({
      write(chunk: Buffer, _, done) {
        text[name] += chunk.toString();
        done(code === undefined ? null : Object.assign(new Error(code), { code }));
      },
    });
  const io = nodeIo(stream('out', failure), stream('err'));
  const full = writeProblem === undefined ? {} : { writeFile: () => Promise.resolve(writeProblem) };
  return { code: await main(argv, { ...io, ...full }), ...text };
}

test('buckets, prefixes and topics do not lead out of --sink-out', async () => {
  const deep = join(folder, 'a/b/c');
  const file = join(folder, 'outside.json');
  mkdirSync(join(deep, 'elsewhere'), { recursive: true });
  writeFileSync(join(deep, 'elsewhere/metadata'), 'precious');
  const changefeeds = [
    { id: 'files', sink: 's3://b/../../../elsewhere?protocol=csv&flush-interval=2s' },
    { id: 'queue', sink: 'kafka://kafka-1/..?protocol=canal-json' },
  ];
  const scenario = {
    v: 1,
    id: 'outside',
    untilUs: '8s',
    cluster: { captures: [{ az: 'az-1' }], changefeeds },
    workload: [{ kind: 'bank', id: 'b', threads: 1, thinkUs: '300ms' }],
    commands: [{ at: '5s', do: 'backup', storage: 's3://../../elsewhere-too', safeInterval: '500ms' }],
  };
  writeFileSync(file, JSON.stringify(scenario));
  const { code, err } = await run(['run', file, '--sink-out', join(deep, 'out')]);
  expect(code, err).toBe(0);
  expect(readdirSync(deep)).toEqual(['elsewhere', 'out']);
  expect(readFileSync(join(deep, 'elsewhere/metadata'), 'utf8')).toBe('precious');
  expect(readdirSync(join(deep, 'out'), { recursive: true })).toEqual(
    expect.arrayContaining([
      join('s3/b/%2E%2E/%2E%2E/%2E%2E/elsewhere/metadata'),
      join('s3/%2E%2E/%2E%2E/elsewhere-too'),
      join('kafka-1/%2E%2E/0.jsonl'),
    ]),
  );
});

test('nothing is written when the engine names a path outside', async () => {
  const written = () => ['a', 'b/../../c'].map((path) => ({ path, text: '' }));
  expect(await writeSinkFiles(join(folder, 'out'), { written }, nodeIo())).toContain('is outside');
  expect(readdirSync(folder)).toEqual([]);
});

const filesIn = (path: string) => readdirSync(path, { recursive: true }).map(String).sort();

test('a second run replaces the first one’s output whole, also its metrics in that folder', async () => {
  const [out, fresh] = [join(folder, 'out'), join(folder, 'fresh')];
  const into = (path: string) => ['--sink-out', path, '--metrics', join(path, 'run.om')];
  expect((await run(['run', 'storage-sink', '--until', '4s', ...into(out)])).code).toBe(0);
  const second = ['run', 'sql-sink', '--until', '2s'];
  for (const path of [out, fresh]) expect((await run([...second, ...into(path)])).code).toBe(0);
  expect(filesIn(out)).toEqual(filesIn(fresh));
  expect(readFileSync(join(out, 'run.om'), 'utf8')).toBe(readFileSync(join(fresh, 'run.om'), 'utf8'));
});

test('a folder with anybody else’s file is refused before the run, and stays as it is', async () => {
  const argv = ['run', 'sql-sink', '--until', '2s', '--sink-out', folder];
  expect((await run(argv)).code).toBe(0);
  writeFileSync(join(folder, 'mysql-1/notes.txt'), 'mine');
  const before = filesIn(folder);
  expect(await run(argv)).toEqual({
    code: 2,
    out: '',
    err: expect.stringContaining('has mysql-1/notes.txt'),
  });
  expect(filesIn(folder)).toEqual(before);
});

test.each(['{"v": 2, "id": "mine"}', '# TYPE up gauge\nup 1\n# EOF\n'])(
  '--metrics does not replace %j',
  async (text) => {
    const file = join(folder, 'mine');
    writeFileSync(file, text);
    expect(await run([...SHORT, '--metrics', file])).toEqual({
      code: 2,
      out: '',
      err: expect.stringContaining('no run wrote this file'),
    });
    expect(readFileSync(file, 'utf8')).toBe(text);
  },
);

test('a place that cannot be written is refused before the run', async () => {
  const file = join(folder, 'file');
  writeFileSync(file, 'kept');
  for (const [flag, value, problem] of [
    ['--sink-out', '', 'expected the name of a folder, got nothing'],
    ['--sink-out', file, `${file}: is a file, expected a folder`],
    ['--metrics', '', 'expected the name of a file, got nothing'],
    ['--metrics', folder, `${folder}: is a folder, expected a file`],
  ] as const)
    expect(await run([...SHORT, flag, value])).toEqual({
      code: 2,
      out: '',
      err: `raftide: ${flag}: ${problem}\n`,
    });
  expect(readFileSync(file, 'utf8')).toBe('kept');
});

test('the report is printed although the disk filled up during the run', async () => {
  const { code, out, err } = await run([...SHORT, '--metrics', join(folder, 'm')], undefined, 'is full');
  expect([code, err]).toEqual([2, `raftide: --metrics: ${join(folder, 'm')}: is full\n`]);
  expect(out).toMatch(/^ok: \d+ checks passed/m);
});

test.each([SHORT, ['list'], ['help'], ['url', 'first-light'], ['trace', 'first-light', '--until', '1s']])(
  '%s says in one line that its output cannot be written',
  async (...argv) => {
    const { code, err } = await run(argv, 'ENOSPC');
    expect([code, err]).toEqual([2, 'raftide: standard output: no space is left on the device\n']);
  },
);

test('a closed pipe leaves the verdict as it is, and ends a trace early', async () => {
  const failed = await run(VIOLATING, 'EPIPE');
  expect(failed.code).toBe(1);
  expect(failed.err).toMatch(/^why it failed: \S+\n$/);
  expect(await run(SHORT, 'EPIPE')).toMatchObject({ code: 0, err: '' });
  // The run must stop when the pipe closes: the whole simulated hour would take minutes.
  expect(await run(['trace', 'first-light', '--until', '1h'], 'EPIPE')).toMatchObject({ code: 0, err: '' });
});

test('the report has a field for a stop at the memory budget', () => {
  const reportWith = (memoryBytes: number) => {
    const built = createEngine(storyOf('first-light', { untilUs: 100_000 }), { history: false, memoryBytes });
    if (!built.ok) throw new Error(built.error);
    built.value.advance(Infinity);
    return built.value.report();
  };
  expect([reportWith(1).stoppedBy, reportWith(1e9).stoppedBy]).toEqual(['memory', null]);
  expect(reportText(reportWith(1))).toMatch(/^not checked: the memory budget stopped the run/m);
});

test('damage that the user chose is a warning in run and sweep, and no failure', async () => {
  const skip = 'at=2s resumeChangefeed changefeed=cf-1 overwriteCheckpointTs=now';
  const script = ['--set', 'commands=[]', '--do', 'at=1s pauseChangefeed changefeed=cf-1', '--do', skip];
  const story = ['dr-nothing', '--until', '2.2s', ...script];
  const one = await run(['run', ...story]);
  expect(one.code).toBe(0);
  expect(one.out).toContain(`warning: damage from "${skip}": `);
  expect(one.out).toMatch(/\ndegraded: .* data was lost \(see above\)\n$/);
  const many = ['sweep', ...story, '--seeds', '1..1', '--jobs', '1'];
  const { code, out } = await run(many);
  expect(code).toBe(0);
  expect(out).toMatch(
    /^seed 1: warning: damage from .*\ntimeouts: shortened.*\n1 of the seeds ended degraded\n1 seed, 0 failures, 1 with damage\n$/,
  );
  const json: unknown = JSON.parse((await run([...many, '--json'])).out);
  expect(json).toMatchObject({ ok: true, damage: [{ seed: 1, cause: skip, unit: 'keys' }], notJudged: [] });
});

test('a sweep names the steps of the script that its seeds could not carry out', async () => {
  const step = 'at=0.1s splitRegion region=999';
  const many = ['sweep', 'first-light', '--until', '200ms', '--do', step, '--seeds', '1..2', '--jobs', '1'];
  expect(await run(many)).toMatchObject({
    code: 0,
    out: `note: the step "${step}" was not possible (2 seeds, first 1)\n2 seeds, 0 failures\n`,
  });
  const json: unknown = JSON.parse((await run([...many, '--json'])).out);
  expect(json).toMatchObject({ refused: [1, 2].map((seed) => ({ seed, command: step })) });
});
