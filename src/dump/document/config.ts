import type { PdSchedulerName, SystemConfig } from '../../model/config.ts';
import { MIB } from '../../model/settings/setting.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { DEFAULT_CONFIG, FAST_TIMERS_CONFIG } from '../../scenario/document/defaults.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { runsScheduler } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { withoutFalse } from '../questions/fact.ts';

const SCHEDULERS = [
  ['balance-leader', 'balance-leader-scheduler'],
  ['balance-region', 'balance-region-scheduler'],
  ['hot-region', 'balance-hot-region-scheduler'],
] as const;
/** With at least this many Regions, idle ones hibernate, as real ones do: their heartbeats would be most of the simulation's work. */
const HIBERNATE_FROM = 200;

/** The time of PD's first scheduling round. Until then the simulated cluster is exactly the imported one. */
export const FIRST_PD_ROUND_US = US_PER_S;

/**
 * Returns the imported cluster's settings with the simulator's fast timers, for a run with `regions` Regions. If Regions were grouped, PD
 * must not act on their sizes and counts.
 */
export function systemConfigOfCluster(imported: ImportedCluster, regions: number): SystemConfig {
  const isReduced = regions < imported.regions.length;
  const { settings } = imported;
  const { pd, store, raft } = FAST_TIMERS_CONFIG;
  // Check whether the Regions' sizes were pasted: without them, every Region would look empty.
  const hasSizes = imported.regions.some(({ mib }) => mib > 0);
  // With halt-scheduling, PD starts no operator of any kind.
  const limit = (value: number): number => (settings.isHalted ? 0 : Math.min(Math.floor(value), 1_000_000));
  const toPermille = (ratio: number): number => Math.min(1_000, Math.max(0, Math.round(1_000 * ratio)));
  const lowSpacePermille = Math.max(1, toPermille(settings.lowSpaceRatio));
  return {
    ...FAST_TIMERS_CONFIG,
    raft: { ...raft, hibernate: imported.regions.length >= HIBERNATE_FROM },
    store: {
      ...store,
      regionSplitBytes: isReduced ? 0 : settings.splitMib * MIB,
      // A repair waits for both this and `max-store-down-time`, which keeps its real value.
      maxPeerDownUs: DEFAULT_CONFIG.store.maxPeerDownUs,
    },
    pd: {
      ...pd,
      schedulers: withoutFalse<PdSchedulerName>([
        ...SCHEDULERS.map(([ours, real]) => !isReduced && runsScheduler(real, imported) && ours),
        runsScheduler('evict-slow-store-scheduler', imported) && 'evict-slow-store',
        'rule-checker',
        !isReduced && settings.mergeMib > 0 && hasSizes && 'merge-checker',
        'joint-state-checker',
      ]),
      patrolUs: FIRST_PD_ROUND_US,
      // The real PD has been running for a long time, so merges need not wait.
      splitMergeIntervalUs: 0,
      maxStoreDownUs: Math.min(
        LIMITS.untilUs,
        Math.max(US_PER_S, Math.round(settings.storeDownMs * US_PER_MS)),
      ),
      maxReplicas: settings.maxReplicas,
      regionScoreFormula: settings.scoreFormula,
      lowSpacePermille,
      highSpacePermille: Math.min(lowSpacePermille - 1, toPermille(settings.highSpaceRatio)),
      fewReplicas: Math.round((settings.fewReplicas * regions) / imported.regions.length),
      maxMergeRegionBytes: settings.mergeMib * MIB,
      maxMergeRegionKeys: settings.mergeKeys,
      crossTableMerge: settings.crossTableMerge,
      tolerantSizeRatio: Math.ceil(settings.tolerantSizeRatio),
      leaderScheduleLimit: limit(settings.leaderLimit),
      regionScheduleLimit: limit(settings.regionLimit),
      replicaScheduleLimit: limit(settings.replicaLimit),
      mergeScheduleLimit: limit(settings.mergeLimit),
      hotRegionScheduleLimit: limit(settings.hotLimit),
    },
  };
}
