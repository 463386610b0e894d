import type { SystemConfig } from '../../model/config.ts';
import { SETTINGS } from '../../model/settings/index.ts';
import { PD_SCHEDULERS } from '../../model/settings/pd.ts';
import type { Setting } from '../../model/settings/setting.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ClusterSpec } from './document.ts';

/** Settings a document starts from: what the real systems ship with. */
export const DEFAULT_CONFIG: SystemConfig = valuesOf('real');

/**
 * The same system with its slow clocks sped up, so that a person sees an election in seconds and not in half a
 * minute. Ten times where nothing else is said, which keeps the ratios the protocols depend on (lease below the
 * shortest election timeout, safe interval as long as the causal cache is ahead). A story that uses it says so.
 */
export const WATCHABLE_CONFIG: SystemConfig = valuesOf('watchable');

function valuesOf(which: 'real' | 'watchable'): SystemConfig {
  const groups = Object.entries(SETTINGS).map(([server, settings]) => {
    const own = Object.entries<Setting<unknown>>(settings);
    return [server, Object.fromEntries(own.map(([name, setting]) => [name, setting[which]]))];
  });
  // The type of a configuration is made from the same list.
  return Object.fromEntries(groups) as SystemConfig;
}

/** Three zones with a store each, one Region on all of them, nobody captures. */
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

/** New documents name this scheduler of a stock PD. It cannot be a default, since saved documents leave their defaults out. */
export function withSlowStoreEviction(config: SystemConfig): SystemConfig {
  const { pd } = config;
  const schedulers = PD_SCHEDULERS.filter(
    (name) => name === 'evict-slow-store' || pd.schedulers.includes(name),
  );
  return { ...config, pd: { ...pd, schedulers } };
}
