import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { libraryDoc } from '../scenario/library/index.ts';
import { encodeLink } from '../scenario/link/codec.ts';
import { RELEASE } from '../headless/release.ts';
import type { Args } from './args.ts';
import { flagWords } from './args.ts';
import type { Io } from './io.ts';
import { shellLine } from './shell.ts';
import { SCENARIO_FLAGS } from './source.ts';
import type { SweepPlan } from './sweep.ts';
import { digestOf } from './version.ts';

/** A sweep in shards, for a scheduler. */
interface Job {
  /** Differs between sweeps, so that their reports do not mix. */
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

/** `sweep --shards N --print SCHEDULER`: prints the file that runs this sweep there, and runs nothing. */
export async function printJob(plan: SweepPlan, args: Args, io: Io): Promise<Result<number>> {
  const wanted = args.value('--print');
  const scheduler = SCHEDULERS.get(wanted ?? '');
  const names = [...SCHEDULERS.keys()].join(', ');
  if (wanted === null) return fail(`sweep: --print is missing; expected ${names}`);
  if (scheduler === undefined) return fail(`--print: expected ${names}, got ${JSON.stringify(wanted)}`);
  if (args.has('--shard')) return fail('sweep: --shard runs one shard; with --print it is --shards N');
  if (args.has('--image') && wanted !== 'kubernetes') return fail('--image: is only for --print kubernetes');
  const count = args.value('--shards');
  if (count === null) return fail('sweep: --shards is missing; expected a number such as 8');
  const most = Math.min(scheduler.shardsMax, plan.to - plan.from + 1);
  const shards = /^\d{1,9}$/.test(count) ? Number(count) : 0;
  if (shards < 1 || shards > most)
    return fail(`--shards: expected 1 to ${most} for these seeds on ${wanted}, got ${JSON.stringify(count)}`);
  for (const flag of ['--base', '--image']) {
    const value = args.value(flag) ?? '';
    if (!PLAIN.test(value))
      return fail(`${flag}: ${JSON.stringify(value)} has characters that a job cannot carry`);
  }
  const scenario = await scenarioWords(plan, args);
  if (!scenario.ok) return scenario;
  const words = [
    ...['sweep', ...scenario.value, '--seeds', `${plan.from}..${plan.to}`],
    ...flagWords(args, ['--nemesis', '--mix', '--shrink', '--strict', '--base', '--progress']),
    ...(plan.options.checks === null ? [] : ['--checks', plan.options.checks.join(',')]),
    ...['--jobs', String(plan.jobs), '--json'],
  ];
  await io.out(
    scheduler.write({
      ...{ words, shards, threads: plan.jobs },
      name: `raftide-${digestOf(JSON.stringify([words, shards])).slice(0, 8)}`,
      program: shellLine(io.program ?? ['raftide']),
      image: args.value('--image') ?? `raftide:${RELEASE}`,
    }),
  );
  return ok(0);
}

/** A story keeps its name and flags, which people can read. Anything else travels as a link, so no file has to get there. */
async function scenarioWords({ scenario }: SweepPlan, args: Args): Promise<Result<readonly string[]>> {
  const typed = [...args.positional, ...flagWords(args, Object.keys(SCENARIO_FLAGS))];
  // A URI may hold a secret, which a link leaves out.
  const isPlain = typed.every((word) => PLAIN.test(word) && !word.includes('://'));
  if (isPlain && libraryDoc(typed[0] ?? '') !== null) return ok(typed);
  const link = await encodeLink(scenario);
  return link.ok
    ? ok([link.value])
    : fail('--print: the scenario is too large for the link that would carry it');
}

function slurm({ name, words, shards, threads, program }: Job): string {
  return `#!/bin/sh
# Save this as sweep.sbatch, in a folder that all nodes share and where Raftide can be started as below.
# Run:   sbatch --wait sweep.sbatch
# Merge: ${program} sweep merge ${name}-*.json
#SBATCH --job-name=${name}
#SBATCH --array=0-${shards - 1}
#SBATCH --cpus-per-task=${threads}
#SBATCH --output=${name}-%a.log
exec ${program} ${shellLine(words)} --shard "$SLURM_ARRAY_TASK_ID/${shards}" > "${name}-$SLURM_ARRAY_TASK_ID.json"
`;
}

function kubernetes({ name, words, shards, threads, image }: Job): string {
  const args = [...words, '--shard', `$(JOB_COMPLETION_INDEX)/${shards}`];
  return `# Save this as sweep.yaml. The image is built from Raftide's Containerfile.
# Run:   kubectl create -f sweep.yaml
# Merge: kubectl logs -l job-name=${name} --tail=-1 --ignore-errors | grep '^{.*"complete":true' | raftide sweep merge -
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
      - action: FailIndex # a seed failed, and would on every try
        onExitCodes: { operator: In, values: [1] }
      - action: FailJob # bad input
        onExitCodes: { operator: In, values: [2] }
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: sweep
          image: ${JSON.stringify(image)}
          args: [${args.map((word) => JSON.stringify(word)).join(', ')}]
          resources:
            requests: { cpu: ${threads}, memory: ${threads * MIB_PER_THREAD}Mi }
`;
}

function github({ name, words, shards }: Job): string {
  const setUp = `- uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 22`;
  return `# Save this as .github/workflows/sweep.yml in a repository of Raftide. Its last job merges the shards.
# Run:   gh workflow run sweep.yml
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
          npm run -s raftide -- ${shellLine(words)} --shard "$SHARD/${shards}" > "shard-$SHARD.json"
      - if: \${{ !cancelled() }}
        uses: actions/upload-artifact@v4
        with:
          name: shard-\${{ matrix.shard }}
          path: shard-\${{ matrix.shard }}.json
          overwrite: true
  merge:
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
}
