import type { Rng } from '../base/rng.ts';
import type { SystemConfig } from '../model/config.ts';
import { SETTINGS } from '../model/settings/index.ts';
import type { Setting } from '../model/settings/setting.ts';
import { US_PER_MS } from '../model/time.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { validate } from '../scenario/document/validate.ts';
import { withHistoryKept } from './draw/settings.ts';

type Groups<T> = Record<string, Readonly<Record<string, T>>>;

/** The settings whose `group.name` matches, and their value at a level from 0 to 3. */
type Strain = readonly [RegExp, (level: number, now: number) => number];

/** They go by what the name says of a setting, so a new one takes part without an edit here. */
const STRAINS: readonly Strain[] = [
  [/(Quota|Window)Bytes$/, (level) => 1_000 << level],
  [/^(cdc|store)\..*BytesPerS$/, (level) => 2_000 << level],
  [/(Task|Batch)Us$/, (level) => US_PER_MS << level],
  [/TimeoutUs$/, (level, now) => now * (4 << level)],
  [/\.gc(?!Ttl).*Us$/, (level) => (250 * US_PER_MS) << level],
];

/** The settings that are numbers, with their upper bounds. */
const BOUNDED = Object.entries(SETTINGS as Groups<Setting<unknown>>).flatMap(([group, settings]) =>
  Object.entries(settings).flatMap(([name, { kind }]) =>
    'max' in kind ? { group, name, max: kind.max } : [],
  ),
);

/**
 * A trial is too short and too small to fill a quota, to keep a worker busy or to see garbage collected. So this shrinks one or two
 * such limits to its size, or stretches the timeouts that would otherwise cover up a hang.
 */
export function strained(scenario: ScenarioDoc, rng: Rng): ScenarioDoc {
  const config = { ...scenario.config } as Groups<unknown>;
  const drawn = [rng.below(STRAINS.length), rng.below(STRAINS.length)];
  for (const [names, valueAt] of STRAINS.filter((_, i) => drawn.includes(i))) {
    const level = rng.below(4);
    for (const { group, name, max } of BOUNDED) {
      if (!names.test(`${group}.${name}`)) continue;
      const value = Math.min(max, valueAt(level, Number(config[group]?.[name])));
      config[group] = { ...config[group], [name]: value };
    }
  }
  const changed = withHistoryKept({ ...scenario, config: config as SystemConfig });
  return validate(changed) === null ? changed : scenario;
}
