import type { Rng } from '../../../base/rng.ts';
import type { Action } from '../../../model/command.ts';
import type { SystemConfig } from '../../../model/config.ts';
import type { Frame } from '../../../model/frame.ts';
import {
  STORE_OPTIONS,
  storeOptionIn,
  storeOptionSpec,
  storeOptionText,
} from '../../../model/settings/store-options.ts';
import type { StoreOption } from '../../../model/settings/store-options.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { oneOf } from './chance.ts';
import { upstreamStores } from './target.ts';

/** The factors on the scenario's value that are drawn. */
const FACTORS = [0.25, 0.5, 1, 2, 4] as const;

/** Values that a run with little data reaches, for the limits whose defaults it never does. */
const TIGHT_VALUES: { readonly [O in StoreOption]?: readonly [number, ...number[]] } = {
  'cdc.incremental-scan-speed-limit': [20_000, 200_000],
  'cdc.incremental-scan-concurrency-limit': [1, 4],
  'cdc.sink-memory-quota': [8_000, 64_000],
  'server.snap-io-max-bytes-per-sec': [20_000, 200_000],
  'raftstore.raft-log-gc-threshold': [1, 10],
  'raftstore.raft-log-gc-count-limit': [4, 30],
  'raftstore.raft-log-gc-size-limit': [1_000, 16_000],
  'split.qps-threshold': [30],
};

/** Random changes of settings are made only if the script has one, so that a seed of any other document keeps its run. */
export function changesStoreSettings({ commands }: ScenarioDoc): boolean {
  return commands.some((command) => command.do === 'storeConfig');
}

/** Draws a change of one setting, on one store or on all. */
export function drawStoreSetting(config: SystemConfig, frame: Frame, rng: Rng): Action {
  const name = oneOf(STORE_OPTIONS, rng) ?? 'cdc.min-ts-interval';
  const { min, max } = storeOptionSpec(name);
  const tightValues = TIGHT_VALUES[name];
  const value =
    tightValues !== undefined && rng.chance(2, 3)
      ? oneOf(tightValues, rng)
      : Math.round(storeOptionIn(config, name) * oneOf(FACTORS, rng));
  const store = rng.chance(1, 2) ? oneOf(upstreamStores(frame), rng)?.id : undefined;
  const text = storeOptionText(name, Math.min(max, Math.max(min, value)));
  return { do: 'storeConfig', name, value: text, ...(store !== undefined && { store }) };
}
