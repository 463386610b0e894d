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
  const zonesNote = imported.zones.size > 1 && missingZonesNote(imported);
  if (change.restartMs !== null) return [zonesNote];
  const silentStores = idsOf(
    imported.tikv.filter(({ id, state }) => state === 'Disconnected' && !change.remove.includes(id)),
  );
  const hasLaggingReplica = imported.regions.some((region) =>
    region.pending.some((id) => replicaHealthOf(id, region, imported) === 'lags'),
  );
  const existingStores = stores.filter(({ id }) => imported.stores.has(id));
  const unlimitedStores = existingStores.filter(
    ({ id, gets }) =>
      (gets > 0 || least.stores.includes(id)) && imported.storeLimits.get(id)?.isPasted !== true,
  );
  const hasLimits =
    change.limit !== null ||
    !imported.settings.usesStoreLimits ||
    ([...imported.storeLimits.values()].some(({ isPasted }) => isPasted) && unlimitedStores.length === 0);
  const unsizedCount = sum(imported.regions, ({ mib }) => Number(mib === 0));
  const stayingStores = existingStores.filter(({ is }) => is === 'staying');
  const changingStores = stores.filter(
    ({ id, before, after }) => guessed.includes(id) && before.used !== null && after.mib !== before.mib,
  );
  return [
    !hasLimits && ['plan.default-limits'],
    !imported.hasRules && ['plan.default-rule', changed.settings.maxReplicas],
    !areLocationLabelsKnown(imported) &&
      imported.zoneLabel !== null && ['plan.default-isolation', imported.zoneLabel],
    zonesNote,
    unsizedCount > 0 && ['plan.default-size', unsizedCount, defaultRegionMib(imported)],
    otherwise === null && changingStores.length > 0 && ['plan.default-used'],
    isBalanced && stayingStores.some(({ before }) => before.used === null) && ['plan.default-disks'],
    isBalanced &&
      stayingStores.some(({ id }) => imported.stores.get(id)?.regionWeight === null) && [
        'plan.default-weights',
      ],
    silentStores.length > 0 && ['plan.disconnected', silentStores],
    hasLaggingReplica && ['plan.catch-up'],
  ];
}
