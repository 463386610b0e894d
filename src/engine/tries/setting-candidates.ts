import type { Action } from '../../model/command.ts';
import {
  PD_OPTIONS,
  pdOptionIn,
  pdOptionText,
  pdOptionTimeBounds,
  type PdOption,
} from '../../model/settings/pd-options.ts';
import {
  STORE_OPTIONS,
  storeOptionIn,
  storeOptionSpec,
  storeOptionText,
  type StoreOption,
} from '../../model/settings/store-options.ts';
import { exactDurationText } from '../../model/time.ts';
import type { Run } from '../run/run.ts';
import { pdOf } from '../servers/pd.ts';
import { storeIds, storeOf } from '../servers/stores.ts';
import type { Candidate } from './candidates.ts';
import { REPAIR, REPAIR_RATE } from './suspects.ts';

/** The factor by which a candidate remedy raises or lowers a setting. */
const STEP_FACTOR = 8;

/** For each limit, the root causes of waits that raising it is likely to relieve. */
const LIMIT_BEHIND: Partial<Record<StoreOption | PdOption, readonly string[]>> = {
  'cdc.incremental-scan-speed-limit': ['cause.scan', 'cause.scan-queued'],
  'cdc.incremental-scan-concurrency': ['cause.scan-queued'],
  'cdc.sink-memory-quota': ['cause.congested'],
  'server.snap-io-max-bytes-per-sec': [REPAIR_RATE],
  'replica-schedule-limit': [REPAIR_RATE],
  'store-limit': [REPAIR_RATE],
};

export function storeSettingCandidates({ world, scenario }: Run): Candidate[] {
  return STORE_OPTIONS.flatMap((name) => {
    const { min, max, real } = storeOptionSpec(name);
    const original = storeOptionIn(scenario.config, name);
    const values = storeIds(world).map((store) => storeOptionIn(storeOf(world, store).config, name));
    const now = values.find((value) => value !== original) ?? original;
    const set = (value: number): Action => ({ do: 'storeConfig', name, value: storeOptionText(name, value) });
    // A limit that was set far too low needs more than one step, so a step up reaches at least TiKV's default.
    const up = Math.min(max, Math.max(real, STEP_FACTOR * now));
    return stepsOf({ now, original, up, down: Math.max(min, Math.ceil(now / STEP_FACTOR)) }, set, name);
  });
}

export function pdSettingCandidates({ world, scenario, watch }: Run): Candidate[] {
  const config = { ...scenario.config.pd, ...pdOf(world).state.changedSettings() };
  // Lowering `max-replicas` would make Regions count as fully replicated without repairing any.
  return PD_OPTIONS.filter((name) => name !== 'max-replicas').flatMap((name) => {
    const isTime = pdOptionTimeBounds(name) !== null;
    const valueIn = (each: typeof config) =>
      isTime ? pdOptionIn(each, name) : Number(pdOptionText(name, each));
    const set = (value: number): Action => ({
      do: 'pdConfig',
      name,
      value: isTime ? exactDurationText(value) : String(value),
    });
    const now = valueIn(config);
    const down = Math.ceil(now / STEP_FACTOR);
    const values = { now, original: valueIn(scenario.config.pd), up: Math.max(1, STEP_FACTOR * now), down };
    if (name !== 'max-store-down-time') return stepsOf(values, set, name);
    // An eighth of the default 30 minutes would outlast the run, so try two election timeouts, after which PD notices a silent store.
    const soonest = Math.min(now, 2 * watch.thresholds.electionUs);
    return stepsOf({ ...values, down: soonest }, set, name, [REPAIR]);
  });
}

function stepsOf(
  { now, original, up, down }: Record<'now' | 'original' | 'up' | 'down', number>,
  set: (value: number) => Action,
  name: StoreOption | PdOption,
  aboutDown: readonly string[] = [],
): Candidate[] {
  const step = (value: number, about: readonly string[]): Candidate[] =>
    value === now || value === original
      ? []
      : [
          {
            steps: [set(value)],
            about,
            ...(about.some((each) => each === REPAIR || each === REPAIR_RATE) && { isSlow: true }),
          },
        ];
  return [
    ...(now === original ? [] : [{ steps: [set(original)], about: [], lifts: true } as const]),
    ...step(up, LIMIT_BEHIND[name] ?? []),
    ...step(down, aboutDown),
  ];
}
