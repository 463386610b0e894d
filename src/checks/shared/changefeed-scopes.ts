import { isDdlSubscriptionId } from '../../model/catalogue.ts';
import type { ChangefeedId, ClusterName } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { KeyRange } from '../../model/region.ts';
import { coveringRange, rangeContains, rangeCovers } from '../../model/region.ts';
import { writesToTikv } from '../../model/sink-uri.ts';
import type { EventOf, TraceEvent } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { maxTs, minTs, TS_ZERO } from '../../model/ts.ts';
import type { ReplicatedTables } from './replicated-tables.ts';

/** What a changefeed must replicate: the changes in this key range after `startTs`. */
export interface ChangefeedScope extends KeyRange {
  readonly changefeed: ChangefeedId;
  /** False until the changefeed's first subscription. Until then its range is not known, and the whole key space is assumed. */
  readonly subscribed: boolean;
  readonly startTs: Ts;
}

/**
 * The key range and start ts of each changefeed, learned from the trace. The range is the smallest that covers all its subscriptions,
 * including any hole between them. The start ts is the smallest checkpoint that it ever subscribed from, or until then its first own
 * checkpoint; overwriting the checkpoint moves the start there. In a document with tables, the range applies only to raw keys, and
 * `ReplicatedTables` decides for rows.
 */
export class ChangefeedScopes {
  static readonly kinds = [
    'changefeed.writes-to',
    'changefeed.state-changed',
    'changefeed.checkpoint',
    'cdc.subscribed',
    'changefeed.overwritten',
    'recovery.reversed',
  ] as const;

  private scopes = new Map<ChangefeedId, ChangefeedScope>();
  /** Changefeeds that were removed or have finished. Their later events were already in flight, and promise nothing. */
  private removed = new Set<ChangefeedId>();
  /** Changefeeds whose sink is not TiKV. They need not replicate anything to the downstream cluster. */
  private nonTikvFeeds = new Set<ChangefeedId>();
  /**
   * Checkpoints that an operator has set, by changefeed. An earlier subscription that was still in flight cannot move the start before
   * them.
   */
  private overwritten = new Map<ChangefeedId, Ts>();
  /** The cluster that changefeeds read from: upstream, or the other cluster after a switchover. */
  source: ClusterName = 'upstream';
  /** A counter that is incremented whenever a changefeed's key range or start ts changes. */
  version = 0;
  /**
   * True if a changefeed has ended, left the downstream cluster or had its checkpoint overwritten, so that stale rows may remain
   * downstream. A switchover resets the flag.
   */
  leftovers = false;

  get(changefeed: ChangefeedId): ChangefeedScope | null {
    return this.scopes.get(changefeed) ?? null;
  }

  get size(): number {
    return this.scopes.size;
  }

  /** Returns the key range and start ts of every changefeed, in the order in which the changefeeds first appeared. */
  all(): ChangefeedScope[] {
    return [...this.scopes.values()];
  }

  entries(): [ChangefeedId, ChangefeedScope][] {
    return [...this.scopes];
  }

  /**
   * Updates the changefeeds' key ranges and start ts from an event. Returns true if the event is the first checkpoint or subscription of a
   * changefeed that is tracked from now on.
   */
  observe(event: TraceEvent): boolean {
    if (event.kind === 'changefeed.writes-to') this.onSink(event);
    if ('changefeed' in event && this.nonTikvFeeds.has(event.changefeed)) {
      if (isChangefeedRemoval(event)) {
        this.nonTikvFeeds.delete(event.changefeed);
        this.removed.add(event.changefeed);
      }
      return false;
    }
    if (event.kind === 'recovery.reversed') this.onReversed();
    if (event.kind === 'changefeed.overwritten') this.onOverwritten(event);
    if (event.kind === 'changefeed.state-changed') {
      this.onState(event);
      return false;
    }
    if (event.kind === 'changefeed.checkpoint') {
      if (this.scopes.has(event.changefeed) || this.removed.has(event.changefeed)) return false;
      const scope = { startKey: '', endKey: '', subscribed: false, startTs: event.checkpoint };
      this.set(event.changefeed, scope);
      return true;
    }
    return event.kind === 'cdc.subscribed' && this.onSubscribed(event);
  }

  /** Handles a CDC subscription. Returns true if it is the one with which the changefeed begins to be tracked. */
  private onSubscribed(event: EventOf<'cdc.subscribed'>): boolean {
    if (this.removed.has(event.changefeed)) return false;
    // Ignore subscriptions of tools and of the DDL job table. An undo, for example, reads the downstream cluster and need not replicate
    // anything to it.
    if (event.capture.startsWith('tool-') || isDdlSubscriptionId(event.changefeed)) return false;
    const { startKey, endKey } = event;
    const checkpointTs = maxTs(event.checkpointTs, this.overwritten.get(event.changefeed) ?? TS_ZERO);
    const knownScope = this.scopes.get(event.changefeed);
    if (knownScope === undefined || !knownScope.subscribed) {
      const startTs =
        knownScope !== undefined && knownScope.startTs < checkpointTs ? knownScope.startTs : checkpointTs;
      this.set(event.changefeed, { startKey, endKey, subscribed: true, startTs });
      return knownScope === undefined;
    }
    if (rangeCovers(knownScope, event) && knownScope.startTs <= checkpointTs) return false;
    const startTs = minTs(knownScope.startTs, checkpointTs);
    this.set(event.changefeed, { ...coveringRange(knownScope, event), subscribed: true, startTs });
    return false;
  }

  clone(): ChangefeedScopes {
    const copy = new ChangefeedScopes();
    copy.scopes = new Map(this.scopes);
    copy.removed = new Set(this.removed);
    copy.nonTikvFeeds = new Set(this.nonTikvFeeds);
    copy.version = this.version;
    copy.overwritten = new Map(this.overwritten);
    copy.source = this.source;
    copy.leftovers = this.leftovers;
    return copy;
  }

  /** Forgets a changefeed's key range and start ts when its sink changes to something other than TiKV. */
  private onSink({ changefeed, sink }: EventOf<'changefeed.writes-to'>): void {
    if (writesToTikv(sink)) {
      this.nonTikvFeeds.delete(changefeed);
      return;
    }
    this.nonTikvFeeds.add(changefeed);
    this.removed.delete(changefeed);
    if (this.scopes.has(changefeed)) this.end(changefeed);
  }

  /**
   * Forgets the key ranges of all changefeeds at a switchover. Both clusters are equal at this moment, so no stale rows are left
   * downstream.
   */
  private onReversed(): void {
    for (const changefeed of this.scopes.keys()) this.removed.add(changefeed);
    this.scopes.clear();
    this.source = 'recovery';
    this.leftovers = false;
    this.version++;
  }

  private onOverwritten({ changefeed, checkpoint }: EventOf<'changefeed.overwritten'>): void {
    const knownScope = this.scopes.get(changefeed);
    this.overwritten.set(changefeed, checkpoint);
    this.leftovers = true;
    if (knownScope !== undefined) this.set(changefeed, { ...knownScope, startTs: checkpoint });
  }

  private end(changefeed: ChangefeedId): void {
    this.overwritten.delete(changefeed);
    this.leftovers = true;
    this.scopes.delete(changefeed);
    this.version++;
  }

  private onState({ changefeed, state }: EventOf<'changefeed.state-changed'>): void {
    if (state !== 'removed' && state !== 'finished') {
      this.removed.delete(changefeed);
      return;
    }
    this.removed.add(changefeed);
    this.end(changefeed);
  }

  private set(changefeed: ChangefeedId, scope: Omit<ChangefeedScope, 'changefeed'>): void {
    this.scopes.set(changefeed, { ...scope, changefeed });
    this.version++;
  }
}

/** True if the event removes a changefeed. From then on it need not replicate anything, and a new changefeed may take its name. */
export function isChangefeedRemoval(event: TraceEvent): boolean {
  return event.kind === 'changefeed.state-changed' && event.state === 'removed';
}

export function coversAllKeys(scope: ChangefeedScope): boolean {
  return scope.startKey === '' && scope.endKey === '';
}

/** True if the changefeed must replicate the change of `userKey` that was committed at `ts`. */
export function scopeCoversChange(
  scope: ChangefeedScope,
  userKey: string,
  ts: number,
  replicated: ReplicatedTables,
): boolean {
  return (
    replicated.row(scope.changefeed, userKey, ts) ??
    (coversAllKeys(scope) || rangeContains(scope, encodeRawKey(userKey)))
  );
}
