import type { ProcessId, RegionId } from './ids.ts';
import type { KeyRange } from './region.ts';
import type { SimTime } from './time.ts';
import type { Ts } from './ts.ts';
import type { SinkError } from './words/servers.ts';

/** What a server has asked of another one and not got yet. Servers only list these; `engine/causes/` follows them. */
export type AwaitedReply =
  /** A timestamp or a route, from the member that it takes for PD's leader. */
  | {
      readonly on: 'pd';
      readonly member: ProcessId;
      readonly sentAt: SimTime;
      readonly isBackingOff: boolean;
    }
  /** A call for an encoded key. `pd` tells the cluster, `region` is that of its route, and `store` is null during a backoff. */
  | {
      readonly on: 'region';
      readonly key: string;
      readonly pd: ProcessId;
      readonly store: ProcessId | null;
      readonly region: RegionId;
      readonly isRead: boolean;
      readonly sentAt: SimTime;
    }
  /** The end of another transaction. */
  | { readonly on: 'lock'; readonly key: string; readonly startTs: Ts }
  /** A pessimistic lock for this transaction. Only the store knows whether the request waits, and for whom. */
  | { readonly on: 'grant'; readonly startTs: Ts }
  /** A database, broker or object store. `error` ended an earlier try, and `retryAt` is null while a try is under way. */
  | {
      readonly on: 'target';
      readonly server: ProcessId;
      readonly error: SinkError | null;
      readonly retryAt: SimTime | null;
    };

/** A range whose resolved ts a capture waits for. */
export interface AwaitedRange {
  readonly range: KeyRange;
  /** Null while the range has to be subscribed again. */
  readonly subscription: {
    readonly store: ProcessId;
    readonly requestId: number;
    /** It may have been split or merged away since. */
    readonly region: RegionId;
    readonly resolved: Ts;
    readonly since: SimTime;
  } | null;
}
