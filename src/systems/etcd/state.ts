import { unreachable } from '../../base/assert.ts';
import type { EtcdRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { ActorContext } from '../../sim/actor.ts';
import { LeaseTable } from './leases.ts';
import type {
  EtcdEvent,
  EtcdGrant,
  EtcdOp,
  EtcdRange,
  EtcdResponse,
  EtcdRevoke,
  EtcdTap,
  EtcdTxn,
  EtcdWatch,
} from './msg.ts';
import { EtcdStore } from './store.ts';

export const HEADER_BYTES = 40;

/** A change to etcd's keys or leases, as written to the log. It takes effect, and is answered, once it is durable there. */
export type Change =
  | { readonly type: 'request'; readonly from: ProcessId; readonly request: EtcdGrant | EtcdRevoke | EtcdTxn }
  | { readonly type: 'expire'; readonly lease: number };

/** A member's duties for a change that it applies. Of all members, one replies to the client, and one traces the change. */
export interface ApplyDuties {
  readonly replies: boolean;
  readonly traces: boolean;
}

interface Watcher {
  readonly process: ProcessId;
  readonly watch: number;
  readonly prefix: string;
  /** The first revision to send. The watcher has already seen earlier events, possibly at a member that was further ahead. */
  readonly startRevision: number;
}

/**
 * The state machine of etcd, both single and replicated: keys, leases and watchers.
 *
 *     change ──▶ keys and leases, revision + 1 ──▶ tap, answer, events to watchers
 */
export class EtcdState {
  private store = new EtcdStore();
  private watchers = new Map<string, Watcher>();
  leases = new LeaseTable();

  constructor(private readonly tap: EtcdTap | null) {}

  get revision(): number {
    return this.store.revision;
  }

  apply(change: Change, duties: ApplyDuties, ctx: ActorContext): void {
    if (change.type === 'expire') {
      const lease = this.leases.remove(change.lease);
      if (lease === null) return;
      ctx.sometimes('etcd.lease-expired', duties.traces);
      if (duties.traces) ctx.trace({ kind: 'etcd.lease-expired', lease: lease.id, owner: lease.owner });
      this.publish(this.store.deleteLeased(lease.id), ctx);
      return;
    }
    const { from, request } = change;
    switch (request.kind) {
      case 'etcd.grant': {
        const { id, ttlUs } = request;
        const lease = this.leases.grant(from, ttlUs, ctx.monotonicUs()).id;
        if (duties.replies)
          answer(from, { kind: 'etcd.grant-response', bytes: HEADER_BYTES, id, lease, ttlUs }, ctx);
        return;
      }
      case 'etcd.revoke': {
        const hadLease = this.leases.remove(request.lease) !== null;
        if (duties.replies)
          answer(from, { kind: 'etcd.revoke-response', bytes: HEADER_BYTES, id: request.id }, ctx);
        if (hadLease) this.publish(this.store.deleteLeased(request.lease), ctx);
        return;
      }
      case 'etcd.txn':
        this.applyTxn(from, request, duties, ctx);
        return;
      default:
        unreachable(request);
    }
  }

  /** Answers a range request from the applied state. */
  onRange(from: ProcessId, request: EtcdRange, ctx: ActorContext): void {
    const kvs = this.store.range(request.key, request.prefix);
    const bytes = HEADER_BYTES + kvs.reduce((sum, kv) => sum + kv.key.length + kv.value.length, 0);
    const { revision } = this.store;
    answer(from, { kind: 'etcd.range-response', bytes, id: request.id, revision, kvs }, ctx);
  }

  onWatch(from: ProcessId, request: EtcdWatch, ctx: ActorContext): void {
    const { watch, prefix, startRevision } = request;
    if (startRevision !== 0 && startRevision <= this.store.compactedRevision) {
      ctx.sometimes('etcd.watch-compacted');
      this.sendEvents(from, watch, [], this.store.compactedRevision, ctx);
      return;
    }
    this.watchers.set(watcherKey(from, watch), { process: from, watch, prefix, startRevision });
    const missedEvents = startRevision === 0 ? [] : this.store.eventsSince(prefix, startRevision);
    ctx.sometimes('etcd.watch-catches-up', missedEvents.length > 0);
    this.sendEvents(from, watch, missedEvents, 0, ctx);
  }

  cancelWatch(from: ProcessId, watch: number): void {
    this.watchers.delete(watcherKey(from, watch));
  }

  /** Returns the processes that have a watch. */
  watching(): ReadonlySet<ProcessId> {
    return new Set([...this.watchers.values()].map(({ process }) => process));
  }

  /** Drops the watches of a process whose connection has ended. */
  forgetWatcher(process: ProcessId): void {
    for (const [key, watcher] of this.watchers) if (watcher.process === process) this.watchers.delete(key);
  }

  clone(): EtcdState {
    const copy = this.durable();
    copy.watchers = new Map(this.watchers);
    return copy;
  }

  /** Returns a copy of the keys, revisions and leases. Watches belong to connections, so they are not copied. */
  durable(): EtcdState {
    const copy = new EtcdState(this.tap);
    copy.store = this.store.clone();
    copy.leases = this.leases.clone();
    return copy;
  }

  /**
   * Returns the summary of etcd that the page shows. The winner of TiCDC's owner election is the key under `electionPrefix` with the
   * smallest create revision; its value is the capture's id. `nowUs` is the monotonic clock of `process`.
   */
  status(process: ProcessId, electionPrefix: string, nowUs: number): Omit<EtcdRow, 'insidePd'> {
    let holder = null;
    for (const kv of this.store.range(electionPrefix, true)) {
      if (holder === null || kv.createRevision < holder.createRevision) holder = kv;
    }
    const lease = holder === null ? null : this.leases.get(holder.lease);
    return {
      process,
      revision: this.store.revision,
      owner: holder === null ? null : holder.value,
      ownerProcess: lease === null ? null : lease.owner,
      ownerLeaseLeftUs: lease === null ? 0 : Math.max(0, lease.expiresAtUs - nowUs),
      leases: this.leases.size,
    };
  }

  private applyTxn(from: ProcessId, request: EtcdTxn, duties: ApplyDuties, ctx: ActorContext): void {
    const { id, compares, success, failure } = request;
    const hasMissingLease = this.missingLease(success) || this.missingLease(failure);
    const result = hasMissingLease
      ? { succeeded: false, ranges: [], events: [] }
      : this.store.txn(compares, success, failure);
    const { revision } = this.store;
    const { succeeded, ranges } = result;
    const error = hasMissingLease ? 'requested lease not found' : '';
    if (duties.traces)
      for (const event of result.events) if (event.type === 'put') this.tap?.onPut(from, event.kv, ctx);
    if (duties.replies)
      answer(
        from,
        { kind: 'etcd.txn-response', bytes: HEADER_BYTES, id, succeeded, revision, ranges, error },
        ctx,
      );
    this.publish(result.events, ctx);
  }

  private missingLease(ops: readonly EtcdOp[]): boolean {
    return ops.some((op) => op.type === 'put' && op.lease !== 0 && !this.leases.has(op.lease));
  }

  private publish(events: readonly EtcdEvent[], ctx: ActorContext): void {
    if (events.length === 0) return;
    if (ctx.reaches('etcd.history', this.store.revision)) this.store.compact(ctx.limit('etcd.history'));
    for (const { process, watch, prefix, startRevision } of this.watchers.values()) {
      const matchingEvents = events.filter(
        ({ kv }) => kv.modRevision >= startRevision && kv.key.startsWith(prefix),
      );
      if (matchingEvents.length > 0) this.sendEvents(process, watch, matchingEvents, 0, ctx);
    }
  }

  private sendEvents(
    to: ProcessId,
    watch: number,
    events: readonly EtcdEvent[],
    compactedRevision: number,
    ctx: ActorContext,
  ): void {
    const bytes =
      HEADER_BYTES + events.reduce((sum, event) => sum + event.kv.key.length + event.kv.value.length, 0);
    const revision = this.store.revision;
    answer(to, { kind: 'etcd.watch-events', bytes, watch, revision, events, compactedRevision }, ctx);
  }
}

function watcherKey(process: ProcessId, watch: number): string {
  return `${process}/${watch}`;
}

/** Sends a response. The wrapper lets the compiler check each response against its type. */
export function answer(to: ProcessId, response: EtcdResponse, ctx: ActorContext): void {
  ctx.send(to, response);
}
