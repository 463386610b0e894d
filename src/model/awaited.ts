import type { ProcessId, RegionId } from './ids.ts';
import type { KeyRange } from './region.ts';
import type { SimTime } from './time.ts';
import type { Ts } from './ts.ts';
import type { SinkError } from './words/servers.ts';

/** A reply that a server is waiting for from another server. Servers only list these; `engine/causes/` follows them to a root cause. */
export type AwaitedReply =
  /** Waiting for a timestamp or a route from `member`, which the caller believes to be PD's leader. */
  | {
      readonly on: 'pd';
      readonly member: ProcessId;
      readonly sentAt: SimTime;
      readonly isBackingOff: boolean;
    }
  /**
   * Waiting for a request on an encoded key. `pd` identifies the cluster, `region` is the Region it was routed to, and `store` is null
   * during a backoff.
   */
  | {
      readonly on: 'region';
      readonly key: string;
      readonly pd: ProcessId;
      readonly store: ProcessId | null;
      readonly region: RegionId;
      readonly isRead: boolean;
      readonly sentAt: SimTime;
    }
  /** Waiting for another transaction, which holds a lock on `key`, to end. */
  | { readonly on: 'lock'; readonly key: string; readonly startTs: Ts }
  /** Waiting to be granted a pessimistic lock. Only the store knows whether the request is blocked, and by whom. */
  | { readonly on: 'grant'; readonly startTs: Ts }
  /** Waiting for a database, broker or object store. `error` ended an earlier attempt, and `retryAt` is null during an attempt. */
  | {
      readonly on: 'target';
      readonly server: ProcessId;
      readonly error: SinkError | null;
      readonly retryAt: SimTime | null;
    };

/** A range whose resolved ts a capture waits for. */
export interface RangeAwaitingResolvedTs {
  readonly range: KeyRange;
  /** The range's subscription at a store; null while the range has to be subscribed again. */
  readonly subscription: {
    readonly store: ProcessId;
    readonly requestId: number;
    /** The subscribed Region, which may have been split or merged away since. */
    readonly region: RegionId;
    readonly resolved: Ts;
    readonly since: SimTime;
  } | null;
}
