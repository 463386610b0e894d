import { numberOf } from './read/json.ts';
import { durationMs, HOUR, MINUTE } from './time.ts';

/** PD's settings: as `config show` has them, else the defaults of the version. */
export type Settings = ReturnType<typeof settingsOf>;

/** An unknown version counts as a new one. `voters`: what most Regions have. */
export function settingsOf(config: ReadonlyMap<string, string>, version: string, voters: number) {
  const figure = (name: string, usual: number): number => numberOf(config.get(name)) ?? usual;
  const flag = (name: string, usual: boolean): boolean =>
    (config.get(name) ?? String(usual)).toLowerCase() === 'true';
  const [, major = 99, minor = 0] = /(\d+)\.(\d+)/.exec(version)?.map(Number) ?? [];
  const from = (a: number, b: number): boolean => major > a || (major === a && minor >= b);
  const mergeMib = figure('max-merge-region-size', from(8, 4) ? 54 : 20);
  return {
    maxReplicas: figure('max-replicas', voters) || voters,
    locationLabels: (config.get('location-labels') ?? '')
      .toLowerCase()
      .split(',')
      .map((label) => label.trim()),
    isolationLevel: (config.get('isolation-level') ?? '').toLowerCase(),
    usesRules: flag('enable-placement-rules', true),
    mergeMib,
    mergeKeys: figure('max-merge-region-keys', 0) || mergeMib * KEYS_PER_MIB,
    // TiKV's, and in no answer of PD. It grew in the release in which the merge size did.
    splitMib: (version === '' ? mergeMib > 20 : from(8, 4)) ? 256 : 96,
    crossTableMerge:
      flag('enable-cross-table-merge', from(5, 0)) || (config.get('key-type') ?? 'table') !== 'table',
    oneWayMerge: flag('enable-one-way-merge', false),
    splitMergeMs: durationMs(config.get('split-merge-interval')) ?? HOUR,
    storeDownMs: durationMs(config.get('max-store-down-time')) ?? 30 * MINUTE,
    lowSpaceRatio: figure('low-space-ratio', 0.8),
    /** A store with fewer replicas is not full while it has 8 GiB free. */
    fewReplicas: from(7, 0) ? 100 : from(6, 2) ? 50 : from(5, 0) ? 30 : 0,
    maxSnapshots: figure('max-snapshot-count', from(5, 3) ? 64 : 3),
    maxPendingPeers: figure('max-pending-peer-count', from(5, 3) ? 64 : 16),
    /** With `v2`, the speed of snapshots sets the pace, and store limits do not count. */
    usesStoreLimits: config.get('store-limit-version') !== 'v2',
    tolerantSizeRatio: figure('tolerant-size-ratio', 0),
    leadersBySize: (config.get('leader-schedule-policy') ?? (from(3, 1) ? 'count' : 'size')) === 'size',
    leaderLimit: figure('leader-schedule-limit', 4),
    regionLimit: figure('region-schedule-limit', 2_048),
    replicaLimit: figure('replica-schedule-limit', 64),
    mergeLimit: figure('merge-schedule-limit', 8),
    hotLimit: figure('hot-region-schedule-limit', 4),
  };
}

/** PD and TiKV derive limits on keys from limits on size. */
export const KEYS_PER_MIB = 10_000;
