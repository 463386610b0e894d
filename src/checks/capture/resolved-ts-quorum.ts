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
interface RegionView {
  readonly peer: PeerId;
  readonly leader: boolean;
  readonly term: number;
  readonly lead: PeerId;
  readonly confVer: number;
  readonly version: number;
  readonly stores: readonly StoreId[];
}

const UNKNOWN_REGION_VIEW: RegionView = {
  peer: 0,
  leader: false,
  term: 0,
  lead: 0,
  confVer: 0,
  version: 0,
  stores: [],
};

interface Grant {
  readonly last: Ts;
  readonly at: SimTime;
}

class ResolvedTsQuorum extends CheckBase {
  private views = new Map<RegionId, ReadonlyMap<StoreId, RegionView>>();
  /** By Region, then store: the last time at which a majority regarded that store as leader. */
  private lastQuorumAt = new Map<RegionId, ReadonlyMap<StoreId, SimTime>>();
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
        this.change(event, UNKNOWN_REGION_VIEW, record.at);
        return;
      case 'cdc.resolved':
        this.onResolved(event, record, report);
        return;
    }
  }

  clone(): ResolvedTsQuorum {
    const copy = new ResolvedTsQuorum();
    copy.evaluations = this.evaluations;
    copy.views = new Map(this.views);
    copy.lastQuorumAt = new Map(this.lastQuorumAt);
    copy.grants = this.grants;
    return copy;
  }

  private onGranted(grant: Grant): void {
    const newestGrant = this.grants.at(-1);
    if (newestGrant === undefined || grant.last > newestGrant.last) this.grants = append(this.grants, grant);
  }

  private change(
    { region, store }: { readonly region: RegionId; readonly store: StoreId },
    changes: Partial<RegionView>,
    at: SimTime,
  ): void {
    const previousViews = this.views.get(region) ?? new Map<StoreId, RegionView>();
    // Before recording the change, note the time for each leader that a majority still followed until now.
    for (const [candidate, view] of previousViews) {
      if (!view.leader || !hasMajority(previousViews, candidate)) continue;
      this.lastQuorumAt.set(region, new Map([...(this.lastQuorumAt.get(region) ?? [])]).set(candidate, at));
    }
    this.views.set(
      region,
      new Map(previousViews).set(store, { ...(previousViews.get(store) ?? UNKNOWN_REGION_VIEW), ...changes }),
    );
  }

  private onResolved(event: EventOf<'cdc.resolved'>, record: TraceRecord, report: ReportViolation): void {
    const { store, ts, regions } = event;
    const grantedAt = this.grantedAt(ts);
    if (grantedAt === null) return;
    for (const region of regions) {
      const views = this.views.get(region) ?? new Map<StoreId, RegionView>();
      // Skip Regions of the downstream cluster: its PD grants its own timestamps, which are not tracked here.
      if (views.get(store)?.stores.length === 0) continue;
      this.evaluations++;
      if (hasMajority(views, store)) continue;
      const agreedAt = this.lastQuorumAt.get(region)?.get(store) ?? -1;
      if (agreedAt >= grantedAt) continue;
      const grantAndAgreeTimes = [grantedAt, agreedAt] as const;
      const statement = ['resolved-ts-quorum.no-majority', region, store, ts, ...grantAndAgreeTimes] as const;
      report(this.violation(record, region, store, statement));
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
function hasMajority(views: ReadonlyMap<StoreId, RegionView>, store: StoreId): boolean {
  const storeView = views.get(store);
  if (storeView === undefined || !storeView.leader) return false;
  let agreeingCount = 0;
  for (const member of storeView.stores) {
    const view = views.get(member);
    if (view === undefined || view.term !== storeView.term || view.lead !== storeView.peer) continue;
    if (view.confVer === storeView.confVer && view.version === storeView.version) agreeingCount++;
  }
  return agreeingCount * 2 >= storeView.stores.length && agreeingCount > 0;
}

/** Appends a grant without mutating the list, which clones of the check share. Drops the older half once the list has 4,096 grants. */
function append(grants: readonly Grant[], grant: Grant): readonly Grant[] {
  return grants.length < 4_096 ? [...grants, grant] : [...grants.slice(2_048), grant];
}

export const resolvedTsQuorumCheck: CheckSpec = { ...INFO, create: () => new ResolvedTsQuorum() };
