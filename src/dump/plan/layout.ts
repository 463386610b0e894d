import { must } from '../../base/assert.ts';
import { fitRegion, type RegionFit, type Replica } from '../../model/placement/fit.ts';
import type { Labelled } from '../../model/placement/labels.ts';
import type { PlacementRule } from '../../model/placement/rules.ts';
import { add } from '../lists.ts';
import type { Region } from '../read/reading.ts';
import { costOf } from '../store-limit.ts';

/** A store, with what the plan has done to it so far. Sizes are MiB as PD counts them. */
export interface Site extends Labelled {
  readonly id: number;
  readonly zone: string;
  /** PD empties it: it is Offline, or Down for longer than `max-store-down-time`. */
  readonly isLost: boolean;
  readonly isDead: boolean;
  /** Replicas a minute that PD may add to it, and remove from it. */
  readonly addLimit: number;
  readonly removeLimit: number;
  /** It takes replicas until it holds this much; Infinity where its disk is not known. */
  readonly roomMib: number;
  mib: number;
  replicas: number;
  readonly gets: Flow;
  readonly gives: Flow;
}

export interface Flow {
  replicas: number;
  mib: number;
  /** What counts against the store limit. */
  cost: number;
}

export interface Copy extends Replica {
  readonly site: Site;
}

/** A Region with its replicas as they stand in the plan. */
export interface Placed {
  readonly region: Region;
  readonly rules: readonly PlacementRule[];
  copies: readonly Copy[];
  fit: RegionFit<Copy> | null;
  /** The zones whose loss stops it at first, and at any step so far. */
  readonly stoppedAtFirst: readonly string[];
  stoppedEver: readonly string[];
}

/** Why a replica is copied. */
export type Reason = 'leaving' | 'down' | 'missing' | 'isolation' | 'balance';

/** Replicas that must go to some of `sites`, whichever PD picks. */
export interface Demand {
  readonly sites: Set<Site>;
  cost: number;
}

/** A cluster on paper: replicas are added and removed at once, and every step is counted. */
export class Layout {
  readonly reasons = new Map<Reason, number>();
  /** By the zones of the stores that could take them. */
  readonly demands = new Map<string, Demand>();
  crossZoneMib = 0;
  largestMib = 0;
  /** Replicas that are removed without another taking their place. */
  dropped = 0;

  constructor(
    readonly sites: readonly Site[],
    readonly regions: readonly Placed[],
  ) {}

  fitOf(placed: Placed): RegionFit<Copy> {
    // Of equally placed replicas PD keeps the healthy ones, and here the leader and those on emptier stores.
    const rank = ({ site, role }: Copy): number => {
      if (site.isDead) return 3;
      return site.isLost ? 2 : Number(role !== 'leader');
    };
    placed.fit ??= fitRegion(
      placed.copies.toSorted((a, b) => rank(a) - rank(b) || a.site.mib - b.site.mib),
      placed.rules,
    );
    return placed.fit;
  }

  /** The stores that could get a replica of it. */
  openTo({ copies }: Placed): Site[] {
    return this.sites.filter((site) => takesReplicas(site) && !copies.some((copy) => copy.site === site));
  }

  /**
   * Copies a replica to the one of `choices` whose store limit is least used up, as PD does while it has more to move than the limits
   * allow. With `old` the new replica takes its place in one joint change.
   */
  copy(placed: Placed, choices: readonly Site[], role: Copy['role'], reason: Reason, old: Copy | null): void {
    const { mib } = placed.region;
    const waits = ({ gets, addLimit }: Site): number => gets.cost / addLimit;
    const site = choices.reduce((best, each) =>
      (waits(each) - waits(best) || each.mib - best.mib) < 0 ? each : best,
    );
    const leader = leaderOf(placed);
    if (leader.zone !== site.zone && leader.zone !== '' && site.zone !== '') this.crossZoneMib += mib;
    this.largestMib = Math.max(this.largestMib, mib);
    add(this.reasons, reason, 1);
    this.demand(reason === 'balance' ? [] : choices, costOf(mib));
    count(site, site.gets, mib, 1);
    if (old !== null) count(old.site, old.site.gives, mib, -1);
    const copy: Copy = { site, labels: site.labels, role: role === 'learner' ? role : 'follower' };
    const others = placed.copies.filter((each) => each !== old);
    // PD may as well pick a store in any other zone that is as good.
    for (const other of zonesAmong(choices))
      if (other.zone !== site.zone) expose(placed, [...others, { ...copy, site: other }]);
    this.set(placed, [...others, copy]);
  }

  drop(placed: Placed, old: Copy): void {
    this.dropped++;
    for (const orphan of this.fitOf(placed).orphans)
      expose(
        placed,
        placed.copies.filter((each) => each !== orphan),
      );
    count(old.site, old.site.gives, placed.region.mib, -1);
    this.set(
      placed,
      placed.copies.filter((each) => each !== old),
    );
  }

  /** Where the leader has gone, the first voter that stays takes over. */
  set(placed: Placed, copies: readonly Copy[]): void {
    const hasLeader = copies.some(({ role }) => role === 'leader');
    const heir = hasLeader ? undefined : copies.find(({ role, site }) => role === 'follower' && !site.isDead);
    placed.copies = copies.map((copy) => (copy === heir ? { ...copy, role: 'leader' } : copy));
    placed.fit = null;
    expose(placed, placed.copies);
  }

  private demand(choices: readonly Site[], cost: number): void {
    if (choices.length === 0) return;
    const key = zonesAmong(choices)
      .map(({ zone }) => zone)
      .sort()
      .join('\n');
    const demand = this.demands.get(key) ?? { sites: new Set(), cost: 0 };
    for (const site of choices) demand.sites.add(site);
    demand.cost += cost;
    this.demands.set(key, demand);
  }
}

export function takesReplicas({ isLost, mib, roomMib }: Site): boolean {
  return !isLost && mib < roomMib;
}

export function isLed({ copies }: Placed): boolean {
  return copies.some(({ role }) => role === 'leader');
}

export function leaderOf({ copies }: Placed): Site {
  return must(
    copies.find(({ role }) => role === 'leader'),
    'the leader that sends the snapshot',
  ).site;
}

const NONE: readonly string[] = [];

/** The zones without which the voters have no majority. */
export function zonesThatStop(copies: readonly Copy[]): readonly string[] {
  const voters = copies.filter(({ role }) => role !== 'learner');
  const living = voters.filter(({ site }) => !site.isDead).map(({ site }) => site.zone);
  const stops = (zone: string, i: number): boolean =>
    zone !== '' &&
    living.indexOf(zone) === i &&
    2 * living.filter((other) => other !== zone).length <= voters.length;
  return living.some(stops) ? living.filter(stops) : NONE;
}

/** One store for each of their zones. */
function zonesAmong(sites: readonly Site[]): Site[] {
  const found: Site[] = [];
  for (const site of sites) if (!found.some(({ zone }) => zone === site.zone)) found.push(site);
  return found;
}

/** Notes a state that the Region may pass through. */
function expose(placed: Placed, copies: readonly Copy[]): void {
  const more = zonesThatStop(copies).filter((zone) => !placed.stoppedEver.includes(zone));
  if (more.length > 0) placed.stoppedEver = [...placed.stoppedEver, ...more];
}

function count(site: Site, flow: Flow, mib: number, sign: 1 | -1): void {
  site.mib += sign * mib;
  site.replicas += sign;
  flow.replicas++;
  flow.mib += mib;
  flow.cost += costOf(mib);
}
