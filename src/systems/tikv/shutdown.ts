import type { ActorContext, Timer } from '../../sim/actor.ts';
import { heartbeatStore } from './raftstore/pd-reports.ts';
import type { Store } from './raftstore/state.ts';

/**
 * A store's graceful shutdown (tikv: components/server/src/server.rs, graceful_shutdown). Its times are counted in
 * Raft ticks, which last a second in production.
 *
 *     SIGTERM ──▶ tell PD, which evicts the leaders ──none left, or timed out──▶ tell PD that it is over ──200 ms──▶ exit
 */

export type ShutdownTimer = Timer &
  ({ readonly kind: 'shutdown.check'; readonly deadlineUs: number } | { readonly kind: 'shutdown.exit' });

/** How long the store waits for its leaders to leave (TiKV: `server.graceful-shutdown-timeout`, 20 s). */
const TIMEOUT_TICKS = 20;
/** The store's last wait before it exits, as a share of a Raft tick. */
const EXIT_DELAY_SHARE = 1 / 5;

export function beginShutdown(s: Store, ctx: ActorContext): void {
  reportStopping(s, true, ctx);
  const deadlineUs = ctx.monotonicUs() + TIMEOUT_TICKS * s.options.config.raft.tickUs;
  onShutdownTimer(s, { kind: 'shutdown.check', deadlineUs }, ctx);
}

export function onShutdownTimer(s: Store, timer: ShutdownTimer, ctx: ActorContext): void {
  if (timer.kind === 'shutdown.exit') return ctx.exit();
  const { tickUs } = s.options.config.raft;
  const leads = [...s.peers.values()].some(({ isLeader }) => isLeader);
  if (leads && ctx.monotonicUs() < timer.deadlineUs) return ctx.setTimer(tickUs, timer);
  reportStopping(s, false, ctx);
  const exit: ShutdownTimer = { kind: 'shutdown.exit' };
  ctx.setTimer(Math.ceil(tickUs * EXIT_DELAY_SHARE), exit);
}

function reportStopping(s: Store, isStopping: boolean, ctx: ActorContext): void {
  s.isStopping = isStopping;
  heartbeatStore(s, ctx);
}
