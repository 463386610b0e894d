import { asNonNegativeNumber } from './read/json.ts';
import { parseDurationMs, HOUR, MINUTE } from './time.ts';

/** PD's settings, from `config show` or else the defaults of the cluster's version. */
export type ImportedSettings = ReturnType<typeof importedSettingsOf>;

/**
 * Returns PD's settings from the pasted config and the version's defaults. `voters` is how many voters most Regions have, and is the
 * default for `max-replicas`.
 */
export function importedSettingsOf(config: ReadonlyMap<string, string>, version: string, voters: number) {
  const numberSetting = (name: string, usual: number): number =>
    asNonNegativeNumber(config.get(name)) ?? usual;
  const booleanSetting = (name: string, usual: boolean): boolean =>
    (config.get(name) ?? String(usual)).toLowerCase() === 'true';
  const defaults = defaultsOf(version);
  const mergeMib = numberSetting('max-merge-region-size', defaults.mergeMib);
  return {
    maxReplicas: numberSetting('max-replicas', voters) || voters,
    locationLabels: (config.get('location-labels') ?? '')
      .toLowerCase()
      .split(',')
      .map((label) => label.trim()),
    isolationLevel: (config.get('isolation-level') ?? '').toLowerCase(),
    usesRules: booleanSetting('enable-placement-rules', true),
    mergeMib,
    mergeKeys: numberSetting('max-merge-region-keys', 0) || mergeMib * KEYS_PER_MIB,
    // The Region split size is a TiKV setting, which PD never prints. Without a version, infer it from the merge size, whose default grew
    // in the same release.
    splitMib: version === '' && mergeMib <= 20 ? 96 : defaults.splitMib,
    crossTableMerge:
      booleanSetting('enable-cross-table-merge', defaults.crossTableMerge) ||
      (config.get('key-type') ?? 'table') !== 'table',
    oneWayMerge: booleanSetting('enable-one-way-merge', false),
    splitMergeMs: parseDurationMs(config.get('split-merge-interval')) ?? HOUR,
    storeDownMs: parseDurationMs(config.get('max-store-down-time')) ?? 30 * MINUTE,
    lowSpaceRatio: numberSetting('low-space-ratio', 0.8),
    highSpaceRatio: numberSetting('high-space-ratio', 0.7),
    // A cluster that was upgraded from v4 has an empty score formula, which PD treats as v1.
    scoreFormula:
      (config.get('region-score-formula-version') ?? defaults.scoreFormula) === 'v2'
        ? ('v2' as const)
        : ('v1' as const),
    isHalted: booleanSetting('halt-scheduling', false),
    /** The switches of the replica checker that are off. That checker replaces the rule checker if placement rules are disabled. */
    repairsOff: booleanSetting('enable-placement-rules', true)
      ? []
      : Object.values(REPAIR_SWITCHES).filter((name) => !booleanSetting(name, true)),
    /** True if PD refuses a `store delete` that would leave too few stores. */
    guardsDelete: defaults.guardsDelete,
    /** A store with fewer replicas than this is not full as long as it has 8 GiB free. */
    fewReplicas: defaults.fewReplicas,
    maxSnapshots: numberSetting('max-snapshot-count', defaults.maxSnapshots),
    maxPendingPeers: numberSetting('max-pending-peer-count', defaults.maxPendingPeers),
    /** False with `store-limit-version` v2, in which the speed of snapshots sets the pace and store limits do not apply. */
    usesStoreLimits: config.get('store-limit-version') !== 'v2',
    tolerantSizeRatio: numberSetting('tolerant-size-ratio', 0),
    leadersBySize: (config.get('leader-schedule-policy') ?? defaults.leaderPolicy) === 'size',
    leaderLimit: numberSetting('leader-schedule-limit', 4),
    regionLimit: numberSetting('region-schedule-limit', 2_048),
    replicaLimit: numberSetting('replica-schedule-limit', 64),
    mergeLimit: numberSetting('merge-schedule-limit', 8),
    hotLimit: numberSetting('hot-region-schedule-limit', 4),
  };
}

const REPAIR_SWITCHES = {
  down: 'enable-remove-down-replica',
  leaving: 'enable-replace-offline-replica',
  missing: 'enable-make-up-replica',
  surplus: 'enable-remove-extra-replica',
  isolation: 'enable-location-replacement',
} as const;

export type RepairKind = keyof typeof REPAIR_SWITCHES;

/** Returns the name and value of the setting that prevents this kind of repair; null if none does (pd: pkg/schedule/checker). */
export function settingThatBlocksRepair(
  repair: RepairKind,
  settings: ImportedSettings,
): readonly [name: string, value: string] | null {
  if (settings.isHalted) return ['halt-scheduling', 'true'];
  if (settings.replicaLimit === 0) return ['replica-schedule-limit', '0'];
  return settings.repairsOff.includes(REPAIR_SWITCHES[repair]) ? [REPAIR_SWITCHES[repair], 'false'] : null;
}

/** By PD version, newest first: the replica count below which a store with 8 GiB free is not considered full. */
const FEW_REPLICAS = [
  { major: 7, minor: 0, replicas: 100 },
  { major: 6, minor: 2, replicas: 50 },
  { major: 5, minor: 0, replicas: 30 },
];

/** Returns the defaults of PD and TiKV that changed between versions. An unknown version counts as the newest. */
function defaultsOf(version: string) {
  const [, major = 99, minor = 0] = /(\d+)\.(\d+)/.exec(version)?.map(Number) ?? [];
  const from = (a: number, b: number): boolean => major > a || (major === a && minor >= b);
  return {
    mergeMib: from(8, 4) ? 54 : 20,
    splitMib: from(8, 4) ? 256 : 96,
    crossTableMerge: from(5, 0),
    fewReplicas: FEW_REPLICAS.find((since) => from(since.major, since.minor))?.replicas ?? 0,
    maxSnapshots: from(5, 3) ? 64 : 3,
    maxPendingPeers: from(5, 3) ? 64 : 16,
    leaderPolicy: from(3, 1) ? 'count' : 'size',
    scoreFormula: from(5, 0) ? 'v2' : 'v1',
    guardsDelete: from(6, 1),
  };
}

/** The keys per MiB with which PD and TiKV derive limits on keys from limits on size. */
export const KEYS_PER_MIB = 10_000;
