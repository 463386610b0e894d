import type { Result } from '../../base/result.ts';
import { ok } from '../../base/result.ts';
import type { SystemConfig } from '../../model/config.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { withoutCdc } from '../../scenario/document/baselines.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import type { CliDependencies } from '../dependencies.ts';
import { median } from './stats.ts';

/** The variants that `bench overhead` compares. Each runs the load of the story `ycsb-a`, every thread as fast as it is answered. */
export const CDC_OVERHEAD_VARIANTS = ['off', 'hlc', 'batch-tso', 'lock-free'] as const;
export type CdcOverheadVariant = (typeof CDC_OVERHEAD_VARIANTS)[number];

export const VARIANT_LABELS: Readonly<Record<CdcOverheadVariant, string>> = {
  off: 'capture off',
  hlc: 'HLC',
  'batch-tso': 'batched TSO',
  'lock-free': 'batched TSO, lock-free',
};

/** The store settings that model what change capture costs for each write. */
export const COST_SETTINGS = ['stampUs', 'guardUs', 'observeEntryUs'] as const;
type CostOverrides = Partial<Pick<SystemConfig['store'], (typeof COST_SETTINGS)[number]>>;

/** The number of client threads: enough that every store handles writes of several clients at once. */
export const CLIENT_THREADS = 32;
/** The prototype's goal: change capture causes a regression of less than this many percent. */
export const OVERHEAD_GOAL_PERCENT = 10;

/** When the load starts. By then every Region is subscribed, so that each write is captured. */
const START_US = US_PER_S;
/** The length of the load's warm-up, which is not measured because all client threads begin at the same instant. */
const WARM_UP_US = 50 * US_PER_MS;

export interface OverheadSetup {
  readonly build: CdcOverheadVariant;
  readonly threads: number;
  readonly costs?: CostOverrides;
}

export interface OverheadMetrics {
  readonly opsPerS: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** The median time from a write's arrival at the store until it is proposed. `beforeProposeP99Ms` is its p99. */
  readonly beforeProposeMs: number;
  readonly beforeProposeP99Ms: number;
}

export function overheadScenario(
  { build, threads, costs }: OverheadSetup,
  seed: number,
  runUs: number,
): ScenarioDoc {
  const story = libraryDoc('ycsb-a');
  if (story === null) throw new Error('the story ycsb-a is gone');
  const { config } = story;
  const scenario: ScenarioDoc = {
    ...story,
    id: `ycsb-a ${VARIANT_LABELS[build]}`,
    seed,
    beats: [],
    config: {
      ...config,
      store: { ...config.store, ...costs },
      causalTs: { ...config.causalTs, generation: build === 'hlc' ? 'hlc' : 'batch-tso' },
      cdc: { ...config.cdc, rawResolvedTs: build === 'lock-free' ? 'lock-free' : 'memory-lock' },
    },
    workload: story.workload.map((each) =>
      each.kind === 'ycsb'
        ? { ...each, threads, targetOpsPerS: 0, startAtUs: START_US, endAtUs: START_US + runUs }
        : each,
    ),
    untilUs: 20 * US_PER_S,
    stopWhenDrained: build !== 'off',
  };
  return build === 'off' ? withoutCdc(scenario) : scenario;
}

/**
 * Measures throughput and latency in a short run without checks. It computes exact quantiles, because the rounding in a report's quantiles
 * is as large as the overhead being measured.
 */
export function sampleOverhead(
  setup: OverheadSetup,
  seed: number,
  windowUs: number,
  deps: Pick<CliDependencies, 'createEngine'>,
): Result<OverheadMetrics> {
  const runUs = WARM_UP_US + windowUs;
  const engineResult = deps.createEngine(overheadScenario(setup, seed, runUs), {
    history: false,
    checks: [],
  });
  if (!engineResult.ok) return engineResult;
  const engine = engineResult.value;
  const writeLatenciesUs: number[] = [];
  const waitsUs: number[] = [];
  let answeredCount = 0;
  engine.advance(START_US + WARM_UP_US);
  engine.observe({
    onRecord: ({ event }) => {
      if (event.kind === 'raw.proposed' && event.cluster === 'upstream') waitsUs.push(event.waitedUs);
      if (event.kind !== 'client.acked') return;
      answeredCount++;
      if (event.op !== 'get') writeLatenciesUs.push(event.latencyUs);
    },
  });
  engine.advance(START_US + runUs);
  return ok({
    opsPerS: (answeredCount * US_PER_S) / windowUs,
    p50Ms: quantileMs(writeLatenciesUs, 50),
    p99Ms: quantileMs(writeLatenciesUs, 99),
    beforeProposeMs: quantileMs(waitsUs, 50),
    beforeProposeP99Ms: quantileMs(waitsUs, 99),
  });
}

function quantileMs(valuesUs: readonly number[], percent: number): number {
  const sorted = valuesUs.toSorted((a, b) => a - b);
  return (sorted[Math.ceil((sorted.length * percent) / 100) - 1] ?? NaN) / US_PER_MS;
}

/** A run's metrics, with their ratios to those of a run without change capture. */
export interface MetricsWithRatios extends OverheadMetrics {
  readonly throughputRatio: number;
  readonly p50Ratio: number;
  readonly p99Ratio: number;
}

export function compareWithBaseline(figures: OverheadMetrics, base: OverheadMetrics): MetricsWithRatios {
  return {
    ...figures,
    throughputRatio: figures.opsPerS / base.opsPerS,
    p50Ratio: figures.p50Ms / base.p50Ms,
    p99Ratio: figures.p99Ms / base.p99Ms,
  };
}

/** Returns the overhead in percent: the larger of the rise in p99 latency and the fall in throughput. */
export function overheadPercent({ throughputRatio, p99Ratio }: MetricsWithRatios): number {
  return Math.max(p99Ratio - 1, 1 - throughputRatio) * 100;
}

/** Returns the median of each metric over several runs. */
export function medianMetrics(runs: readonly OverheadMetrics[]): OverheadMetrics {
  const medianOf = (name: keyof OverheadMetrics): number => median(runs.map((run) => run[name]));
  return {
    opsPerS: medianOf('opsPerS'),
    p50Ms: medianOf('p50Ms'),
    p99Ms: medianOf('p99Ms'),
    beforeProposeMs: medianOf('beforeProposeMs'),
    beforeProposeP99Ms: medianOf('beforeProposeP99Ms'),
  };
}
