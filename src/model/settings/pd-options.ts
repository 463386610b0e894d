import { must } from '../../base/assert.ts';
import type { PdConfig } from '../config.ts';
import { exactDurationText, parseDuration } from '../time.ts';
import { PD_SETTINGS } from './pd.ts';
import type { OptionSpec } from './option-spec.ts';
import { MIB } from './setting.ts';

type NumberSetting = {
  [N in keyof PdConfig]: PdConfig[N] extends number ? N : never;
}[keyof PdConfig];

/** The settings that `pd-ctl config set` changes at run time, by their pd-ctl names; `store-limit` is `store limit all`. */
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

/** Parses a PD option's value, such as `64`, or `10s` for a duration; null if it is malformed or out of range. */
export function readPdOption(option: PdOption, text: string): Partial<PdConfig> | null {
  const [setting, unit] = OPTIONS[option];
  const parsedValue = unit === 'duration' ? parseDuration(text) : parseWhole(text);
  const { kind } = PD_SETTINGS[setting];
  if (parsedValue === null || (kind.type !== 'whole' && kind.type !== 'time')) return null;
  const value = unit === 'MiB' ? parsedValue * MIB : parsedValue;
  return value < kind.min || value > kind.max ? null : { [setting]: value };
}

export function pdOptionSpec(option: PdOption): OptionSpec {
  const [setting] = OPTIONS[option];
  const { kind, real, watchable } = PD_SETTINGS[setting];
  const { min, max } = must('min' in kind ? kind : null, 'the bounds of a number');
  return {
    min,
    max,
    real,
    watchable,
    read: (text) => readPdOption(option, text)?.[setting] ?? null,
    text: (value) => formatPdOption(option, value),
    valueIn: (config) => config.pd[setting],
  };
}

/** Returns the range that an operator may set a PD option to, as text. A scenario document may also set `max-replicas` to 0. */
export function pdOptionRange(option: PdOption): readonly [min: string, max: string] {
  const [setting, unit] = OPTIONS[option];
  const { kind } = PD_SETTINGS[setting];
  const { min, max } = 'min' in kind ? kind : { min: 0, max: 0 };
  if (unit === 'duration') return [exactDurationText(min), exactDurationText(max)];
  const scale = unit === 'MiB' ? MIB : 1;
  return [String(option === 'max-replicas' ? 1 : Math.ceil(min / scale)), String(Math.floor(max / scale))];
}

/** Returns the bounds of a PD option in µs; null if the option is not a duration. */
export function pdOptionTimeBounds(option: PdOption): { readonly min: number; readonly max: number } | null {
  const { kind } = PD_SETTINGS[OPTIONS[option][0]];
  return kind.type === 'time' ? kind : null;
}

/** Returns the path of a PD option's setting in a scenario document. */
export function pdOptionPath(option: PdOption): string {
  return `config.pd.${OPTIONS[option][0]}`;
}

export function pdOptionIn(config: PdConfig, option: PdOption): number {
  return config[OPTIONS[option][0]];
}

/** Formats a PD option's value in `config` as the `pdConfig` action takes it. A size is rounded up to whole MiB. */
export function pdOptionText(option: PdOption, config: PdConfig): string {
  return formatPdOption(option, pdOptionIn(config, option));
}

function formatPdOption(option: PdOption, value: number): string {
  const [, unit] = OPTIONS[option];
  if (unit === 'duration') return exactDurationText(value);
  return String(unit === 'MiB' ? Math.ceil(value / MIB) : value);
}

function parseWhole(text: string): number | null {
  return /^\d{1,12}$/.test(text) ? Number(text) : null;
}
