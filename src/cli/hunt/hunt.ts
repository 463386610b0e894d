import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import type { HuntPlan, HuntState } from '../../hunt/index.ts';
import { DEFAULT_HUNT_PLAN, hunt, disabledRulesOf } from '../../hunt/index.ts';
import type { RunCondition } from '../../model/condition.ts';
import { parseStopCondition } from '../../model/condition.ts';
import { US_PER_MS } from '../../model/time.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { EXPLAIN_ANY_VIOLATION } from '../../scenario/link/viewpoint.ts';
import { linkBaseUrl } from '../../headless/link-base.ts';
import { type Args, type FlagsByName, flagsToArgv, withoutFlag } from '../args.ts';
import type { CliCommand } from '../command.ts';
import { BASE_URL_FLAG, JOBS_FLAG, JSON_FLAG, PROGRESS_FLAG } from '../flags.ts';
import { readLink } from '../link.ts';
import { huntReport, formatHuntReport } from './report.ts';
import type { Io } from '../io.ts';
import type { CliDependencies } from '../dependencies.ts';
import { huntExecutorOn, withThreads } from '../threads.ts';
import { SCHEDULER_FLAGS, printSchedulerJob, wantsSchedulerJob } from '../print-job.ts';
import { ProgressLine } from '../progress-line.ts';
import { readJobsFlag, readShard } from '../seeds.ts';
import { loadScenario, SCENARIO_FLAGS } from '../load-scenario.ts';

/** The flags of `hunt` that change a scenario, and so require one. */
const CHANGE_FLAGS: FlagsByName = {
  '--timers': SCENARIO_FLAGS['--timers'],
  '--until': SCENARIO_FLAGS['--until'],
  '--set': SCENARIO_FLAGS['--set'],
  '--on': SCENARIO_FLAGS['--on'],
  '--do': SCENARIO_FLAGS['--do'],
};

/** The flags that `hunt` and `bench hunt` share. */
export const HUNT_SEARCH_FLAGS: FlagsByName = {
  '--seed': { value: 'N', about: `Choose the series of trials (default: ${DEFAULT_HUNT_PLAN.seed}).` },
  '--budget': {
    value: 'EVENTS',
    about: `Start no new trial once a hunt has simulated this many events (default: ${DEFAULT_HUNT_PLAN.budget}).`,
  },
  '--jobs': JOBS_FLAG,
};

export const HUNT_COMMAND: CliCommand = {
  name: 'hunt',
  summary: 'Search for a run that fails, and shrink it.',
  details:
    'With --off, a failing run is repeated with the rule enabled, as a control. --timers, --until, --set, --on and --do need a scenario.',
  usage: ['[scenario]'],
  arguments: {
    '[scenario]':
      "A built-in scenario, a JSON file, or the link of a run or a hunt. Trial 0 runs it as it is, with its own seed. Without it the hunt generates its own scenarios, and with --off also starts from the built-in scenarios in the rule's area.",
  },
  words: [0, 1],
  flags: {
    '--off': {
      value: 'RULE',
      repeats: true,
      about: 'Disable a safety rule in the trials; `raftide rules` lists them.',
    },
    '--goal': {
      value: 'GOAL',
      about:
        "Search for this: violation (the default), 'lag checkpoint 30s' (or resolved-ts, or write), 'log WORDS' or 'leader region=3'.",
    },
    ...HUNT_SEARCH_FLAGS,
    '--cpu': {
      value: 'SECONDS',
      about:
        'Search for this many seconds of CPU time, summed over all threads, in place of --budget. Shrinking takes additional time.',
    },
    '--from': {
      value: 'TRIAL',
      about: `Start at this trial number, to continue an earlier hunt (default: ${DEFAULT_HUNT_PLAN.from}).`,
    },
    '--shard': {
      value: 'I/N',
      about: 'Hunt as shard I of N, counted from 0: in the series whose seed is N times --seed, plus I.',
    },
    '--futures': { about: 'Also find the point at which the failure became inevitable.' },
    ...CHANGE_FLAGS,
    '--base': BASE_URL_FLAG,
    '--json': JSON_FLAG,
    '--progress': PROGRESS_FLAG,
    ...SCHEDULER_FLAGS,
  },
  example: 'hunt --off R-VOTE-LOG-CHECK --futures',
  run: huntCommand,
};

/** Searches for a run that fails, and prints the few commands that reproduce the failure. */
async function huntCommand(args: Args, io: Io, deps: CliDependencies): Promise<Result<number>> {
  const plan = await readPlan(args, io);
  if (!plan.ok) return plan;
  const jobs = readJobsFlag(args.value('--jobs'), wantsSchedulerJob(args) ? 1 : deps.cpus);
  if (!jobs.ok) return jobs;

  const cpuLimit = readCpu(args);
  if (!cpuLimit.ok) return cpuLimit;
  if (wantsSchedulerJob(args)) {
    const rules = disabledRulesOf(plan.value);
    if (!rules.ok) return rules;
    const offArgs = plan.value.off.flatMap((rule) => ['--off', rule]);
    const flags = flagsToArgv(args, [
      '--goal',
      '--seed',
      '--budget',
      '--cpu',
      '--from',
      '--futures',
      '--base',
      '--progress',
    ]);
    return printSchedulerJob(
      {
        command: 'hunt',
        scenario: plan.value.scenario,
        flags: [...offArgs, ...flags],
        shardsMax: Infinity,
        threads: jobs.value,
      },
      args,
      io,
    );
  }

  const startedMs = io.cpuMs();
  const cpuS = () => (io.cpuMs() - startedMs) / 1_000;
  const limitS = cpuLimit.value;
  const budgetShareSpent = ({ tried }: HuntState) =>
    limitS === null ? tried.events / plan.value.budget : cpuS() / limitS;
  const progress = new ProgressLine(io, io.errIsTerminal || args.has('--progress'));
  const abortController = new AbortController();
  let interruptCode = 0;
  const removeListener = io.onInterrupt?.((code) => {
    interruptCode = code;
    abortController.abort();
  });
  const onState = (state: HuntState) => progress.update(() => progressText(state, budgetShareSpent(state)));
  let state: Result<HuntState>;
  try {
    const { signal } = abortController;
    const isSpent = () => limitS !== null && cpuS() >= limitS;
    state = await withThreads(deps.startThread, jobs.value, signal, (threads) =>
      hunt(plan.value, huntExecutorOn(threads), onState, signal, isSpent),
    );
  } finally {
    removeListener?.();
    progress.clear();
  }
  if (!state.ok) return state;
  const base = linkBaseUrl(args.value('--base'));
  const report = await huntReport(plan.value, state.value, base, limitS);
  await io.out(`${args.has('--json') ? JSON.stringify(report) : formatHuntReport(report)}\n`);
  return ok(report.found === null ? interruptCode : 1);
}

function progressText({ phase, tried, shrunk, harm, futures }: HuntState, spent: number): string {
  if (futures !== null)
    return `continuations: ${futures.dropped.length + futures.kept.length} starting points done`;
  if (harm !== null) return `hunting for a client-visible anomaly: ${harm.runs} runs`;
  if (phase === 'shrinking') return `shrinking: ${shrunk?.kept.length} commands left`;
  return `hunting: ${tried.runs} runs, ${Math.floor(100 * spent)}% of the budget`;
}

async function readPlan(args: Args, io: Io): Promise<Result<HuntPlan>> {
  const search = readSearchFlags(args);
  if (!search.ok) return search;
  const from = readWhole(args, '--from', 0, DEFAULT_HUNT_PLAN.from);
  if (!from.ok) return from;
  const goal = readGoal(args.value('--goal'));
  if (!goal.ok) return goal;
  const shard = readShard(args.value('--shard'));
  if (!shard.ok) return shard;
  const link = await readLink(args.positional[0] ?? '', io, 'hunt');
  if (!link.ok) return link;
  const rule = link.value?.address.kind === 'hunt' ? link.value.address.rule : null;
  const plan = {
    ...search.value,
    seed: search.value.seed * shard.value.of + shard.value.index,
    off: [...new Set([...(rule === null ? [] : [rule]), ...args.all('--off')])],
    goal: goal.value,
    from: from.value,
    futures: args.has('--futures'),
    harm: true,
    ...(args.has('--cpu') && { budget: Infinity }),
  };
  const [word] = args.positional;
  if (word === undefined || link.value !== null) {
    const change = Object.keys(CHANGE_FLAGS).find((flag) => args.has(flag));
    return change === undefined ? ok(plan) : fail(`hunt: ${change} changes a scenario, and none is given`);
  }
  return withScenario(plan, word, args, io);
}

async function withScenario(plan: HuntPlan, word: string, args: Args, io: Io): Promise<Result<HuntPlan>> {
  // For a hunt, --seed chooses the series of random runs to try, and the scenario keeps its own seed.
  const source = await loadScenario(word, withoutFlag(args, '--seed'), io);
  if (!source.ok) return source;
  const { scenario, viewpoint } = source.value;
  const hasChangefeed =
    scenario.cluster.changefeeds.length > 0 || scenario.commands.some((each) => 'changefeed' in each);
  if (plan.goal.on === 'lag' && plan.goal.of !== 'write' && !hasChangefeed)
    return fail(`--goal: ${scenario.id} has no changefeed, and so no ${plan.goal.of} lag`);
  const { opens, brokenRule } = viewpoint;
  const disabledRules =
    opens === 'hunt' && brokenRule !== undefined && brokenRule !== EXPLAIN_ANY_VIOLATION
      ? [...new Set([brokenRule, ...plan.off])]
      : plan.off;
  return ok({ ...plan, scenario, off: disabledRules });
}

/** Returns the default hunt plan with the values of `--seed` and `--budget`. */
export function readSearchFlags(args: Args): Result<HuntPlan> {
  const seed = readWhole(args, '--seed', 0, DEFAULT_HUNT_PLAN.seed);
  if (!seed.ok) return seed;
  const budget = readWhole(args, '--budget', 1, DEFAULT_HUNT_PLAN.budget);
  return budget.ok ? ok({ ...DEFAULT_HUNT_PLAN, seed: seed.value, budget: budget.value }) : budget;
}

/** Parses `--cpu`, the hunt's limit in CPU seconds; null if the flag is not given. */
function readCpu(args: Args): Result<number | null> {
  if (!args.has('--cpu')) return ok(null);
  return args.has('--budget')
    ? fail('--cpu: cannot be combined with --budget, since both set when to stop')
    : readWhole(args, '--cpu', 1, 60);
}

function readWhole(args: Args, flag: string, least: number, standard: number): Result<number> {
  const text = args.value(flag);
  if (text === null) return ok(standard);
  if (/^\d{1,15}$/.test(text) && Number(text) >= least) return ok(Number(text));
  const unitsByFlag: Readonly<Record<string, string>> = { '--budget': 'events', '--cpu': 'seconds' };
  const expectedText =
    flag in unitsByFlag ? `a number of ${unitsByFlag[flag]}, such as ${standard}` : 'a whole number';
  return fail(`${flag}: expected ${expectedText}, got ${JSON.stringify(text)}`);
}

function readGoal(text: string | null): Result<RunCondition> {
  const goal = text === null ? DEFAULT_HUNT_PLAN.goal : parseStopCondition(text);
  if (goal?.on === 'lag' && goal.aboveMs * US_PER_MS >= LIMITS.untilUs)
    return fail('--goal: expected a lag below 1h, since no run is longer');
  // A story's caption cannot be the goal of a search, because the runs that it tries have no captions.
  if (goal !== null && goal.on !== 'caption') return ok(goal);
  return fail(
    `--goal: expected violation, 'lag checkpoint|resolved-ts|write 30s', 'log WORDS' or 'leader region=3', got ${JSON.stringify(text)}`,
  );
}
