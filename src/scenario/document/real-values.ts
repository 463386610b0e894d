import type { ActionOf } from '../../model/command.ts';
import { realOptionOf, type OnlineOption } from '../../model/settings/real-options.ts';
import type { ScenarioDoc } from './document.ts';
import { isImportedScenario } from './imported.ts';
import { timersInUseOf } from './timers.ts';

/** Converts a real cluster's settings for a run. Nothing converts the other way, since a simulated value need not be safe at any scale. */

export type SettingAction = ActionOf['pdConfig' | 'storeConfig'];

/** Returns the value with which a run models the real value `real` of a setting. */
export function simulatedValueOf(name: OnlineOption, real: number, scenario: ScenarioDoc): number {
  const { min, max } = realOptionOf(name);
  // PD notices that a store is disconnected before it declares it down, and fast timers shorten the two by different factors.
  const least = name === 'max-store-down-time' ? Math.min(real, scenario.config.pd.storeDisconnectedUs) : min;
  return Math.min(max, Math.max(least, Math.round(real * scaleOf(name, scenario))));
}

function scaleOf(name: OnlineOption, scenario: ScenarioDoc): number {
  const option = realOptionOf(name);
  if (isImportedScenario(scenario)) {
    // An imported cluster has fast timers, except for PD's times and rates, which only the rehearsal of a plan speeds up.
    const speedup = scenario.rehearsal?.speedup ?? 1;
    if (name === 'max-store-down-time') return 1 / speedup;
    if (name === 'server.snap-io-max-bytes-per-sec') return option.valueIn(scenario.config) / option.default;
    if (name === 'store-limit') {
      const regions = scenario.cluster.regions ?? [];
      return (speedup * regions.length) / regions.reduce((sum, { standsFor = 1 }) => sum + standsFor, 0);
    }
  }
  const preset = option[timersInUseOf(scenario).timers];
  // A simulated default of 0 means "automatic", and says nothing about the scale.
  return preset === 0 ? 1 : preset / option.default;
}

/** Returns the value that an action gives the simulated setting, as text. A malformed value is returned unchanged. */
export function simulatedTextOf({ name, value, scale }: SettingAction, scenario: ScenarioDoc): string {
  const { read, text } = realOptionOf(name);
  const real = scale === 'real' ? read(value) : null;
  return real === null ? value : text(simulatedValueOf(name, real, scenario));
}

/** True if a value of this setting means the same in the run as on a real cluster. */
export function isAtRealScale(name: OnlineOption, scenario: ScenarioDoc): boolean {
  return (
    timersInUseOf(scenario).timers === 'real' &&
    !isImportedScenario(scenario) &&
    scaleOf(name, scenario) === 1
  );
}
