import type { PdConfig } from '../../model/config.ts';
import type { AzId, RegionId, StoreId } from '../../model/ids.ts';
import type { Region } from '../../model/region.ts';
import { peerOnStore, staysVoter } from '../../model/region.ts';
import { MIB } from '../../model/settings/setting.ts';
import type { OperatorStatement } from '../../model/words/operators.ts';
import type { RestStatement } from '../../model/words/rests.ts';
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
export type Advice = Proposal | RestStatement;

export function isProposal(advice: Advice): advice is Proposal {
  return 'step' in advice;
}

/** Everything schedulers and checkers may look at: one moment, nothing to change. */
export interface ClusterView {
  readonly config: PdConfig;
  /** region-split-size of the stores, MiB; 0: they split nothing by size. */
  readonly splitMib: number;
  readonly stores: readonly StoreFacts[];
  /** Those of them that are being emptied. */
  readonly leaving: readonly StoreId[];
  /** In key order. */
  readonly regions: readonly RegionRow[];
  readonly operators: readonly Operator[];
  /** Replicas that a Region should have. */
  readonly maxReplicas: number;
  /** The zone that should lead. */
  readonly leaderAz: AzId | undefined;
  flow(region: RegionId): Flow;
  busy(region: RegionId): boolean;
  mayChange(kind: LimitKind, store: StoreId): boolean;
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

  constructor(view: Pick<ClusterView, 'stores' | 'regions' | 'operators'>) {
    for (const { store } of view.stores)
      for (const counts of [this.leaders, this.peers, this.sizes, this.moving]) counts.set(store, 0);
    for (const row of view.regions) {
      add(this.leaders, row.leaderStore, 1);
      const size = sizeOf(row);
      for (const peer of row.region.peers) {
        add(this.peers, peer.storeId, 1);
        add(this.sizes, peer.storeId, size);
      }
    }
    for (const operator of view.operators) this.expect(operator, view.regions);
  }

  private expect(operator: Operator, regions: readonly RegionRow[]): void {
    const row = regions.find((each) => each.region.id === operator.origin.id);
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

export function azOf(view: ClusterView, store: StoreId): AzId {
  return factsOf(view, store)?.az ?? '';
}

/**
 * How well a store keeps its distance from the others of a Region: how many of them stand in another zone (PD's
 * distinct score with `zone` as the only location label).
 */
export function isolation(view: ClusterView, store: StoreId, others: readonly StoreId[]): number {
  const az = azOf(view, store);
  return others.filter((other) => azOf(view, other) !== az).length;
}

/** Peers that are neither behind nor on a store without heartbeats. */
export function isHealthy(view: ClusterView, row: RegionRow): boolean {
  return (
    row.leaderStore !== 0 &&
    row.pending.length === 0 &&
    row.region.peers.every((peer) => staysVoter(peer) && stateOf(view, peer.storeId) === 'up')
  );
}

function factsOf(view: ClusterView, store: StoreId): StoreFacts | undefined {
  return view.stores.find((each) => each.store === store);
}

export function stateOf(view: ClusterView, store: StoreId): StoreFacts['state'] {
  return factsOf(view, store)?.state ?? 'down';
}

/** Whether a replica of the Region lies on a store that is being emptied. */
export function touchesLeaving({ leaving }: ClusterView, { region }: RegionRow): boolean {
  return leaving.some((store) => peerOnStore(region, store) !== null);
}

/** It is there and stays. */
export function takesReplicas({ state, leaving }: StoreFacts): boolean {
  return state === 'up' && !leaving;
}

export function takesLeaders(facts: StoreFacts): boolean {
  return takesReplicas(facts) && !facts.evicted;
}

/** Whether leadership of the Region may go to `store`. */
export function canLead(view: ClusterView, row: RegionRow, store: StoreId): boolean {
  const facts = factsOf(view, store);
  const peer = peerOnStore(row.region, store);
  return (
    facts !== undefined &&
    takesLeaders(facts) &&
    row.leaderStore !== store &&
    peer !== null &&
    staysVoter(peer) &&
    !row.pending.includes(peer.id)
  );
}

/** Balancing takes no leader out of the zone that should lead. */
export function mayBalanceLeader(view: ClusterView, row: RegionRow, store: StoreId): boolean {
  return canLead(view, row, store) && (view.leaderAz === undefined || azOf(view, store) === view.leaderAz);
}

/**
 * The store that should get a replica of the Region in place of `instead` (0: in addition): up, without one, free by
 * the store limit; of those the best isolated, then the emptiest. Null when there is none.
 */
export function bestTarget(view: ClusterView, region: Region, instead: StoreId): StoreId | null {
  // Counted only when a store is in question: it takes a pass over all Regions.
  let load: Load | null = null;
  const rest = region.peers.map((peer) => peer.storeId).filter((store) => store !== instead);
  let best: { readonly store: StoreId; readonly score: number; readonly size: number } | null = null;
  for (const facts of view.stores) {
    const { store } = facts;
    if (!takesReplicas(facts) || peerOnStore(region, store) !== null || !view.mayChange('add', store))
      continue;
    const score = isolation(view, store, rest);
    load ??= new Load(view);
    const size = load.sizes.get(store) ?? 0;
    if (best !== null && (score < best.score || (score === best.score && size >= best.size))) continue;
    best = { store, score, size };
  }
  return best?.store ?? null;
}
