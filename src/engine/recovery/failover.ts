import type { ChangefeedId } from '../../model/ids.ts';
import type { RecoveryPhase } from '../../model/recovery.ts';
import { reversedId } from '../../model/recovery.ts';
import type { SimTime } from '../../model/time.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { World } from '../../sim/world.ts';
import { toolsOf } from './tools.ts';
import type { Stage } from '../actions/handler.ts';

/**
 * What the operator does around the tools, and remembers of them:
 *
 *     switchover ──▶ stop-writes ──▶ drain ──▶ remove ──▶ create ──┐
 *                                          a tool has ended ───────┴──▶ open ──▶ probe ──▶ served ──▶ idle
 */
export interface Failover {
  readonly step: 'idle' | 'stop-writes' | 'drain' | 'remove' | 'create' | 'open' | 'probe' | 'served';
  /** When the operator looks next. */
  readonly nextAt: SimTime;
  /** The changefeed that a switchover reverses; null without one. */
  readonly switched: ChangefeedId | null;
  /** Of a switchover: above all that the workloads wrote to the first cluster. */
  readonly stopTs: Ts;
  /** Undo or flashback has begun to write. */
  readonly wentBack: boolean;
  /** The application moves to the second cluster when a tool has ended: not so in a drill, or with an SQL database. */
  readonly moves: boolean;
  /** Of the newest finished backup. */
  readonly backupTs: Ts | null;
}

export const OPERATOR = 'operator';

export function idleFailover(): Failover {
  return {
    step: 'idle',
    nextAt: Infinity,
    switched: null,
    stopTs: TS_ZERO,
    wentBack: false,
    moves: false,
    backupTs: null,
  };
}

/** A tool is at work, or the application has not moved to the second cluster yet. */
export function isRecovering(failover: Failover | null, world: World): boolean {
  return (failover !== null && failover.step !== 'idle') || toolsOf(world).some(({ working }) => working);
}

export function beginSwitchover(changefeed: ChangefeedId, { world, standing, progress }: Stage): void {
  standing.failover = { ...idleFailover(), step: 'stop-writes', nextAt: world.now, switched: changefeed };
  progress.expectChangefeed(reversedId(changefeed));
  enter('stop-writes', world);
}

export function enter(phase: RecoveryPhase, world: World): void {
  world.trace('', { kind: 'recovery.phase', process: OPERATOR, phase, keys: 0 });
}
