import { US_PER_S } from '../../../model/time.ts';
import type { Ts } from '../../../model/ts.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { TxnCaller, TxnHost } from './host.ts';
import { ageMs, send, workOf } from './send.ts';
import type { TxnWork } from './work.ts';

/**
 * A long transaction sends heartbeats that extend its primary lock's TTL, so that other clients do not roll it back. Each first needs a
 * timestamp from PD (client-go: txnkv/transaction/2pc.go, keepAlive).
 */

const DECIDED_PHASES: readonly TxnWork['phase'][] = ['secondaries', 'release', 'rollback', 'cleanup'];

/** Schedules the next heartbeat. */
export function armHeartBeat(caller: TxnCaller, host: TxnHost, ctx: ActorContext): void {
  const work = workOf(caller);
  const intervalUs = Math.floor((work.options.lockTtlMs * 1_000) / 2);
  caller.work = { ...work, nextHeartbeatUs: ctx.monotonicUs() + intervalUs } satisfies TxnWork;
  host.sleep(caller, intervalUs, ctx);
}

function holdsLocks({ locks, phase }: TxnWork): boolean {
  return locks !== 'none' && !DECIDED_PHASES.includes(phase);
}

/** Starts a heartbeat if one is due, by asking PD for a timestamp. */
export function heartBeat(caller: TxnCaller, host: TxnHost, ctx: ActorContext): void {
  const work = workOf(caller);
  const isDue = work.options.keepAlive && ctx.monotonicUs() >= work.nextHeartbeatUs;
  if (!isDue || !holdsLocks(work)) return;
  armHeartBeat(caller, host, ctx);
  const isPessimistic = work.forUpdateTs !== undefined;
  if (!isPessimistic && work.phase === 'prewrite' && work.items[0]?.state !== 'done') return;
  // Only one heartbeat is under way, as in client-go. More would queue at a slow store, ahead of the commit.
  if (work.isHeartbeatInFlight || work.heartbeatAskedUs !== null) return;
  caller.work = { ...workOf(caller), heartbeatAskedUs: ctx.monotonicUs() } satisfies TxnWork;
  host.askHeartbeatTs(caller, work.startTs, ctx);
}

/** Sends the heartbeat that has waited for a timestamp. If that took longer than its retry budget, the heartbeats have stopped for good. */
export function onHeartbeatTs(caller: TxnCaller, startTs: Ts, host: TxnHost, ctx: ActorContext): void {
  const previousWork = workOf(caller);
  const askedUs = previousWork.heartbeatAskedUs;
  if (previousWork.startTs !== startTs || askedUs === null) return;
  const work: TxnWork = { ...previousWork, heartbeatAskedUs: null };
  const isTooLate = ctx.monotonicUs() - askedUs > ctx.limit('client.op-seconds') * US_PER_S;
  caller.work = isTooLate ? ({ ...work, nextHeartbeatUs: Infinity } satisfies TxnWork) : work;
  if (isTooLate || !holdsLocks(work)) return;
  caller.work = { ...work, isHeartbeatInFlight: true } satisfies TxnWork;
  const primary = work.mutations[0]?.key ?? '';
  ctx.sometimes('txn.lock-ttl-extended');
  const adviseTtlMs = work.options.lockTtlMs + ageMs(work, ctx);
  send(caller, 0, primary, { kind: 'kv.txn-heart-beat', primary, startTs, adviseTtlMs }, host, ctx);
}

export function onHeartBeatEnded(caller: TxnCaller): void {
  caller.work = { ...workOf(caller), isHeartbeatInFlight: false } satisfies TxnWork;
}
