import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { VERSION } from '../model/release.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { libraryDoc } from '../scenario/library/index.ts';
import { runAddress, writeAddress } from '../scenario/link/address.ts';
import type { Args, FlagSpec } from './args.ts';
import { flagWords } from './args.ts';
import type { Io } from './io.ts';
import { shellLine } from './shell.ts';
import { SCENARIO_FLAGS } from './source.ts';

import { digestOf } from './version.ts';

/** What a sweep or a hunt spreads. */
export interface Work {
  readonly command: 'sweep' | 'hunt';
  /** Null: the command names none. */
  readonly scenario: ScenarioDoc | null;
  /** The flags of each shard, beside those of the scenario and `--shard`. */
  readonly flags: readonly string[];
  readonly shardsMax: number;
  readonly threads: number;
}

export const JOB_FLAGS: FlagSpec = {
  '--shards': { value: 'N', about: 'With --print: split the job into this many shards.' },
  '--print': {
    value: 'SCHEDULER',
    about: 'Run nothing, and print a job for slurm, kubernetes or github instead. Needs --shards.',
  },
  '--image': {
    value: 'NAME',
    about: `With --print kubernetes: the container image (default: raftide:${VERSION}).`,
  },
};

export const wantsJob = (args: Args): boolean => Object.keys(JOB_FLAGS).some((flag) => args.has(flag));

/** Work in shards, for a scheduler. */
interface Job {
  readonly command: Work['command'];
  /** Differs between jobs, so that their reports do not mix. */
  readonly name: string;
  /** The arguments of each shard, up to `--shard`. All are {@link PLAIN}. */
  readonly words: readonly string[];
  readonly shards: number;
  readonly threads: number;
  /** How Raftide was started here. */
  readonly program: string;
  readonly image: string;
}

/** `shardsMax`: Slurm's default MaxArraySize, and the limits of an Indexed Job and of a matrix. */
const SCHEDULERS = new Map([
  ['slurm', { shardsMax: 1_001, write: slurm }],
  ['kubernetes', { shardsMax: 100_000, write: kubernetes }],
  ['github', { shardsMax: 256, write: github }],
]);

/** Quotes are enough for these. Kubernetes expands `$(…)` and GitHub `${{ … }}` inside any quotes, and a line end leaves a YAML block. */
const PLAIN = /^[\w @%+=:,./#?&~[\]-]*$/;

/** A run stops at a budget of 1 GB, and a thread needs some more. */
const MIB_PER_THREAD = 1_536;

/** GitHub refuses a workflow whose `run` has more characters. */
const GITHUB_STEP_MAX = 21_000;

/** `--shards N --print SCHEDULER`: prints the file that does this work there, and runs nothing. */
export async function printJob(work: Work, args: Args, io: Io): Promise<Result<number>> {
  const { command, threads } = work;
  const within = command === 'sweep' ? ' for these seeds' : '';
  const wanted = args.value('--print');
  const scheduler = SCHEDULERS.get(wanted ?? '');
  const names = [...SCHEDULERS.keys()].join(', ');
  if (wanted === null) return fail(`${command}: --print is missing; expected ${names}`);
  if (scheduler === undefined) return fail(`--print: expected ${names}, got ${JSON.stringify(wanted)}`);
  if (args.has('--shard')) return fail(`${command}: --shard runs one shard; with --print it is --shards N`);
  if (args.has('--image') && wanted !== 'kubernetes') return fail('--image: is only for --print kubernetes');
  const count = args.value('--shards');
  if (count === null) return fail(`${command}: --shards is missing; expected a number such as 8`);
  const most = Math.min(scheduler.shardsMax, work.shardsMax);
  const shards = /^\d{1,9}$/.test(count) ? Number(count) : 0;
  if (shards < 1 || shards > most)
    return fail(`--shards: expected 1 to ${most}${within} on ${wanted}, got ${JSON.stringify(count)}`);
  const odd = ['--base', '--image', '--goal'].find((flag) => !PLAIN.test(args.value(flag) ?? ''));
  if (odd !== undefined)
    return fail(`${odd}: ${JSON.stringify(args.value(odd))} has characters that a job cannot carry`);
  const scenario = work.scenario === null ? ok([]) : await scenarioWords(work.scenario, work.flags, args);
  if (!scenario.ok) return scenario;
  const words = [command, ...scenario.value, ...work.flags, '--jobs', String(threads), '--json'];
  const job: Job = {
    ...{ command, words, shards, threads },
    name: `raftide-${digestOf(JSON.stringify([words, shards])).slice(0, 8)}`,
    program: shellLine(io.program ?? ['raftide']),
    image: args.value('--image') ?? `raftide:${VERSION}`,
  };
  const { length } = githubStep(job);
  if (wanted === 'github' && length >= GITHUB_STEP_MAX)
    return fail(
      `--print: a step on github may have ${GITHUB_STEP_MAX} characters, and the link of this scenario makes it ${length}; use slurm or kubernetes`,
    );
  await io.out(scheduler.write(job));
  return ok(0);
}

/** A story keeps its name and flags, which people can read. Anything else travels as a link, so no file has to get there. */
async function scenarioWords(
  scenario: ScenarioDoc,
  flags: readonly string[],
  args: Args,
): Promise<Result<readonly string[]>> {
  // A hunt has flags of its own by these names.
  const own = Object.keys(SCENARIO_FLAGS).filter((flag) => !flags.includes(flag));
  const typed = [...args.positional, ...flagWords(args, own)];
  // A URI may hold a secret, which a link leaves out.
  const isPlain = typed.every((word) => PLAIN.test(word) && !word.includes('://'));
  if (isPlain && libraryDoc(typed[0] ?? '') !== null) return ok(typed);
  const link = await writeAddress(runAddress(scenario));
  return link.ok
    ? ok([link.value])
    : fail('--print: the scenario is too large for the link that would carry it');
}

/** Picks the reports of shards that have found something. */
const FOUND = `grep '"found":{'`;

function slurm({ command, name, words, shards, threads, program }: Job): string {
  return `#!/bin/sh
# Save this as ${command}.sbatch, in a folder that all nodes share and where Raftide can be started as below.
# Run:   sbatch --wait ${command}.sbatch
${command === 'sweep' ? `# Merge: ${program} sweep merge` : `# Finds: ${FOUND}`} ${name}-*.json
#SBATCH --job-name=${name}
#SBATCH --array=0-${shards - 1}
#SBATCH --cpus-per-task=${threads}
#SBATCH --output=${name}-%a.log
exec ${program} ${shellLine(words)} --shard "$SLURM_ARRAY_TASK_ID/${shards}" > "${name}-$SLURM_ARRAY_TASK_ID.json"
`;
}

function kubernetes({ command, name, words, shards, threads, image }: Job): string {
  const args = [...words, '--shard', `$(JOB_COMPLETION_INDEX)/${shards}`];
  const logs = `kubectl logs -l job-name=${name} --tail=-1 --ignore-errors`;
  const results =
    command === 'sweep'
      ? `# Merge: ${logs} | grep '^{.*"complete":true' | raftide sweep merge -`
      : `# Finds: ${logs} | ${FOUND}`;
  return `# Save this as ${command}.yaml. The image is built from Raftide's Containerfile.
# Run:   kubectl create -f ${command}.yaml
${results}
apiVersion: batch/v1
kind: Job
metadata:
  name: ${name}
spec:
  completionMode: Indexed
  completions: ${shards}
  parallelism: ${shards}
  backoffLimitPerIndex: 2
  podFailurePolicy:
    rules:
      - action: Ignore # evicted: the shard starts again
        onPodConditions: [{ type: DisruptionTarget, status: 'True' }]
      - action: FailIndex # a run failed, and would on every try
        onExitCodes: { operator: In, values: [1] }
      - action: FailJob # bad input
        onExitCodes: { operator: In, values: [2] }
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: ${command}
          image: ${JSON.stringify(image)}
          args: [${args.map((word) => JSON.stringify(word)).join(', ')}]
          resources:
            requests: { cpu: ${threads}, memory: ${threads * MIB_PER_THREAD}Mi }
`;
}

function githubStep({ words, shards }: Job): string {
  return `npm run -s raftide -- ${shellLine(words)} --shard "$SHARD/${shards}" > "shard-$SHARD.json"`;
}

function github(job: Job): string {
  const { command, name, shards } = job;
  const setUp = `- uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 22`;
  const merge = `  merge:
    needs: shard
    if: \${{ !cancelled() }}
    runs-on: ubuntu-latest
    steps:
      ${setUp}
      - uses: actions/download-artifact@v5
        with:
          pattern: shard-*
          merge-multiple: true
      - run: |
          npm run -s raftide -- sweep merge shard-*.json
`;
  return `# Save this as .github/workflows/${command}.yml in a repository of Raftide. ${command === 'sweep' ? 'Its last job merges the shards.' : 'A shard fails with its find, which its artifact has.'}
# Run:   gh workflow run ${command}.yml
name: ${name}
on: workflow_dispatch
permissions:
  contents: read
jobs:
  shard:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        shard: [${Array.from({ length: shards }, (_, index) => index).join(', ')}]
    steps:
      ${setUp}
      - env:
          SHARD: \${{ matrix.shard }}
        run: |
          ${githubStep(job)}
      - if: \${{ !cancelled() }}
        uses: actions/upload-artifact@v4
        with:
          name: shard-\${{ matrix.shard }}
          path: shard-\${{ matrix.shard }}.json
          overwrite: true
${command === 'sweep' ? merge : ''}`;
}
