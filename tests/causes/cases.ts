import type { TimerPreset } from '../../src/model/timers.ts';
import { TIDB_DEFAULTS } from '../../src/model/txn.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { parseScenario } from '../../src/scenario/document/parse.ts';
import { withTimers } from '../../src/scenario/document/with-timers.ts';

/** Small clusters of every kind, and every kind of harm to every kind of process in them. */

const TWO_CAPTURES = [{ az: 'az-1' }, { az: 'az-2' }];
const THREE_PDS = { pd: { az: 'az-1', otherAzs: ['az-2', 'az-3'] }, etcd: null };
const STANDBY = {
  azs: ['az-1', 'az-2', 'az-3', 'dr'].map((id) => ({ id, name: id })),
  recovery: { az: 'dr' },
};
const ROWS = { splitKeys: ['t1_r3', 't1_r6'], captures: TWO_CAPTURES };
const BANK = { kind: 'bank', id: 'bank', threads: 2, accounts: 9, sumPercent: 0 };
const TOPIC = 'kafka://kafka-1:9092/bank?protocol=canal-json&enable-tidb-extension=true';
const READS = { kind: 'reads', az: 'az-3', threads: 1, replicaRead: 'closest-replicas' };
const VIEWS = [
  { name: 'accounts', sql: 'SELECT * FROM feed', node: 1 },
  { name: 'rich', sql: 'SELECT id, balance FROM accounts WHERE balance > 100', node: 2 },
];

/** `victims` has each process with the one at the other end of its link faults. */
const SETUPS = {
  raw: {
    cluster: {
      ...THREE_PDS,
      ...STANDBY,
      splitKeys: ['i', 'q'],
      captures: TWO_CAPTURES,
      changefeeds: [{ id: 'cf', spans: 2 }],
    },
    workload: [{ kind: 'mixed', id: 'shop', threads: 3, keys: 26, readPercent: 0 }],
    victims: {
      'store-2': 'az:az-1',
      'pd-1': 'store-2',
      'capture-a': 'pd-1',
      'capture-b': 'capture-a',
      'client-1': 'store-3',
      'r-store-101': 'capture-b',
      'r-pd-1': 'r-store-101',
    },
  },
  tables: {
    cluster: {
      ...ROWS,
      tables: [{ name: 'orders' }],
      changefeeds: [{ id: 'cf', startKey: 't1_r0', sink: 'mysql://root@mysql-1:3306/' }],
    },
    workload: [BANK, { kind: 'journal', id: 'orders', threads: 1 }],
    victims: {
      'store-2': 'capture-a',
      'pd-1': 'client-1',
      'etcd-1': 'capture-a',
      'capture-b': 'store-3',
      'client-1': 'store-2',
      'mysql-1': 'az:az-1',
    },
  },
  pessimistic: {
    cluster: { ...ROWS, changefeeds: [{ id: 'cf', sink: 'blackhole://' }] },
    workload: [{ ...BANK, ...TIDB_DEFAULTS, threads: 4 }],
    victims: { 'store-1': 'store-2', 'client-1': 'store-2' },
  },
  redo: {
    cluster: {
      ...ROWS,
      ...STANDBY,
      changefeeds: [{ id: 'cf', syncpointIntervalUs: '2s', redo: { flushUs: '500ms' } }],
    },
    workload: [BANK],
    victims: { s3: 'capture-a', 'r-store-101': 'capture-a', 'r-pd-1': 'capture-a' },
  },
  files: {
    cluster: {
      ...ROWS,
      changefeeds: [{ id: 'cf', sink: 's3://bucket/bank?protocol=csv&flush-interval=2s' }],
    },
    workload: [BANK],
    victims: { s3: 'capture-a' },
  },
  views: {
    cluster: {
      ...ROWS,
      changefeeds: [{ id: 'cf', sink: TOPIC }],
      streaming: [{ id: 'mv', changefeed: 'cf', computeNodes: 2, nodeTimeoutUs: '5s', views: VIEWS }],
    },
    workload: [BANK],
    victims: {
      'kafka-1': 'capture-a',
      'consumer-bank': 'kafka-1',
      'mv-meta': 'mv-compute-2',
      'mv-compute-1': 'kafka-1',
      'mv-compute-2': 'mv-compute-1',
      'mv-s3': 'mv-compute-1',
      'mv-frontend': 'mv-meta',
    },
  },
  readers: {
    cluster: { ...THREE_PDS, splitKeys: ROWS.splitKeys },
    workload: [
      BANK,
      { ...READS, id: 'leader', replicaRead: 'leader' },
      { ...READS, id: 'nearest' },
      { ...READS, id: 'stale', stalenessUs: '3s' },
    ],
    victims: { 'store-3': 'store-1', 'pd-1': 'reader-leader', 'reader-nearest': 'store-3' },
  },
};

export type SetupId = keyof typeof SETUPS;
export const SETUP_IDS = Object.keys(SETUPS) as SetupId[];

export function scenarioOf(id: SetupId, timers: TimerPreset): ScenarioDoc {
  const { cluster, workload } = SETUPS[id];
  const thinkUs = timers === 'real' ? '1s' : '300ms';
  const parsed = parseScenario({
    v: 1,
    id,
    cluster,
    workload: workload.map((each) => ({ ...each, thinkUs })),
    untilUs: '600s',
  });
  if (!parsed.ok) throw new Error(parsed.error);
  return { ...parsed.value, config: withTimers(parsed.value, timers).config };
}

/** An action as for `--do`, and the one that undoes it. `victims` are the processes or zones that it names. */
export interface Injection {
  readonly action: string;
  readonly repair: string;
  readonly victims: readonly string[];
}

export function stop(how: 'kill' | 'pause', process: string): Injection {
  return {
    action: `${how} process=${process}`,
    repair: `${how === 'kill' ? 'restart' : 'resume'} process=${process}`,
    victims: [process],
  };
}

export function fault(text: string, id = 'f'): Injection {
  const victims = [...text.matchAll(/\b(?:process|from|to|az)=(?:az:)?(\S+)/g)].map(([, name = '']) => name);
  return { action: `fault id=${id} fault=${text}`, repair: `heal id=${id}`, victims };
}

export function injectionsOf(id: SetupId): Injection[] {
  const ofProcesses = Object.entries(SETUPS[id].victims).flatMap(([process, other]) => {
    const [own, link] = [`process=${process}`, `from=${process} to=${other}`];
    const ifAny = (pattern: RegExp, ...faults: string[]) => (pattern.test(process) ? faults : []);
    const faults = [
      ...[`cut-link ${link}`, `slow-link ${link} addUs=700ms`, `lossy-link ${link} lossPpm=300000`],
      ...ifAny(/store|pd|etcd|mysql|kafka|s3|meta/, `stall-disk ${own}`, `slow-disk ${own} addUs=800ms`),
      ...ifAny(/store/, `stall-disk ${own} io=all`, `slow-disk ${own} addUs=800ms io=all`),
      ...ifAny(
        /^store/,
        `lying-disk ${own}`,
        ...['apply', 'cdc', 'storage', 'check-leader'].map((lane) => `stall-lane ${own} lane=${lane}`),
      ),
      ...ifAny(/^(pd|store|capture-a)/, `clock-skew ${own} offsetUs=4s`),
      ...ifAny(/^(mysql|kafka|s3)/, `target-error ${own}`, `target-error ${own} error=busy`),
    ];
    return [stop('kill', process), stop('pause', process), ...faults.map((text) => fault(text))];
  });
  return [...ofProcesses, fault('partition-az az=az-1'), fault('partition-az az=az-2')];
}
