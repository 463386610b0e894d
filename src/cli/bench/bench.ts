import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import type { Report } from '../../model/report.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { didYouMean } from '../../scenario/nearest-spelling.ts';
import type { Args, Flag, HelpText } from '../args.ts';
import { benchBlameAccuracy } from './blame.ts';
import type { CliCommand } from '../command.ts';
import { benchPlans } from './plans.ts';
import { RAFT_BENCHES } from './raft.ts';
import { benchCheckpoint } from './checkpoint.ts';
import { benchFailover } from './failover.ts';
import { benchHunt } from './hunt.ts';
import { benchMemory } from './memory.ts';
import { benchInspect } from './inspect.ts';
import { benchOverhead } from './overhead.ts';
import { benchRecovery } from './recovery.ts';
import { benchReplication } from './replication.ts';
import { benchKeys, benchRegions, benchTables, benchTransactions } from './scale.ts';
import { benchTries } from './tries.ts';
import { benchWait } from './wait.ts';
import { benchZones } from './zones.ts';
import { systemTourBenchScenario, largeBenchScenario, writesBenchScenario } from './scenarios.ts';
import { runScenario } from '../run-scenario.ts';
import { HUNT_SEARCH_FLAGS } from '../hunt/hunt.ts';
import type { Io } from '../io.ts';
import type { BenchFigure, CliDependencies } from '../dependencies.ts';
import { median } from './stats.ts';
import { groupDigits, formatTable } from '../table.ts';

/** The default and maximum length of the run on which `bench seek` measures, in simulated seconds. A shorter run gives a quick estimate. */
const SEEK_BENCH_S = 600;
/** The least and default number of runs of a benchmark. A median needs three; more only take longer. */
const RUNS_MIN = 3;
const RUNS_MAX = 101;

type Measure = (runs: number, io: Io, deps: CliDependencies) => Promise<Result<readonly BenchFigure[]>>;

/** The benchmarks that run when none is named. Add a new one here and in `BENCH_DESCRIPTIONS`. */
const BENCHES: Readonly<Record<string, Measure>> = {
  'first-light': (runs, io, deps) => scenarioBench('first-light', systemTourBenchScenario(), runs, io, deps),
  large: (runs, io, deps) => scenarioBench('large', largeBenchScenario(), runs, io, deps),
  writes: (runs, io, deps) => scenarioBench('writes', writesBenchScenario(), runs, io, deps),
  raft: raftBench,
};
/**
 * The name of the calibration loop, which is measured along with every benchmark except `STUDIES` and the hunt. Naming it runs only that
 * loop.
 */
const CALIBRATION = 'calibration';
/** The name of the benchmark of seeking back in time. It takes minutes, so it runs only when named. */
const SEEK = 'seek';

type Study = (json: boolean, io: Io, deps: CliDependencies, runs: number) => Promise<Result<number>>;

/** The benchmarks that print a table of their own, mostly in simulated time. They run only when named. */
const STUDIES: Readonly<Record<string, Study>> = {
  overhead: (json, io, deps, runs) => benchOverhead(runs, json, io, deps),
  failover: benchFailover,
  blame: benchBlameAccuracy,
  replication: benchReplication,
  zones: benchZones,
  checkpoint: benchCheckpoint,
  recovery: benchRecovery,
  memory: benchMemory,
  regions: benchRegions,
  tables: benchTables,
  keys: benchKeys,
  transactions: benchTransactions,
  tries: benchTries,
  wait: benchWait,
};

/** The name of the benchmark of importing a large cluster. It reports the memory of the whole process, so it runs only when named. */
const INSPECT = 'inspect';
const PLANS = 'plans';
/**
 * The name of the benchmark that measures for which switched-off protocol rules a hunt finds a failure. It takes rule ids and flags of its
 * own, and runs only when named.
 */
const HUNT = 'hunt';

/** The help text of every benchmark, by name. */
const BENCH_DESCRIPTIONS: Readonly<Record<string, HelpText>> = {
  [CALIBRATION]: 'A fixed loop of integer work, for comparing machines.',
  'first-light': "The engine's speed on the scenario first-light.",
  large: "The engine's speed with 100 Regions under load and capture.",
  writes: "The engine's speed with writes alone, and no capture.",
  raft: 'The speed of the Raft core alone, in CPU time.',
  overhead: 'The overhead of CDC for writers, and where it reaches 10%, in simulated time (takes minutes).',
  failover: 'The impact of a zone outage, in simulated time.',
  replication: 'What one copy per zone saves and costs, in simulated time.',
  zones: 'The cost of keeping zone information per store or per peer, in simulated time.',
  checkpoint: 'Which views are affected by a slow or failed view under each scope, in simulated time.',
  recovery: 'What a disaster costs with each recovery method, in simulated time.',
  memory: 'The scenarios that use the most memory, against their budget.',
  regions: 'What the number of Regions costs in CPU time.',
  tables: 'What the number of tables costs in CPU time.',
  keys: 'How the number of keys written affects the CPU time of an idle second.',
  transactions: 'What the size of a transaction costs in CPU time.',
  tries:
    'The CPU time of five mitigations run from a shared starting point, compared with five full replays.',
  wait: 'What it costs to reach the end of PD’s wait for a lost zone, in CPU time.',
  [SEEK]: 'What going back in time costs (takes minutes).',
  [INSPECT]: 'How long it takes to read and simulate a large imported cluster.',
  [PLANS]: 'How well the estimates of `inspect --plan` agree with their dry runs.',
  blame: 'How often a comparison of two runs blames a cost-free action, or misses a costly one.',
  [HUNT]: 'Which rules a hunt finds, and how soon (takes an hour).',
};
const BENCH_NAMES = Object.keys(BENCH_DESCRIPTIONS);

export const BENCH_COMMAND: CliCommand = {
  name: 'bench',
  summary: 'Run benchmarks.',
  details: `Without a name it runs these: ${[CALIBRATION, ...Object.keys(BENCHES)].join(', ')}.`,
  usage: ['[name]', 'hunt [rule]…'],
  arguments: {
    '[rule]':
      'A safety rule to disable and hunt for (default: every rule that is enabled and guarded by a check).',
    '[name]': 'One of the following.',
    ...BENCH_DESCRIPTIONS,
  },
  words: [0, 1_000],
  flags: {
    '--json': { about: 'Print the results as JSON.' },
    '--runs': {
      value: 'N',
      about: `Take medians of this many runs, from ${RUNS_MIN} (the default) to ${RUNS_MAX}. It applies to the default benchmarks, overhead and inspect.`,
    },
    '--seconds': {
      value: 'N',
      about: `Only for seek: simulate this many seconds, from 1 to ${SEEK_BENCH_S} (the default).`,
    },
    ...Object.fromEntries(Object.entries(HUNT_SEARCH_FLAGS).map(([name, flag]) => [name, onlyForHunt(flag)])),
  },
  example: 'bench first-light --runs 5',
  run: benchCommand,
};

function onlyForHunt(flag: Flag): Flag {
  return { ...flag, about: `${flag.about} Only for hunt.` };
}

/**
 * Runs `raftide bench`, which measures how fast this machine runs Raftide. Each rate is also given relative to a fixed loop of integer
 * work, so that results from different machines can be compared.
 */
async function benchCommand(args: Args, io: Io, deps: CliDependencies): Promise<Result<number>> {
  const benchName = args.positional[0];
  const selectedBench = BENCH_NAMES.find((name) => name === benchName);
  if (benchName !== undefined && selectedBench === undefined)
    return fail(
      `no benchmark ${JSON.stringify(benchName)}${didYouMean(benchName, BENCH_NAMES)}; there are ${BENCH_NAMES.join(', ')}`,
    );
  const inapplicableFlag = (
    selectedBench === HUNT ? ['--runs', '--seconds'] : Object.keys(HUNT_SEARCH_FLAGS)
  ).find((flag) => args.has(flag));
  if (inapplicableFlag !== undefined)
    return fail(`bench: ${inapplicableFlag} is ${selectedBench === HUNT ? 'not' : 'only'} for bench hunt`);
  if (selectedBench === HUNT) return benchHunt(args, io, deps);
  if (args.positional.length > 1)
    return fail(
      `bench: unexpected argument ${JSON.stringify(args.positional.at(-1))}; it takes one benchmark`,
    );
  const size = readSize(args);
  if (!size.ok) return size;
  const { runs, seconds } = size.value;

  const study = STUDIES[selectedBench ?? ''];
  if (study !== undefined) return study(args.has('--json'), io, deps, runs);
  const calibration = median(Array.from({ length: runs }, () => calibrate(io.now)));
  const figures: BenchFigure[] = [{ name: CALIBRATION, value: calibration, unit: 'million steps/s' }];
  for (const [name, measure] of Object.entries(BENCHES)) {
    if (selectedBench !== undefined && selectedBench !== name) continue;
    io.err(`measuring ${name} …\n`);
    const benchResult = await measure(runs, io, deps);
    if (!benchResult.ok) return benchResult;
    figures.push(...benchResult.value);
  }
  if (selectedBench === INSPECT) figures.push(...benchInspect(runs, io, deps));
  if (selectedBench === PLANS) figures.push(...benchPlans(io));
  if (selectedBench === SEEK) {
    const benchResult = await deps.benchSeek(io.now, seconds, (words) => io.err(`${words}\n`));
    if (!benchResult.ok) return benchResult;
    figures.push(...benchResult.value);
  }
  const report = args.has('--json') ? figuresJson : figuresText;
  await io.out(report(figures, runs, calibration));
  return ok(0);
}

/** Parses `--runs` and `--seconds`, which set how much is measured. */
function readSize(args: Args): Result<{ readonly runs: number; readonly seconds: number }> {
  const runsText = args.value('--runs') ?? String(RUNS_MIN);
  const runCount = /^\d{1,3}$/.test(runsText) ? Number(runsText) : 0;
  if (runCount < RUNS_MIN || runCount > RUNS_MAX)
    return fail(
      `--runs: expected a whole number from ${RUNS_MIN} to ${RUNS_MAX}, got ${JSON.stringify(runsText)}`,
    );

  const secondsText = args.value('--seconds') ?? String(SEEK_BENCH_S);
  const seconds = /^\d{1,4}$/.test(secondsText) ? Number(secondsText) : 0;
  if (seconds < 1 || seconds > SEEK_BENCH_S)
    return fail(
      `--seconds: expected a whole number from 1 to ${SEEK_BENCH_S}, got ${JSON.stringify(secondsText)}`,
    );
  return ok({ runs: runCount, seconds });
}

function figuresJson(figures: readonly BenchFigure[], runs: number, calibration: number): string {
  const calibratedFigures = figures.map((figure) => ({
    ...figure,
    perCalibration: ratio(figure, calibration),
  }));
  return `${JSON.stringify({ runs, figures: calibratedFigures })}\n`;
}

function figuresText(figures: readonly BenchFigure[], runs: number, calibration: number): string {
  const hasRaft = figures.some(({ name }) => name.startsWith('raft:'));
  const headings = ['benchmark', 'median', 'unit', 'per calibration'];
  const rows = figures.map((figure) => [
    figure.name,
    number(figure.value),
    figure.unit,
    perCalibration(figure, calibration),
  ]);
  return `${formatTable([headings, ...rows], [1, 3])}\nmedians of ${runs} runs${hasRaft ? '; raft in CPU time' : ''}\n`;
}

async function raftBench(
  runs: number,
  _: Io,
  deps: CliDependencies,
): Promise<Result<readonly BenchFigure[]>> {
  const figures: BenchFigure[] = [];
  for (const row of RAFT_BENCHES) {
    const figure = await deps.inFreshThread({ kind: 'raft-bench', row, runs });
    if (figure !== null) figures.push(figure);
  }
  return ok(figures);
}

async function scenarioBench(
  name: string,
  scenario: ScenarioDoc,
  runs: number,
  io: Io,
  deps: CliDependencies,
): Promise<Result<readonly BenchFigure[]>> {
  const reports = await repeat(scenario, runs, io, deps);
  if (!reports.ok) return reports;
  const rate = (countOf: (report: Report) => number) =>
    median(reports.value.map((report) => countOf(report) / (Math.max(1, report.wallMs ?? 1) / 1_000)));
  return ok([
    { name: `${name}: engine events`, value: rate((report) => report.events), unit: 'events/s' },
    { name: `${name}: committed writes, 3 replicas`, value: rate(committedWrites), unit: 'writes/s' },
    { name: `${name}: simulated time`, value: rate((report) => report.simMs / 1_000), unit: 's/s' },
  ]);
}

/** Returns the number of committed writes: every acknowledged write is committed, and the write latency has one sample for each. */
function committedWrites(report: Report): number {
  return report.latency.write?.count ?? 0;
}

/** Runs a scenario several times and returns the reports. Fails if their fingerprints differ, which would make the timings meaningless. */
async function repeat(
  scenario: ScenarioDoc,
  runs: number,
  io: Io,
  deps: CliDependencies,
): Promise<Result<readonly Report[]>> {
  const reports: Report[] = [];
  // The first run compiles the code and is not counted.
  for (let i = 0; i <= runs; i++) {
    const report = await runScenario(scenario, deps, io, { progress: false });
    if (!report.ok) return report;
    const first = reports[0];
    if (first !== undefined && first.fingerprint !== report.value.fingerprint) {
      return fail(`${scenario.id}: two runs differ (${first.fingerprint} and ${report.value.fingerprint})`);
    }
    reports.push(report.value);
  }
  return ok(reports.slice(1));
}

const CALIBRATION_STEPS = 50_000_000;

/** Measures this machine's speed: million steps of a fixed xorshift loop per second. */
function calibrate(now: () => number): number {
  const startedMs = now();
  let x = 0x2545f491;
  for (let i = 0; i < CALIBRATION_STEPS; i++) {
    x ^= x << 13;
    x ^= x >>> 17;
    x ^= x << 5;
  }
  // Using `x` in the result keeps the loop from being optimised away; `x` is never 0.
  const steps = CALIBRATION_STEPS + (x === 0 ? 1 : 0);
  return steps / 1_000 / Math.max(1, now() - startedMs);
}

function ratio(figure: BenchFigure, calibration: number): number | null {
  return figure.name === CALIBRATION ? null : figure.value / calibration;
}

function perCalibration(figure: BenchFigure, calibration: number): string {
  const value = ratio(figure, calibration);
  return value === null ? '' : number(value);
}

function number(value: number): string {
  if (value >= 1_000) return groupDigits(Math.round(value));
  return value >= 10 ? value.toFixed(1) : value.toPrecision(3);
}
