import { must } from '../../base/assert.ts';
import type { Result } from '../../base/result.ts';
import { ok } from '../../base/result.ts';
import { Rng } from '../../base/rng.ts';
import { createEngine } from '../../engine/index.ts';
import { formatTimeToMs } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { parseScenario } from '../../scenario/document/parse.ts';
import type { Io } from '../io.ts';
import { retainedHeapBytes } from '../memory.ts';
import { formatTable } from '../table.ts';

const SEED_COUNT = 70;
/**
 * The memory budget of each run of `bench memory`, in bytes. It is small to keep the benchmark quick, which is valid because a run's memory
 * grows evenly.
 */
export const BENCH_MEMORY_BUDGET_BYTES = 40_000_000;
/**
 * The most simulation events that each run of `bench memory` executes. A run that is still below its memory budget by then is not among the
 * worst.
 */
const ITEMS_MAX = 60_000;

const SINK_URIS = [
  'kafka://broker:9092/t?protocol=open-protocol',
  's3://bucket/p?protocol=canal-json',
  'mysql://root@mysql:3306/',
];

/** Returns a random scenario whose sizes are each small or at their limit, often with a fault that makes data pile up. */
export function extremeScenario(seed: number): ScenarioDoc {
  const rng = Rng.fromSeed(seed);
  const pickRandom = <T>(...choices: T[]): T => choices[rng.below(choices.length)] as T;
  const arrayOf = <T>(count: number, each: (i: number) => T): T[] =>
    Array.from({ length: count }, (_, i) => each(i));
  const bytes = pickRandom(1, 16_384, LIMITS.valueBytes);
  const threads = pickRandom(8, LIMITS.threads);
  const workload = pickRandom<object>(
    { kind: 'mixed', keys: pickRandom(1, LIMITS.keys), readPercent: 0, valueBytes: bytes, thinkUs: 0 },
    { kind: 'counter', keys: 100, valueBytes: bytes, thinkUs: 0 },
    { kind: 'ycsb', records: LIMITS.keys, fields: pickRandom(1, 100), fieldBytes: 10_000 },
    {
      kind: 'bank',
      accounts: pickRandom(2, 20, 1_000),
      sumPercent: pickRandom(0, 50),
      noteBytes: bytes,
      thinkUs: 0,
    },
  );
  const isBank = 'accounts' in workload;
  const sink = pickRandom(null, isBank ? pickRandom(...SINK_URIS) : SINK_URIS[0]);
  const problem = pickRandom<object | null>(
    null,
    { do: 'pause', process: 'store-2' },
    { do: 'kill', process: 'store-3' },
    { do: 'fault', id: 'f', fault: 'stall-disk', with: { process: 'store-2' } },
    { do: 'fault', id: 'f', fault: 'stall-lane', with: { process: 'store-2', lane: 'apply' } },
    { do: 'fault', id: 'f', fault: 'slow-link', with: { from: 'az:az-1', to: 'az:az-2', addUs: 9_000_000 } },
  );
  const scenario = parseScenario({
    v: 1,
    id: `extreme-${seed}`,
    seed,
    untilUs: '10s',
    cluster: {
      stores: arrayOf(pickRandom(LIMITS.replicas, LIMITS.stores), (i) => ({ az: `az-${(i % 3) + 1}` })),
      replicas: pickRandom(1, 3, LIMITS.replicas),
      splitKeys: arrayOf(
        pickRandom(0, 100, LIMITS.regions - 1),
        (i) => `${String.fromCharCode(97 + (i % 19))}${1_000 + i}`,
      ).toSorted(),
      captures: arrayOf(pickRandom(1, LIMITS.captures), () => ({ az: 'az-1' })),
      recovery: { az: 'az-3' },
      changefeeds: arrayOf(pickRandom(0, 1, LIMITS.changefeeds), (i) => ({
        id: `cf-${i}`,
        spans: pickRandom(1, LIMITS.spans),
        ...(sink === null ? {} : { sink }),
      })),
    },
    config: {
      raft: pickRandom({}, { tickUs: 1_000, electionTicks: 1_000, leaderLeaseUs: 0, hibernate: false }),
      cdc: { minTsIntervalUs: pickRandom(1_000, 100_000) },
      ticdc: { safeIntervalUs: 0, ownerTickUs: 10_000, processorTickUs: 10_000 },
    },
    workload: arrayOf(isBank ? 1 : pickRandom(1, 1, LIMITS.workloads), (i) => ({
      id: `w${i}`,
      threads,
      startAtUs: pickRandom(0, 200_000),
      ...workload,
    })),
    commands: problem === null ? [] : [{ at: 20_000, ...problem }],
  });
  return must(scenario.ok ? scenario.value : null, `a document (${scenario.ok ? '' : scenario.error})`);
}

/** Runs a scenario, and returns when it stopped and its memory then: the bytes that the engine counted, and those on the heap. */
export function measureMemory(scenario: ScenarioDoc): { at: number; counted: number; real: number } {
  const run = { at: 0, counted: 0 };
  const measuredBytes = retainedHeapBytes(() => {
    const engineResult = createEngine(scenario, { history: false, memoryBytes: BENCH_MEMORY_BUDGET_BYTES });
    const engine = must(engineResult.ok ? engineResult.value : null, 'an engine');
    run.at = engine.advance(scenario.untilUs, ITEMS_MAX).at;
    run.counted = engine.memoryBytes;
    return engine;
  });
  return { ...run, real: must(measuredBytes, 'a garbage collector') };
}

/** `bench memory`: searches for the scenarios that use the most memory, compared with their budget. */
export async function benchMemory(json: boolean, io: Io): Promise<Result<number>> {
  const measurements = Array.from({ length: SEED_COUNT }, (_, seed) => ({
    seed,
    ...measureMemory(extremeScenario(seed)),
  }));
  const largestRuns = measurements.toSorted((a, b) => b.real - a.real).slice(0, 10);
  const formatAsMb = (bytes: number) => (bytes / 1_000_000).toFixed(1);
  const rows = largestRuns.map(({ seed, at, counted, real }) => [
    String(seed),
    formatTimeToMs(at),
    formatAsMb(counted),
    formatAsMb(real),
  ]);
  await io.out(
    json
      ? `${JSON.stringify({ budget: BENCH_MEMORY_BUDGET_BYTES, worst: largestRuns.map((row) => ({ ...row, doc: extremeScenario(row.seed) })) })}\n`
      : `${formatTable([['seed', 'stopped at', 'counted MB', 'heap MB'], ...rows], [0, 1, 2, 3])}\nthe worst of ${SEED_COUNT} documents, with a budget of ${formatAsMb(BENCH_MEMORY_BUDGET_BYTES)} MB\n`,
  );
  return ok(0);
}
