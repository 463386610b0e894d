// @module-tag long

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { SweepReport } from '../../headless/sweep-report.ts';
import { cli } from '../testing.ts';

/* Tests of sweeps as real processes: with signals, and under real schedulers. */

const RAFTIDE = fileURLToPath(new URL('../../../scripts/raftide.mjs', import.meta.url));
/** The arguments for a scenario in which about half of the seeds fail within 650 simulated ms. */
const STORY = [
  'h9-cas-order',
  '--off',
  'R-TS-IN-LATCH',
  '--until',
  '650ms',
  '--set',
  'stopWhenDrained=false',
];
const SWEEP = ['sweep', ...STORY, '--seeds', '0..5'];
const LIMIT_MS = 360_000;
const NAMESPACES = ['--net', '--uts', '--pid', '--fork', '--kill-child', '--mount-proc'];

const env = {
  ...process.env,
  PATH: `${process.env['PATH']}:/usr/sbin`,
  npm_lifecycle_event: undefined,
  NODE_ENV: undefined,
};

/**
 * True if a test should be skipped because one of these programs is missing. `.ci/run` installs them, and sets `NEEDS_PROGRAMS` so that no
 * test is skipped.
 */
function lacks(...programs: string[]): boolean {
  const absent = programs.some((name) => spawnSync('sh', ['-c', `command -v ${name}`], { env }).status !== 0);
  return absent && process.env['NEEDS_PROGRAMS'] === undefined;
}

/** True if Linux namespaces cannot be created. Only root may create them, and not in an ordinary container. */
const noNamespaces = spawnSync('unshare', [...NAMESPACES, 'true'], { env }).status !== 0;

let folder = '';
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'raftide-sweep-'))));
afterEach(() => rmSync(folder, { recursive: true, maxRetries: 5 }));

function start(program: string, args: readonly string[], input = '') {
  const child = spawn(program, args, { cwd: folder, env, timeout: LIMIT_MS - 30_000, killSignal: 'SIGKILL' });
  const text = { out: '', err: '' };
  child.stdout.setEncoding('utf8').on('data', (more: string) => (text.out += more));
  child.stderr.setEncoding('utf8').on('data', (more: string) => (text.err += more));
  child.stdin.on('error', () => undefined).end(input);
  const ended = once(child, 'close').then(() => ({ code: child.exitCode, ...text }));
  return { child, text, ended };
}

const raftide = (...args: string[]) => start(process.execPath, [RAFTIDE, ...args]);
const shell = (line: string, input?: string) => start('sh', ['-c', line], input).ended;

function isolated(script: string, line: string) {
  const file = fileURLToPath(new URL(`testdata/${script}`, import.meta.url));
  return start('unshare', [...NAMESPACES, 'bash', file, line]).ended;
}

/** Saves a printed job under the file name that it asks for, and returns the run and merge commands from its comments. */
function saved(text: string) {
  const part = (pattern: RegExp) => must(pattern.exec(text)?.[1], String(pattern));
  writeFileSync(join(folder, part(/^# Save this as (sweep\.[a-z]+)/m)), text);
  return { run: part(/^# Run: +(.*)$/m), merge: part(/^# Merge: +(.*)$/m) };
}

test.each([
  { signal: 'SIGINT', code: 130, jobs: '1' },
  { signal: 'SIGTERM', code: 143, jobs: '2' },
] as const)(
  'ten million seeds start at once, and $signal ends them with a report',
  async ({ signal, code, jobs }) => {
    const { child, text, ended } = raftide(
      'sweep',
      ...STORY,
      '--seeds',
      '0..9999999',
      '--jobs',
      jobs,
      '--json',
    );
    child.stderr.on('data', () => {
      if (!child.killed && /^seed \d+: /m.test(text.err)) child.kill(signal);
    });
    const outcome = await ended;
    expect(outcome.code, outcome.err).toBe(code);
    const { seeds, failures, coverage } = JSON.parse(outcome.out) as SweepReport;
    expect(coverage).toMatchObject({ complete: false, next: seeds });
    expect(outcome.err).toContain(must(failures[0], 'a failure').link);
    expect(outcome.err).toContain(`raftide.mjs`);
    expect(outcome.err).toContain(` sweep h9-cas-order --seeds ${seeds}..9999999 `);
  },
  LIMIT_MS,
);

test.skipIf(noNamespaces || lacks('slurmctld', 'slurmd', 'sbatch', 'munged', 'ip'))(
  'Slurm runs the printed array, and its shards add up to the whole sweep (skipped without Debian’s Slurm, or namespaces) @full',
  async () => {
    const job = saved((await raftide(...SWEEP, '--shards', '3', '--print', 'slurm').ended).out);
    const ran = await isolated('slurm.sh', job.run);
    // The job exits with the highest exit code of any shard.
    expect(ran.code, ran.err).toBe(1);
    const whole = await raftide(...SWEEP, '--json').ended;
    expect(JSON.parse(whole.out)).toMatchObject({ seeds: 6, ok: false });
    expect(await shell(`${job.merge} --json`)).toEqual({ code: 1, out: whole.out, err: '' });
  },
  LIMIT_MS,
);

interface Pod {
  readonly metadata: { readonly annotations: Readonly<Record<string, string>> };
  readonly spec: { readonly containers: readonly { readonly args: string[]; readonly env: unknown }[] };
}

test.skipIf(
  noNamespaces ||
    lacks('etcd', 'etcdctl', 'kube-apiserver', 'kube-controller-manager', 'kubectl', 'openssl', 'ip'),
)(
  'Kubernetes makes a pod for each shard, and does not retry one that found a failure (skipped without its servers, or namespaces) @full',
  async () => {
    const job = saved((await cli([...SWEEP, '--shards', '3', '--print', 'kubernetes'])).out);
    const ran = await isolated('kubernetes.sh', job.run);
    expect(ran.code, ran.err).toBe(0);
    const itemsOf = (file: string) =>
      (JSON.parse(readFileSync(join(folder, file), 'utf8')) as { items: unknown[] }).items;
    expect(itemsOf('job.json')).toMatchObject([{ status: { completedIndexes: '0,2', failedIndexes: '1' } }]);
    const pods = itemsOf('pods.json') as Pod[];
    expect(pods).toHaveLength(3);

    // Act as a kubelet would: fill in the pod's index, run its container, and keep stdout and stderr in one log.
    let logs = '';
    for (const { metadata, spec } of pods) {
      const container = must(spec.containers[0], 'a container');
      expect(container.env).toMatchObject([{ name: 'JOB_COMPLETION_INDEX' }]);
      const index = must(metadata.annotations['batch.kubernetes.io/job-completion-index'], 'an index');
      const { out, err } = await cli(
        container.args.map((word) => word.replace('$(JOB_COMPLETION_INDEX)', index)),
      );
      logs += err + out;
    }
    const [, filter = '', merge] = job.merge.split(' | ');
    expect(merge).toBe('raftide sweep merge -');
    const files = { '-': (await shell(filter, logs)).out };
    expect((await cli(['sweep', 'merge', '-'], { files })).out).toBe((await cli(SWEEP)).out);
  },
  LIMIT_MS,
);

test.skipIf(lacks('actionlint'))('actionlint accepts the printed workflow (skipped without it)', async () => {
  const { out } = await cli([
    ...SWEEP,
    '--do',
    'at=0.1s splitRegion region=4',
    '--shards',
    '3',
    '--print',
    'github',
  ]);
  expect(await shell('actionlint -', out)).toEqual({ code: 0, out: '', err: '' });
  expect(await shell('actionlint -', out.replace('matrix.shard', 'matrix.shart'))).toMatchObject({ code: 1 });
});
