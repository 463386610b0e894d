import { assert } from '../../base/assert.ts';
import { US_PER_S } from '../../model/time.ts';
import { parseTimedCommand } from '../actions/parse-action.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { parseScenario } from '../document/parse.ts';
import { DOCUMENT_VERSION } from '../document/upgrades.ts';

/** The cluster, workload and settings of a validation experiment, as somebody would write them in a document, on production timers. */
interface ValidationSetup {
  readonly cluster: object;
  readonly workload: readonly object[];
  readonly config?: object;
}

export interface ValidationExperiment {
  readonly setup: ValidationSetup;
  /** The experiment's faults, as actions for `--do`. All happen at the same time. */
  readonly faults: readonly string[];
  readonly seconds: number;
}

export const EXPERIMENT_FAULT_AT_US = 10 * US_PER_S;

const BANK_WORKLOAD = {
  kind: 'bank',
  id: 'bank',
  threads: 1,
  thinkUs: '500ms',
  sumPercent: 0,
  mode: 'optimistic',
  onePc: false,
};
const READER = { kind: 'reads', id: 'reader', az: 'az-3', replicaRead: 'closest-replicas', thinkUs: '2s' };
const upTo = (count: number) => Array.from({ length: count }, (_, i) => i);
const storesIn = (...zones: number[]) => zones.map((zone) => ({ az: `az-${zone}` }));

/** A setup of three zones, each with a store and a PD member. Each of six Regions has its own thread. */
export const BASIC_THREE_ZONE_SETUP: ValidationSetup = {
  cluster: {
    pd: { az: 'az-1', otherAzs: ['az-2', 'az-3'] },
    etcd: null,
    clientAz: 'az-2',
    splitKeys: upTo(5).map((i) => `t1_r${10 * (i + 1)}`),
  },
  workload: upTo(6).map((i) => ({ ...BANK_WORKLOAD, id: `r${i + 1}`, firstAccount: 10 * i })),
};

/** The plain setup with the leader lease that was PD's default before 8.5.2. */
export const OLD_PD_LEASE_SETUP: ValidationSetup = {
  ...BASIC_THREE_ZONE_SETUP,
  config: { pd: { leaderLeaseUs: '3s', tsoWindowMs: 3_000 } },
};

export const MANY_REGIONS_SETUP: ValidationSetup = {
  cluster: { ...BASIC_THREE_ZONE_SETUP.cluster, splitKeys: upTo(149).map((i) => `t1_r${i + 1}`) },
  workload: [{ ...BANK_WORKLOAD, threads: 2, accounts: 150 }],
};

export const CHANGEFEED_SETUP: ValidationSetup = {
  ...BASIC_THREE_ZONE_SETUP,
  cluster: {
    ...BASIC_THREE_ZONE_SETUP.cluster,
    captures: storesIn(2, 3),
    recovery: { az: 'az-2' },
    changefeeds: [{ id: 'cf-1', spans: 2, splitKeys: ['t1_r30'] }],
  },
};

/** A bank whose threads hardly pause, so that some hold locks at the moment of the fault. */
const BUSY_BANK = { ...BANK_WORKLOAD, threads: 8, accounts: 60, thinkUs: '1ms', startAtUs: '9.7s' };

export const BUSY_CLIENT_SETUP: ValidationSetup = {
  ...CHANGEFEED_SETUP,
  workload: [BUSY_BANK],
};

export const BUSY_PESSIMISTIC_SETUP: ValidationSetup = {
  ...CHANGEFEED_SETUP,
  workload: [{ ...BUSY_BANK, mode: 'pessimistic', onePc: true }],
};

export const DISTANT_READER_SETUP: ValidationSetup = {
  cluster: { distances: ['az-1', 'az-2'].map((az) => ({ between: [az, 'az-3'], roundTripUs: '100ms' })) },
  workload: [{ ...BANK_WORKLOAD, thinkUs: '10s' }, READER],
};

/** A setup in which the reader's zone has a second store, on which PD can rebuild its replica. */
export const SPARE_STORE_SETUP: ValidationSetup = {
  ...DISTANT_READER_SETUP,
  cluster: { stores: storesIn(1, 2, 3, 3), regions: [{ voters: [1, 2, 3], leader: 1 }] },
};

/** A setup for follower replication: three replicas in the leader's zone, and two in another. */
export const FOLLOWER_REPLICATION_SETUP: ValidationSetup = {
  cluster: { stores: storesIn(1, 1, 1, 2, 2), replicas: 5, leaderAz: 'az-1' },
  workload: [{ ...BANK_WORKLOAD, thinkUs: '100ms' }],
  config: { replication: { mode: 'broadcast' } },
};

function commandOf(at: number, line: string) {
  const parsed = parseTimedCommand(`at=${at / US_PER_S}s ${line}`);
  assert(parsed.ok, `the action ${line}`);
  return { at, ...parsed.value.action };
}

/** Returns the scenario that reproduces a published measurement. */
export function publishedScenario(row: string, title: string, experiment: ValidationExperiment): ScenarioDoc {
  const { setup, faults, seconds } = experiment;
  const id = `published-${row}`;
  const commands = faults.map((line) => commandOf(EXPERIMENT_FAULT_AT_US, line));
  const run = { untilUs: seconds * US_PER_S, waitsUs: '2s', rate: Math.ceil(seconds / 30) };
  const parsed = parseScenario({ v: DOCUMENT_VERSION, id, title, ...run, ...setup, commands });
  assert(parsed.ok, `the document ${id}: ${parsed.ok ? '' : parsed.error}`);
  return parsed.value;
}
