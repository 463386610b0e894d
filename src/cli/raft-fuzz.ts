import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { FuzzReport, HistoryReport, RuleId } from '../raft/fuzz.ts';
import { RULE_IDS } from '../raft/fuzz.ts';
import { didYouMean } from '../scenario/nearest-spelling.ts';
import type { Args } from './args.ts';
import type { CliCommand } from './command.ts';
import { NO_ARGUMENTS } from './command.ts';
import { JOBS_FLAG, JSON_FLAG, PROGRESS_FLAG } from './flags.ts';
import type { Io } from './io.ts';
import type { CliDependencies } from './dependencies.ts';
import { ProgressCounter } from './progress-counter.ts';
import { readJobsFlag, readSeeds } from './seeds.ts';
import type { FuzzTask } from './tasks.ts';

const STANDARD_SEEDS = '0..9999';
/** How many seeds one task runs: few enough to keep all threads busy to the end, and enough that messages between threads cost little. */
const SEEDS_PER_TASK = 50;
/** The most violations that are listed. With a rule off, hundreds of histories can fail. */
const SHOWN_MAX = 20;

export const RAFT_FUZZ_COMMAND: CliCommand = {
  name: 'raft-fuzz',
  summary: 'Check random histories of the Raft core under every fault.',
  ...NO_ARGUMENTS,
  flags: {
    '--seeds': {
      value: 'RANGE',
      about: `Run these seeds: a range or a single one (default: ${STANDARD_SEEDS}).`,
    },
    '--off': {
      value: 'RULE',
      repeats: true,
      about: `Disable a safety rule of the Raft core, to see what it protects against: ${RULE_IDS.join(', ')}.`,
    },
    '--jobs': JOBS_FLAG,
    '--json': JSON_FLAG,
    '--progress': PROGRESS_FLAG,
  },
  example: 'raft-fuzz --seeds 0..99 --off commit-own-term',
  run: raftFuzz,
};

/**
 * Runs random histories of the Raft core under every fault that it must survive. Each is checked at every step, then healed and required to
 * make progress.
 */
async function raftFuzz(args: Args, io: Io, deps: CliDependencies): Promise<Result<number>> {
  const seeds = readSeeds(args.value('--seeds') ?? STANDARD_SEEDS);
  if (!seeds.ok) return seeds;
  const jobs = readJobsFlag(args.value('--jobs'), deps.cpus);
  if (!jobs.ok) return jobs;
  const disabledRules = readRules(args.all('--off'));
  if (!disabledRules.ok) return disabledRules;
  const { from, to } = seeds.value;
  const tasks: FuzzTask[] = [];
  for (let first = from; first <= to; first += SEEDS_PER_TASK) {
    tasks.push({
      kind: 'raft-fuzz',
      from: first,
      to: Math.min(to, first + SEEDS_PER_TASK - 1),
      off: disabledRules.value,
    });
  }
  const counter = new ProgressCounter(
    io,
    io.errIsTerminal || args.has('--progress'),
    to - from + 1,
    'histories',
  );
  const sums = { histories: 0, committed: 0, terms: 0, confChanges: 0, snapshots: 0, reads: 0, relayed: 0 };
  const failedHistories: HistoryReport[] = [];
  await deps.runTasks(tasks, jobs.value, (report: FuzzReport) => {
    sums.histories += report.histories;
    sums.committed += report.committed;
    sums.terms += report.terms;
    sums.confChanges += report.confChanges;
    sums.snapshots += report.snapshots;
    sums.reads += report.reads;
    sums.relayed += report.relayed;
    failedHistories.push(...report.broken);
    counter.show(sums.histories, failedHistories.length);
    return true;
  });
  counter.clear();
  const replayCommand = (seed: number) =>
    ['raft-fuzz', `--seeds ${seed}`, ...disabledRules.value.map((rule) => `--off ${rule}`)].join(' ');
  if (args.has('--json')) {
    const violations = failedHistories.map(({ seed, broken: property, message }) => ({
      seed,
      property,
      message,
      replay: replayCommand(seed),
    }));
    await io.out(
      `${JSON.stringify({ ...sums, off: disabledRules.value, ok: failedHistories.length === 0, violations })}\n`,
    );
    return ok(failedHistories.length === 0 ? 0 : 1);
  }
  const lines = failedHistories
    .slice(0, SHOWN_MAX)
    .map(
      ({ seed, broken: property, message }) =>
        `seed ${seed}: ${property}: ${message}; replay: ${replayCommand(seed)}`,
    );
  if (failedHistories.length > SHOWN_MAX) lines.push(`… and ${failedHistories.length - SHOWN_MAX} more`);
  lines.push(
    `${sums.committed} entries committed in ${sums.terms} terms, ${sums.confChanges} membership changes, ${sums.snapshots} snapshots, ${sums.reads} reads, ${sums.relayed} relayed appends`,
    `${sums.histories} ${sums.histories === 1 ? 'history' : 'histories'}, ${failedHistories.length} ${failedHistories.length === 1 ? 'violation' : 'violations'}`,
  );
  await io.out(`${lines.join('\n')}\n`);
  return ok(failedHistories.length === 0 ? 0 : 1);
}

function readRules(given: readonly string[]): Result<readonly RuleId[]> {
  const disabledRules: RuleId[] = [];
  for (const id of given.flatMap((text) => text.split(','))) {
    const rule = RULE_IDS.find((each) => each === id);
    if (rule === undefined) {
      return fail(
        `--off: no rule ${JSON.stringify(id)} of the raft core${didYouMean(id, RULE_IDS)}; there are ${RULE_IDS.join(', ')}`,
      );
    }
    if (!disabledRules.includes(rule)) disabledRules.push(rule);
  }
  return ok(disabledRules);
}
