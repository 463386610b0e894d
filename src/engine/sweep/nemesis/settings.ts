import type { Rng } from '../../../base/rng.ts';
import type { SystemConfig } from '../../../model/config.ts';
import { SETTINGS } from '../../../model/settings/index.ts';
import type { Setting } from '../../../model/settings/setting.ts';
import { US_PER_MS } from '../../../model/time.ts';
import { oneOf } from './chance.ts';
import type { FaultPrecondition } from './fault-kinds.ts';

type Groups<T> = Record<string, Readonly<Record<string, T>> | undefined>;

type Choices = {
  readonly [G in keyof SystemConfig]?: {
    readonly [N in keyof SystemConfig[G]]?: readonly SystemConfig[G][N][];
  };
};

/**
 * Variations of the settings that a seed uses with a chance of 1/2 instead of 1/3. Without them an outage causes no Raft snapshot and no
 * late answer, and a short partition loses no message.
 */
const FREQUENT_VARIATIONS: readonly string[] = ['short logs', 'patient clients', 'no backlogs'];

/** Settings that an operator could choose or a machine could have, without giving up any guarantee. Each widens a race or opens a rare path. */
function variationsOf({ client, cdc }: SystemConfig): Readonly<Record<string, Choices>> {
  const { max } = SETTINGS.client.rpcTimeoutUs.kind as { max: number };
  return {
    'short logs': { raft: { logGcCountLimit: [4, 10, 30], logGcThreshold: [1, 10] } },
    'patient clients': {
      client: { rpcTimeoutUs: [4, 8].map((times) => Math.min(max, client.rpcTimeoutUs * times)) },
    },
    'small batches': {
      raft: { maxSizePerMsgBytes: [128, 1_024], maxInflightMsgs: [2, 8, 256] },
      ticdc: { sinkBatchEntries: [32, 128], sinkWorkers: [1, 2, 8] },
    },
    'slow scans and snapshots': {
      cdc: { scanBytesPerS: [200_000, 1_000_000], scanConcurrency: [1, 2, 6] },
      store: { snapshotBytesPerS: [200_000, 1_000_000] },
    },
    'slow disks': {
      disk: { fsyncUs: [2, 5, 10].map((ms) => ms * US_PER_MS) },
      raft: { maxApplyUnpersisted: [0, 1_024] },
    },
    'distant zones': { net: { crossAzUs: [2, 5, 10].map((ms) => ms * US_PER_MS), jitterUs: [50, 1_000] } },
    'frequent resolved ts': {
      cdc: { minTsIntervalUs: [2, 4].map((times) => Math.ceil(cdc.minTsIntervalUs / times)) },
    },
    hibernation: { raft: { hibernate: [true] } },
    'no timestamp cache': cdc.checkLeader === 'beforeMinTs' ? {} : { causalTs: { cache: [true, false] } },
    'no backlogs': { net: { backlogMessages: [0] } },
  };
}

/**
 * Draws random variations of the settings. A setting that the scenario has changed from both defaults (`real` and `watchable`) is kept,
 * since it may be what the story or the sweep is about.
 */
export function drawSettings(
  given: SystemConfig,
  needs: readonly FaultPrecondition[],
  rng: Rng,
): { config: SystemConfig; names: string[] } {
  const config = { ...given } as Groups<unknown>;
  const names: string[] = [];
  for (const [variation, choices] of Object.entries(variationsOf(given))) {
    const isNeeded = needs.some((need) => need === variation);
    if (!isNeeded && !rng.chance(1, FREQUENT_VARIATIONS.includes(variation) ? 2 : 3)) continue;
    for (const { group, name, values } of settingsOf(choices)) {
      const [now, drawn] = [config[group]?.[name], oneOf(values, rng)];
      const setting = (SETTINGS as Groups<Setting<unknown>>)[group]?.[name];
      if (drawn === now || (now !== setting?.real && now !== setting?.watchable)) continue;
      config[group] = { ...config[group], [name]: drawn };
      if (!names.includes(variation)) names.push(variation);
    }
  }
  return { config: config as SystemConfig, names };
}

function settingsOf(choices: Choices) {
  return Object.entries(choices as Groups<readonly unknown[]>).flatMap(([group, settings]) =>
    Object.entries(settings ?? {}).map(([name, values]) => ({ group, name, values })),
  );
}
