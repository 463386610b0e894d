import type { SystemConfig } from '../../model/config.ts';
import { settingValues } from '../../model/settings/index.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ClusterSpec } from './document.ts';

/** The default settings of a document: the values that the real systems ship with. */
export const DEFAULT_CONFIG: SystemConfig = settingValues('real');

/**
 * The settings with fast timers, so that a viewer sees an election in seconds instead of half a minute. Most are ten times faster, which
 * keeps the ratios that the protocols depend on (lease below the shortest election timeout, safe interval as long as the causal cache is
 * ahead). A story that uses them says so.
 */
export const FAST_TIMERS_CONFIG: SystemConfig = settingValues('watchable');

/** The default cluster: three zones with one store each, one Region on all of them, and no captures. */
export const DEFAULT_CLUSTER: ClusterSpec = {
  azs: [
    { id: 'az-1', name: 'AZ 1' },
    { id: 'az-2', name: 'AZ 2' },
    { id: 'az-3', name: 'AZ 3' },
  ],
  stores: [{ az: 'az-1' }, { az: 'az-2' }, { az: 'az-3' }],
  splitKeys: [],
  replicas: 3,
  pd: { az: 'az-1', otherAzs: [] },
  etcd: { az: 'az-1' },
  captures: [],
  clientAz: 'az-1',
  clients: 1,
  recovery: null,
  changefeeds: [],
};

/** Defaults of the parts of a document that are lists; those of workloads are in `workloads/`. */
export const DEFAULT_CHANGEFEED = { atUs: 0, startKey: '', endKey: '', spans: 1 } as const;

export const DEFAULT_CHURN = { startAtUs: 0, everyUs: 1 * US_PER_S, count: 1 } as const;

export const DEFAULT_RUN = {
  title: '',
  shows: '',
  seed: 1,
  untilUs: 60 * US_PER_S,
  stopWhenDrained: false,
  stopOnViolation: false,
  rate: 0.2,
} as const;
