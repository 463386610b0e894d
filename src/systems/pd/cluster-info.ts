import type { PdConfig, RuleSet } from '../../model/config.ts';
import type { PeerId, RegionId, StoreId } from '../../model/ids.ts';
import type { Priority } from '../../model/operator-priority.ts';
import type { RegionFit, Replica } from '../../model/placement/fit.ts';
import { fitRegion, mayReplaceReplica } from '../../model/placement/fit.ts';
import { isTiFlash } from '../../model/placement/labels.ts';
import type { RulesByKeyRange } from '../../model/placement/rules.ts';
import { allowsLeader, replicaCountOf, rulesForRange } from '../../model/placement/rules.ts';
import type { Region } from '../../model/region.ts';
import { peerOnStore, staysVoter } from '../../model/region.ts';
import { MIB } from '../../model/settings/setting.ts';
import type { OperatorStatement } from '../../model/words/operators.ts';
import type { PdIdleReason } from '../../model/words/pd-idle.ts';
import type { Order, Step } from './msg.ts';
import type { Operator, OperatorKind, RegionRow } from './operators.ts';
import type { Flow } from './region-flow.ts';
import type { LimitKind, StoreFacts } from './store-stats.ts';
import { EMPTY_MIB } from './store-stats.ts';

/** An operator that a scheduler or checker proposes. */
export interface Proposal {
  readonly kind: OperatorKind;
  readonly region: RegionId;
  readonly step: Step | Order;
  readonly says: OperatorStatement;
}

/** The result of a scheduler or checker: a proposed operator, or the reason that it has none. */
export type Advice = Proposal | PdIdleReason;

export function isProposal(advice: Advice): advice is Proposal {
  return 'step' in advice;
}

/** A replica of a Region, with what PD knows of its store. */
export interface Member extends Replica, StoreFacts {
  readonly peer: PeerId;
  /** True if the Region's leader reports the replica as lagging. */
  readonly pending: boolean;
  /** True if the Region's leader reports the replica as down. */
  readonly isReportedDown: boolean;
}

/** A read-only view of the cluster at one moment, for schedulers and checkers. */
export interface ClusterInfo {
  readonly config: PdConfig;
  /** The stores' region-split-size in MiB, or 0 if they do not split by size. */
  readonly splitMib: number;
  readonly stores: readonly StoreFacts[];
  /** The stores that are being emptied. */
  readonly leaving: readonly StoreId[];
  /** All Regions, in key order. */
  readonly regions: readonly RegionRow[];
  readonly operators: readonly Operator[];
  /** The protocol rules of the run, for `ruleOn`. */
  readonly rules: RuleSet;
  readonly placementRules: RulesByKeyRange;
  /** Returns each store's load. It is computed on first use, because it takes a pass over all Regions. */
  load(): Load;
  /** Returns the assignment of the Region's replicas to placement rules. */
  fit(row: RegionRow): RegionFit<Member>;
  flow(region: RegionId): Flow;
  /** True if the Region has an operator that a new operator with `priority` would not replace. Without `priority`, true for any operator. */
  busy(region: RegionId, priority?: Priority): boolean;
  /** True if the store limit allows adding or removing a replica of `sizeMib` now. Without a size, a full-sized replica is assumed. */
  mayChange(kind: LimitKind, store: StoreId, sizeMib?: number): boolean;
  /** True if some store has a disk size or a weight, so that scores differ from plain sizes. */
  readonly isWeighted: boolean;
  /** Returns the store's region score with `deltaMib` added to its current size. The default is the net size of its moves in progress. */
  score(store: StoreId, deltaMib?: number): number;
  /** True if the store is low on space, counting moves in progress as finished. */
  isLowOnSpace(store: StoreId): boolean;
  /** A newly started PD merges no Regions for a while. This is the rest of that time, in µs. */
  readonly startedLeftUs: number;
  /** Returns the time left until a recently split Region may be merged, in µs. */
  splitLeftUs(region: RegionId): number;
}

/** Returns a Region's size as PD counts it: in whole MiB, and at least 1. */
export function sizeOf({ bytes }: RegionRow): number {
  return Math.max(EMPTY_MIB, Math.floor(bytes / MIB));
}

/** Each store's peers, leaders and MiB, including the expected effects of running operators. */
export class Load {
  readonly leaders = new Map<StoreId, number>();
  readonly peers = new Map<StoreId, number>();
  readonly sizes = new Map<StoreId, number>();
  /** The net MiB that running operators are moving to each store. Negative if more is leaving. */
  readonly movingMib = new Map<StoreId, number>();

  constructor(info: Pick<ClusterInfo, 'stores' | 'regions' | 'operators'>) {
    for (const { store } of info.stores)
      for (const counts of [this.leaders, this.peers, this.sizes, this.movingMib]) counts.set(store, 0);
    for (const row of info.regions) {
      add(this.leaders, row.leaderStore, 1);
      const size = sizeOf(row);
      for (const peer of row.region.peers) {
        add(this.peers, peer.storeId, 1);
        add(this.sizes, peer.storeId, size);
      }
    }
    const byId = new Map(info.operators.length === 0 ? [] : info.regions.map((row) => [row.region.id, row]));
    for (const operator of info.operators) this.expect(operator, byId.get(operator.origin.id));
  }

  private expect(operator: Operator, row: RegionRow | undefined): void {
    if (row === undefined) return;
    const adjustCount = (store: StoreId, delta: 1 | -1): void => {
      add(this.peers, store, delta);
      add(this.sizes, store, delta * sizeOf(row));
      add(this.movingMib, store, delta * sizeOf(row));
    };
    for (const step of [operator.step, ...operator.then]) {
      if (step.type === 'change-peer' && step.change === 'add-learner') {
        if (peerOnStore(row.region, step.store) === null) adjustCount(step.store, 1);
      } else if (step.type === 'change-peer' && step.change === 'remove') {
        if (peerOnStore(row.region, step.store) !== null) adjustCount(step.store, -1);
      } else if (step.type === 'transfer-leader' && row.leaderStore !== step.toStore) {
        if (step.awayFrom !== undefined && step.awayFrom !== row.leaderStore) continue;
        add(this.leaders, row.leaderStore, -1);
        add(this.leaders, step.toStore, 1);
      }
    }
  }
}

function add(counts: Map<StoreId, number>, store: StoreId, by: number): void {
  const count = counts.get(store);
  if (count !== undefined) counts.set(store, count + by);
}

/**
 * Assigns a Region's replicas to its placement rules. Among equally well placed replicas, it prefers those that are caught up and on a
 * store that is up and not being emptied, then the leader, then those on emptier stores.
 */
export function fitOf(info: ClusterInfo, row: RegionRow): RegionFit<Member> {
  const rules = rulesForRange(info.placementRules, row.region);
  const members = row.region.peers.map((peer): Member => {
    const store = peer.storeId;
    const facts = factsOf(info, store) ?? { ...UNKNOWN_STORE, store };
    const unlessLeader = staysVoter(peer) ? 'follower' : 'learner';
    const role = store === row.leaderStore ? 'leader' : unlessLeader;
    const isReportedDown = facts.wasDown === true || row.down?.includes(peer.id) === true;
    return { ...facts, role, peer: peer.id, pending: row.pending.includes(peer.id), isReportedDown };
  });
  const severity = ({ state, leaving, pending }: Member): number => {
    if (state !== 'up') return 3;
    return leaving ? 2 : Number(pending);
  };
  const sizes = members.length > replicaCountOf(rules) ? info.load().sizes : null;
  const comparePreference = (a: Member, b: Member): number =>
    sizes === null
      ? 0
      : Number(b.role === 'leader') - Number(a.role === 'leader') ||
        (sizes.get(a.store) ?? 0) - (sizes.get(b.store) ?? 0) ||
        b.store - a.store;
  return fitRegion(
    members.sort((a, b) => severity(a) - severity(b) || comparePreference(a, b)),
    rules,
  );
}

/** The facts assumed for a store that has not registered. */
const UNKNOWN_STORE = {
  zone: '',
  labels: {},
  state: 'down',
  wasDown: false,
  leaving: false,
  evicted: false,
  slowScore: 1,
} as const;

/** Returns the replica on `store` if a placement rule needs it, or else undefined. */
export function memberOn({ fits }: RegionFit<Member>, store: StoreId): Member | undefined {
  for (const { replicas } of fits) for (const each of replicas) if (each.store === store) return each;
  return undefined;
}

/** True if the Region has a leader and no lagging peers, and all its stores are up. */
export function isHealthy(info: ClusterInfo, row: RegionRow): boolean {
  return (
    row.leaderStore !== 0 &&
    row.pending.length === 0 &&
    row.region.peers.every((peer) => stateOf(info, peer.storeId) === 'up')
  );
}

export function factsOf(info: ClusterInfo, store: StoreId): StoreFacts | undefined {
  return info.stores.find((each) => each.store === store);
}

export function stateOf(info: ClusterInfo, store: StoreId): StoreFacts['state'] {
  return factsOf(info, store)?.state ?? 'down';
}

/** True if the Region has a replica on a store that is being emptied. */
export function touchesLeaving({ leaving }: ClusterInfo, { region }: RegionRow): boolean {
  return leaving.some((store) => peerOnStore(region, store) !== null);
}

/** True if the store can receive replicas: it is up and is not being emptied. */
export function takesReplicas({ state, leaving }: StoreFacts): boolean {
  return state === 'up' && !leaving;
}

export function takesLeaders(facts: StoreFacts): boolean {
  return takesReplicas(facts) && !facts.evicted && !isTiFlash(facts);
}

/**
 * True if the store accepts leaders and the Region's placement rules allow a leader there. A Region that must first be split has no rules.
 */
export function mayLead(list: RulesByKeyRange, region: Region, facts: StoreFacts): boolean {
  const rules = rulesForRange(list, region);
  return takesLeaders(facts) && (rules.length === 0 || allowsLeader(rules, facts));
}

/** True if the Region's leadership may be transferred to `store`. */
export function canLead(info: ClusterInfo, row: RegionRow, store: StoreId): boolean {
  const facts = factsOf(info, store);
  const peer = peerOnStore(row.region, store);
  return (
    facts !== undefined &&
    row.leaderStore !== store &&
    peer !== null &&
    staysVoter(peer) &&
    !row.pending.includes(peer.id) &&
    mayLead(info.placementRules, row.region, facts)
  );
}

/** True if balancing may transfer the leader to `store`: the Region must fit its placement rules no worse afterwards. */
export function mayBalanceLeader(info: ClusterInfo, row: RegionRow, store: StoreId): boolean {
  if (!canLead(info, row, store)) return false;
  const fit = info.fit(row);
  const [from, to] = [memberOn(fit, row.leaderStore), memberOn(fit, store)];
  return from !== undefined && to !== undefined && mayReplaceReplica(fit, from, to);
}
