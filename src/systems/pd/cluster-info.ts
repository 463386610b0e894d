import type { PdConfig } from '../../model/config.ts';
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
import type { LimitKind, StoreFacts } from './store-book.ts';
import { EMPTY_MIB } from './store-book.ts';

/** What a scheduler or checker wants to be done. */
export interface Proposal {
  readonly kind: OperatorKind;
  readonly region: RegionId;
  readonly step: Step | Order;
  readonly says: OperatorStatement;
}

/** What is to be done, or why nothing is. */
export type Advice = Proposal | PdIdleReason;

export function isProposal(advice: Advice): advice is Proposal {
  return 'step' in advice;
}

/** A replica of a Region, with what PD knows of its store. */
export interface Member extends Replica, StoreFacts {
  readonly peer: PeerId;
  /** The leader has reported it as behind. */
  readonly pending: boolean;
}

/** Everything schedulers and checkers may look at: one moment, nothing to change. */
export interface ClusterInfo {
  readonly config: PdConfig;
  /** region-split-size of the stores, MiB; 0: they split nothing by size. */
  readonly splitMib: number;
  readonly stores: readonly StoreFacts[];
  /** Those of them that are being emptied. */
  readonly leaving: readonly StoreId[];
  /** In key order. */
  readonly regions: readonly RegionRow[];
  readonly operators: readonly Operator[];
  readonly rules: RulesByKeyRange;
  /** Counted when it is first asked for: it takes a pass over all Regions. */
  load(): Load;
  /** Which replica serves which rule. */
  fit(row: RegionRow): RegionFit<Member>;
  flow(region: RegionId): Flow;
  /** It has an operator that one of this priority would not replace; without a priority, any operator. */
  busy(region: RegionId, priority?: Priority): boolean;
  /** Whether the store's limit allows a replica of this size; without a size, one of any. */
  mayChange(kind: LimitKind, store: StoreId, sizeMib?: number): boolean;
  /** Some store has a disk or a weight, so that scores are more than sizes. */
  readonly isWeighted: boolean;
  /** The region score with so much more than the store holds now; when omitted, with what is on its way. */
  score(store: StoreId, deltaMib?: number): number;
  /** What is on its way counts as arrived. */
  isLowOnSpace(store: StoreId): boolean;
  /** µs until PD merges anything after its start. */
  readonly startedLeftUs: number;
  /** µs until a Region that was split may be merged. */
  splitLeftUs(region: RegionId): number;
}

/** MiB as PD counts them: whole ones, and one for an empty Region. */
export function sizeOf({ bytes }: RegionRow): number {
  return Math.max(EMPTY_MIB, Math.floor(bytes / MIB));
}

/** Peers, leaders and MiB of each store, with what operators under way are about to change. */
export class Load {
  readonly leaders = new Map<StoreId, number>();
  readonly peers = new Map<StoreId, number>();
  readonly sizes = new Map<StoreId, number>();
  /** MiB on their way to (or from) a store. */
  readonly moving = new Map<StoreId, number>();

  constructor(info: Pick<ClusterInfo, 'stores' | 'regions' | 'operators'>) {
    for (const { store } of info.stores)
      for (const counts of [this.leaders, this.peers, this.sizes, this.moving]) counts.set(store, 0);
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
    const move = (store: StoreId, by: 1 | -1): void => {
      add(this.peers, store, by);
      add(this.sizes, store, by * sizeOf(row));
      add(this.moving, store, by * sizeOf(row));
    };
    for (const step of [operator.step, ...operator.then]) {
      if (step.type === 'change-peer' && step.change === 'add-learner') {
        if (peerOnStore(row.region, step.store) === null) move(step.store, 1);
      } else if (step.type === 'change-peer' && step.change === 'remove') {
        if (peerOnStore(row.region, step.store) !== null) move(step.store, -1);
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

/** Where replicas are equally well placed, those are kept that answer, stay and are not behind; then the leader, then those on emptier stores. */
export function fitOf(info: ClusterInfo, row: RegionRow): RegionFit<Member> {
  const rules = rulesForRange(info.rules, row.region);
  const members = row.region.peers.map((peer): Member => {
    const store = peer.storeId;
    const facts = factsOf(info, store) ?? { ...UNKNOWN_STORE, store };
    const unlessLeader = staysVoter(peer) ? 'follower' : 'learner';
    const role = store === row.leaderStore ? 'leader' : unlessLeader;
    return { ...facts, role, peer: peer.id, pending: row.pending.includes(peer.id) };
  });
  const trouble = ({ state, leaving, pending }: Member): number => {
    if (state !== 'up') return 3;
    return leaving ? 2 : Number(pending);
  };
  const sizes = members.length > replicaCountOf(rules) ? info.load().sizes : null;
  const keepsRather = (a: Member, b: Member): number =>
    sizes === null
      ? 0
      : Number(b.role === 'leader') - Number(a.role === 'leader') ||
        (sizes.get(a.store) ?? 0) - (sizes.get(b.store) ?? 0) ||
        b.store - a.store;
  return fitRegion(
    members.sort((a, b) => trouble(a) - trouble(b) || keepsRather(a, b)),
    rules,
  );
}

/** One that has not announced itself. */
const UNKNOWN_STORE = {
  zone: '',
  labels: {},
  state: 'down',
  leaving: false,
  evicted: false,
  slowScore: 1,
} as const;

/** The replica on a store, where a rule needs it. */
export function memberOn({ fits }: RegionFit<Member>, store: StoreId): Member | undefined {
  for (const { replicas } of fits) for (const each of replicas) if (each.store === store) return each;
  return undefined;
}

/** Peers that are neither behind nor on a store without heartbeats. */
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

/** Whether a replica of the Region lies on a store that is being emptied. */
export function touchesLeaving({ leaving }: ClusterInfo, { region }: RegionRow): boolean {
  return leaving.some((store) => peerOnStore(region, store) !== null);
}

/** It is there and stays. */
export function takesReplicas({ state, leaving }: StoreFacts): boolean {
  return state === 'up' && !leaving;
}

export function takesLeaders(facts: StoreFacts): boolean {
  return takesReplicas(facts) && !facts.evicted && !isTiFlash(facts);
}

/** Whether a store takes leaders, and the Region's rules allow it one. A Region that is yet to be split has no rules. */
export function mayLead(list: RulesByKeyRange, region: Region, facts: StoreFacts): boolean {
  const rules = rulesForRange(list, region);
  return takesLeaders(facts) && (rules.length === 0 || allowsLeader(rules, facts));
}

/** Whether leadership of the Region may go to `store`. */
export function canLead(info: ClusterInfo, row: RegionRow, store: StoreId): boolean {
  const facts = factsOf(info, store);
  const peer = peerOnStore(row.region, store);
  return (
    facts !== undefined &&
    row.leaderStore !== store &&
    peer !== null &&
    staysVoter(peer) &&
    !row.pending.includes(peer.id) &&
    mayLead(info.rules, row.region, facts)
  );
}

/** Balancing moves a leader only where the Region fits its rules no worse. */
export function mayBalanceLeader(info: ClusterInfo, row: RegionRow, store: StoreId): boolean {
  if (!canLead(info, row, store)) return false;
  const fit = info.fit(row);
  const [from, to] = [memberOn(fit, row.leaderStore), memberOn(fit, store)];
  return from !== undefined && to !== undefined && mayReplaceReplica(fit, from, to);
}
