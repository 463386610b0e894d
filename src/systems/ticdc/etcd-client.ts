import type { ChangefeedId } from '../../model/ids.ts';
import type { ChangefeedStateReason } from '../../model/words/servers.ts';
import type { EtcdCompare, EtcdOp, EtcdRequest } from '../etcd/msg.ts';
import { CDC_PREFIX, type ChangefeedStatus } from './keys.ts';
import type { CaptureContext } from './capture-context.ts';

/** The purpose of a pending etcd request, which determines how its response is handled. */
export type Purpose =
  | {
      readonly for:
        | 'grant'
        | 'register'
        | 'load'
        | 'keep-alive'
        | 'campaign'
        | 'resign'
        | 'revoke'
        | 'create';
    }
  | {
      readonly for: 'status';
      readonly changefeed: ChangefeedId;
      readonly status: ChangefeedStatus;
      /** The reason for the state change, or null if only the progress changed. */
      readonly reason: ChangefeedStateReason | null;
    };

/** A capture's etcd client, which tracks its pending requests. Responses to requests from before a disconnect are dropped. */
export class EtcdClient {
  private pending = new Map<number, Purpose>();
  private watchNow = 0;

  get watch(): number {
    return this.watchNow;
  }

  take(id: number): Purpose | null {
    const purpose = this.pending.get(id) ?? null;
    this.pending.delete(id);
    return purpose;
  }

  /** Drops all pending requests and the watch after the connection broke. */
  forgetAll(): void {
    this.pending.clear();
    this.watchNow = 0;
  }

  grant(ttlUs: number, context: CaptureContext): void {
    this.ask({ kind: 'etcd.grant', bytes: 16, id: this.expect({ for: 'grant' }, context), ttlUs }, context);
  }

  keepAlive(lease: number, context: CaptureContext): void {
    this.ask(
      { kind: 'etcd.keep-alive', bytes: 16, id: this.expect({ for: 'keep-alive' }, context), lease },
      context,
    );
  }

  revoke(lease: number, context: CaptureContext): void {
    this.ask({ kind: 'etcd.revoke', bytes: 16, id: this.expect({ for: 'revoke' }, context), lease }, context);
  }

  load(context: CaptureContext): void {
    const id = this.expect({ for: 'load' }, context);
    this.ask({ kind: 'etcd.range', bytes: 32, id, key: CDC_PREFIX, prefix: true }, context);
  }

  watchFrom(startRevision: number, context: CaptureContext): void {
    this.watchNow = context.ids.next();
    this.ask(
      { kind: 'etcd.watch', bytes: 32, watch: this.watchNow, prefix: CDC_PREFIX, startRevision },
      context,
    );
  }

  cancelWatch(context: CaptureContext): void {
    this.ask({ kind: 'etcd.watch-cancel', bytes: 16, watch: this.watchNow }, context);
    this.watchNow = 0;
  }

  txn(
    purpose: Purpose,
    compares: readonly EtcdCompare[],
    success: readonly EtcdOp[],
    context: CaptureContext,
  ): void {
    let bytes = 32 + 48 * compares.length;
    for (const op of success) bytes += op.key.length + (op.type === 'put' ? op.value.length : 0);
    this.ask(
      { kind: 'etcd.txn', bytes, id: this.expect(purpose, context), compares, success, failure: [] },
      context,
    );
  }

  clone(): EtcdClient {
    const copy = new EtcdClient();
    copy.pending = new Map(this.pending);
    copy.watchNow = this.watchNow;
    return copy;
  }

  private expect(purpose: Purpose, context: CaptureContext): number {
    const id = context.ids.next();
    this.pending.set(id, purpose);
    return id;
  }

  private ask(request: EtcdRequest, context: CaptureContext): void {
    context.ctx.send(context.env.etcd, request);
  }
}
