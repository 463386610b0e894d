import type { Rng } from '../../../base/rng.ts';
import type { TxnConfig } from '../../../model/config.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { hasPessimisticTxns } from '../../../scenario/workloads/traits.ts';
import { oneOf } from './chance.ts';
import { drawFilters } from './filters.ts';
import { drawLoad } from './load.ts';
import { drawSettings } from './settings.ts';
import type { SwarmFaultSelection } from './swarm.ts';

/**
 * One seed in this many ignores the load and settings that its main kind of fault needs, so that the fault is also tested in combinations
 * that nobody has thought of.
 */
const WITHOUT_NEEDS_ONE_IN = 8;

/** Returns the scenario with the load, settings and table filters that the nemesis draws for a seed, and the names of those choices. */
export function drawVariedScenario(
  given: ScenarioDoc,
  { theme, untilUs, isDownstreamOnly }: SwarmFaultSelection,
  rng: Rng,
) {
  const needs = rng.chance(1, WITHOUT_NEEDS_ONE_IN) ? [] : (theme?.asTheme ?? []);
  const { workload, names: ofLoad } = isDownstreamOnly
    ? { workload: given.workload, names: [] }
    : drawLoad(given, untilUs, needs, rng.fork('load'));
  const { config: drawn, names: ofSettings } = drawSettings(given.config, needs, rng.fork('settings'));
  const config = hasPessimisticTxns({ ...given, workload })
    ? { ...drawn, txn: drawLocking(drawn.txn, !hasPessimisticTxns(given), rng) }
    : drawn;
  const changefeeds = drawFilters(given, rng.fork('filters'));
  const hasTableFilter = changefeeds.some(({ filter }) => filter !== undefined);
  return {
    scenario: { ...given, cluster: { ...given.cluster, changefeeds }, workload, config },
    names: [...ofLoad, ...ofSettings, ...(hasTableFilter ? ['table filter'] : [])],
  };
}

/** Draws each setting of pessimistic locks that has its default. Fair locking is also drawn where `isUnused`: the scenario has chosen nothing. */
function drawLocking(txn: TxnConfig, isUnused: boolean, rng: Rng): TxnConfig {
  const lockStorageMode = oneOf(
    ['memory', 'memory', 'pipelined', 'sync'] as const,
    rng.fork('pessimistic locks'),
  );
  return {
    ...txn,
    pessimisticLocks: txn.pessimisticLocks === 'memory' ? lockStorageMode : txn.pessimisticLocks,
    fairLocking: (txn.fairLocking || isUnused) && rng.fork('fair locking').chance(2, 3),
  };
}
