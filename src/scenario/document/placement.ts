import { encodeRawKey } from '../../model/key.ts';
import type { Labelled } from '../../model/placement/labels.ts';
import type { Isolation, RulesByKeyRange } from '../../model/placement/rules.ts';
import { buildRuleList, defaultRule, leaderZoneRules } from '../../model/placement/rules.ts';
import type { ClusterSpec, StoreSpec } from './document.ts';

/** Returns the store with its zone added to its labels. */
export function withZoneLabel<S extends Pick<StoreSpec, 'az' | 'labels'>>(store: S): S & Labelled {
  return { ...store, labels: { ...store.labels, zone: store.az } };
}

/** Returns the isolation settings of the default placement rule. Replicas are spread over zones unless the document names other labels. */
export function isolationOf({ placement = {} }: ClusterSpec): Isolation {
  const { locationLabels = ['zone'], isolationLevel = '' } = placement;
  return { locationLabels, isolationLevel };
}

/** Returns the initial placement rules, over encoded keys; null if the document says nothing about placement. */
export function initialPlacementRules(cluster: ClusterSpec): RulesByKeyRange | null {
  const { placement, leaderAz: leaderZone, replicas, stores } = cluster;
  if (placement?.rules !== undefined) {
    const encodeBound = (key = ''): string => (key === '' ? '' : encodeRawKey(key));
    return buildRuleList(
      placement.rules.map((rule) => ({
        ...rule,
        startKey: encodeBound(rule.startKey),
        endKey: encodeBound(rule.endKey),
      })),
      placement.groups,
    );
  }
  if (
    placement === undefined &&
    leaderZone === undefined &&
    stores.every(({ labels }) => labels === undefined)
  )
    return null;
  const baseRule = defaultRule(replicas, isolationOf(cluster));
  const voterStores = stores.filter(({ learners }) => learners !== true).map(withZoneLabel);
  return [
    {
      startKey: '',
      rules: leaderZone === undefined ? [baseRule] : leaderZoneRules(leaderZone, baseRule, voterStores),
    },
  ];
}
