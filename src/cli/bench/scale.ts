import { assert, must } from '../../base/assert.ts';
import type { Result } from '../../base/result.ts';
import { ok } from '../../base/result.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import {
  KEYS_BENCH_LOADED_AT_US,
  keysBenchScenario,
  regionsBenchScenario,
  tablesBenchScenario,
  transactionBenchScenario,
} from './scenarios.ts';
import type { Io } from '../io.ts';
import { collectGarbage } from '../memory.ts';
import type { CliDependencies } from '../dependencies.ts';
import { median } from './stats.ts';
import { formatTable } from '../table.ts';
import { cpuMs } from '../cpu-time.ts';

/** When measuring starts by default. By then every Region has its leader, and the clients have cached their routes. */
const WARM_UP_US = 3 * US_PER_S;

/** A benchmark case. The simulated time before `fromUs` is not measured. */
type Case = readonly [name: string, scenario: ScenarioDoc, fromUs?: number];

/** `bench regions`: the CPU time that the number of Regions costs, under the same load and when idle. */
export const benchRegions = scaleBench(() => [
  ['10 Regions', regionsBenchScenario(10)],
  ['3,000 Regions', regionsBenchScenario(3_000)],
  ['3,000 Regions, idle', { ...regionsBenchScenario(3_000), workload: [] }],
]);

/** `bench tables`: the CPU time that the number of tables costs, with the same load on each table. */
export const benchTables = scaleBench(() => [
  ['20 tables', tablesBenchScenario(20)],
  ['200 tables', tablesBenchScenario(200)],
]);

/** `bench keys`: the CPU time that previously written keys cost in a second with little load. */
export const benchKeys = scaleBench(() => [
  ['after 1,000 keys', keysBenchScenario(1_000), KEYS_BENCH_LOADED_AT_US],
  ['after 10,000 keys', keysBenchScenario(10_000), KEYS_BENCH_LOADED_AT_US],
]);

/** `bench transactions`: the CPU time that a transaction's size costs, from its locks to its rows in a database. Each row fills a batch. */
export const benchTransactions = scaleBench(() => [
  ['no transaction', transactionBenchScenario(0)],
  ['100 rows', transactionBenchScenario(100)],
  ['1,000 rows', transactionBenchScenario(1_000)],
]);

function scaleBench(cases: () => readonly [Case, ...Case[]]) {
  return (json: boolean, io: Io, deps: CliDependencies, runs: number) =>
    compared(cases(), json, io, deps, runs);
}

/** Measures the CPU time of each case, and prints a table that compares each with the one before. */
async function compared(
  cases: readonly [Case, ...Case[]],
  json: boolean,
  io: Io,
  deps: CliDependencies,
  runs: number,
): Promise<Result<number>> {
  // Keep one engine alive. Otherwise V8 would collect the shapes of its classes, and with them all compiled code, so no round would be
  // warm.
  const keepAliveEngine = playedTo(cases[0][1].untilUs, cases[0][1], deps);
  // The first round compiles the code and is not counted.
  const [, ...rounds] = Array.from({ length: runs + 1 }, () => cases.map((each) => cpuMsPerS(each, deps)));
  assert(keepAliveEngine.ended, 'an engine outlives the rounds');
  const rows = cases.map(([name], i) => {
    const ratios = rounds.map((round) => (round[i] ?? 0) / (round[i - 1] ?? 1));
    return {
      name,
      cpuMsPerS: median(rounds.map((round) => round[i] ?? 0)),
      ratio: i === 0 ? null : median(ratios),
      // The range is shown because on a shared machine single rounds differ so much that a median alone would be misleading.
      range: i === 0 ? null : [Math.min(...ratios), Math.max(...ratios)],
    };
  });
  const cells = rows.map((row) => [
    row.name,
    row.cpuMsPerS.toFixed(0),
    row.ratio?.toFixed(2) ?? '',
    row.range?.map((each) => each.toFixed(2)).join(' to ') ?? '',
  ]);
  const headings = ['cluster', 'CPU ms per simulated s', 'of the row above', 'in single rounds'];
  await io.out(
    json
      ? `${JSON.stringify({ runs, rows })}\n`
      : `${formatTable([headings, ...cells], [1, 2])}\nmedians of ${runs} rounds\n`,
  );
  return ok(0);
}

function cpuMsPerS([, scenario, fromUs = WARM_UP_US]: Case, deps: CliDependencies): number {
  // Collect the previous run's garbage first, so that it is not measured.
  collectGarbage();
  const engine = playedTo(fromUs, scenario, deps);
  const cpuBeforeMs = cpuMs();
  engine.advance(scenario.untilUs);
  return ((cpuMs() - cpuBeforeMs) * US_PER_S) / (scenario.untilUs - fromUs);
}

function playedTo(at: number, scenario: ScenarioDoc, deps: CliDependencies) {
  const engineResult = deps.createEngine(scenario, { history: false });
  const engine = must(engineResult.ok ? engineResult.value : null, 'an engine');
  engine.advance(at);
  return engine;
}
