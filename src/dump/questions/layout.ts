import type { ImportedCluster } from '../cluster.ts';
import { fact } from './fact.ts';
import type { Fact, Maybe } from './fact.ts';

/** What a layout gets wrong before it is deployed. */
export function layout(imported: ImportedCluster): Maybe<Fact> {
  if (!imported.isInvented) return [];
  const { regions, tikv, settings, zones, zoneLabel, hasRules } = imported;
  const { maxReplicas, locationLabels } = settings;
  const voters = regions[0]?.voters.length ?? 0;
  const unlabelled = locationLabels.filter(
    (label) => label !== '' && tikv.every(({ labels }) => !labels.has(label)),
  );
  return [
    regions.length > 0 && fact('note', ['layout.invented', regions.length]),
    !hasRules && voters < maxReplicas && fact('risk', ['layout.few', maxReplicas, voters]),
    !hasRules &&
      zoneLabel !== null &&
      zones.size > 1 &&
      !locationLabels.includes(zoneLabel) &&
      fact(tikv.length > maxReplicas ? 'risk' : 'note', ['layout.unused', zoneLabel]),
    unlabelled.length > 0 && fact('note', ['layout.unlabelled', unlabelled.join(', ')]),
  ];
}

const NAMED_MAX = 3;

/** A running number means nothing to the reader, so the address follows it. */
export function withAddresses(about: Fact, imported: ImportedCluster): Fact {
  const numbered = about.stores
    .flatMap((id) => imported.stores.get(id) ?? [])
    .filter(({ lacks }) => lacks?.id);
  const isNamed =
    /^(?:store\.(?:state|full)|offline\.|all\.pairs|loss\.(?:store|fragile)|leaders\.(?:uneven|rests))/.test(
      about.says[0],
    );
  if (!isNamed || numbered.length === 0 || numbered.length > NAMED_MAX) return about;
  return {
    ...about,
    more: [...about.more, ...numbered.map(({ id, address }) => ['store.address', id, address] as const)],
  };
}
