// @module-tag long

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { runTrial } from '../../engine/index.ts';
import { storyOf } from '../../engine/testing.ts';
import { RELEASE_NAME, VERSION } from '../../model/release.ts';
import type { Report } from '../../model/report.ts';
import { applyVariantChanges } from '../../scenario/document/variant.ts';
import { quoteForShell } from '../../base/shell.ts';
import type { SweepReport } from '../../headless/sweep-report.ts';
import { cli } from '../testing.ts';

const STORY = [
  'h9-cas-order',
  '--off',
  'R-TS-IN-LATCH',
  '--until',
  '650ms',
  '--set',
  'stopWhenDrained=false',
];
const SWEEP = ['sweep', ...STORY, '--do', 'at=1ms splitRegion region=999', '--seeds', '3..8'];

const reportOf = ({ out }: { out: string }) => JSON.parse(out) as SweepReport;

/** Returns the arguments into which a real shell splits a line. */
function wordsOf(line: string, env: Record<string, string> = {}): string[] {
  return execFileSync('/bin/sh', ['-c', `printf '%s\\0' ${line}`], { encoding: 'utf8', env })
    .split('\0')
    .slice(0, -1);
}

function merged(files: Record<string, string>, ...flags: string[]) {
  return cli(['sweep', 'merge', ...Object.keys(files), ...flags], { files });
}

test('the release is that of the package and of the image', () => {
  const file = (name: string) => readFileSync(new URL(`../../../${name}`, import.meta.url), 'utf8');
  expect(file('Containerfile')).toContain(`raftide:${VERSION}`);
});

test('a shell reads printed words back as they were', () => {
  const words = ['plain', '', "it's", '$(id) `id` $HOME', '#/run', 'a[0]=*', '~', 'two\nlines', '\\"'];
  expect(wordsOf(quoteForShell(words))).toEqual(words);
});

describe('shards', () => {
  const whole = { text: '', json: '' };
  let [a, b, c] = ['', '', ''];
  beforeAll(async () => {
    const shard = async (index: number) => (await cli([...SWEEP, '--json', '--shard', `${index}/3`])).out;
    [a, b, c] = [await shard(0), await shard(1), await shard(2)];
    whole.text = (await cli(SWEEP)).out;
    whole.json = (await cli([...SWEEP, '--json'])).out;
  });

  test('say what they covered', async () => {
    expect(reportOf({ out: b })).toMatchObject({
      seeds: 2,
      coverage: { from: 3, to: 8, shard: { index: 1, of: 3 }, complete: true, empty: false, next: null },
    });
    const empty = await cli([...SWEEP, '--json', '--shard', '1/8']);
    expect(reportOf(empty)).toMatchObject({ seeds: 0, coverage: { empty: true, complete: true } });
    expect(empty.err).toBe('note: shard 1/8 is empty: no seed of 3..8 belongs to it\n');
  });

  test('add up to exactly what the whole sweep prints, in any order and layout', async () => {
    expect(whole.text).toMatch(/^seed \d: [^]*\nnote: the step [^]*\n6 seeds, \d failures?\n$/);
    expect(await merged({ c, a, b })).toMatchObject({ code: 1, out: whole.text, err: '' });
    const pretty = JSON.stringify(JSON.parse(a), null, 2);
    expect((await merged({ '-': c + b, pretty }, '--json')).out).toBe(whole.json);
    expect((await merged({ whole: whole.json })).out).toBe(whole.text);
  });

  test('add up what the nemesis did', async () => {
    const sweep = ['sweep', 'h1-transfer-without-flush', '--until', '2s', '--nemesis', '--seeds', '0..1'];
    const shard = async (index: number) => (await cli([...sweep, '--json', '--shard', `${index}/2`])).out;
    const all = await cli([...sweep, '--json']);
    expect((await merged({ odd: await shard(1), even: await shard(0) }, '--json')).out).toBe(all.out);
  });

  test('that were interrupted keep what they found, and their command goes on from there', async () => {
    const first = await cli([...SWEEP, '--json', '--shard', '0/3'], { interruptAfter: 1 });
    expect([first.code, reportOf(first).coverage]).toMatchObject([130, { complete: false, next: 6 }]);
    const [, line = ''] =
      /interrupted after 1 of 2 seeds; to continue, run:\n {4}raftide (.*)\n$/.exec(first.err) ?? [];
    const rest = (await cli(wordsOf(line))).out;
    expect((await merged({ rest, b, c, first: first.out }, '--json')).out).toBe(whole.json);
    expect((await merged({ b, c, first: first.out })).err).toBe(
      'raftide: sweep merge: first is unfinished; add the report of --seeds 6..8 --shard 0/3\n',
    );
    expect((await merged({ b, c, rest })).err).toContain(
      'shard 0/3 is missing its seeds in 3..5, before those of rest',
    );
    expect((await merged({ a, b, c, first: first.out })).err).toContain('shard 0/3 is repeated');
  });

  test('an interrupted sweep has printed its failures and its summary', async () => {
    const { code, out } = await cli(SWEEP, { interruptAfter: 5 });
    const failures = reportOf({ out: whole.json }).failures.filter(({ seed }) => seed < 8);
    expect(failures).not.toEqual([]);
    for (const { link } of failures) expect(out).toContain(link);
    expect([code, out]).toEqual([130, expect.stringMatching(/\n5 seeds, \d failures?, 1 not run\n$/)]);
  });

  test('that do not add up are refused in one line', async () => {
    const other = async (...flags: string[]) =>
      (await cli([...SWEEP, '--json', '--shard', '2/3', ...flags])).out;
    const cases: [Record<string, string>, string][] = [
      [{ a, c }, 'shard 1/3 is missing'],
      [{ a }, 'shards 1/3, 2/3 are missing'],
      [{ a, b, c, again: b }, 'shard 1/3 is repeated: b and again overlap'],
      [{ a, b, c: await other('--set', 'title=x') }, 'digest of the scenario is'],
      [
        { a, b, c: await other('--checks', 'causality') },
        '--checks is "all" in one and ["causality"] in the other',
      ],
      [
        { a, b, c: c.replace(`"${RELEASE_NAME}+`, '"0.0.1+') },
        'a and c are from different sweeps: version is',
      ],
      [{ a, whole: whole.json }, 'number of shards is 3 in one and 1 in the other'],
      [{ a, b, c: '' }, 'c: is empty'],
      [{ a, b, c: c.slice(0, 100) }, 'c: is not a report'],
      [{ a, b, c: c.replace('"seeds":2', '"seeds":1') }, 'c: is not a report'],
      [{ a: `${a}null\n` }, 'a, line 2: is not a report'],
      [{}, 'expected the files'],
    ];
    for (const [files, words] of cases) {
      const { code, out, err } = await merged(files);
      expect([code, out, err.split('\n')]).toEqual([2, '', [expect.stringContaining(words), '']]);
    }
  });
});

describe('a printed job', () => {
  const AWKWARD = ['--set', `title=it's $(HOME) \${{ github.token }} "x"`];

  test.each([
    ['a story with flags', [...STORY, '--set', 'workload[0].threads=2']],
    ['words that a scheduler would expand', [...STORY, ...AWKWARD]],
    ['a file', ['mine.json', '--until', '100ms']],
  ])('of %s runs that very sweep, without any file', async (_, scenario) => {
    const files = { 'mine.json': '{"v":1,"id":"mine","workload":[{"kind":"append","id":"a"}]}' };
    const sweep = ['sweep', ...scenario, '--seeds', '0..1', '--checks', 'causality, bank-sum'];
    const wanted = await cli([...sweep, '--json', '--shard', '1/2'], { files });
    const { out } = await cli([...sweep, '--shards', '2', '--print', 'slurm'], { files });
    expect(out).not.toMatch(/\$\(|\$\{/);
    const line = must(/^exec raftide (.*) > /m.exec(out)?.[1], 'the command');
    expect((await cli(wordsOf(line, { SLURM_ARRAY_TASK_ID: '1' }))).out).toBe(wanted.out);
  });

  test.each([
    ['--shards 2', '--print is missing'],
    ['--print slurm', '--shards is missing'],
    ['--print pbs --shards 2', '--print: expected slurm, kubernetes, github, got "pbs"'],
    ['--print github --shards 257', '--shards: expected 1 to 256'],
    ['--print slurm --shards 0', '--shards: expected 1 to 1000'],
    ['--print slurm --shards 2 --shard 0/2', '--shard runs one shard'],
    ['--print slurm --shards 2 --image x', '--image: is only for'],
    ['--print kubernetes --shards 2 --base $(HOME)', 'has characters that are not allowed in a job'],
  ])('with %s is refused', async (flags, words) => {
    const outcome = await cli(['sweep', 'first-light', '--seeds', '0..999', ...flags.split(' ')]);
    expect(outcome).toMatchObject({ code: 2, out: '', err: expect.stringContaining(words) as string });
  });
});

describe('--nemesis', () => {
  const real = { real: true };

  test.each([
    ['h1-transfer-without-flush', []],
    ['h9-cas-order', ['R-TS-IN-LATCH']],
  ])('plays a seed of %s as the sweep does', async (id, off) => {
    const scenario = applyVariantChanges(storyOf(id, { seed: 5, untilUs: 2_000_000 }), {
      set: [],
      on: [],
      off,
      do: [],
    });
    const trial = scenario.ok ? runTrial(scenario.value, { nemesis: true }) : scenario;
    if (!trial.ok) throw new Error(trial.error);
    const { fingerprint, failure, commands } = trial.value;
    const words = [
      id,
      ...off.flatMap((rule) => ['--off', rule]),
      '--seed',
      '5',
      '--until',
      '2s',
      '--nemesis',
    ];
    const run = await cli(['run', ...words, '--json'], real);
    expect([run.code, JSON.parse(run.out)]).toMatchObject([failure === null ? 0 : 1, { fingerprint }]);

    const shown = (await cli(['show', ...words, '--full'])).out;
    expect((JSON.parse(shown) as { commands: unknown[] }).commands).toHaveLength(commands);
    const link = (await cli(['url', ...words])).out.trim();
    expect(JSON.parse((await cli(['show', link, '--full'])).out)).toEqual(JSON.parse(shown));
    expect((await cli(['trace', ...words, '--kinds', 'run.*'], real)).code).toBe(run.code);
  });

  test('does not judge a run that is only too short, as the sweep does not', async () => {
    // This scenario's workload starts only after its run has ended.
    const late = {
      v: 1,
      id: 'late',
      untilUs: '1s',
      workload: [{ kind: 'counter', id: 'w', startAtUs: '59m' }],
    };
    const files = { 'late.json': JSON.stringify({ ...late, config: storyOf('resolved-ts').config }) };
    const { code, out } = await cli(['run', 'late.json', '--nemesis', '--json'], { files, real: true });
    const { outcome } = JSON.parse(out) as Report;
    expect([code, outcome]).toMatchObject([0, { result: 'unjudged', notJudged: [{ why: 'rest' }] }]);
  });
});
