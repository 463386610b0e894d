import { missingZonesNote } from '../cluster.ts';
import { idsOf, sum } from '../lists.ts';
import type { ConditionalList } from '../questions/fact.ts';
import { areLocationLabelsKnown } from '../assumed-rules.ts';
import { replicaHealthOf } from '../voting.ts';
import type { Sentence } from '../words/index.ts';
import { defaultRegionMib } from './cluster-after-commands.ts';
import type { ClusterChangePlan } from './index.ts';

/** Returns a sentence for each thing that a plan assumes because the pasted texts do not say. */
export function describePlanAssumptions({
  imported,
  changed,
  change,
  stores,
  least,
  isBalanced,
  guessed,
  otherwise,
}: ClusterChangePlan): ConditionalList<Sentence> {
  const unzoned = imported.zones.size > 1 && missingZonesNote(imported);
  if (change.restartMs !== null) return [unzoned];
  const silent = idsOf(
    imported.tikv.filter(({ id, state }) => state === 'Disconnected' && !change.remove.includes(id)),
  );
  const lags = imported.regions.some((region) =>
    region.pending.some((id) => replicaHealthOf(id, region, imported) === 'lags'),
  );
  const own = stores.filter(({ id }) => imported.stores.has(id));
  const unlimited = own.filter(
    ({ id, gets }) =>
      (gets > 0 || least.stores.includes(id)) && imported.storeLimits.get(id)?.isPasted !== true,
  );
  const hasLimits =
    change.limit !== null ||
    !imported.settings.usesStoreLimits ||
    ([...imported.storeLimits.values()].some(({ isPasted }) => isPasted) && unlimited.length === 0);
  const unsized = sum(imported.regions, ({ mib }) => Number(mib === 0));
  const staying = own.filter(({ is }) => is === 'staying');
  const changing = stores.filter(
    ({ id, before, after }) => guessed.includes(id) && before.used !== null && after.mib !== before.mib,
  );
  return [
    !hasLimits && ['plan.default-limits'],
    !imported.hasRules && ['plan.default-rule', changed.settings.maxReplicas],
    !areLocationLabelsKnown(imported) &&
      imported.zoneLabel !== null && ['plan.default-isolation', imported.zoneLabel],
    unzoned,
    unsized > 0 && ['plan.default-size', unsized, defaultRegionMib(imported)],
    otherwise === null && changing.length > 0 && ['plan.default-used'],
    isBalanced && staying.some(({ before }) => before.used === null) && ['plan.default-disks'],
    isBalanced &&
      staying.some(({ id }) => imported.stores.get(id)?.regionWeight === null) && ['plan.default-weights'],
    silent.length > 0 && ['plan.disconnected', silent],
    lags && ['plan.catch-up'],
  ];
}
