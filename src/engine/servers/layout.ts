import { assert } from '../../base/assert.ts';
import { regionIdAfter } from '../../model/ids.ts';
import type { ZoneId, PeerId, RegionId, StoreId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { placeRegion } from '../../model/placement/choose.ts';
import type { Labels } from '../../model/placement/labels.ts';
import type { DiskSpec, StoreLimits } from '../../model/placement/store-spec.ts';
import type { PlacementRule, RulesByKeyRange } from '../../model/placement/rules.ts';
import { RULE_ROLES, rulesForRange } from '../../model/placement/rules.ts';
import type { Peer, Region } from '../../model/region.ts';
import type { RawResolvedTs } from '../../model/settings/cdc.ts';
import { withZoneLabel } from '../../scenario/document/placement.ts';

/** A Region of the new cluster and the store whose peer campaigns first. */
export interface PlacedRegion {
  readonly region: Region;
  readonly leaderStore: StoreId;
  /** The Region's initial data, and its peers that are behind; absent if it begins empty. */
  readonly given?: { readonly bytes: number; readonly keys: number; readonly pending: readonly PeerId[] };
}

export interface StorePlacement {
  readonly id: StoreId;
  readonly az: ZoneId;
  readonly labels?: Labels;
  /** If true, the store holds a learner of every Region, and no voter. */
  readonly learners?: boolean;
  readonly rawResolvedTs?: RawResolvedTs;
  readonly disk?: DiskSpec;
  readonly regionWeight?: number;
  readonly limits?: StoreLimits;
  readonly down?: boolean;
  readonly offline?: boolean;
}

export interface LayoutSpec {
  readonly stores: readonly StorePlacement[];
  /** The Regions' boundaries as user keys, ascending: n keys make n + 1 Regions. */
  readonly splitKeys: readonly string[];
  readonly replicas: number;
  /** Placement rules, which replace the default of `replicas` voters spread over zones. */
  readonly rules?: RulesByKeyRange | null;
  readonly firstRegionId: RegionId;
  readonly firstPeerId: PeerId;
}

/**
 * Places the Regions that a cluster starts with. First peers are assigned round-robin, so that leaders are balanced. Each other peer goes
 * to the store with the fewest peers, in a zone that the Region does not have yet if possible. If there are placement rules, they decide
 * instead, and their bounds also divide Regions.
 */
export function placeInitialRegions(spec: LayoutSpec): PlacedRegion[] {
  const { replicas, rules = null } = spec;
  const stores = spec.stores.filter((store) => store.learners !== true);
  const learnerStores = spec.stores.filter((store) => store.learners === true);
  assert(replicas >= 1 && replicas <= stores.length, `${replicas} replicas on ${stores.length} stores`);
  const replicaCounts = new Map<StoreId, number>(stores.map((store) => [store.id, 0]));
  const leaderCounts = new Map<StoreId, number>();
  const startKeys = new Set([
    '',
    ...spec.splitKeys.map(encodeRawKey),
    ...(rules ?? []).map(({ startKey }) => startKey),
  ]);
  const bounds = [...[...startKeys].sort(), ''];
  let peerId = spec.firstPeerId;
  const placedRegions: PlacedRegion[] = [];
  for (let i = 0; i + 1 < bounds.length; i++) {
    const range = { startKey: bounds[i] as string, endKey: bounds[i + 1] as string };
    const chosenStores: readonly Chosen[] =
      rules === null
        ? chooseStores(stores, replicas, i, replicaCounts)
        : chooseByRules(rulesForRange(rules, range), rotated(stores, i), replicaCounts, leaderCounts);
    const peers: Peer[] = chosenStores.map(({ id, role = 'voter' }) => ({ id: peerId++, storeId: id, role }));
    for (const store of learnerStores) peers.push({ id: peerId++, storeId: store.id, role: 'learner' });
    for (const store of chosenStores) replicaCounts.set(store.id, (replicaCounts.get(store.id) ?? 0) + 1);
    placedRegions.push({
      region: {
        id: regionIdAfter(spec.firstRegionId, i),
        ...range,
        epoch: { confVer: 1, version: 1 },
        peers,
      },
      leaderStore: (chosenStores[0] as Chosen).id,
    });
  }
  return placedRegions;
}

/** The store chosen for a replica. The first one of a Region leads. */
interface Chosen {
  readonly id: StoreId;
  readonly role?: 'voter' | 'learner';
}

function rotated(stores: readonly StorePlacement[], offset: number): StorePlacement[] {
  const start = offset % stores.length;
  return [...stores.slice(start), ...stores.slice(0, start)];
}

/**
 * Chooses the emptiest stores that the placement rules allow for a Region. The first store returned is the leader: of those that may lead,
 * the one with the fewest leaders so far. Its count in `led` is incremented.
 */
function chooseByRules(
  rules: readonly PlacementRule[],
  stores: readonly StorePlacement[],
  load: ReadonlyMap<StoreId, number>,
  led: Map<StoreId, number>,
): Chosen[] {
  const storesByLoad = stores
    .map(withZoneLabel)
    .sort((a, b) => (load.get(a.id) ?? 0) - (load.get(b.id) ?? 0));
  const chosenStores = placeRegion(rules, storesByLoad)
    .flatMap(({ rule, store }) =>
      store === null ? [] : [{ id: store.id, rank: RULE_ROLES.indexOf(rule.role), rule }],
    )
    .sort((a, b) => a.rank - b.rank || (led.get(a.id) ?? 0) - (led.get(b.id) ?? 0));
  const leader = chosenStores[0]?.id ?? 0;
  led.set(leader, (led.get(leader) ?? 0) + 1);
  return chosenStores.map(({ id, rule }) => ({ id, role: rule.role === 'learner' ? 'learner' : 'voter' }));
}

function chooseStores(
  stores: readonly StorePlacement[],
  replicas: number,
  offset: number,
  load: ReadonlyMap<StoreId, number>,
): StorePlacement[] {
  const rotatedStores = rotated(stores, offset);
  const chosenStores: StorePlacement[] = [rotatedStores[0] as StorePlacement];
  while (chosenStores.length < replicas) {
    let bestStore: StorePlacement | null = null;
    let bestScore = Infinity;
    for (const store of rotatedStores) {
      if (chosenStores.includes(store)) continue;
      const zoneTaken = chosenStores.some((other) => other.az === store.az);
      const score = (load.get(store.id) ?? 0) + (zoneTaken ? ZONE_TAKEN : 0);
      if (score < bestScore) {
        bestStore = store;
        bestScore = score;
      }
    }
    chosenStores.push(bestStore as StorePlacement);
  }
  return chosenStores;
}

/** The penalty for a store in a zone that already has a replica. It outweighs any number of peers. */
const ZONE_TAKEN = 1_000_000;
