import type { Rng } from '../../base/rng.ts';
import { UNDO_MODES } from '../../model/recovery.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { RegionChurnSpec, ScenarioCommand } from '../../scenario/document/document.ts';
import { pick } from '../random-draws.ts';
import type { RandomScenarioOutline } from './outlines.ts';

const BACKUP = 's3://backup/a';

/**
 * Draws the commands that end a random scenario: a switchover, a restore, or a disaster and its recovery. The fault injector waits for each
 * command to finish before the next, so only the first one's time matters much.
 */
export function drawMigrationCommands(
  { ending }: RandomScenarioOutline,
  rng: Rng,
): readonly ScenarioCommand[] {
  const at = rng.between(2_500, 5_000) * US_PER_MS;
  const nextStepAt = at + rng.between(1, 800) * US_PER_MS;
  if (ending === undefined) return [];
  if (ending === 'switchover') return [{ at, do: 'switchover' }];
  if (ending === 'restore')
    return [
      { at: at >> 1, do: 'backup', storage: BACKUP, safeInterval: 500 * US_PER_MS },
      { at: at >> 1, do: 'restore', storage: BACKUP },
      { at: at >> 1, do: 'createChangefeed', changefeed: 'cf-1', startTs: 'backup' },
    ];
  return [
    { at, do: 'disaster' },
    { at: nextStepAt, do: 'recover', way: ending, ...(ending === 'undo' && { mode: pick(UNDO_MODES, rng) }) },
  ];
}

/** Draws periodic splits, merges and leader transfers, in addition to those of the random fault injector. */
export function drawRegionChurn(rng: Rng): readonly RegionChurnSpec[] {
  if (!rng.chance(1, 4)) return [];
  return (['split', 'merge', 'transfer'] as const)
    .filter(() => rng.chance(2, 3))
    .map((what) => ({
      do: what,
      startAtUs: 700 * US_PER_MS,
      everyUs: rng.between(200, 600) * US_PER_MS,
      count: 4,
    }));
}
