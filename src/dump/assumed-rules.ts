import { isDefaultRule, type PlacementRule } from '../model/placement/rules.ts';
import type { ImportedCluster } from './cluster.ts';
import { rulesOfRegion } from './fit.ts';
import type { Region } from './read/parsed-text.ts';

/** Whether the texts say by which labels PD isolates replicas. */
export function areLocationLabelsKnown({ config, hasRules }: ImportedCluster): boolean {
  return hasRules || config.has('location-labels');
}

/**
 * Returns a function that gives a Region's placement rules for plans and simulations, guessing them if they were not pasted. A Region that
 * spans a rule's boundary gets the rules of its first key, and replicas are spread over zones unless the pasted texts say otherwise. Equal
 * rules share one object.
 */
export function assumedPlacementRules(
  imported: ImportedCluster,
): (region: Region) => readonly PlacementRule[] {
  const byShape = new Map<string, PlacementRule>();
  const canonicalRules = new Map<PlacementRule, PlacementRule>();
  const assumedLabels =
    areLocationLabelsKnown(imported) || imported.zoneLabel === null ? [] : [imported.zoneLabel];
  const canonicalize = (rule: PlacementRule): PlacementRule => {
    const { role, count, constraints = [], locationLabels = [], isolationLevel = '' } = rule;
    const labels = locationLabels.length === 0 && isDefaultRule(rule) ? assumedLabels : locationLabels;
    const normalizedRule = { id: '', role, count, constraints, locationLabels: labels, isolationLevel };
    const shapeKey = JSON.stringify(normalizedRule);
    const canonicalRule = byShape.get(shapeKey) ?? normalizedRule;
    byShape.set(shapeKey, canonicalRule);
    canonicalRules.set(rule, canonicalRule);
    return canonicalRule;
  };
  return (region) =>
    rulesOfRegion({ ...region, end: `${region.start ?? ''}\0` }, imported).map(
      (rule) => canonicalRules.get(rule) ?? canonicalize(rule),
    );
}
