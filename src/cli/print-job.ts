import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { VERSION } from '../model/release.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { libraryDoc } from '../scenario/library/index.ts';
import { runAddress, writeAddress } from '../scenario/link/address.ts';
import type { Args, FlagsByName } from './args.ts';
import { flagsToArgv } from './args.ts';
import type { Io } from './io.ts';
import { quoteForShell } from '../base/shell.ts';
import { SCENARIO_FLAGS } from './load-scenario.ts';

import { shortHashOf } from './version.ts';

/** A sweep or a hunt that is to be split into shards for a scheduler. */
export interface ShardedWork {
  readonly command: 'sweep' | 'hunt';
  /** The scenario to run; null for a hunt that draws its own. */
  readonly scenario: ScenarioDoc | null;
  /** The flags of each shard, besides the scenario's flags and `--shard`. */
  readonly flags: readonly string[];
  readonly shardsMax: number;
  readonly threads: number;
}

export const SCHEDULER_FLAGS: FlagsByName = {
  '--shards': { value: 'N', about: 'With --print: split the job into this many shards.' },
  '--print': {
    value: 'SCHEDULER',
    about: 'Print a job for slurm, kubernetes or github instead of running. Needs --shards.',
  },
  '--image': {
    value: 'NAME',
    about: `With --print kubernetes: the container image (default: raftide:${VERSION}).`,
  },
};

export const wantsSchedulerJob = (args: Args): boolean =>
  Object.keys(SCHEDULER_FLAGS).some((flag) => args.has(flag));

/** A sharded sweep or hunt, with everything that a scheduler's job file needs. */
interface Job {
  readonly command: ShardedWork['command'];
  /** The job's name, from a hash of its arguments and its number of shards, so that the reports of different jobs do not get mixed up. */
  readonly name: string;
  /** The command-line arguments of each shard, up to `--shard`. All match {@link SHELL_SAFE_TEXT}, so they can be quoted safely. */
  readonly words: readonly string[];
  readonly shards: number;
  readonly threads: number;
  /** The shell command with which Raftide was started on this machine. */
  readonly program: string;
  readonly image: string;
}

/**
 * The supported schedulers. `shardsMax` is Slurm's default MaxArraySize, the limit of a Kubernetes Indexed Job, and that of a GitHub
 * matrix.
 */
const SCHEDULERS = new Map([
  ['slurm', { shardsMax: 1_001, write: slurm }],
  ['kubernetes', { shardsMax: 100_000, write: kubernetes }],
  ['github', { shardsMax: 256, write: github }],
]);

/**
 * Matches arguments that quoting makes safe in every job file. Kubernetes expands `$(…)` and GitHub `${{ … }}` inside any quotes, and a
 * line break ends a YAML block.
 */
const SHELL_SAFE_TEXT = /^[\w @%+=:,./#?&~[\]-]*$/;

/** The memory that a job requests per thread. A run stops at a budget of 1 GB, and its thread needs some more. */
const MIB_PER_THREAD = 1_536;

/** The most characters that GitHub accepts in a workflow's `run` step. */
const GITHUB_STEP_MAX = 21_000;

/** `--shards N --print SCHEDULER`: prints the job file that runs this sweep or hunt on that scheduler, and runs nothing. */
export async function printSchedulerJob(work: ShardedWork, args: Args, io: Io): Promise<Result<number>> {
  const { command, threads } = work;
  const seedsSuffix = command === 'sweep' ? ' for these seeds' : '';
  const schedulerName = args.value('--print');
  const scheduler = SCHEDULERS.get(schedulerName ?? '');
  const names = [...SCHEDULERS.keys()].join(', ');
  if (schedulerName === null) return fail(`${command}: --print is missing; expected ${names}`);
  if (scheduler === undefined)
    return fail(`--print: expected ${names}, got ${JSON.stringify(schedulerName)}`);
  if (args.has('--shard')) return fail(`${command}: --shard runs one shard; with --print it is --shards N`);
  if (args.has('--image') && schedulerName !== 'kubernetes')
    return fail('--image: is only for --print kubernetes');
  const count = args.value('--shards');
  if (count === null) return fail(`${command}: --shards is missing; expected a number such as 8`);
  const shardLimit = Math.min(scheduler.shardsMax, work.shardsMax);
  const shards = /^\d{1,9}$/.test(count) ? Number(count) : 0;
  if (shards < 1 || shards > shardLimit)
    return fail(
      `--shards: expected 1 to ${shardLimit}${seedsSuffix} on ${schedulerName}, got ${JSON.stringify(count)}`,
    );
  const unsafeFlag = ['--base', '--image', '--goal'].find(
    (flag) => !SHELL_SAFE_TEXT.test(args.value(flag) ?? ''),
  );
  if (unsafeFlag !== undefined)
    return fail(
      `${unsafeFlag}: ${JSON.stringify(args.value(unsafeFlag))} has characters that are not allowed in a job`,
    );
  const scenario = work.scenario === null ? ok([]) : await scenarioWords(work.scenario, work.flags, args);
  if (!scenario.ok) return scenario;
  const commandArgs = [command, ...scenario.value, ...work.flags, '--jobs', String(threads), '--json'];
  const job: Job = {
    command,
    words: commandArgs,
    shards,
    threads,
    name: `raftide-${shortHashOf(JSON.stringify([commandArgs, shards])).slice(0, 8)}`,
    program: quoteForShell(io.program ?? ['raftide']),
    image: args.value('--image') ?? `raftide:${VERSION}`,
  };
  const { length } = githubStep(job);
  if (schedulerName === 'github' && length >= GITHUB_STEP_MAX)
    return fail(
      `--print: a step on github may have ${GITHUB_STEP_MAX} characters, and the link of this scenario makes it ${length}; use slurm or kubernetes`,
    );
  await io.out(scheduler.write(job));
  return ok(0);
}

/**
 * Returns the arguments that name the scenario in a batch job's file. A story keeps its readable name and flags if they all match {@link
 * SHELL_SAFE_TEXT} and contain no URI. Any other scenario is passed as a link, so that no file has to be copied.
 */
async function scenarioWords(
  scenario: ScenarioDoc,
  flags: readonly string[],
  args: Args,
): Promise<Result<readonly string[]>> {
  // Skip flags that are already passed: a hunt has flags of its own with the same names as a scenario's.
  const scenarioFlags = Object.keys(SCENARIO_FLAGS).filter((flag) => !flags.includes(flag));
  const typedArgs = [...args.positional, ...flagsToArgv(args, scenarioFlags)];
  // A URI may hold a secret, which a link leaves out.
  const isShellSafe = typedArgs.every((word) => SHELL_SAFE_TEXT.test(word) && !word.includes('://'));
  if (isShellSafe && libraryDoc(typedArgs[0] ?? '') !== null) return ok(typedArgs);
  const link = await writeAddress(runAddress(scenario));
  return link.ok
    ? ok([link.value])
    : fail('--print: the scenario is too large for the link that would carry it');
}

/** A shell command that picks, from the reports of a hunt's shards, those that found a failure. */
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
exec ${program} ${quoteForShell(words)} --shard "$SLURM_ARRAY_TASK_ID/${shards}" > "${name}-$SLURM_ARRAY_TASK_ID.json"
`;
}

function kubernetes({ command, name, words, shards, threads, image }: Job): string {
  const args = [...words, '--shard', `$(JOB_COMPLETION_INDEX)/${shards}`];
  const logsCommand = `kubectl logs -l job-name=${name} --tail=-1 --ignore-errors`;
  const results =
    command === 'sweep'
      ? `# Merge: ${logsCommand} | grep '^{.*"complete":true' | raftide sweep merge -`
      : `# Finds: ${logsCommand} | ${FOUND}`;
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
  return `npm run -s raftide -- ${quoteForShell(words)} --shard "$SHARD/${shards}" > "shard-$SHARD.json"`;
}

function github(job: Job): string {
  const { command, name, shards } = job;
  const setUp = `- uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26`;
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
  return `# Save this as .github/workflows/${command}.yml in a repository of Raftide. ${command === 'sweep' ? 'Its last job merges the shards.' : 'A shard fails if it finds a violation, and its artifact has the details.'}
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
