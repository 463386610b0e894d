import { isSpecialUseStore } from '../../model/placement/labels.ts';
import type { Labels } from '../../model/placement/labels.ts';
import type { PlacementRule } from '../../model/placement/rules.ts';
import type { PlacementSpec } from '../../scenario/document/document.ts';
import type { ImportedCluster } from '../cluster.ts';
import { labelledStore } from '../fit.ts';
import { unique } from '../lists.ts';
import { assumedPlacementRules } from '../assumed-rules.ts';
import type { RegionGroup } from './region-groups.ts';

/** Label names so common that they reveal nothing about the cluster's owner, and need no anonymizing. */
const COMMON_LABELS = ['region', 'dc', 'rack', 'host', 'disk', 'engine', 'exclusive'];

interface Placement {
  /** The scenario's placement rules; absent if PD's default rule, with isolation by zone, describes the placement fully. */
  readonly placement?: PlacementSpec;
  /**
   * Returns the labels to give a store in the scenario: those that placement rules refer to or that make it exclusive, except its zone. A
   * reserved store also gets `specialUse`.
   */
  labelsOf(store: number): Labels;
}

/**
 * Converts an imported cluster's placement rules to rules over the scenario's Region boundaries. Each rule is written once per range of
 * consecutive Regions that it applies to, which resolves rule groups and overrides. Label names and values that could reveal the cluster's
 * owner are replaced by numbers. `zoneOf` is null if the scenario's zones do not come from the zone label.
 */
export function scenarioPlacementRules(
  imported: ImportedCluster,
  groups: readonly RegionGroup[],
  splitKeys: readonly string[],
  zoneOf: ((zone: string) => string) | null,
): Placement {
  const rulesOf = assumedPlacementRules(imported);
  const ruleRanges: {
    readonly rule: PlacementRule;
    readonly index: number;
    readonly from: number;
    to: number;
  }[] = [];
  let openRanges: typeof ruleRanges = [];
  for (const [position, { representative }] of groups.entries()) {
    openRanges = rulesOf(representative).map((rule, index) => {
      const openRange = openRanges[index]?.rule === rule ? openRanges[index] : undefined;
      if (openRange !== undefined) return Object.assign(openRange, { to: position });
      const newRun = { rule, index, from: position, to: position };
      ruleRanges.push(newRun);
      return newRun;
    });
  }

  const labelKeys = ruleRanges.flatMap(({ rule }) => [
    ...(rule.locationLabels ?? []),
    ...(rule.constraints ?? []).map(({ key }) => key),
  ]);
  const exclusiveLabels = [...imported.stores.values()].flatMap(({ labels }) =>
    [...labels.keys()].filter((key) => /^(?:engine|exclusive|\$.*)$/.test(key)),
  );
  const keys = unique([...labelKeys.map((key) => key.toLowerCase()), ...exclusiveLabels]);
  const isZoneLabel = (key: string): boolean => zoneOf !== null && key === imported.zoneLabel;
  const keyOf = (rawKey: string): string => {
    const key = rawKey.toLowerCase();
    if (isZoneLabel(key)) return 'zone';
    return COMMON_LABELS.includes(key)
      ? key
      : `${key.startsWith('$') ? '$' : ''}label-${keys.indexOf(key) + 1}`;
  };
  const numbers = new Map<string, number>();
  const valueOf = (key: string, rawValue: string): string => {
    const value = rawValue.toLowerCase();
    if (key === 'engine' && /^(?:tiflash|tiflash_compute|tikv)$/.test(value)) return value;
    const zone = isZoneLabel(key.toLowerCase())
      ? [...imported.zones.keys()].find((name) => name.toLowerCase() === value)
      : undefined;
    if (zone !== undefined && zoneOf !== null) return zoneOf(zone);
    numbers.set(value, numbers.get(value) ?? numbers.size + 1);
    return `v${numbers.get(value)}`;
  };
  const labelsOf = (id: number): Labels => {
    const labels = [...(imported.stores.get(id)?.labels ?? [])].filter(
      ([key, value]) => keys.includes(key) && !isZoneLabel(key) && value !== '',
    );
    return {
      ...Object.fromEntries(labels.map(([key, value]) => [keyOf(key), valueOf(key, value)])),
      ...(isSpecialUseStore(labelledStore(id, imported)) ? { specialUse: 'reserved' } : {}),
    };
  };

  const rules = ruleRanges.map(({ rule, index, from, to }, i): PlacementRule => {
    const { role, count, constraints = [], locationLabels = [], isolationLevel = '' } = rule;
    const isDefault = i === 0 && role === 'voter' && from === 0 && to === groups.length - 1;
    return {
      id: isDefault ? 'default' : `rule-${i + 1}`,
      index,
      role,
      count,
      ...(from === 0 ? {} : { startKey: splitKeys[from - 1] ?? '' }),
      ...(to === groups.length - 1 ? {} : { endKey: splitKeys[to] ?? '' }),
      ...(constraints.length === 0
        ? {}
        : {
            constraints: constraints.map(({ key, op, values = [] }) => ({
              key: keyOf(key),
              op,
              values: values.map((value) => valueOf(key, value)),
            })),
          }),
      locationLabels: locationLabels.map(keyOf),
      ...(locationLabels.includes(isolationLevel) ? { isolationLevel: keyOf(isolationLevel) } : {}),
    };
  });
  const [firstRule, other] = rules;
  const isPlain =
    firstRule?.id === 'default' &&
    other === undefined &&
    firstRule.constraints === undefined &&
    firstRule.count === imported.settings.maxReplicas;
  if (!isPlain) return { placement: { rules }, labelsOf };
  const { locationLabels = [], isolationLevel } = firstRule;
  // With a single zone, isolation by zone is the same as no isolation.
  const isByZone =
    locationLabels.join() === 'zone' || (locationLabels.length === 0 && imported.zones.size === 1);
  if (isByZone && isolationLevel === undefined) return { labelsOf };
  return {
    placement: { locationLabels, ...(isolationLevel === undefined ? {} : { isolationLevel }) },
    labelsOf,
  };
}
