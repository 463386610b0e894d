import type { Action } from '../../model/command.ts';
import type { SystemConfig } from '../../model/config.ts';
import { PD_OPTIONS } from '../../model/settings/pd-options.ts';
import { isPdOption, realOptionOf, type OnlineOption } from '../../model/settings/real-options.ts';
import { STORE_OPTIONS } from '../../model/settings/store-options.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isAtRealScale, simulatedValueOf } from '../../scenario/document/real-values.ts';
import type { Run } from '../run/run.ts';
import { pdOf } from '../servers/pd.ts';
import { storeIds, storeOf } from '../servers/stores.ts';
import type { Candidate } from './candidates.ts';
import { REPAIR, REPAIR_RATE } from './suspects.ts';

/** For each limit, the root causes of waits that raising it is likely to relieve. */
const LIMIT_BEHIND: Partial<Record<OnlineOption, readonly string[]>> = {
  'cdc.incremental-scan-speed-limit': ['cause.scan', 'cause.scan-queued'],
  'cdc.incremental-scan-concurrency': ['cause.scan-queued'],
  'cdc.sink-memory-quota': ['cause.congested'],
  'server.snap-io-max-bytes-per-sec': [REPAIR_RATE],
  'replica-schedule-limit': [REPAIR_RATE],
  'store-limit': [REPAIR_RATE],
};

export function storeSettingCandidates({ world, scenario }: Run): Candidate[] {
  const configs = storeIds(world).map((store) => storeOf(world, store).config);
  return STORE_OPTIONS.flatMap((name) => candidatesFor(name, configs, scenario));
}

export function pdSettingCandidates({ world, scenario }: Run): Candidate[] {
  const config = {
    ...scenario.config,
    pd: { ...scenario.config.pd, ...pdOf(world).state.changedSettings() },
  };
  return PD_OPTIONS.flatMap((name) => candidatesFor(name, [config], scenario));
}

/** Returns the candidates that restore a changed setting, and that move it up or down to the next of its declared real values. */
function candidatesFor(
  name: OnlineOption,
  configs: readonly SystemConfig[],
  scenario: ScenarioDoc,
): Candidate[] {
  const option = realOptionOf(name);
  if (option.tried.length === 0) return [];
  const original = option.valueIn(scenario.config);
  const now = configs.map(option.valueIn).find((value) => value !== original) ?? original;
  const inRun = (real: number) => simulatedValueOf(name, real, scenario);
  const set = (value: number, isReal: boolean): Action => {
    const fields = {
      value: option.text(value),
      ...(isReal && !isAtRealScale(name, scenario) && ({ scale: 'real' } as const)),
    };
    return isPdOption(name) ? { do: 'pdConfig', name, ...fields } : { do: 'storeConfig', name, ...fields };
  };
  const step = (real: number | undefined, about: readonly string[] = []): Candidate[] =>
    real === undefined || inRun(real) === original
      ? []
      : [
          {
            steps: [set(real, true)],
            about,
            ...(about.some((each) => each === REPAIR || each === REPAIR_RATE) && { isSlow: true }),
          },
        ];
  const restoration = inRun(option.default) === original ? set(option.default, true) : set(original, false);
  // A limit that was set far too low needs more than one step, so a step up reaches at least the default.
  const up = option.tried.find((real) => real >= option.default && inRun(real) > now);
  const down = option.tried.findLast((real) => inRun(real) < now);
  return [
    ...(now === original ? [] : [{ steps: [restoration], about: [], lifts: true } as const]),
    ...step(up, LIMIT_BEHIND[name]),
    ...step(down, name === 'max-store-down-time' ? [REPAIR] : []),
  ];
}
