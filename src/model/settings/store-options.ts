import { must } from '../../base/assert.ts';
import type { SystemConfig } from '../config.ts';
import { exactDurationText, parseDuration } from '../time.ts';
import { SETTINGS } from './index.ts';
import type { Setting } from './setting.ts';

type NumberSetting = {
  [G in keyof SystemConfig]: {
    [N in keyof SystemConfig[G]]: SystemConfig[G][N] extends number ? readonly [group: G, name: N] : never;
  }[keyof SystemConfig[G]];
}[keyof SystemConfig];

/** The unit of a store option's value. A `speed` is a size per second, where 0 means unlimited. */
export type StoreOptionUnit = 'count' | 'duration' | 'size' | 'speed';

/** The settings that `SET CONFIG tikv` changes at run time, by TiKV's names (tikv: src/config/mod.rs). */
const OPTIONS = {
  'cdc.min-ts-interval': [['cdc', 'minTsIntervalUs'], 'duration'],
  'cdc.incremental-scan-speed-limit': [['cdc', 'scanBytesPerS'], 'speed'],
  'cdc.incremental-scan-concurrency': [['cdc', 'scanConcurrency'], 'count'],
  'cdc.incremental-scan-concurrency-limit': [['cdc', 'scanQueueMax'], 'count'],
  'cdc.sink-memory-quota': [['cdc', 'sinkMemoryQuotaBytes'], 'size'],
  'server.snap-io-max-bytes-per-sec': [['store', 'snapshotBytesPerS'], 'speed'],
  'pessimistic-txn.wait-for-lock-timeout': [['txn', 'lockWaitUs'], 'duration'],
  'raftstore.raft-log-gc-threshold': [['raft', 'logGcThreshold'], 'count'],
  'raftstore.raft-log-gc-count-limit': [['raft', 'logGcCountLimit'], 'count'],
  'raftstore.raft-log-gc-size-limit': [['raft', 'logGcSizeLimitBytes'], 'size'],
  'split.qps-threshold': [['store', 'loadSplitQps'], 'count'],
} as const satisfies Readonly<Record<string, readonly [NumberSetting, StoreOptionUnit]>>;

export type StoreOption = keyof typeof OPTIONS;

export const STORE_OPTIONS = Object.keys(OPTIONS) as readonly StoreOption[];

/** Values of store options, in µs, bytes or as counts. */
export type StoreOptionValues = { readonly [O in StoreOption]?: number };

/** TiKV reads every unit of size as a power of 1024, so `1MB` is `1MiB` (tikv: components/tikv_util/src/config.rs). */
const SIZE_UNITS = [
  ['T', 1_099_511_627_776],
  ['G', 1_073_741_824],
  ['M', 1_048_576],
  ['K', 1_024],
] as const;

/** Returns the declaration of an option's setting, with its unit, its bounds and its path in a document. */
export function storeOptionSpec(option: StoreOption) {
  const [[group, name], unit] = OPTIONS[option];
  const settings: Readonly<Record<string, Setting<unknown>>> = SETTINGS[group];
  const { kind, real, watchable } = settings[name] as Setting<number>;
  const { min, max } = must('min' in kind ? kind : null, 'the bounds of a number');
  return { path: `config.${group}.${name}`, unit, min, max, real, watchable };
}

export function storeOptionIn(config: SystemConfig, option: StoreOption): number {
  const [[group, name]] = OPTIONS[option];
  return Reflect.get(config[group], name) as number;
}

export function withStoreOption(config: SystemConfig, option: StoreOption, value: number): SystemConfig {
  const [[group, name]] = OPTIONS[option];
  return { ...config, [group]: { ...config[group], [name]: value } };
}

/** Parses a value as TiKV writes it, such as `6`, `200ms` or `128MiB`; null if it is malformed or out of range. */
export function readStoreOption(option: StoreOption, text: string): number | null {
  const { unit, min, max } = storeOptionSpec(option);
  const value = parseValue(unit, text.trim());
  if (unit === 'speed' && value === 0) return max;
  return value !== null && value >= min && value <= max ? value : null;
}

function parseValue(unit: StoreOptionUnit, text: string): number | null {
  if (unit === 'count') return /^\d{1,12}$/.test(text) ? Number(text) : null;
  // A time needs its unit: a bare 200, meant as milliseconds, would be read as seconds.
  if (unit === 'duration') return /\p{L}$/u.test(text) ? parseDuration(text) : null;
  const [, number, prefix] = /^(\d+(?:\.\d+)?) ?(?:([KMGT])(?:I?B)?|B?)$/.exec(text.toUpperCase()) ?? [];
  const bytes = Number(number) * (SIZE_UNITS.find(([each]) => each === prefix)?.[1] ?? 1);
  // Reject a fraction of a byte: it would be rounded down to 0, which means unlimited.
  return bytes === 0 || bytes >= 1 ? Math.floor(bytes) : null;
}

/** Formats a store option's value so that `readStoreOption` parses it back exactly. */
export function storeOptionText(option: StoreOption, value: number): string {
  const { unit } = storeOptionSpec(option);
  if (unit === 'count') return String(value);
  if (unit === 'duration') return exactDurationText(value);
  const [prefix, bytes] = SIZE_UNITS.find(([, each]) => value % each === 0) ?? [];
  return bytes === undefined ? `${value}B` : `${value / bytes}${prefix}iB`;
}
