import type { ImportedCluster } from '../cluster.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';

/** Returns facts on the mistakes in a topology that is not deployed yet. */
export function topologyFileFacts(imported: ImportedCluster): ConditionalList<ClusterFact> {
  if (!imported.isInvented) return [];
  const { regions, tikv, settings, zones, zoneLabel, hasRules } = imported;
  const { maxReplicas, locationLabels } = settings;
  const voters = regions[0]?.voters.length ?? 0;
  const unsetLabels = locationLabels.filter(
    (label) => label !== '' && tikv.every(({ labels }) => !labels.has(label)),
  );
  return [
    regions.length > 0 && makeFact('note', ['layout.invented', regions.length]),
    !hasRules && voters < maxReplicas && makeFact('risk', ['layout.few', maxReplicas, voters]),
    !hasRules &&
      zoneLabel !== null &&
      zones.size > 1 &&
      !locationLabels.includes(zoneLabel) &&
      makeFact(tikv.length > maxReplicas ? 'risk' : 'note', ['layout.unused', zoneLabel]),
    unsetLabels.length > 0 && makeFact('note', ['layout.unlabelled', unsetLabels.join(', ')]),
  ];
}
