import { unreachable } from '../../base/assert.ts';
import type { EtcdRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { Actor, ActorContext, Message, Timer, QueuedWork } from '../../sim/actor.ts';
import type { Lease } from './leases.ts';
import type { EtcdRequest, EtcdTap } from './msg.ts';
import type { Change } from './state.ts';
import { answer, EtcdState, HEADER_BYTES } from './state.ts';

/** The interval between checks for expired leases, in µs. Real etcd uses the same interval. */
export const LEASE_CHECK_US = 500_000;

const CHECK_LEASES: Timer = { kind: 'etcd.check-leases' };

interface WalWork extends QueuedWork {
  readonly kind: 'etcd.wal';
  readonly change: Change;
}

/** In a replicated etcd, one member replies to a request and one traces its change. A single member does both. */
const SINGLE_MEMBER_DUTIES = { replies: true, traces: true } as const;

/**
 * etcd as a single linearizable member: every change is ordered by the write-ahead log, applied when durable, and only then answered; reads
 * see the applied state.
 *
 *   change ──> WAL (fsync) ──> applied, revision + 1 ──> answer, watch events
 *   read   ─────────────────────> applied state ───────> answer
 */
export class EtcdActor implements Actor {
  private state: EtcdState;

  constructor(
    private readonly process: ProcessId,
    tap: EtcdTap | null = null,
  ) {
    this.state = new EtcdState(tap);
  }

  start(ctx: ActorContext): void {
    this.state.leases.restartAll(ctx.monotonicUs());
    ctx.setTimer(LEASE_CHECK_US, CHECK_LEASES);
  }

  receive(from: ProcessId, message: Message, ctx: ActorContext): void {
    const request = message as EtcdRequest;
    switch (request.kind) {
      case 'etcd.grant':
      case 'etcd.revoke':
      case 'etcd.txn':
        append({ type: 'request', from, request }, request.bytes, ctx);
        return;
      case 'etcd.keep-alive': {
        const ttlUs = this.state.leases.keepAlive(request.lease, ctx.monotonicUs());
        const { id, lease } = request;
        answer(from, { kind: 'etcd.keep-alive-response', bytes: HEADER_BYTES, id, lease, ttlUs }, ctx);
        return;
      }
      case 'etcd.range':
        this.state.onRange(from, request, ctx);
        return;
      case 'etcd.watch':
        this.state.onWatch(from, request, ctx);
        return;
      case 'etcd.watch-cancel':
        this.state.cancelWatch(from, request.watch);
        return;
      default:
        unreachable(request);
    }
  }

  timer(_timer: Timer, ctx: ActorContext): void {
    for (const lease of this.state.leases.takeExpired(ctx.monotonicUs())) {
      append({ type: 'expire', lease: lease.id }, HEADER_BYTES, ctx);
    }
    ctx.setTimer(LEASE_CHECK_US, CHECK_LEASES);
  }

  written(work: QueuedWork, ctx: ActorContext): void {
    this.state.apply((work as WalWork).change, SINGLE_MEMBER_DUTIES, ctx);
  }

  worked(): void {}

  disconnected(peer: ProcessId): void {
    this.state.forgetWatcher(peer);
  }

  clone(): EtcdActor {
    return this.with(this.state.clone());
  }

  afterCrash(): EtcdActor {
    return this.with(this.state.durable());
  }

  get leases(): readonly Lease[] {
    return this.state.leases.all();
  }

  /** Returns the summary of etcd that the page shows; see {@link EtcdState.status}. */
  status(electionPrefix: string, nowUs: number): EtcdRow {
    return { ...this.state.status(this.process, electionPrefix, nowUs), insidePd: false };
  }

  private with(state: EtcdState): EtcdActor {
    const copy = new EtcdActor(this.process);
    copy.state = state;
    return copy;
  }
}

function append(change: Change, bytes: number, ctx: ActorContext): void {
  const work: WalWork = { kind: 'etcd.wal', change };
  ctx.write(work, bytes + HEADER_BYTES);
}
