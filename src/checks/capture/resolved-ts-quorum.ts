import type { PeerId, RegionId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'resolved-ts-quorum',
  title: 'Only a confirmed leader publishes a resolved ts',
  words:
    'A store publishes a resolved ts only if, after PD allocated that timestamp, a majority of the Region’s stores confirmed it as leader, in the same term and at the same epoch.',
  source: 'tikv: components/resolved_ts/src/advance.rs; tikv#7390',
  noticeable: false,
  kinds: [
    'tso.granted',
    'raft.role-changed',
    'raft.recovered',
    'region.updated',
    'region.destroyed',
    'cdc.resolved',
  ],
} as const satisfies CheckInfo;

/** One store's view of a Region: whom it takes for the leader, and the epoch. */
interface Belief {
  readonly peer: PeerId;
  readonly leader: boolean;
  readonly term: number;
  readonly lead: PeerId;
  readonly confVer: number;
  readonly version: number;
  readonly stores: readonly StoreId[];
}

const UNKNOWN: Belief = { peer: 0, leader: false, term: 0, lead: 0, confVer: 0, version: 0, stores: [] };

interface Grant {
  readonly last: Ts;
  readonly at: SimTime;
}

class ResolvedTsQuorum extends CheckBase {
  private beliefs = new Map<RegionId, ReadonlyMap<StoreId, Belief>>();
  /** By Region, then store: the last time at which a majority regarded that store as leader. */
  private agreed = new Map<RegionId, ReadonlyMap<StoreId, SimTime>>();
  /** The recent timestamp grants of the upstream PD, in ascending order. */
  private grants: readonly Grant[] = [];

  constructor() {
    super(INFO);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const event = record.event;
    switch (event.kind) {
      case 'tso.granted':
        if (event.cluster === 'upstream') this.onGranted({ last: event.last, at: record.at });
        return;
      case 'raft.role-changed': {
        const { peer, term, lead } = event;
        this.change(event, { peer, term, lead, leader: event.role === 'leader' }, record.at);
        return;
      }
      case 'raft.recovered':
        this.change(event, { term: event.term, lead: 0, leader: false }, record.at);
        return;
      case 'region.updated': {
        const { confVer, version, voters } = event;
        const stores = voters ?? event.stores;
        if (event.cluster === 'upstream') this.change(event, { confVer, version, stores }, record.at);
        return;
      }
      case 'region.destroyed':
        this.change(event, UNKNOWN, record.at);
        return;
      case 'cdc.resolved':
        this.onResolved(event, record, report);
        return;
    }
  }

  clone(): ResolvedTsQuorum {
    const copy = new ResolvedTsQuorum();
    copy.evaluations = this.evaluations;
    copy.beliefs = new Map(this.beliefs);
    copy.agreed = new Map(this.agreed);
    copy.grants = this.grants;
    return copy;
  }

  private onGranted(grant: Grant): void {
    const newest = this.grants.at(-1);
    if (newest === undefined || grant.last > newest.last) this.grants = append(this.grants, grant);
  }

  private change(
    { region, store }: { readonly region: RegionId; readonly store: StoreId },
    news: Partial<Belief>,
    at: SimTime,
  ): void {
    const before = this.beliefs.get(region) ?? new Map<StoreId, Belief>();
    // Before recording the change, note the time for each leader that a majority still followed until now.
    for (const [candidate, belief] of before) {
      if (!belief.leader || !hasMajority(before, candidate)) continue;
      this.agreed.set(region, new Map([...(this.agreed.get(region) ?? [])]).set(candidate, at));
    }
    this.beliefs.set(region, new Map(before).set(store, { ...(before.get(store) ?? UNKNOWN), ...news }));
  }

  private onResolved(event: EventOf<'cdc.resolved'>, record: TraceRecord, report: ReportViolation): void {
    const { store, ts, regions } = event;
    const grantedAt = this.grantedAt(ts);
    if (grantedAt === null) return;
    for (const region of regions) {
      const beliefs = this.beliefs.get(region) ?? new Map<StoreId, Belief>();
      // Skip Regions of the downstream cluster: its PD grants its own timestamps, which are not tracked here.
      if (beliefs.get(store)?.stores.length === 0) continue;
      this.evaluations++;
      if (hasMajority(beliefs, store)) continue;
      const agreedAt = this.agreed.get(region)?.get(store) ?? -1;
      if (agreedAt >= grantedAt) continue;
      const moments = [grantedAt, agreedAt] as const;
      const says = ['resolved-ts-quorum.no-majority', region, store, ts, ...moments] as const;
      report(this.violation(record, region, store, says));
    }
  }

  /** Returns when the upstream PD granted the first remembered batch of timestamps that reaches `ts`; null if `ts` is beyond all of them. */
  private grantedAt(ts: Ts): SimTime | null {
    let low = 0;
    let high = this.grants.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.grants[middle] as Grant).last < ts) low = middle + 1;
      else high = middle;
    }
    return this.grants[low]?.at ?? null;
  }
}

/**
 * True if `store` is a leader, and at least half of the Region's voters regard it as the leader of its term and epoch. Exactly half is
 * accepted, which is less than the store itself must require.
 */
function hasMajority(beliefs: ReadonlyMap<StoreId, Belief>, store: StoreId): boolean {
  const own = beliefs.get(store);
  if (own === undefined || !own.leader) return false;
  let agreeing = 0;
  for (const member of own.stores) {
    const belief = beliefs.get(member);
    if (belief === undefined || belief.term !== own.term || belief.lead !== own.peer) continue;
    if (belief.confVer === own.confVer && belief.version === own.version) agreeing++;
  }
  return agreeing * 2 >= own.stores.length && agreeing > 0;
}

/** Appends a grant without mutating the list, which clones of the check share. Drops the older half once the list has 4,096 grants. */
function append(grants: readonly Grant[], grant: Grant): readonly Grant[] {
  return grants.length < 4_096 ? [...grants, grant] : [...grants.slice(2_048), grant];
}

export const resolvedTsQuorumCheck: CheckSpec = { ...INFO, create: () => new ResolvedTsQuorum() };
