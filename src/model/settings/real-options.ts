import { must } from '../../base/assert.ts';
import { PD_OPTIONS, pdOptionSpec, type PdOption } from './pd-options.ts';
import type { OptionSpec } from './option-spec.ts';
import { readStoreOption, storeOptionIn, storeOptionSpec, storeOptionText } from './store-options.ts';
import type { StoreOption } from './store-options.ts';

/** The settings that an operator can change online, as they are on a real cluster (TiKV and PD 8.5). */

export type OnlineOption = PdOption | StoreOption;

/** Values are written as an operator would type them. */
interface Declaration {
  /** The real default, if it is not the production value of the simulated setting. */
  readonly default?: string;
  /** The bounds outside which the real tool refuses or overrides a value. */
  readonly legal?: readonly [min: string, max?: string];
  /** The range in which a runbook may print a value. It is this project's judgment, except where a comment gives a source. */
  readonly safe: readonly [min: string, max: string];
  /** The values that the search for mitigations may pick besides the default. Without any, the search leaves the setting alone. */
  readonly tried?: readonly string[];
}

const DECLARATIONS: Readonly<Record<OnlineOption, Declaration>> = {
  'leader-schedule-limit': { safe: ['0', '64'], tried: ['1', '32'] },
  'region-schedule-limit': { safe: ['0', '4096'], tried: ['256', '4096'] },
  'replica-schedule-limit': { safe: ['1', '512'], tried: ['8', '512'] },
  'merge-schedule-limit': { safe: ['0', '64'], tried: ['1', '64'] },
  'hot-region-schedule-limit': { safe: ['0', '32'], tried: ['1', '32'] },
  'max-merge-region-size': { safe: ['0', '128'], tried: ['20', '96'] },
  'max-merge-region-keys': { safe: ['0', '1280000'], tried: ['200000', '960000'] },
  'split-merge-interval': { safe: ['1m', '1h'], tried: ['10m'] },
  // PD replaces a replica only after its leader has reported it down, which takes `max-peer-down-duration`, 10 minutes (pd:
  // pkg/schedule/checker/rule_checker.go). A lower value repairs nothing sooner, and near the 10 s heartbeat it marks healthy stores Down.
  'max-store-down-time': { safe: ['10m', '1h'], tried: ['10m', '1h'] },
  // The simulated PD patrols all Regions at once, so its interval is much longer than the real one.
  'patrol-region-interval': { default: '10ms', safe: ['10ms', '100ms'] },
  'tolerant-size-ratio': { safe: ['0', '20'], tried: ['5'] },
  // Lowering `max-replicas` would make Regions count as fully replicated without repairing any, so the search never tries it.
  'max-replicas': { default: '3', legal: ['1'], safe: ['3', '7'] },
  // `store limit all` refuses more than 200 (pd: tools/pd-ctl/pdctl/command/store_command.go).
  'store-limit': { legal: ['1', '200'], safe: ['1', '200'], tried: ['5', '120'] },
  'cdc.min-ts-interval': { safe: ['100ms', '10s'], tried: ['200ms', '5s'] },
  'cdc.incremental-scan-speed-limit': { safe: ['16MiB', '1GiB'], tried: ['32MiB', '512MiB'] },
  // TiKV raises the concurrency to its four scan threads (tikv: src/config/mod.rs).
  'cdc.incremental-scan-concurrency': { legal: ['4'], safe: ['4', '64'], tried: ['4', '24'] },
  'cdc.incremental-scan-concurrency-limit': { safe: ['64', '100000'], tried: ['1000', '50000'] },
  'cdc.sink-memory-quota': { safe: ['128MiB', '8GiB'], tried: ['128MiB', '2GiB'] },
  'server.snap-io-max-bytes-per-sec': { safe: ['10MiB', '1GiB'], tried: ['30MiB', '400MiB'] },
  'pessimistic-txn.wait-for-lock-timeout': { safe: ['100ms', '10s'], tried: ['200ms', '5s'] },
  'raftstore.raft-log-gc-threshold': { legal: ['1'], safe: ['10', '1000'], tried: ['10', '400'] },
  'raftstore.raft-log-gc-count-limit': { safe: ['10000', '1000000'], tried: ['50000', '800000'] },
  'raftstore.raft-log-gc-size-limit': { safe: ['32MiB', '2GiB'], tried: ['48MiB', '768MiB'] },
  'split.qps-threshold': { safe: ['100', '100000'], tried: ['500', '20000'] },
};

export interface RealOption extends OptionSpec {
  readonly default: number;
  readonly legal: readonly [min: number, max: number];
  readonly safe: readonly [min: number, max: number];
  /** The real values that the search may pick, in ascending order. */
  readonly tried: readonly number[];
}

export function isPdOption(name: OnlineOption): name is PdOption {
  return PD_OPTIONS.some((each) => each === name);
}

export function realOptionOf(name: OnlineOption): RealOption {
  const spec: OptionSpec = isPdOption(name)
    ? pdOptionSpec(name)
    : {
        ...storeOptionSpec(name),
        read: (text) => readStoreOption(name, text),
        text: (value) => storeOptionText(name, value),
        valueIn: (config) => storeOptionIn(config, name),
      };
  const { default: given, legal = [], safe, tried } = DECLARATIONS[name];
  const read = (text: string) => must(spec.read(text), `a declared value of ${name}`);
  const readOr = (text: string | undefined, other: number) => (text === undefined ? other : read(text));
  const realDefault = readOr(given, spec.real);
  return {
    ...spec,
    default: realDefault,
    legal: [readOr(legal[0], 0), readOr(legal[1], Infinity)],
    safe: [read(safe[0]), read(safe[1])],
    tried: tried === undefined ? [] : [realDefault, ...tried.map(read)].toSorted((a, b) => a - b),
  };
}
