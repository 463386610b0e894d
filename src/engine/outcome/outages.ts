import { IdArray } from '../../base/id-map.ts';
import type { RegionId } from '../../model/ids.ts';
import type { Peer, Region } from '../../model/region.ts';
import { hasQuorum, coveringRange, isVoter } from '../../model/region.ts';
import type { SimTime } from '../../model/time.ts';
import type { World } from '../../sim/world.ts';
import { regionExistsAmong, regionsOf, upstreamStores } from '../servers/regions.ts';
import { storeProcess } from '../servers/stores.ts';
import type { UnavailabilityInterval } from './gaps.ts';

/** A period in which a Region was stopped for longer than an election explains. */
export interface Outage {
  readonly region: RegionId;
  readonly since: SimTime;
  /** When the outage ended; null while it lasts. */
  readonly until: SimTime | null;
  /** True if more than half of the Region's voters were running when the outage was noticed. */
  readonly hasMajority: boolean;
  readonly noticedAt: SimTime;
}

/** A Region that was not working at the last check. */
interface Stop {
  readonly region: Region;
  readonly since: SimTime;
  readonly hasLeader: boolean;
  /** Why the Region is stopped; null while it may only be transferring its leadership, or be between two writes. */
  readonly cause: 'no-majority' | 'no-leader' | null;
  readonly isOutage: boolean;
  /**
   * True if the Region was seen making no progress at only one check, although it had a leader and a majority. It may just have had a write
   * in flight.
   */
  readonly isDoubtful: boolean;
}

/**
 * How many times per election timeout the Regions are checked while all is well. While a Region has no leader, they are checked at every
 * sample.
 */
const CHECKS_PER_ELECTION = 5;
const OUTAGES_MAX = 2_000;
/** If more Regions than this stop and recover together, they are reported as one gap in service even if other Regions lie between them. */
const APART_MAX = 8;

/** Finds upstream Regions that could serve no write, so that a sparse load hides no outage. Its lists are replaced, never mutated. */
export class RegionOutageTracker {
  all: readonly Outage[] = [];
  /** The ongoing gaps in service of the Regions that are stopped now. */
  gaps: readonly UnavailabilityInterval[] = [];
  private stops: ReadonlyMap<RegionId, Stop> = new Map();
  private nextLookAt: SimTime = 0;
  /** How far each Region's leader had applied at the last check. */
  private applied = new IdArray<number>();

  constructor(private readonly electionUs: number) {}

  /** Makes the next sample check every Region for an outage. Call when a store has stopped. */
  lookSoon(): void {
    this.nextLookAt = 0;
  }

  /** Checks the Regions if a check is due, and returns the gaps that have ended. */
  sample(world: World): readonly UnavailabilityInterval[] {
    const { now } = world;
    if (now < this.nextLookAt) return [];
    const previousStops = this.stops;
    const stops = this.look(world);
    const isUrgent = [...stops.values()].some(({ hasLeader }) => !hasLeader);
    this.nextLookAt = isUrgent ? now : now + Math.floor(this.electionUs / CHECKS_PER_ELECTION);
    if (stops.size + previousStops.size === 0) return [];
    this.stops = stops;
    this.gaps = gapsOf([...stops.values()]);
    this.noteOutages(previousStops, now);
    return gapsOf([...previousStops.values()].filter(({ region }) => !stops.has(region.id)));
  }

  /** Closes all open gaps and returns them. Call when the upstream Regions are no longer used. */
  abandon(): readonly UnavailabilityInterval[] {
    const { gaps } = this;
    this.gaps = [];
    this.stops = new Map();
    return gaps;
  }

  clone(): RegionOutageTracker {
    return Object.assign(new RegionOutageTracker(this.electionUs), this);
  }

  private look(world: World): Map<RegionId, Stop> {
    const workingRegions = this.working(world);
    const stops = new Map<RegionId, Stop>();
    let isCurrent: ((region: Region) => boolean) | undefined;
    for (const region of regionsOf(world, workingRegions).values()) {
      const hasLeader = this.applied.get(region.id) !== undefined;
      const knownStop = this.stops.get(region.id);
      // Verify that a Region which was unavailable at the last check still exists: it can recover and be merged away between two checks.
      if (!hasLeader || knownStop !== undefined) {
        isCurrent ??= regionExistsAmong(regionsOf(world));
        if (!isCurrent(region)) continue;
      }
      stops.set(region.id, this.stopOf(region, hasLeader, knownStop, world));
    }
    return stops;
  }

  /** The Regions that have a running majority, and whose leader has applied its whole log, or more than at the last check. */
  private working(world: World): IdArray<true> {
    const workingRegions = new IdArray<true>();
    const previousApplied = this.applied;
    this.applied = new IdArray();
    for (const { store, isUp } of upstreamStores(world)) {
      if (!isUp) continue;
      for (const { isLeader, region, appliedIndex, raft } of store.replicas()) {
        if (!isLeader) continue;
        this.applied.set(region.id, Math.max(appliedIndex, this.applied.get(region.id) ?? 0));
        if (appliedIndex > (previousApplied.get(region.id) ?? 0) || appliedIndex === raft.lastIndex)
          workingRegions.set(region.id, true);
      }
    }
    // A leader that has just lost its majority still looks healthy, so check the majorities if any store is not up.
    if (upstreamStores(world).every(({ isUp }) => isUp)) return workingRegions;
    const checkedRegions = new IdArray<true>();
    for (const region of regionsOf(world).values())
      if (workingRegions.get(region.id) === true && hasQuorum(region, (peer) => runs(peer, world)))
        checkedRegions.set(region.id, true);
    return checkedRegions;
  }

  private stopOf(region: Region, hasLeader: boolean, known: Stop | undefined, world: World): Stop {
    const { now } = world;
    const { electionUs } = this;
    const hasMajority = hasQuorum(region, (peer) => runs(peer, world));
    const canServe = hasLeader && hasMajority;
    const since = known === undefined || (known.isDoubtful && !canServe) ? now : known.since;
    const areAllVotersUp = region.peers.filter(isVoter).every((peer) => runs(peer, world));
    // Followers notice a dead leader within two election timeouts.
    const isOutage =
      known?.isOutage === true || now - since >= (areAllVotersUp ? electionUs : 2 * electionUs);
    const stop = { region, since, hasLeader, isOutage, isDoubtful: known === undefined && canServe };
    if (!hasMajority) return { ...stop, cause: 'no-majority' };
    const isFirstElection = areAllVotersUp && now <= electionUs;
    const isLeaderless = !hasLeader && known?.hasLeader === false && !isFirstElection;
    const isCertain = isLeaderless || isOutage || (known?.cause ?? null) !== null;
    return { ...stop, cause: isCertain ? 'no-leader' : null };
  }

  private noteOutages(before: ReadonlyMap<RegionId, Stop>, now: SimTime): void {
    const isOver = ({ region, until }: Outage) => until === null && !this.stops.has(region);
    if (this.all.some(isOver))
      this.all = this.all.map((each) => (isOver(each) ? { ...each, until: now } : each));
    const pendingOutages = [...this.stops.values()]
      .filter(({ region, isOutage }) => isOutage && before.get(region.id)?.isOutage !== true)
      .slice(0, OUTAGES_MAX - this.all.length)
      .map(({ region, since, cause }) => ({
        region: region.id,
        since,
        until: null,
        hasMajority: cause !== 'no-majority',
        noticedAt: now,
      }));
    if (pendingOutages.length > 0) this.all = [...this.all, ...pendingOutages];
  }
}

function runs({ storeId }: Peer, world: World): boolean {
  return world.process(storeProcess(storeId, world)).health === 'up';
}

/**
 * Converts unavailable Regions to gaps in service. Adjacent Regions that were found unavailable at the same time and for the same cause
 * share a gap.
 */
function gapsOf(stops: readonly Stop[]): UnavailabilityInterval[] {
  const groups = new Map<string, UnavailabilityInterval[]>();
  for (const { region, since, cause } of stops.toSorted((a, b) =>
    a.region.startKey < b.region.startKey ? -1 : 1,
  )) {
    if (cause === null) continue;
    const { id, startKey, endKey } = region;
    const group = groups.get(`${since} ${cause}`) ?? [];
    group.push({ startKey, endKey, regions: [id], zone: null, from: since, until: null, cause });
    groups.set(`${since} ${cause}`, group);
  }
  return [...groups.values()].flatMap((group) => {
    const rows: UnavailabilityInterval[][] = [];
    for (const gap of group) {
      const row = rows.at(-1);
      if (row !== undefined && (group.length > APART_MAX || row.at(-1)?.endKey === gap.startKey))
        row.push(gap);
      else rows.push([gap]);
    }
    return rows.map(joined);
  });
}

function joined(gaps: readonly UnavailabilityInterval[]): UnavailabilityInterval {
  const coveringGap = gaps.reduce((all, gap) => ({ ...all, ...coveringRange(all, gap) }));
  return { ...coveringGap, regions: gaps.flatMap(({ regions }) => regions).sort((a, b) => a - b) };
}
