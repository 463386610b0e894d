import type { PdConfig } from '../config.ts';
import { parseDuration } from '../time.ts';
import { PD } from './pd.ts';
import { MIB } from './setting.ts';

type NumberSetting = {
  [N in keyof PdConfig]: PdConfig[N] extends number ? N : never;
}[keyof PdConfig];

/** What `pd-ctl config set` changes while the cluster runs, under its names there; `store-limit` is `store limit all`. */
const OPTIONS = {
  'leader-schedule-limit': ['leaderScheduleLimit', 'count'],
  'region-schedule-limit': ['regionScheduleLimit', 'count'],
  'replica-schedule-limit': ['replicaScheduleLimit', 'count'],
  'merge-schedule-limit': ['mergeScheduleLimit', 'count'],
  'hot-region-schedule-limit': ['hotRegionScheduleLimit', 'count'],
  'max-merge-region-size': ['maxMergeRegionBytes', 'MiB'],
  'max-merge-region-keys': ['maxMergeRegionKeys', 'count'],
  'split-merge-interval': ['splitMergeIntervalUs', 'duration'],
  'max-store-down-time': ['maxStoreDownUs', 'duration'],
  'patrol-region-interval': ['patrolUs', 'duration'],
  'tolerant-size-ratio': ['tolerantSizeRatio', 'count'],
  'max-replicas': ['maxReplicas', 'count'],
  'store-limit': ['storeLimitPerMinute', 'count'],
} as const satisfies Readonly<Record<string, readonly [NumberSetting, 'count' | 'MiB' | 'duration']>>;

export type PdOption = keyof typeof OPTIONS;

export const PD_OPTIONS = Object.keys(OPTIONS) as readonly PdOption[];

/** Reads `64`, or `10s` where the option is a time; null when it is neither or out of range. */
export function readPdOption(option: PdOption, text: string): Partial<PdConfig> | null {
  const [setting, unit] = OPTIONS[option];
  const given = unit === 'duration' ? parseDuration(text) : parseWhole(text);
  const { kind } = PD[setting];
  if (given === null || (kind.type !== 'whole' && kind.type !== 'time')) return null;
  const value = unit === 'MiB' ? given * MIB : given;
  return value < kind.min || value > kind.max ? null : { [setting]: value };
}

/** The least and the most µs of an option; null where it is not a time. */
export function timeRangeOf(option: PdOption): { readonly min: number; readonly max: number } | null {
  const { kind } = PD[OPTIONS[option][0]];
  return kind.type === 'time' ? kind : null;
}

function parseWhole(text: string): number | null {
  return /^\d{1,12}$/.test(text) ? Number(text) : null;
}
