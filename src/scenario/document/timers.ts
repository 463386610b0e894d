import type { SystemConfig } from '../../model/config.ts';
import { SETTINGS } from '../../model/settings/index.ts';
import type { Setting } from '../../model/settings/setting.ts';
import type { TimerPreset, TimersReport } from '../../model/timers.ts';
import { hasPessimisticTxns, hasReadWorkloads } from '../workloads/traits.ts';
import type { ScenarioDoc } from './document.ts';
import { isImportedScenario } from './imported.ts';

export interface TimerSetting extends Setting<unknown> {
  readonly group: keyof SystemConfig;
  readonly name: string;
}

/**
 * The settings that count as timers: those whose production and fast values differ, and every other period or lifetime. Latencies and
 * costs, which may be 0, are not timers.
 */
export const TIMER_SETTINGS: readonly TimerSetting[] = Object.entries(SETTINGS).flatMap(([group, settings]) =>
  Object.entries<Setting<unknown>>(settings)
    .filter(([, { kind, real, watchable }]) => real !== watchable || (kind.type === 'time' && kind.min > 0))
    .map(([name, setting]) => ({ ...setting, group: group as keyof SystemConfig, name })),
);

export interface TimersInUse {
  readonly timers: TimerPreset;
  /** The timer settings that the scenario overrides, as paths for `--set` such as `config.raft.tickUs`. */
  readonly changes: readonly string[];
  /** True if the scenario can switch timers; false for an imported cluster, which keeps its own. */
  readonly canSwitch: boolean;
}

/** Returns whether a scenario is on production or fast timers: whichever set fewer of its settings differ from. */
export function timersInUseOf(scenario: ScenarioDoc): TimersInUse {
  // Ignore the timers of reads and of pessimistic transactions unless the scenario uses those features: an older document sets none of
  // them, even if it is on fast timers.
  const usedTimerSettings = TIMER_SETTINGS.filter(
    ({ group }) =>
      (group !== 'reads' || hasReadWorkloads(scenario)) && (group !== 'txn' || hasPessimisticTxns(scenario)),
  );
  const settingsDifferingFrom = (timers: TimerPreset) =>
    usedTimerSettings.filter((setting) => timerValueIn(scenario.config, setting) !== setting[timers]);
  const timers =
    settingsDifferingFrom('watchable').length < settingsDifferingFrom('real').length ? 'watchable' : 'real';
  return {
    timers,
    changes: settingsDifferingFrom(timers).map(({ group, name }) => `config.${group}.${name}`),
    canSwitch: !isImportedScenario(scenario),
  };
}

export function timersReport(scenario: ScenarioDoc): TimersReport {
  const { timers, changes } = timersInUseOf(scenario);
  return { name: timers === 'real' ? 'production' : 'fast', changes: changes.length };
}

export function timerValueIn(config: SystemConfig, { group, name }: TimerSetting): unknown {
  const values: Readonly<Record<string, unknown>> = config[group];
  return values[name];
}
