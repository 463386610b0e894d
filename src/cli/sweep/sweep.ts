import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import type { SeedTrialResult } from '../../engine/index.ts';
import { seedCount, SweepTotals } from '../../headless/sweep-report.ts';
import type { SweepRequest } from '../../headless/sweep.ts';
import { sweepFindingsOfTrial, sweepReport, sweepTasks } from '../../headless/sweep.ts';
import { withoutSecretsInText } from '../../model/secrets.ts';
import { linkBaseUrl } from '../../headless/link-base.ts';
import { type Args, type FlagsByName, flagsToArgv } from '../args.ts';
import { EXIT_FAILED, EXIT_OK } from '../command.ts';
import type { CliCommand } from '../command.ts';
import { BASE_URL_FLAG, CHECKS_FLAG, PROGRESS_FLAG, STRICT_FLAG } from '../flags.ts';
import { ProgressCounter } from '../progress-counter.ts';
import type { Io } from '../io.ts';
import { readChecksFlag } from '../checks-flag.ts';
import type { CliDependencies } from '../dependencies.ts';
import { readJobsFlag, readSeeds, readShard } from '../seeds.ts';
import { quoteForShell } from '../../base/shell.ts';
import { loadScenario, ONE_SCENARIO_USAGE, SCENARIO_FLAGS } from '../load-scenario.ts';
import { mergeShardReports } from './merge.ts';

import { failureText, summaryText, withStrictVerdict } from './text.ts';
import { version } from '../version.ts';
import { SCHEDULER_FLAGS, printSchedulerJob, wantsSchedulerJob, type ShardedWork } from '../print-job.ts';

const SWEEP_FLAGS: FlagsByName = {
  ...SCENARIO_FLAGS,
  '--seed': { value: 'N', about: 'Not allowed: a sweep takes --seeds.' },
  '--seeds': { value: 'RANGE', about: 'Run these seeds: a range such as 0..999, or a single one.' },
  '--nemesis': { about: 'Add random faults and actions, then heal all faults.' },
  '--mix': { about: "Replace the scenario's commands with any actions in any order. Not with --nemesis." },
  '--shard': {
    value: 'I/N',
    about: 'Run only shard I of N, counted from 0: the seeds that equal I modulo N.',
  },
  '--jobs': {
    value: 'N',
    about: 'Use this many threads (default: one per CPU, or with --print one per shard).',
  },
  '--checks': CHECKS_FLAG,
  '--shrink': { about: 'Reduce each failure to a few commands that still cause it.' },
  '--base': BASE_URL_FLAG,
  '--json': { about: 'Print the report as JSON. Failures are also printed on stderr as they are found.' },
  '--strict': STRICT_FLAG,
  '--progress': PROGRESS_FLAG,
  ...SCHEDULER_FLAGS,
};

export const SWEEP_COMMAND: CliCommand = {
  name: 'sweep',
  summary: 'Run a scenario with many seeds and print each failure as a link.',
  details: '`sweep merge` combines the reports of all shards, and takes only --json and --strict.',
  usage: ['<scenario> --seeds 0..999', 'merge <file>…'],
  arguments: {
    ...ONE_SCENARIO_USAGE.arguments,
    '<file>': 'The --json report of a shard; - is standard input.',
  },
  words: [1, Infinity],
  flags: SWEEP_FLAGS,
  example: 'sweep nemesis-tikv --seeds 0..9 --nemesis --shrink',
  run: sweep,
};

/** A sweep as its command line specifies it, with the number of threads. */
interface SweepPlan extends SweepRequest {
  readonly jobs: number;
}

/** Runs one scenario with many seeds, and prints each failure as a link that replays it. */
async function sweep(args: Args, io: Io, deps: CliDependencies): Promise<Result<number>> {
  const [first, ...rest] = args.positional;
  if (first === 'merge') {
    const flag = Object.keys(SWEEP_FLAGS).find(
      (each) => each !== '--json' && each !== '--strict' && args.has(each),
    );
    if (flag !== undefined)
      return fail(`sweep merge: no flag ${flag} here; there are only --json and --strict`);
    return mergeShardReports(rest, args, io, deps.heapBytes);
  }
  if (rest.length > 0)
    return fail(`sweep: unexpected argument ${JSON.stringify(rest.at(-1))}; it takes one scenario`);
  const printsJob = wantsSchedulerJob(args);
  // A printed job defaults to one thread per shard, because a scheduler distributes those best.
  const plan = await readPlan(args, io, deps, printsJob ? 1 : deps.cpus);
  if (!plan.ok) return plan;
  if (printsJob) return printSchedulerJob(workOf(plan.value, args), args, io);
  const abortController = new AbortController();
  const removeListener = io.onInterrupt?.((code) => abortController.abort(code));
  try {
    return await runSweep(
      plan.value,
      args,
      io,
      deps,
      removeListener === undefined ? undefined : abortController.signal,
    );
  } finally {
    removeListener?.();
  }
}

async function readPlan(
  args: Args,
  io: Io,
  deps: CliDependencies,
  threads: number,
): Promise<Result<SweepPlan>> {
  const text = args.value('--seeds');
  if (text === null) return fail('sweep: --seeds is missing; expected a range such as 0..999');
  if (args.value('--seed') !== null) return fail('sweep: --seed is for one run; here it is --seeds 0..999');
  if (args.has('--mix') && args.has('--nemesis')) return fail('sweep: expected --mix or --nemesis, not both');
  const seeds = readSeeds(text);
  if (!seeds.ok) return seeds;
  const shard = readShard(args.value('--shard'));
  if (!shard.ok) return shard;
  const jobs = readJobsFlag(args.value('--jobs'), threads);
  if (!jobs.ok) return jobs;
  const checks = readChecksFlag(args.value('--checks'), deps.checks);
  if (!checks.ok) return checks;
  const source = await loadScenario(args.positional[0] ?? '', args, io);
  if (!source.ok) return source;
  const { scenario } = source.value;
  const options = {
    checks: checks.value?.toSorted() ?? null,
    shrink: args.has('--shrink'),
    base: linkBaseUrl(args.value('--base')),
  };
  const [nemesis, mix] = [args.has('--nemesis'), args.has('--mix')];
  return ok({ ...seeds.value, shard: shard.value, options, nemesis, mix, scenario, jobs: jobs.value });
}

async function runSweep(
  plan: SweepPlan,
  args: Args,
  io: Io,
  deps: CliDependencies,
  stop: AbortSignal | undefined,
): Promise<Result<number>> {
  const { from, to, shard, options } = plan;
  const json = args.has('--json');
  // Read the version before the sweep starts, since a long sweep may outlive the file of its build.
  const build = version();
  const count = seedCount(plan, shard);
  if (count === 0)
    io.err(`note: shard ${shard.index}/${shard.of} is empty: no seed of ${from}..${to} belongs to it\n`);
  const counter = new ProgressCounter(io, io.errIsTerminal || args.has('--progress'), count, 'seeds');
  const totals = new SweepTotals();
  let problem: string | null = null;
  const onAnswer = async (answer: Result<SeedTrialResult>) => {
    if (!answer.ok) {
      problem = answer.error;
      return false;
    }
    const findings = await sweepFindingsOfTrial(answer.value, options.base);
    totals.add(findings);
    for (const failedSeed of findings.failures) {
      counter.clear();
      if (json) io.err(failureText(failedSeed, options.shrink));
      else await io.out(failureText(failedSeed, options.shrink));
    }
    counter.show(totals.seeds, totals.failures.length);
    return !io.outIsClosed();
  };
  await deps.runTasks(sweepTasks(plan), plan.jobs, onAnswer, stop);
  counter.clear();
  if (problem !== null) return fail(problem);
  const report = withStrictVerdict(sweepReport(plan, totals, build), args.has('--strict'));
  const { complete, next } = report.coverage;
  await io.out(json ? `${JSON.stringify(report)}\n` : summaryText(report));
  if (complete || stop?.aborted !== true) return ok(report.ok ? EXIT_OK : EXIT_FAILED);
  const flags = Object.keys(SWEEP_FLAGS).filter((flag) => flag !== '--seeds');
  const resumeArgs = ['sweep', ...args.positional, '--seeds', `${next}..${to}`, ...flagsToArgv(args, flags)];
  const resumeCommand = quoteForShell([
    ...(io.program ?? ['raftide']),
    ...resumeArgs.map(withoutSecretsInText),
  ]);
  io.err(`interrupted after ${totals.seeds} of ${count} seeds; to continue, run:\n    ${resumeCommand}\n`);
  return ok(Number(stop.reason));
}

function workOf({ scenario, from, to, options, jobs }: SweepPlan, args: Args): ShardedWork {
  const flags = [
    ...['--seeds', `${from}..${to}`],
    ...flagsToArgv(args, ['--nemesis', '--mix', '--shrink', '--strict', '--base', '--progress']),
    ...(options.checks === null ? [] : ['--checks', options.checks.join(',')]),
  ];
  return { command: 'sweep', scenario, flags, shardsMax: to - from + 1, threads: jobs };
}
