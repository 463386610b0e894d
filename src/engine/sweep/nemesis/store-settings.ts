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
import { oneOf } from './chance.ts';
import { upstreamStores } from './target.ts';

/** A random change multiplies the scenario's value of a setting by one of these factors. */
const FACTORS = [0.25, 0.5, 1, 2, 4] as const;

/**
 * The factors for the lock wait timeout. They stay close together, since the deadlock detector forgets a wait after three times its own
 * store's timeout, and would miss deadlocks on stores with much longer ones.
 */
const LOCK_WAIT_FACTORS = [1, 1.5, 2] as const;

/** Low values to draw for the limits whose defaults a run with little data would never reach. */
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

/** Returns the store options that are at a default value. The nemesis leaves the others alone, as the scenario may be testing them. */
export function storeOptionsAtDefault(config: SystemConfig): readonly StoreOption[] {
  return STORE_OPTIONS.filter((name) => {
    const { real, watchable } = storeOptionSpec(name);
    return [real, watchable].includes(storeOptionIn(config, name));
  });
}

/** Draws a random `storeConfig` action for one of `options`, on one store or on all. */
export function drawStoreSetting(
  config: SystemConfig,
  frame: Frame,
  rng: Rng,
  options = STORE_OPTIONS,
): Action {
  const name = oneOf(options, rng) ?? 'cdc.min-ts-interval';
  const { min, max } = storeOptionSpec(name);
  const tightValues = TIGHT_VALUES[name];
  const factors = name === 'pessimistic-txn.wait-for-lock-timeout' ? LOCK_WAIT_FACTORS : FACTORS;
  const value =
    tightValues !== undefined && rng.chance(2, 3)
      ? oneOf(tightValues, rng)
      : Math.round(storeOptionIn(config, name) * oneOf(factors, rng));
  const store = rng.chance(1, 2) ? oneOf(upstreamStores(frame), rng)?.id : undefined;
  const text = storeOptionText(name, Math.min(max, Math.max(min, value)));
  return { do: 'storeConfig', name, value: text, ...(store !== undefined && { store }) };
}
