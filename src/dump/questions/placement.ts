import { placeRegion } from '../../model/placement/choose.ts';
import { isRuleSatisfied } from '../../model/placement/fit.ts';
import { ruleName } from '../../model/placement/rules.ts';
import type { PlacementRule } from '../../model/placement/rules.ts';
import { missingRulesWarning } from '../missing-rules.ts';
import { replicaStoresOf } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { placementRuleFitter, labelledStore, distinctPlacementRuleSets, ruleShapeKey } from '../fit.ts';
import { groupBy, idsOf, unique } from '../lists.ts';
import type { Sentence } from '../words/index.ts';
import { drAutoSyncFact } from './dr-auto-sync.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';
import { hasMajority } from '../voting.ts';

const LISTED_MAX = 6;

/** Returns facts on what the placement rules ask for, and on whether the stores and Regions satisfy them. */
export function placementFacts(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const rulesWarning = missingRulesWarning(imported);
  const hasPastedRules = imported.kinds.has('rules');
  return [
    rulesWarning !== false && makeFact('unknown', ['rules.withheld'], [rulesWarning]),
    hasPastedRules && (imported.settings.usesRules ? asked(imported) : makeFact('note', ['rules.off'])),
    ...(rulesWarning === false && imported.hasRules && imported.whole.has('store') ? unmet(imported) : []),
    ...(rulesWarning === false ? misfits(imported) : []),
    ...policies(imported),
    drAutoSyncFact(imported),
    limits(imported),
  ];
}

/**
 * Summarizes the pasted placement rules. TiDB creates the same rule for each table, so rules that differ only in their range are listed
 * once.
 */
function asked({ ruleList, rules, hasRules, readings }: ImportedCluster): ClusterFact {
  const pastedRules = new Set(readings.flatMap(({ placement: { rules: own } }) => own));
  const inForce = unique(ruleList.flatMap((range) => range.rules)).filter((rule) => pastedRules.has(rule));
  const sameShapeRules = [...groupBy(inForce, ruleShapeKey).values()];
  const overriddenCount = rules.filter((rule) => pastedRules.has(rule)).length - inForce.length;
  return makeFact(
    'note',
    ['rules.read', inForce.length, overriddenCount, hasRules],
    [
      ...sameShapeRules.slice(0, LISTED_MAX).map(([rule, ...others]) => describe(rule, others.length)),
      sameShapeRules.length > LISTED_MAX && ['more', sameShapeRules.length - LISTED_MAX],
    ],
  );
}

function describe(rule: PlacementRule, others: number): Sentence {
  const { count, role, constraints = [], isolationLevel = '', startKey = '', endKey = '' } = rule;
  const constraintsText = constraints
    .map(({ key, op, values = [] }) => `${key} ${op}${values.length === 0 ? '' : ` (${values.join(', ')})`}`)
    .join(', ');
  const coversAllKeys = startKey === '' && endKey === '';
  return ['rules.asks', ruleName(rule), others, count, role, constraintsText, isolationLevel, coversAllKeys];
}

/** Returns facts on rules for which there are too few stores, even if every store that is not leaving is alive. */
function unmet(imported: ImportedCluster): ClusterFact[] {
  const stores = [...imported.stores.values()]
    .filter(({ state }) => state !== 'Offline' && state !== 'Tombstone')
    .map(({ id }) => labelledStore(id, imported));
  return distinctPlacementRuleSets(imported).flatMap((rules) => {
    const unplacedReplicas = placeRegion(rules, stores).filter(({ store }) => store === null);
    return [...groupBy(unplacedReplicas, ({ rule }) => rule)].map(([rule, { length }]) =>
      makeFact('risk', ['rules.unmet', ruleName(rule), rule.count, rule.count - length], [['rules.needs']]),
    );
  });
}

/** Returns facts on Regions that do not fit their placement rules. The health facts report missing voters even if no rules were pasted. */
function misfits(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const fitOf = placementRuleFitter(imported);
  const fits = imported.regions.flatMap((region) => {
    const isSettled =
      region.outgoing.length === 0 &&
      region.leader !== 0 &&
      !region.lacks?.leader &&
      hasMajority(region, imported);
    // If no rules were pasted, only a surplus replica is worth reporting.
    const needsFitCheck = imported.hasRules || replicaStoresOf(region).length > imported.settings.maxReplicas;
    const fit = isSettled && needsFitCheck ? fitOf(region) : null;
    return fit === null
      ? []
      : [{ id: region.id, fit, broken: fit.fits.find((each) => !isRuleSatisfied(each)) }];
  });
  const byRule = groupBy(
    fits.filter(({ broken }) => imported.hasRules && broken !== undefined),
    ({ broken }) => broken && `${ruleShapeKey(broken.rule)} ${broken.replicas.length < broken.rule.count}`,
  );
  const regionsWithOrphans = idsOf(
    fits.filter(({ fit, broken }) => broken === undefined && fit.orphans.length > 0),
  );
  const isKnown = imported.hasRules || imported.config.has('max-replicas') || imported.whole.has('region');
  return [
    ...[...byRule.values()].map((group) => {
      const [{ broken }] = group;
      if (broken === undefined) return false;
      const { rule, replicas } = broken;
      const regions = idsOf(group);
      const says = replicas.length < rule.count ? 'rules.missing' : 'rules.role';
      return makeFact('risk', [says, regions, rule.count, rule.role], [['rules.repair']], { regions });
    }),
    isKnown &&
      regionsWithOrphans.length > 0 &&
      makeFact('note', ['rules.extra', regionsWithOrphans], [], { regions: regionsWithOrphans }),
    imported.hasRules &&
      imported.whole.has('region') &&
      fits.length === imported.regions.length &&
      byRule.size + regionsWithOrphans.length === 0 &&
      makeFact('fine', ['all.fit', fits.length]),
  ];
}

const POLICY_STATES = { PENDING: 'risk', INPROGRESS: 'note', SCHEDULED: 'fine' } as const;

function policies(imported: ImportedCluster): ConditionalList<ClusterFact> {
  return (['PENDING', 'INPROGRESS', 'SCHEDULED'] as const).map((state) => {
    const targets = imported.policies.filter((each) => each.state === state).map(({ target }) => target);
    return (
      targets[0] !== undefined &&
      makeFact(POLICY_STATES[state], [`policy.${state}`, targets[0], targets.length - 1])
    );
  });
}

/** Reports the pasted store limits, but only if no stores were pasted. With stores, the limits go into the time of a move instead. */
function limits({ readings, stores }: ImportedCluster): ClusterFact | false {
  const rates = readings
    .flatMap(({ placement: own }) => [...own.limits.values()])
    .flatMap(({ addPeer }) => addPeer ?? [])
    .sort((a, b) => a - b);
  return (
    stores.size === 0 &&
    rates[0] !== undefined &&
    makeFact('note', ['limits.read', rates[0], rates.at(-1) ?? 0])
  );
}
