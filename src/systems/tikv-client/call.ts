import type { ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import type { KeyRange, RegionEpoch } from '../../model/region.ts';
import type { ClientFailure } from '../../model/words/clients.ts';
import type { Message } from '../../sim/actor.ts';
import { BACKOFFS } from './backoff.ts';
import type { Backoff } from './backoff.ts';

const NO_EPOCH: RegionEpoch = { confVer: 0, version: 0 };
const NO_RANGE: KeyRange = { startKey: '', endKey: '' };

/** The number of attempts of one request that get distinct numbers in messages. No request is retried this often before its deadline. */
const ATTEMPTS_PER_CALL = 4_096;

/** An operation's request to one Region. The client adds the route and the call number, and retries until it gets a response. */
export interface CallSpec {
  /** The encoded key that selects the Region. */
  readonly encodedKey: string;
  /** The message without `request`, `call`, `region` and `epoch`, which every attempt fills in. */
  readonly body: Message;
  /** True if a lost response leaves no outcome undetermined, as for a read. */
  readonly readOnly: boolean;
  /**
   * All encoded keys of the request, if it has several. If they are not all in one Region, the call is not sent, and its operation replaces
   * it with others (`ClientHost.onSpansRegions`).
   */
  readonly keys?: readonly string[];
  /** An id that the client's operation gives this request, to recognise its response or failure. */
  readonly tag: number;
  /** The store to send the request to, once and whether or not it is the leader; its response is final. 0 to route by the Region cache. */
  readonly pinned: StoreId;
}

/** The common fields of a store's response to a call. */
export interface Answer extends Message {
  readonly request: number;
  readonly call: number;
  /** Set if the request failed permanently, so that no retry can succeed. */
  readonly never?: ClientFailure;
}

/**
 * One call of an operation to one Region, until it is answered or given up.
 *
 * ```
 *                    route known              answered
 *   routing ─────────────────────────▶ sent ────────────▶ (the operation goes on)
 *      ▲  ▲                             │ Region error, time-out, connection lost
 *      │  └────────── at once ──────────┤
 *      │                                ▼
 *      └──────────── wake ────────── backoff ── deadline ──▶ (the operation is notified of the failure)
 * ```
 */
export class Call {
  readonly id: number;
  /** The index of the client operation (`Caller`) that made this request. */
  readonly caller: number;
  readonly spec: CallSpec;
  state: 'routing' | 'sent' | 'backoff' = 'routing';
  attempts = 0;
  /** The number of NotLeader errors with a leader hint so far. Only the first hint is followed without a backoff. */
  hints = 0;
  /** True if an attempt may have been executed although no response arrived (docs/protocols/raw-writes.md#lost-responses). */
  undetermined = false;
  /** Incremented at every backoff, so that the timer of an earlier backoff is ignored. */
  wake = 0;
  /** True if the current attempt must not be retried. */
  last = false;
  /**
   * The request's past attempts, recorded by a `ClientHost` that chooses the replica for each attempt. Replaced, never changed in place.
   */
  tries: object | null = null;
  private backoffCounts: number[] = [];

  /** The store of the current attempt. The fields below also describe that attempt. */
  store: StoreId = 0;
  process: ProcessId = '';
  region: RegionId = 0;
  epoch: RegionEpoch = NO_EPOCH;
  bounds: KeyRange = NO_RANGE;
  sentAtUs = 0;
  /** The time that remained until the caller's deadline when the attempt was sent. */
  budgetLeftUs = 0;

  constructor(id: number, caller: number, spec: CallSpec) {
    this.id = id;
    this.caller = caller;
    this.spec = spec;
  }

  get encodedKey(): string {
    return this.spec.encodedKey;
  }

  /** The number that identifies this call and attempt in messages, so that responses to earlier attempts are ignored. */
  get number(): number {
    return this.id * ATTEMPTS_PER_CALL + (this.attempts % ATTEMPTS_PER_CALL);
  }

  waitsOf(kind: Backoff): number {
    return this.backoffCounts[BACKOFFS.indexOf(kind)] ?? 0;
  }

  countWait(kind: Backoff): void {
    if (this.backoffCounts.length === 0) this.backoffCounts = BACKOFFS.map(() => 0);
    const index = BACKOFFS.indexOf(kind);
    this.backoffCounts[index] = (this.backoffCounts[index] ?? 0) + 1;
  }

  clone(): Call {
    const copy = new Call(this.id, this.caller, this.spec);
    copy.state = this.state;
    copy.attempts = this.attempts;
    copy.hints = this.hints;
    copy.undetermined = this.undetermined;
    copy.wake = this.wake;
    copy.last = this.last;
    copy.tries = this.tries;
    copy.backoffCounts = this.backoffCounts.slice();
    copy.store = this.store;
    copy.process = this.process;
    copy.region = this.region;
    copy.epoch = this.epoch;
    copy.bounds = this.bounds;
    copy.sentAtUs = this.sentAtUs;
    copy.budgetLeftUs = this.budgetLeftUs;
    return copy;
  }
}

/** Returns the id of the call that a response's number belongs to. */
export function callOfNumber(number: number): number {
  return Math.floor(number / ATTEMPTS_PER_CALL);
}
