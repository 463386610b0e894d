import type { Rng } from '../../base/rng.ts';
import type { SystemConfig } from '../../model/config.ts';
import { LIMIT_IDS, type LoweredLimits, SERVER_LIMITS } from '../../model/server-limits.ts';
import { SETTINGS } from '../../model/settings/index.ts';
import type { Setting } from '../../model/settings/setting.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { validate } from '../../scenario/document/validate.ts';
import { pick } from '../random-draws.ts';
import { STORY_CONFIG } from '../../scenario/library/story.ts';

type Groups<T> = Record<string, Readonly<Record<string, T>>>;

/**
 * The values of settings that give up a guarantee, each with the example scenario that shows how. A search for failures would only
 * rediscover them.
 */
export const KNOWN_UNSAFE_SETTINGS: Readonly<Record<string, string>> = {
  'causalTs.flushOn=leader': 'h2-flush-too-late',
  'causalTs.flushOn=candidate': 'h3-flush-too-early',
  'raft.preVote=false': 'lonely-candidate',
  'raft.checkQuorum=false': 'deaf-leader',
};

/**
 * The values of settings that defeat a safety rule, each with what then goes wrong. That is no safer than switching the rule off, and TiKV
 * has none of these values.
 */
const UNSAFE_SETTING_VALUES: Readonly<Record<string, string>> = {
  'cdc.checkLeader=beforeMinTs': 'a store may be deposed between the answers and its choice of a timestamp',
};

export const EXCLUDED_SETTING_VALUES = { ...KNOWN_UNSAFE_SETTINGS, ...UNSAFE_SETTING_VALUES };

/** The numeric settings that are never randomized: they are safe only in their ratio to each other, set the pace of the whole trial, or are offsets that scaling a default of 0 would not vary. */
export const UNRANDOMIZED_SETTINGS: readonly string[] = [
  'raft.tickUs',
  'raft.electionTicks',
  'raft.leaderLeaseUs',
  'pd.maxReplicas',
  'causalTs.hlcStaggerUs',
];

const ALL_SETTINGS = Object.entries(SETTINGS as Groups<Setting<unknown>>).flatMap(([group, settings]) =>
  Object.entries(settings).map(([name, { kind }]) => ({ group, name, kind, path: `${group}.${name}` })),
);

/**
 * Settings for features that the defaults leave off, or that a short run never reaches. Each entry is applied with a probability of one in
 * `oneIn`.
 */
const FEATURE_DRAWS: readonly (readonly [oneIn: number, draw: (rng: Rng) => Groups<unknown>])[] = [
  // Garbage collection that runs within a short trial.
  [
    2,
    (rng) => ({
      pd: {
        gcLifeTimeUs: pick([1_000, 2_000], rng) * US_PER_MS,
        gcRunIntervalUs: pick([250, 500], rng) * US_PER_MS,
      },
      store: { gcPollUs: 250 * US_PER_MS },
      // Update TiCDC's service safe point often. Otherwise it would stay at the changefeed's start for a minute, which is longer than a
      // trial.
      ticdc: { gcUpdateUs: 250 * US_PER_MS },
    }),
  ],
  // Thresholds low enough for splits by size and by load.
  [
    8,
    (rng) => ({
      store: { regionSplitBytes: pick([4_000, 16_000], rng), loadSplitQps: pick([30, 3_000], rng) },
    }),
  ],
  // Memory quotas small enough to fill up.
  [
    3,
    (rng) => ({
      cdc: {
        sinkMemoryQuotaBytes: pick([8_000, 64_000], rng),
        streamWindowBytes: pick([1_000, 8_000], rng),
        scanQueueMax: pick([2, 10_000], rng),
      },
    }),
  ],
  [
    6,
    (rng) => ({
      ticdc: { memoryQuotaBytes: pick([8_000, 64_000], rng), sinkBatchEntries: pick([1, 2, 7], rng) },
    }),
  ],
  // Small batches, so that a store's cache holds few timestamps.
  [8, (rng) => ({ causalTs: { batchMin: pick([1, 7], rng), batchMax: pick([7, 100], rng) } })],
  // A tiny limit on the messages queued per connection, so that even a short network cut breaks connections.
  [2, (rng) => ({ net: { backlogMessages: pick([0, 0, 2], rng) } })],
];

/** Draws random settings. Each setting is varied according to its kind, so a new setting needs no edit here. */
function drawConfig(rng: Rng): SystemConfig {
  const config = { ...STORY_CONFIG } as Groups<unknown>;
  const setGroupValues = (group: string, values: Readonly<Record<string, unknown>>) => {
    config[group] = { ...config[group], ...values };
  };
  const numbersOneIn = pick([10, 40, 1_000], rng);
  for (const { group, name, kind, path } of ALL_SETTINGS) {
    const settingRng = rng.fork(path);
    const now = config[group]?.[name];
    const isAllowedValue = (value: unknown) => !(`${path}=${String(value)}` in EXCLUDED_SETTING_VALUES);
    if (kind.type === 'flag' && settingRng.chance(1, 5) && isAllowedValue(now !== true))
      setGroupValues(group, { [name]: now !== true });
    if (kind.type === 'one' && settingRng.chance(1, 2))
      setGroupValues(group, { [name]: pick(kind.of.filter(isAllowedValue), settingRng) });
    if (kind.type === 'some' && settingRng.chance(1, 2))
      setGroupValues(group, {
        [name]: kind.of.filter((each) => (now as string[]).includes(each) || settingRng.chance(1, 2)),
      });
    if ('max' in kind && !UNRANDOMIZED_SETTINGS.includes(path) && settingRng.chance(1, numbersOneIn)) {
      const scaledValue = Math.ceil((Math.max(1, Number(now)) * pick([1, 4], settingRng)) / 2);
      setGroupValues(group, { [name]: Math.min(kind.max, Math.max(kind.min, scaledValue)) });
    }
  }
  for (const [oneIn, draw] of FEATURE_DRAWS)
    if (rng.chance(1, oneIn))
      for (const [group, values] of Object.entries(draw(rng))) setGroupValues(group, values);
  return config as SystemConfig;
}

const ATTEMPTS_MAX = 20;

/**
 * Returns the scenario with random settings. Some independently drawn settings conflict, so an invalid draw is repeated, at most
 * `ATTEMPTS_MAX` times.
 */
export function withRandomConfig(scenario: ScenarioDoc, rng: Rng): ScenarioDoc {
  for (let attempt = 0; ; attempt++) {
    const drawnScenario = { ...scenario, config: drawConfig(rng.fork(`settings/${attempt}`)) };
    if (validate(drawnScenario) === null || attempt === ATTEMPTS_MAX) return drawnScenario;
  }
}

/**
 * Restores the default GC life time if a changefeed is created late. Such a changefeed starts from the beginning of the run, and is
 * refused, as in TiCDC, if garbage collection has passed that.
 */
export function withGcSafeForLateFeeds(scenario: ScenarioDoc): ScenarioDoc {
  const { cluster, config } = scenario;
  if (cluster.changefeeds.every(({ atUs, after }) => atUs === 0 && after === undefined)) return scenario;
  const { gcLifeTimeUs } = STORY_CONFIG.pd;
  return { ...scenario, config: { ...config, pd: { ...config.pd, gcLifeTimeUs } } };
}

/**
 * Restores the default sizes of timestamp batches if there is a downstream cluster. A store fetches as many timestamps as it has used
 * lately, so with a tiny minimum the downstream cluster would refuse the sink's initial burst each time that the changefeed restarts.
 */
export function withDefaultTsBatches(scenario: ScenarioDoc): ScenarioDoc {
  const { cluster, config } = scenario;
  if (cluster.recovery === null) return scenario;
  const { batchMin, batchMax } = STORY_CONFIG.causalTs;
  return { ...scenario, config: { ...config, causalTs: { ...config.causalTs, batchMin, batchMax } } };
}

/** Draws lowered server limits. Most trials lower about a third of the limits (BUGGIFY in Zhou et al., "FoundationDB", SIGMOD 2021). */
export function drawLoweredServerLimits(rng: Rng): LoweredLimits | null {
  if (rng.chance(1, 4)) return null;
  const loweredLimits = LIMIT_IDS.flatMap((id) => {
    const limitRng = rng.fork(id);
    const { least, usual } = SERVER_LIMITS[id];
    return limitRng.chance(1, 3)
      ? [[id, Math.min(usual, Math.max(least, pick([1, 2, 7], limitRng)))] as const]
      : [];
  });
  return Object.fromEntries(loweredLimits);
}
