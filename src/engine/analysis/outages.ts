import type { RegionId } from '../../model/ids.ts';
import type { Region } from '../../model/region.ts';
import { isVoter, rangesOverlap } from '../../model/region.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { World } from '../../sim/world.ts';
import { StoreActor } from '../../systems/tikv/index.ts';
import { storeProcess } from '../servers/stores.ts';

/** For longer than an election explains, a Region had no leader, or one that applied nothing of what it had taken in. */
export interface Outage {
  readonly region: RegionId;
  readonly since: SimTime;
  /** Null while it lasts. */
  readonly until: SimTime | null;
  /** More than half of its voters were running when it was noticed. */
  readonly hasMajority: boolean;
}

interface Look {
  region: Region;
  applied: number;
  works: boolean;
}

/** Looks in one election timeout: that is how exact the times are. */
const LOOKS = 5;
const OUTAGES_MAX = 2_000;

/** Finds the outages of upstream Regions. No promise is broken by one, so no check would tell of it. */
export class Outages {
  all: readonly Outage[] = [];
  private lookedAt: SimTime = 0;
  private last: ReadonlyMap<RegionId, Look> = new Map();
  private stoppedAt = new Map<RegionId, SimTime>();

  constructor(private readonly raft: ScenarioDoc['config']['raft']) {}

  /** Returns those that are noticed now. */
  sample(world: World): readonly Outage[] {
    const { now } = world;
    const electionUs = this.raft.electionTicks * this.raft.tickUs;
    if (now < this.lookedAt + electionUs / LOOKS) return [];
    this.lookedAt = now;
    const looks = this.look(world);
    this.last = looks;
    for (const id of this.stoppedAt.keys()) if (looks.get(id)?.works !== false) this.stoppedAt.delete(id);
    const isOver = ({ region, until }: Outage) => until === null && !this.stoppedAt.has(region);
    if (this.all.some(isOver))
      this.all = this.all.map((each) => (isOver(each) ? { ...each, until: now } : each));

    const open = new Set(this.all.filter(({ until }) => until === null).map(({ region }) => region));
    const news: Outage[] = [];
    for (const { region, works } of looks.values()) {
      if (works || open.has(region.id) || this.all.length >= OUTAGES_MAX) continue;
      const since = this.stoppedAt.get(region.id) ?? now;
      this.stoppedAt.set(region.id, since);
      const voters = region.peers.filter(isVoter);
      const running = voters.filter(({ storeId }) => world.process(storeProcess(storeId)).health === 'up');
      // Followers miss a dead leader within two election timeouts.
      const explainedUs = running.length < voters.length ? 2 * electionUs : electionUs;
      if (now - since < explainedUs || isOutdated(region, looks)) continue;
      news.push({ region: region.id, since, until: null, hasMajority: running.length * 2 > voters.length });
    }
    if (news.length > 0) this.all = [...this.all, ...news];
    return news;
  }

  clone(): Outages {
    const copy = new Outages(this.raft);
    copy.all = this.all;
    copy.lookedAt = this.lookedAt;
    copy.last = this.last;
    copy.stoppedAt = new Map(this.stoppedAt);
    return copy;
  }

  private look(world: World): Map<RegionId, Look> {
    const looks = new Map<RegionId, Look>();
    for (const { actor, cluster, health } of world.allProcesses()) {
      if (!(actor instanceof StoreActor) || cluster !== 'upstream') continue;
      for (const { region, initialized, isLeader, appliedIndex, raft } of actor.replicas()) {
        if (!initialized) continue;
        let look = looks.get(region.id);
        if (look === undefined) looks.set(region.id, (look = { region, applied: 0, works: false }));
        if (
          region.epoch.confVer + region.epoch.version >
          look.region.epoch.confVer + look.region.epoch.version
        )
          look.region = region;
        if (!isLeader || health !== 'up') continue;
        look.applied = Math.max(look.applied, appliedIndex);
        look.works ||=
          appliedIndex === raft.lastIndex || appliedIndex > (this.last.get(region.id)?.applied ?? 0);
      }
    }
    return looks;
  }
}

/** A store that was away may still hold a Region that has been merged into another. */
function isOutdated(region: Region, looks: ReadonlyMap<RegionId, Look>): boolean {
  for (const { region: other } of looks.values())
    if (other.epoch.version > region.epoch.version && rangesOverlap(other, region)) return true;
  return false;
}
