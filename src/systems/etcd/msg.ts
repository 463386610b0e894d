import type { ProcessId } from '../../model/ids.ts';
import type { Message as RaftMessage } from '../../raft/index.ts';
import type { ActorContext, Message } from '../../sim/actor.ts';

/**
 * The messages of etcd. A request carries an `id` that its response repeats. Revisions start at 1. Revision 0 means "no such key" in a
 * comparison, and "from now on" in a watch.
 */

/** A key with its current value and revisions. `lease` is 0 if the key has no lease. */
export interface EtcdKeyValue {
  readonly key: string;
  readonly value: string;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly lease: number;
}

/** Requests a lease that expires `ttlUs` after the last keep-alive. */
export interface EtcdGrant extends Message {
  readonly kind: 'etcd.grant';
  readonly id: number;
  readonly ttlUs: number;
}

interface EtcdGrantResponse extends Message {
  readonly kind: 'etcd.grant-response';
  readonly id: number;
  readonly lease: number;
  readonly ttlUs: number;
}

export interface EtcdKeepAlive extends Message {
  readonly kind: 'etcd.keep-alive';
  readonly id: number;
  readonly lease: number;
}

/** The response to a keep-alive. `ttlUs` is 0 if the lease no longer exists. */
interface EtcdKeepAliveResponse extends Message {
  readonly kind: 'etcd.keep-alive-response';
  readonly id: number;
  readonly lease: number;
  readonly ttlUs: number;
}

/** Ends a lease at once; its keys are deleted in the same revision. */
export interface EtcdRevoke extends Message {
  readonly kind: 'etcd.revoke';
  readonly id: number;
  readonly lease: number;
}

interface EtcdRevokeResponse extends Message {
  readonly kind: 'etcd.revoke-response';
  readonly id: number;
}

type EtcdCompareOp = '=' | '!=' | '<' | '>';

/** A condition of a transaction. A missing key has create and mod revision 0, and any comparison of its value is false. */
export type EtcdCompare =
  | {
      readonly target: 'create' | 'mod';
      readonly key: string;
      readonly op: EtcdCompareOp;
      readonly revision: number;
    }
  | { readonly target: 'value'; readonly key: string; readonly op: EtcdCompareOp; readonly value: string };

export type EtcdOp =
  | { readonly type: 'put'; readonly key: string; readonly value: string; readonly lease: number }
  | { readonly type: 'delete'; readonly key: string; readonly prefix: boolean }
  | { readonly type: 'range'; readonly key: string; readonly prefix: boolean };

/** A transaction: runs `success` if every comparison holds, and otherwise `failure`. All of its changes share one revision. */
export interface EtcdTxn extends Message {
  readonly kind: 'etcd.txn';
  readonly id: number;
  readonly compares: readonly EtcdCompare[];
  readonly success: readonly EtcdOp[];
  readonly failure: readonly EtcdOp[];
}

export interface EtcdTxnResponse extends Message {
  readonly kind: 'etcd.txn-response';
  readonly id: number;
  readonly succeeded: boolean;
  /** Revision of the store after the transaction. */
  readonly revision: number;
  /** One list per range operation of the branch that ran, in its order. */
  readonly ranges: readonly (readonly EtcdKeyValue[])[];
  /** The reason that nothing was done (a put named a lease that does not exist), or ''. */
  readonly error: string;
}

export interface EtcdRange extends Message {
  readonly kind: 'etcd.range';
  readonly id: number;
  readonly key: string;
  readonly prefix: boolean;
  /** If true, the member answers the read from its local state, without asking the leader. */
  readonly serializable?: boolean;
}

interface EtcdRangeResponse extends Message {
  readonly kind: 'etcd.range-response';
  readonly id: number;
  readonly revision: number;
  readonly kvs: readonly EtcdKeyValue[];
}

/** Watches the keys with `prefix`, from `startRevision` on (0 means from now on). The client chooses the watch id `watch`. */
export interface EtcdWatch extends Message {
  readonly kind: 'etcd.watch';
  readonly watch: number;
  readonly prefix: string;
  readonly startRevision: number;
}

export interface EtcdWatchCancel extends Message {
  readonly kind: 'etcd.watch-cancel';
  readonly watch: number;
}

/** A put or deletion of a key. A deletion carries the key's last value, and its `modRevision` is the revision of the deletion. */
export interface EtcdEvent {
  readonly type: 'put' | 'delete';
  readonly kv: EtcdKeyValue;
}

/** Watch events in revision order. A revision is never split across messages. The first message, even if empty, confirms the watch. */
export interface EtcdWatchEvents extends Message {
  readonly kind: 'etcd.watch-events';
  readonly watch: number;
  readonly revision: number;
  readonly events: readonly EtcdEvent[];
  /** If not 0, the watch was refused because history up to this revision is compacted. The client must read the keys again. */
  readonly compactedRevision: number;
}

/**
 * Notifies a client that this member has dropped all its pending requests and watches. The requests may or may not have taken effect. The
 * client should try another member.
 */
export interface EtcdFailed extends Message {
  readonly kind: 'etcd.failed';
  readonly error: 'etcdserver: no leader' | 'etcdserver: request timed out';
}

export type EtcdRequest =
  | EtcdGrant
  | EtcdKeepAlive
  | EtcdRevoke
  | EtcdTxn
  | EtcdRange
  | EtcdWatch
  | EtcdWatchCancel;

export type EtcdResponse =
  | EtcdGrantResponse
  | EtcdKeepAliveResponse
  | EtcdRevokeResponse
  | EtcdTxnResponse
  | EtcdRangeResponse
  | EtcdWatchEvents
  | EtcdFailed;

/** A Raft message between etcd members. */
export interface EtcdRaft extends Message {
  readonly kind: 'etcd.raft';
  readonly message: RaftMessage;
}

/** A keep-alive that a member forwards to the leader, which alone manages lease expiry. */
interface EtcdRenew extends Message {
  readonly kind: 'etcd.renew';
  readonly id: number;
  readonly lease: number;
}

interface EtcdRenewResponse extends Message {
  readonly kind: 'etcd.renew-response';
  readonly id: number;
  readonly ttlUs: number;
}

export type EtcdPeerMessage = EtcdRaft | EtcdRenew | EtcdRenewResponse;

/** Tracks the member that a client uses. The client moves to the next one when the connection breaks or the member fails its requests. */
export class EtcdMembers {
  private readonly members: readonly ProcessId[];
  private index = 0;

  constructor(members: readonly ProcessId[]) {
    this.members = members;
  }

  get current(): ProcessId {
    return this.members[this.index] ?? '';
  }

  tryNext(): void {
    this.index = (this.index + 1) % this.members.length;
  }

  clone(): EtcdMembers {
    const copy = new EtcdMembers(this.members);
    copy.index = this.index;
    return copy;
  }
}

/** A hook through which other code observes etcd's writes, without etcd depending on that code. */
export interface EtcdTap {
  /** Called when a put by `from` is durable and visible, before the response and any watch events are sent. */
  onPut(from: ProcessId, kv: EtcdKeyValue, ctx: ActorContext): void;
}
