import type { ScenarioDoc } from '../document/document.ts';
import { medianOf } from '../layouts/cells.ts';
import { FOUR_ZONES } from '../library/story.ts';
import { experimentScenario } from './documents.ts';
import type { ValidationExperiment, ValidationSetup } from './documents.ts';
import type { ValidationMetric } from './rows.ts';

/** Experiments that were run on a real cluster for this project. docs/validation.md#measured-beside-simulated has the method. */

/**
 * How far the real cluster's median may lie outside the range of the simulated values: a margin, or a share of their median if that is
 * more.
 */
const TOLERANCES = { steady: [0.2, 0.1], event: [1, 0.15] } as const;

export interface RealClusterMeasurement extends ValidationExperiment {
  readonly title: string;
  readonly figure: ValidationMetric;
  /** The measured value of each pass on the real cluster. */
  readonly real: readonly number[];
  /** The simulated value for each seed in release 0.4.0, written down before the first real run. Never record these again. */
  readonly predicted: readonly number[];
  /** What the simulation lacked, if its prediction was wrong and today's runs agree with the real cluster. */
  readonly corrected?: string;
  /** Why the current simulation disagrees with the real cluster; absent if it agrees. */
  readonly differs?: string;
}

export const MEASURED_SEEDS = [1, 2, 3, 4, 5] as const;

/**
 * Returns the time at which the fault is injected for a seed. All timers start at 0, so the seeds also spread this time over a Raft tick
 * and over a lease renewal.
 */
export const faultTimeForSeed = (seed: number): number => 16_037_000 + 800_000 * (seed - 1);

const CLUSTER = {
  azs: FOUR_ZONES,
  splitKeys: ['e', 'i', 'm', 'q', 'u'],
  pd: { az: 'az-1', otherAzs: ['az-2', 'az-3'] },
  etcd: null,
  captures: [{ az: 'az-1' }, { az: 'az-2' }],
  recovery: { stores: 1, replicas: 1, az: 'dr' },
  changefeeds: [{ id: 'cf-1', spans: 4 }],
};

const writerOf = (from: string) => ({
  kind: 'ranges',
  id: from,
  threads: 1,
  ranges: [{ from, puts: 1 }],
  thinkUs: '500ms',
});

/** A setup in which each of six Regions takes two raw writes a second. PD evicts no slow store, as in the measured cluster. */
const STEADY_SETUP: ValidationSetup = {
  cluster: CLUSTER,
  workload: ['b', 'f', 'j', 'n', 'r', 'v'].map(writerOf),
  config: { pd: { schedulers: ['joint-state-checker'] } },
};

const IDLE_SETUP: ValidationSetup = {
  ...STEADY_SETUP,
  workload: STEADY_SETUP.workload.map((writer) => ({ ...writer, endAtUs: '16s' })),
};

/** A setup for a merge: store 1 leads Region 3, [i, k), and store 3 leads Region 4, [k, m). */
const MERGE_SETUP: ValidationSetup = {
  ...STEADY_SETUP,
  cluster: {
    ...CLUSTER,
    splitKeys: ['e', 'i', 'k', 'm', 'q', 'u'],
    regions: [1, 2, 1, 3, 1, 2, 3].map((leader) => ({ voters: [1, 2, 3], leader })),
  },
};

/** A setup with a burst of writes that uses up store 1's cached timestamps, which would last for minutes under the steady load. */
const BURST_SETUP: ValidationSetup = {
  ...STEADY_SETUP,
  workload: [
    ...STEADY_SETUP.workload,
    { ...writerOf('a'), thinkUs: '5ms', startAtUs: '22s', endAtUs: '32s' },
  ],
};

const STORE_FROZEN = {
  setup: STEADY_SETUP,
  faults: ['pause process=store-3'],
  recovery: [30, 'resume process=store-3'],
  seconds: 55,
} as const;

const PD_KILLED = { setup: STEADY_SETUP, faults: ['kill process=pd-leader'], seconds: 45 };

const MEASURED_ROWS = {
  'timestamp-age': {
    title: 'Steady writes: median age of a write’s cached timestamp',
    figure: 'timestampAge',
    real: [3, 3.03, 2.98],
    predicted: [2.97, 2.97, 2.96, 2.96, 2.97],
    setup: STEADY_SETUP,
    faults: [],
    seconds: 30,
  },
  'steady-lag': {
    title: 'Steady writes: median lag',
    figure: 'medianLag',
    real: [7.83, 8.02, 8.1],
    predicted: [7.33, 7.33, 7.32, 7.32, 7.33],
    setup: STEADY_SETUP,
    faults: [],
    seconds: 45,
  },
  'store-failover': {
    title: 'A store is killed: mean time to new leaders',
    figure: 'newLeaders',
    real: [14.38, 14.2, 11.7],
    predicted: [12.51, 12.19, 15.81, 11.22, 12.75],
    setup: STEADY_SETUP,
    faults: ['kill process=store-3'],
    seconds: 45,
  },
  'owner-failover': {
    title: 'The owner is killed: time to a new owner',
    figure: 'newOwner',
    real: [8.86, 7.26, 6.58],
    predicted: [7.4, 10, 9.45, 8.63, 7.69],
    setup: STEADY_SETUP,
    faults: ['kill process=cdc-owner'],
    seconds: 35,
  },
  'pd-failover': {
    title: 'PD’s leader is killed: time to a new leader',
    figure: 'newPdLeader',
    real: [13.27, 11.91, 12.49],
    predicted: [13.05, 11.59, 12.37, 13.17, 11.32],
    ...PD_KILLED,
  },
  'writes-without-pd': {
    title: 'All of PD is killed: writes that one store still takes',
    figure: 'writes',
    real: [1_493, 1_494, 1_493],
    predicted: [1_496, 1_495, 1_495, 1_496, 1_496],
    setup: BURST_SETUP,
    faults: ['kill process=pd-1', 'kill process=pd-2', 'kill process=pd-3'],
    seconds: 35,
  },
  'store-frozen': {
    title: 'A store freezes: mean time to new leaders',
    figure: 'newLeaders',
    real: [20.03, 20.71, 16.92],
    predicted: [12.51, 12.19, 15.81, 11.22, 12.75],
    corrected: 'Followers stop ticking between their leader’s messages.',
    ...STORE_FROZEN,
  },
  'store-frozen-stall': {
    title: 'A store freezes: longest stall of the checkpoint',
    figure: 'stall',
    real: [18, 22.02, 25.39],
    predicted: [27, 26.98, 27, 14, 27],
    corrected: 'A capture gives up a handshake after 3 s. The prediction agreed only through one seed.',
    ...STORE_FROZEN,
  },
  'downstream-back': {
    title: 'The downstream cluster returns after 30 s: time until the lag is under 10 s',
    figure: 'catchUp',
    real: [1.53, 3.56, 2.33],
    predicted: [11.18, 13.18, 15.98, 10.18, 13.38],
    corrected: 'The sink retries for 40 s, and a Region’s only replica campaigns as soon as it starts.',
    setup: STEADY_SETUP,
    faults: ['kill process=r-store-101'],
    recovery: [30, 'restart process=r-store-101'],
    seconds: 55,
  },
  'merge-stall': {
    title: 'Two Regions merge: longest stall of the checkpoint',
    figure: 'stall',
    real: [2.59, 3.25, 2.41],
    predicted: [1, 1, 1, 1, 1],
    corrected: 'Every replica flushes its store’s timestamps, so the checkpoint jumps ahead and then waits.',
    setup: MERGE_SETUP,
    faults: ['mergeRegion region=3 target=4'],
    seconds: 30,
  },
  'idle-lag': {
    title: 'No writes: median lag',
    figure: 'medianLag',
    real: [7.83, 8.05, 8],
    predicted: [6.78, 6.78, 6.77, 6.77, 6.78],
    differs: 'Kinder here. The stores’ resolved-ts rounds are in step, which explains only a part.',
    setup: IDLE_SETUP,
    faults: [],
    seconds: 45,
  },
  'pd-failover-lag': {
    title: 'PD’s leader is killed: peak lag',
    figure: 'lag',
    real: [28.11, 27.58, 34.04],
    predicted: [20.88, 19.38, 20.28, 20.97, 19.18],
    differs: 'Kinder here. One capture of TiKV-CDC lost its session in each pass.',
    ...PD_KILLED,
  },
  'owner-stopped': {
    title: 'The owner gets SIGTERM: time to a new owner',
    figure: 'newOwner',
    real: [9.95, 7.77, 8.31],
    predicted: [0, 0, 0, 0, 0],
    differs:
      'Kinder here. Raftide has no SIGTERM, so the owner resigns. TiKV-CDC’s owner is replaced only after its lease.',
    setup: STEADY_SETUP,
    faults: ['resignOwner'],
    seconds: 25,
  },
} satisfies Record<string, RealClusterMeasurement>;

export type MeasuredId = keyof typeof MEASURED_ROWS;

export const REAL_CLUSTER_MEASUREMENTS: Readonly<Record<MeasuredId, RealClusterMeasurement>> = MEASURED_ROWS;
export const MEASURED_IDS = Object.keys(MEASURED_ROWS) as readonly MeasuredId[];

export function scenarioOfMeasurement(id: MeasuredId, seed: number): ScenarioDoc {
  return {
    ...experimentScenario(
      `measured-${id}`,
      REAL_CLUSTER_MEASUREMENTS[id].title,
      REAL_CLUSTER_MEASUREMENTS[id],
      faultTimeForSeed(seed),
    ),
    seed,
  };
}

/**
 * True if the real cluster's median lies within the range of the simulated values, plus a tolerance that was fixed together with the
 * predictions.
 */
export function agreesWithReal(
  { real, faults }: RealClusterMeasurement,
  simulated: readonly number[],
): boolean {
  const [margin, share] = TOLERANCES[faults.length === 0 ? 'steady' : 'event'];
  const tolerance = Math.max(margin, share * (medianOf(simulated) ?? NaN));
  const median = medianOf(real) ?? NaN;
  return median >= Math.min(...simulated) - tolerance && median <= Math.max(...simulated) + tolerance;
}
