import { importCluster } from '../../dump/cluster.ts';
import { pdCtlRegionOutput, encodedTidbRowKey, pdCtlStoreOutput } from '../../dump/synthetic-cluster.ts';
import { scenarioOfImportedCluster } from '../../dump/document/index.ts';
import { parsePastedText } from '../../dump/read/text.ts';
import { parsePlanOption } from '../../headless/inspect.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { DEFAULT_CHANGEFEED } from '../../scenario/document/defaults.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import {
  txnBeginCommand,
  txnCommitCommand,
  idleBankWorkload,
  clusterWithMysqlSink,
  seconds,
} from '../../scenario/library/pessimistic-parts.ts';
import {
  scenarioFromDefinition,
  STORY_CONFIG,
  STORY_PRODUCTION_CONFIG,
} from '../../scenario/library/story.ts';
import { DEFAULT_COUNTER } from '../../scenario/workloads/counter.ts';
import { DEFAULT_MIXED } from '../../scenario/workloads/mixed.ts';
import { DEFAULT_YCSB } from '../../scenario/workloads/ycsb.ts';
import { AssertionError, must } from '../../base/assert.ts';

const THREE_ZONES = [
  { id: 'az-1', name: 'AZ 1' },
  { id: 'az-2', name: 'AZ 2' },
  { id: 'az-3', name: 'AZ 3' },
];

/** The first 30 s of the story `first-light`, which include a leader transfer, a split and a crash. */
export function systemTourBenchScenario(): ScenarioDoc {
  return { ...must(libraryDoc('first-light'), 'first-light'), untilUs: 30 * US_PER_S };
}

/** The first 12 s of removing one of twelve stores from an imported cluster of 5,000 Regions, which is simulated with 1,000. */
export function storeRemovalBenchScenario(): ScenarioDoc {
  const stores = Array.from({ length: 12 }, (_, i) => ({ id: i + 1, labels: { zone: `zone-${i % 3}` } }));
  const regions = Array.from({ length: 5_000 }, (_, i) => {
    const first = 1 + 3 * (Math.floor(i / 3) % 4);
    const start = i === 0 ? '' : encodedTidbRowKey(100, i);
    return { id: 1_000 + i, start, voters: [first, first + 1, first + 2], leader: first + (i % 3) };
  });
  const importedCluster = importCluster([
    parsePastedText('bench', pdCtlStoreOutput({ stores, regions }) + pdCtlRegionOutput({ regions })),
  ]);
  const plan = parsePlanOption(importedCluster, 'remove 1', 'plan');
  if (!plan.ok) throw new AssertionError(plan.error);
  const { scenario } = scenarioOfImportedCluster(importedCluster, { plan: plan.value });
  return { ...must(scenario, 'a rehearsal'), untilUs: 12 * US_PER_S };
}

/** A scenario of 100 Regions with three replicas on nine stores, with two captures and load on every Region. */
export function largeBenchScenario(): ScenarioDoc {
  return scenarioFromDefinition({
    id: 'bench-large',
    title: '100 Regions on 9 stores',
    shows: '',
    cluster: {
      azs: THREE_ZONES,
      stores: Array.from({ length: 9 }, (_, i) => ({ az: `az-${(i % 3) + 1}` })),
      splitKeys: evenSplitKeys(100),
      captures: [{ az: 'az-1' }, { az: 'az-2' }],
      recovery: { stores: 3, replicas: 1, az: 'az-3' },
      changefeeds: [{ ...DEFAULT_CHANGEFEED, id: 'cf-1', spans: 4 }],
    },
    config: STORY_CONFIG,
    workload: [
      {
        ...DEFAULT_MIXED,
        kind: 'mixed',
        id: 'load',
        threads: 32,
        keys: 3_200,
        thinkUs: 20 * US_PER_MS,
        readPercent: 25,
        valueBytes: 128,
      },
    ],
    untilUs: 5 * US_PER_S,
  });
}

/** The stores and threads of the benchmark `large` with this many Regions: writes only, production timers, no hibernation and no capture. */
export function regionsBenchScenario(regions: number): ScenarioDoc {
  const large = largeBenchScenario();
  return {
    ...large,
    cluster: {
      ...large.cluster,
      splitKeys: evenSplitKeys(regions),
      captures: [],
      recovery: null,
      changefeeds: [],
    },
    config: { ...STORY_PRODUCTION_CONFIG, raft: { ...STORY_PRODUCTION_CONFIG.raft, hibernate: false } },
    workload: large.workload.map((spec) => ({ ...spec, readPercent: 0 })),
    untilUs: 13 * US_PER_S,
  };
}

/** A scenario of writes only, with three replicas and no capture: just the path from client to quorum. */
export function writesBenchScenario(): ScenarioDoc {
  return scenarioFromDefinition({
    id: 'bench-writes',
    title: 'Writes at three replicas',
    shows: '',
    cluster: { azs: THREE_ZONES, splitKeys: evenSplitKeys(8) },
    config: STORY_CONFIG,
    workload: [{ ...DEFAULT_COUNTER, kind: 'counter', id: 'load', threads: 100, keys: 200, readBack: false }],
    untilUs: 60 * US_PER_S,
    stopWhenDrained: true,
  });
}

/** Returns `n − 1` split keys that cut the alphabet into `n` nearly equal parts. They have two letters, or three if two are too few. */
function evenSplitKeys(n: number): string[] {
  const keys: string[] = [];
  for (let i = 1; i < n; i++) {
    const letters = (n > 26 * 26 ? [26, 26 * 26, 26 * 26 * 26] : [26, 26 * 26]).map(
      (parts) => 97 + (Math.floor((i * parts) / n) % 26),
    );
    keys.push(String.fromCharCode(...letters));
  }
  return keys;
}

/** A scenario of `count` tables that are replicated to MySQL, with one client thread per five tables. A table is truncated at 3, 4 and 5 s. */
export function tablesBenchScenario(count: number): ScenarioDoc {
  const scenario = must(libraryDoc('ddl-every-kind'), 'story');
  const tables = Array.from({ length: count }, (_, i) => ({ name: `t${i}` }));
  return {
    ...scenario,
    id: 'tables',
    beats: [],
    untilUs: 7 * US_PER_S,
    cluster: { ...scenario.cluster, tables },
    workload: scenario.workload.flatMap((spec) =>
      spec.kind === 'journal' ? [{ ...spec, threads: count / 5 }] : [],
    ),
    commands: [3, 4, 5].map((second) => ({
      at: second * US_PER_S,
      do: 'ddl',
      op: 'truncateTable',
      table: `t${second}`,
    })),
  };
}

/** The time by which the records of `keysBenchScenario` are loaded and have reached Kafka. */
export const KEYS_BENCH_LOADED_AT_US = 15 * US_PER_S;

/**
 * Returns a scenario that loads this many records, and then writes 20 times a second. One changefeed sends every key to Kafka; another
 * sends the downstream cluster a key range that excludes the loaded records.
 */
export function keysBenchScenario(records: number): ScenarioDoc {
  const load = { threads: 100, records, fields: 1, fieldBytes: 8, startAtUs: seconds(3), operations: 1 };
  const lightWorkload = { threads: 1, keys: 10, thinkUs: 50 * US_PER_MS, readPercent: 0, valueBytes: 8 };
  return scenarioFromDefinition({
    id: 'bench-keys',
    title: `A quiet cluster after ${records} keys`,
    shows: '',
    cluster: {
      azs: THREE_ZONES,
      stores: [{ az: 'az-1' }],
      replicas: 1,
      captures: [{ az: 'az-1' }],
      recovery: { stores: 1, replicas: 1, az: 'az-3' },
      changefeeds: [
        { ...DEFAULT_CHANGEFEED, id: 'cf-1', startKey: 'v' },
        { ...DEFAULT_CHANGEFEED, id: 'cf-2', sink: 'kafka://kafka-1:9092/changes?protocol=open-protocol' },
      ],
    },
    config: STORY_PRODUCTION_CONFIG,
    workload: [
      { ...DEFAULT_YCSB, kind: 'ycsb', id: 'load', ...load },
      { ...DEFAULT_MIXED, kind: 'mixed', id: 'trickle', ...lightWorkload },
    ],
    untilUs: KEYS_BENCH_LOADED_AT_US + seconds(30),
  });
}

/**
 * A scenario of one transaction with this many rows, after the 3 s in which a benchmark lets its cluster settle. The rows have reached the
 * database by the end.
 */
export function transactionBenchScenario(rows: number): ScenarioDoc {
  const update: ScenarioCommand = {
    at: seconds(3.1),
    do: 'txnUpdate',
    txn: 'a',
    account: 0,
    rows,
    rowBytes: 16_384,
  };
  return scenarioFromDefinition({
    id: 'bench-transaction',
    title: `A transaction of ${rows} rows`,
    shows: '',
    untilUs: seconds(5),
    config: STORY_CONFIG,
    cluster: clusterWithMysqlSink([]),
    workload: [idleBankWorkload('bank', 0, 1_000)],
    commands: rows === 0 ? [] : [txnBeginCommand(3.1, 'a'), update, txnCommitCommand(3.1, 'a')],
  });
}
