import type { RegionId, StoreId } from '../../model/ids.ts';
import { clusterOf } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { KeyRange } from '../../model/region.ts';
import { intersectKeyRanges } from '../../model/region.ts';
import type { SimTime } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { SubscriptionState } from '../../model/words/violations/capture.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import type { FirstApplyOfWrite, AppliedWriteTracker, WriteProposal } from '../shared/applied-writes.ts';
import { RangeMap } from '../shared/range-map.ts';

const INFO = {
  id: 'resolved-ts-safety',
  title: 'Resolved timestamp safety',
  words:
    'After a store has published a resolved ts for a range, no write at or below that timestamp takes effect in the range or is sent for the first time. A subscription gets no resolved ts before its incremental scan has finished, and its resolved ts only increases.',
  source: 'rfcs: text/0083-rawkv-change-data-capture.md; tikv#12156',
  noticeable: false,
  kinds: [
    'region.updated',
    'raft.applied',
    'region.destroyed',
    'raft.snapshot-applied',
    'raft.recovered',
    'cdc.subscribed',
    'cdc.initialized',
    'cdc.resolved',
    'cdc.sent',
    'cdc.error',
  ],
} as const satisfies CheckInfo;

/** A resolved ts that a store published for a key range: its promise that every write up to `ts` has been seen. */
interface Claim {
  readonly ts: Ts;
  readonly store: StoreId;
  readonly region: RegionId;
  readonly at: SimTime;
}

function stronger(claim: Claim, held: Claim): boolean {
  return claim.ts > held.ts;
}

/**
 * A capture's subscription to a Region on one store, with these states:
 *
 *     subscribed ──▶ scanning ──cdc.initialized──▶ normal ──cdc.error──▶ ended
 *                       └───────────cdc.error──────────────────────────────┘
 */
interface Subscription {
  readonly state: 'scanning' | 'normal' | 'ended';
  /** The subscribed keys: the requested range, clipped to the Region as its store had it then. Null if that is empty. */
  readonly range: KeyRange | null;
  readonly resolved: Ts;
}

/**
 * Checks that no write takes effect at or below a resolved ts that any store has already published for its key. A write is also too late if
 * the store that proposed it applies it after publishing such a resolved ts itself, even if another store applied it earlier.
 */
class ResolvedTsSafety extends CheckBase {
  private readonly writes: AppliedWriteTracker;
  private claims = new RangeMap<Claim>();
  private claimsOf = new Map<StoreId, RangeMap<Claim>>();
  /** By store, then Region: the Region's key range as that store knows it. */
  private locals = new Map<StoreId, Map<RegionId, KeyRange>>();
  /** The subscriptions by store, then by `region/request`. */
  private subscriptions = new Map<StoreId, Map<string, Subscription>>();
  /** Writes that another store has applied and their proposer has not yet: by Region, then log index. */
  private unappliedWrites = new Map<RegionId, Map<number, readonly WriteProposal[]>>();

  constructor({ writes }: SharedCheckState) {
    super(INFO, writes);
    this.writes = writes;
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.writes.observe(record, (write, applied) => this.onEffective(write, applied, report));
    const event = record.event;
    switch (event.kind) {
      case 'region.updated':
        if (event.cluster === 'upstream') {
          nested(this.locals, event.store).set(event.region, {
            startKey: event.startKey,
            endKey: event.endKey,
          });
        }
        return;
      case 'region.destroyed':
        this.locals.get(event.store)?.delete(event.region);
        this.dropBehind(event.region, event.store, Infinity);
        return;
      case 'raft.snapshot-applied':
        this.dropBehind(event.region, event.store, event.index);
        return;
      case 'raft.recovered':
        this.dropBehind(event.region, event.store, Infinity);
        this.subscriptions.delete(event.store);
        return;
      case 'raft.applied':
        this.onProposerApplied(event, record, report);
        return;
      case 'cdc.subscribed':
        this.onSubscribed(event);
        return;
      case 'cdc.initialized':
        this.onInitialized(event, record, report);
        return;
      case 'cdc.resolved':
        this.onResolved(event, record, report);
        return;
      case 'cdc.sent':
        this.onSent(event, record, report);
        return;
      case 'cdc.error': {
        const subscriptions = nested(this.subscriptions, event.store);
        const name = nameOf(event.region, event.requestId);
        const subscription = subscriptions.get(name);
        if (subscription !== undefined) subscriptions.set(name, { ...subscription, state: 'ended' });
        return;
      }
    }
  }

  clone(shared: SharedCheckState): ResolvedTsSafety {
    const copy = new ResolvedTsSafety(shared);
    copy.evaluations = this.evaluations;
    copy.claims = this.claims.clone();
    for (const [store, claims] of this.claimsOf) copy.claimsOf.set(store, claims.clone());
    for (const [store, locals] of this.locals) copy.locals.set(store, new Map(locals));
    for (const [store, list] of this.subscriptions) copy.subscriptions.set(store, new Map(list));
    for (const [region, list] of this.unappliedWrites) copy.unappliedWrites.set(region, new Map(list));
    return copy;
  }

  /* ---- Checks of writes against published resolved timestamps ---- */

  private onEffective(write: WriteProposal, applied: FirstApplyOfWrite, report: ReportViolation): void {
    if (write.cluster !== 'upstream') return;
    if (applied.store !== write.store) {
      const regionProposals = nested(this.unappliedWrites, write.region);
      regionProposals.set(write.index, [...(regionProposals.get(write.index) ?? []), write]);
    }
    this.judge(this.claims, write, applied, applied.store, report);
  }

  private onProposerApplied(
    event: EventOf<'raft.applied'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const regionProposals = this.unappliedWrites.get(event.region);
    if (regionProposals === undefined || regionProposals.size === 0) return;
    const end = event.from + event.terms.length - 1;
    for (const [index, writes] of [...regionProposals]) {
      if (index < event.from || index > end) continue;
      const remainingWrites: WriteProposal[] = [];
      for (const write of writes) {
        const claims = this.claimsOf.get(event.store);
        if (write.store !== event.store) remainingWrites.push(write);
        else if (claims !== undefined) this.judge(claims, write, record, event.store, report);
      }
      if (remainingWrites.length === 0) regionProposals.delete(index);
      else regionProposals.set(index, remainingWrites);
    }
  }

  private judge(
    claims: RangeMap<Claim>,
    write: WriteProposal,
    where: { readonly at: SimTime; readonly n: number },
    store: StoreId,
    report: ReportViolation,
  ): void {
    const claim = claims.get(encodeRawKey(write.key));
    if (claim === null) return;
    this.evaluations++;
    if (write.ts > claim.ts) return;
    const lateWriteDetails = [write.region, write.key, write.ts, store] as const;
    const claimDetails = [claim.store, claim.ts, claim.region, claim.at] as const;
    const statement = ['resolved-ts-safety.late-write', ...lateWriteDetails, ...claimDetails] as const;
    report(this.violation(where, write.region, claim.store, statement));
  }

  /** Stops waiting for a store to apply its own proposals up to index `upTo`, after a snapshot, a restart or the peer's removal. */
  private dropBehind(region: RegionId, store: StoreId, upTo: number): void {
    const regionProposals = this.unappliedWrites.get(region);
    if (regionProposals === undefined) return;
    for (const [index, writes] of [...regionProposals]) {
      if (index > upTo) continue;
      const remainingWrites = writes.filter((write) => write.store !== store);
      if (remainingWrites.length === 0) regionProposals.delete(index);
      else regionProposals.set(index, remainingWrites);
    }
  }

  /* ---- Tracking and checks of CDC subscriptions ---- */

  private onSubscribed(event: EventOf<'cdc.subscribed'>): void {
    const local = this.locals.get(event.store)?.get(event.region);
    nested(this.subscriptions, event.store).set(nameOf(event.region, event.requestId), {
      state: 'scanning',
      range: local === undefined ? event : intersectKeyRanges(local, event),
      resolved: 0 as Ts,
    });
  }

  private onInitialized(
    event: EventOf<'cdc.initialized'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const subscriptions = nested(this.subscriptions, event.store);
    const name = nameOf(event.region, event.requestId);
    const subscription = subscriptions.get(name);
    this.evaluations++;
    if (subscription?.state === 'scanning') {
      subscriptions.set(name, { ...subscription, state: 'normal' });
      return;
    }
    const { region, store, requestId } = event;
    const pastEventKind = subscription?.state === 'ended' ? 'subscription.ended' : 'subscription.initialized';
    const state: SubscriptionState = [subscription === undefined ? 'subscription.unknown' : pastEventKind];
    const statement = ['resolved-ts-safety.initialized', region, store, requestId, state] as const;
    report(this.violation(record, region, store, statement));
  }

  private onResolved(event: EventOf<'cdc.resolved'>, record: TraceRecord, report: ReportViolation): void {
    const { store, ts, regions, requestIds } = event;
    const subscriptions = nested(this.subscriptions, store);
    const locals = this.locals.get(store);
    for (let i = 0; i < regions.length; i++) {
      const region = regions[i] as RegionId;
      const name = nameOf(region, requestIds[i] as number);
      const subscription = subscriptions.get(name);
      this.evaluations++;
      const state = stateAgainst(subscription, ts);
      if (state !== null) {
        const details = [region, store, ts, requestIds[i] as number, state] as const;
        report(this.violation(record, region, store, ['resolved-ts-safety.published', ...details]));
      }
      if (subscription !== undefined && ts > subscription.resolved)
        subscriptions.set(name, { ...subscription, resolved: ts });
      const range = subscription === undefined ? (locals?.get(region) ?? null) : subscription.range;
      // The timestamps of the downstream cluster say nothing about upstream writes.
      if (range === null || clusterOf(record.by) === 'recovery') continue;
      const claim: Claim = { ts, store, region, at: record.at };
      this.claims.raise(range.startKey, range.endKey, claim, stronger);
      let storeClaims = this.claimsOf.get(store);
      if (storeClaims === undefined) {
        storeClaims = new RangeMap();
        this.claimsOf.set(store, storeClaims);
      }
      storeClaims.raise(range.startKey, range.endKey, claim, stronger);
    }
  }

  private onSent(event: EventOf<'cdc.sent'>, record: TraceRecord, report: ReportViolation): void {
    const subscription = this.subscriptions.get(event.store)?.get(nameOf(event.region, event.requestId));
    if (subscription === undefined) return;
    this.evaluations++;
    if (subscription.state !== 'ended' && event.ts > subscription.resolved) return;
    const { region, store, key, ts, requestId } = event;
    const state: SubscriptionState =
      subscription.state === 'ended'
        ? ['subscription.ended']
        : ['subscription.resolved', subscription.resolved];
    const statement = ['resolved-ts-safety.sent', region, store, key, ts, requestId, state] as const;
    report(this.violation(record, region, store, statement));
  }
}

/** Returns the state of the subscription that forbids it to publish `ts` as resolved; null if it may. */
function stateAgainst(known: Subscription | undefined, ts: Ts): SubscriptionState | null {
  if (known === undefined) return ['subscription.unknown'];
  if (known.state === 'scanning') return ['subscription.scanning'];
  if (known.state === 'ended') return ['subscription.ended'];
  return ts < known.resolved ? ['subscription.resolved', known.resolved] : null;
}

function nameOf(region: RegionId, requestId: number): string {
  return `${region}/${requestId}`;
}

function nested<K, L, V>(map: Map<K, Map<L, V>>, key: K): Map<L, V> {
  let innerMap = map.get(key);
  if (innerMap === undefined) {
    innerMap = new Map();
    map.set(key, innerMap);
  }
  return innerMap;
}

export const resolvedTsSafetyCheck: CheckSpec = { ...INFO, create: (shared) => new ResolvedTsSafety(shared) };
