import { must } from '../../base/assert.ts';
import { fitRegion, type RegionFit, type Replica } from '../../model/placement/fit.ts';
import type { PlacementRule } from '../../model/placement/rules.ts';
import { addCount, unique } from '../lists.ts';
import type { Region } from '../read/parsed-text.ts';
import { storeLimitCostOfMove } from '../store-limit.ts';
import { isMajority } from '../voting.ts';
import type { PlannedStore } from './planned-store.ts';

export interface PlannedReplica extends Replica {
  readonly site: PlannedStore;
  /** True if the replica does not respond today, and so may not at any step of the plan. */
  readonly isSilent: boolean;
  /** True if the replica does not respond today and is not expected to come back. */
  readonly staysSilent: boolean;
}

/** A Region with its replicas at the current step of the plan. */
export interface PlannedRegion {
  readonly region: Region;
  /** True if the Region has a majority today. A Region without one is stopped already, and no loss can make that worse. */
  readonly works: boolean;
  readonly rules: readonly PlacementRule[];
  copies: readonly PlannedReplica[];
  fit: RegionFit<PlannedReplica> | null;
  /**
   * The zones whose loss would stop this Region before the cluster change. `stoppedEver` lists those whose loss would have stopped it at
   * any step so far.
   */
  readonly stoppedAtFirst: readonly string[];
  stoppedEver: readonly string[];
}

/** Why a replica is copied. */
export type MoveReason = 'leaving' | 'down' | 'missing' | 'isolation' | 'balance';

/** The total cost and size of the replicas that must go to one of `sites`, whichever PD picks. */
export interface ReplicaLoadOnStoreSet {
  readonly sites: Set<PlannedStore>;
  cost: number;
  mib: number;
}

/** The placement of all replicas during a plan. Replicas are added and removed instantly, and every step is counted. */
export class ReplicaLayout {
  readonly reasons = new Map<MoveReason, number>();
  /** The replicas that must be placed, keyed by the zones of the stores that could take them. */
  readonly demands = new Map<string, ReplicaLoadOnStoreSet>();
  /** The MiB of snapshots that cross zones if no leader moves. `crossZoneMib` is the worst case, whichever replica sends each snapshot. */
  likelyCrossZoneMib = 0;
  crossZoneMib = 0;
  largestMib = 0;
  /** Replicas that are removed without another taking their place. */
  dropped = 0;

  constructor(
    readonly sites: readonly PlannedStore[],
    readonly regions: readonly PlannedRegion[],
  ) {}

  fitOf(placed: PlannedRegion): RegionFit<PlannedReplica> {
    // Of equally well placed replicas, PD keeps the healthy ones. The plan also prefers the leader, and replicas on emptier stores.
    const rank = ({ site, role, staysSilent }: PlannedReplica): number => {
      if (staysSilent) return 3;
      return site.isLost ? 2 : Number(role !== 'leader');
    };
    placed.fit ??= fitRegion(
      placed.copies.toSorted((a, b) => rank(a) - rank(b) || a.site.score - b.site.score),
      placed.rules,
    );
    return placed.fit;
  }

  /** Returns the stores that could take a new replica of the Region. */
  openTo({ copies }: PlannedRegion): PlannedStore[] {
    return this.sites.filter((site) => site.takesReplicas && !copies.some((copy) => copy.site === site));
  }

  /**
   * Plans a new replica on the store in `choices` whose store limit allows one soonest; ties go to the lowest score. If `old` is given, the
   * new replica replaces it in one joint change.
   */
  copy(
    placed: PlannedRegion,
    choices: readonly PlannedStore[],
    role: PlannedReplica['role'],
    reason: MoveReason,
    old: PlannedReplica | null,
  ): void {
    const { mib } = placed.region;
    const readyTimeOf = ({ addsUntil }: PlannedStore): number =>
      Math.max(addsUntil, old?.site.removesUntil ?? 0);
    const bestStore = choices.reduce((best, each) =>
      (readyTimeOf(each) - readyTimeOf(best) || each.score - best.score) < 0 ? each : best,
    );
    const zones = zonesAmong(choices);
    const leader = leaderStoreOfRegion(placed);
    if (leader.zone !== bestStore.zone && leader.zone !== '' && bestStore.zone !== '')
      this.likelyCrossZoneMib += mib;
    // Any voter may be the leader by the time of the move, and send the snapshot.
    const mayCross = ({ site: sender, role: senderRole }: PlannedReplica): boolean =>
      senderRole !== 'learner' && zones.some(({ zone }) => zone !== sender.zone || zone === '');
    if (placed.copies.some(mayCross)) this.crossZoneMib += mib;
    this.largestMib = Math.max(this.largestMib, mib);
    addCount(this.reasons, reason, 1);
    if (reason !== 'balance') this.demand(choices, zones, mib);
    bestStore.get(mib);
    old?.site.give(mib);
    const copy: PlannedReplica = {
      site: bestStore,
      labels: bestStore.labels,
      role: role === 'learner' ? role : 'follower',
      isSilent: false,
      staysSilent: false,
    };
    const otherReplicas = placed.copies.filter((each) => each !== old);
    // PD could just as well move the replica to an equally good store in another zone, so record the zone-loss risk of those choices too.
    for (const other of zones)
      if (other.zone !== bestStore.zone)
        recordZoneLossRisks(placed, [...otherReplicas, { ...copy, site: other }]);
    this.set(placed, [...otherReplicas, copy]);
  }

  drop(placed: PlannedRegion, old: PlannedReplica): void {
    this.dropped++;
    for (const orphan of this.fitOf(placed).orphans)
      recordZoneLossRisks(
        placed,
        placed.copies.filter((each) => each !== orphan),
      );
    old.site.give(placed.region.mib);
    this.set(
      placed,
      placed.copies.filter((each) => each !== old),
    );
  }

  /** Replaces a Region's replicas. If the leader is gone, the first follower that is expected to respond becomes the leader. */
  set(placed: PlannedRegion, copies: readonly PlannedReplica[]): void {
    const hasLeader = copies.some(({ role }) => role === 'leader');
    const candidate = hasLeader
      ? undefined
      : copies.find(({ role, staysSilent }) => role === 'follower' && !staysSilent);
    placed.copies = copies.map((copy) => (copy === candidate ? { ...copy, role: 'leader' } : copy));
    placed.fit = null;
    recordZoneLossRisks(placed, placed.copies);
  }

  private demand(choices: readonly PlannedStore[], zones: readonly PlannedStore[], mib: number): void {
    const key = zones
      .map(({ zone }) => zone)
      .sort()
      .join('\n');
    const demand = this.demands.get(key) ?? { sites: new Set(), cost: 0, mib: 0 };
    for (const site of choices) demand.sites.add(site);
    demand.cost += storeLimitCostOfMove(mib);
    demand.mib += mib;
    this.demands.set(key, demand);
  }
}

export function hasPlannedLeader({ copies }: PlannedRegion): boolean {
  return copies.some(({ role }) => role === 'leader');
}

export function leaderStoreOfRegion({ copies }: PlannedRegion): PlannedStore {
  return must(
    copies.find(({ role }) => role === 'leader'),
    'the leader that sends the snapshot',
  ).site;
}

const NO_ZONES: readonly string[] = [];

/** Returns the zones whose loss would leave these replicas without a majority of voters. */
export function zonesNeededForMajority(
  copies: readonly PlannedReplica[],
  silence: 'isSilent' | 'staysSilent',
): readonly string[] {
  const voters = copies.filter(({ role }) => role !== 'learner');
  const isZoneCritical = ({ site: { zone } }: PlannedReplica): boolean =>
    zone !== '' && !isMajority(voters, (voter) => !voter[silence] && voter.site.zone !== zone);
  return voters.some(isZoneCritical)
    ? unique(voters.filter(isZoneCritical).map(({ site }) => site.zone))
    : NO_ZONES;
}

/** Returns one of the given stores for each distinct zone among them. */
function zonesAmong(sites: readonly PlannedStore[]): PlannedStore[] {
  const onePerZone: PlannedStore[] = [];
  for (const site of sites) if (!onePerZone.some(({ zone }) => zone === site.zone)) onePerZone.push(site);
  return onePerZone;
}

/** Records the zones whose loss would stop the Region while it has the replicas `copies`, as it may during a planned change. */
export function recordZoneLossRisks(placed: PlannedRegion, copies: readonly PlannedReplica[]): void {
  const newZones = zonesNeededForMajority(copies, 'isSilent').filter(
    (zone) => !placed.stoppedEver.includes(zone),
  );
  if (newZones.length > 0) placed.stoppedEver = [...placed.stoppedEver, ...newZones];
}
