import type { SystemConfig } from '../../model/config.ts';
import { DEFAULT_CONFIG } from './defaults.ts';

/** A setting in which a document differs from the real systems. Durations are in µs, as their names say. */
export interface SettingDeviation {
  /** The setting's path as for `--set`, such as `config.raft.tickUs`. */
  readonly path: string;
  readonly real: number | boolean | string;
  readonly here: number | boolean | string;
}

export interface ConfigDeviations {
  /** The median speedup of the timers that are faster than in production; 1 if none is. */
  readonly factor: number;
  /** The changed settings: durations first, then the others, each in the order of the configuration. */
  readonly departures: readonly SettingDeviation[];
}

/**
 * Returns the settings in which a scenario differs from the real systems' defaults, and how much faster its timers are. Lists, such as PD's
 * schedulers, are not compared.
 */
export function configDeviationsOf(config: SystemConfig): ConfigDeviations {
  const deviations = Object.entries(DEFAULT_CONFIG).flatMap(([room, standard]: [string, object]) => {
    const groupConfig: object = config[room as keyof SystemConfig];
    return Object.entries(standard).flatMap(([name, real]: [string, unknown]): SettingDeviation[] => {
      const scenarioValue: unknown =
        name in groupConfig ? groupConfig[name as keyof typeof groupConfig] : real;
      if (!isScalar(real) || !isScalar(scenarioValue) || real === scenarioValue) return [];
      return [{ path: `config.${room}.${name}`, real, here: scenarioValue }];
    });
  });
  const factors = deviations
    .filter(isDurationSetting)
    .flatMap(({ real, here }) =>
      typeof real === 'number' && typeof here === 'number' && here > 0 && real > here ? [real / here] : [],
    )
    .sort((a, b) => a - b);
  return {
    factor: factors[Math.floor(factors.length / 2)] ?? 1,
    departures: [
      ...deviations.filter(isDurationSetting),
      ...deviations.filter((departure) => !isDurationSetting(departure)),
    ],
  };
}

export function isDurationSetting({ path }: SettingDeviation): boolean {
  return path.endsWith('Us');
}

function isScalar(value: unknown): value is number | boolean | string {
  return typeof value === 'number' || typeof value === 'boolean' || typeof value === 'string';
}
