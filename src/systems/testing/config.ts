import type { SystemConfig } from '../../model/config.ts';
import { settingValues } from '../../model/settings/index.ts';

type Changes = { readonly [Group in keyof SystemConfig]?: Partial<SystemConfig[Group]> };

/** Returns the settings of a test cluster: those of the real systems, except for `changes`. */
export function configWith(changes: Changes): SystemConfig {
  const groups = Object.entries(settingValues('real')).map(([group, values]) => [
    group,
    { ...values, ...changes[group as keyof SystemConfig] },
  ]);
  return Object.fromEntries(groups) as SystemConfig;
}
