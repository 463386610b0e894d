import type { ActorContext } from '../../../sim/actor.ts';
import type { TxnCaller, TxnHost } from './host.ts';
import { ageMs, send, workOf } from './send.ts';
import type { TxnWork } from './work.ts';

/** A long transaction sends heartbeats that extend its primary lock's TTL, so that other clients do not roll it back. */

const DECIDED_PHASES: readonly TxnWork['phase'][] = ['secondaries', 'release', 'rollback', 'cleanup'];

/** Schedules the next heartbeat. */
export function armHeartBeat(caller: TxnCaller, host: TxnHost, ctx: ActorContext): void {
  const work = workOf(caller);
  const intervalUs = Math.floor((work.options.lockTtlMs * 1_000) / 2);
  caller.work = { ...work, nextHeartbeatUs: ctx.monotonicUs() + intervalUs } satisfies TxnWork;
  host.sleep(caller, intervalUs, ctx);
}

export function heartBeat(caller: TxnCaller, host: TxnHost, ctx: ActorContext): void {
  const work = workOf(caller);
  const isDue = work.options.keepAlive && ctx.monotonicUs() >= work.nextHeartbeatUs;
  if (!isDue || work.locks === 'none' || DECIDED_PHASES.includes(work.phase)) return;
  armHeartBeat(caller, host, ctx);
  const primary = work.mutations[0]?.key ?? '';
  const isPessimistic = work.forUpdateTs !== undefined;
  if (!isPessimistic && work.phase === 'prewrite' && work.items[0]?.state !== 'done') return;
  // Only one heartbeat is in flight, as in client-go. More would queue at a slow store, ahead of the commit.
  if (work.isHeartbeatInFlight) return;
  caller.work = { ...workOf(caller), isHeartbeatInFlight: true } satisfies TxnWork;
  ctx.sometimes('txn.lock-ttl-extended');
  const adviseTtlMs = work.options.lockTtlMs + ageMs(work, ctx);
  send(
    caller,
    0,
    primary,
    { kind: 'kv.txn-heart-beat', primary, startTs: work.startTs, adviseTtlMs },
    host,
    ctx,
  );
}

export function onHeartBeatEnded(caller: TxnCaller): void {
  caller.work = { ...workOf(caller), isHeartbeatInFlight: false } satisfies TxnWork;
}
