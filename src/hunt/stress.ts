import type { Rng } from '../base/rng.ts';
import type { SystemConfig } from '../model/config.ts';
import { SETTINGS } from '../model/settings/index.ts';
import type { Setting } from '../model/settings/setting.ts';
import { US_PER_MS } from '../model/time.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { validate } from '../scenario/document/validate.ts';
import { withGcSafeForLateFeeds } from './draw/settings.ts';

type Groups<T> = Record<string, Readonly<Record<string, T>>>;

/** One way to push settings to an extreme: a pattern for their `group.name`, and a function that gives their value at a level from 0 to 3. */
type Strain = readonly [RegExp, (level: number, now: number) => number];

/** The ways to push a scenario's settings to an extreme. They select settings by name, so a new setting is included without an edit here. */
const STRAINS: readonly Strain[] = [
  [/(Quota|Window)Bytes$/, (level) => 1_000 << level],
  [/^(cdc|store)\..*BytesPerS$/, (level) => 2_000 << level],
  [/(Task|Batch)Us$/, (level) => US_PER_MS << level],
  [/TimeoutUs$/, (level, now) => now * (4 << level)],
  [/\.gc(?!Ttl).*Us$/, (level) => (250 * US_PER_MS) << level],
];

/** The numeric settings, with their upper bounds. */
const BOUNDED_SETTINGS = Object.entries(SETTINGS as Groups<Setting<unknown>>).flatMap(([group, settings]) =>
  Object.entries(settings).flatMap(([name, { kind }]) =>
    'max' in kind ? { group, name, max: kind.max } : [],
  ),
);

/**
 * Returns the scenario with one or two kinds of setting pushed to an extreme; unchanged if the result is invalid. Limits are lowered, since
 * a short trial would otherwise never fill a quota, saturate a worker or see GC. Timeouts are lengthened, since they would otherwise hide a
 * hang.
 */
export function withStressedSettings(scenario: ScenarioDoc, rng: Rng): ScenarioDoc {
  const config = { ...scenario.config } as Groups<unknown>;
  const strainIndexes = [rng.below(STRAINS.length), rng.below(STRAINS.length)];
  for (const [names, valueAt] of STRAINS.filter((_, i) => strainIndexes.includes(i))) {
    const level = rng.below(4);
    for (const { group, name, max } of BOUNDED_SETTINGS) {
      if (!names.test(`${group}.${name}`)) continue;
      const value = Math.min(max, valueAt(level, Number(config[group]?.[name])));
      config[group] = { ...config[group], [name]: value };
    }
  }
  const stressedScenario = withGcSafeForLateFeeds({ ...scenario, config: config as SystemConfig });
  return validate(stressedScenario) === null ? stressedScenario : scenario;
}
