import type { ChangefeedId } from '../../model/ids.ts';
import type { RecoveryPhase } from '../../model/recovery.ts';
import { reverseChangefeedId } from '../../model/recovery.ts';
import type { SimTime } from '../../model/time.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { World } from '../../sim/world.ts';
import { recoveryToolsOf } from './tools.ts';
import type { ActionContext } from '../actions/handler.ts';

/**
 * The state of the operator's failover procedure, which runs around the recovery tools:
 *
 *     switchover ──▶ stop-writes ──▶ drain ──▶ remove ──▶ create ──┐
 *                                          a tool has ended ───────┴──▶ open ──▶ probe ──▶ served ──▶ idle
 */
export interface Failover {
  readonly step: 'idle' | 'stop-writes' | 'drain' | 'remove' | 'create' | 'open' | 'probe' | 'served';
  /** When the failover procedure next checks whether it can take a step. */
  readonly nextAt: SimTime;
  /** The changefeed that a switchover reverses; null if there was no switchover. */
  readonly switched: ChangefeedId | null;
  /** In a switchover, a timestamp above everything that the workloads wrote to the upstream cluster. */
  readonly stopTs: Ts;
  /** True once an undo or a flashback has begun to write. */
  readonly wentBack: boolean;
  /**
   * True if the application moves to the downstream cluster when a recovery tool has ended. False while the upstream cluster still lives,
   * or if the downstream is an SQL database.
   */
  readonly moves: boolean;
  /** The timestamp of the newest finished backup; null if there is none. */
  readonly backupTs: Ts | null;
}

export const OPERATOR_PROCESS_ID = 'operator';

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

/** True while a recovery tool is working, or the application is still moving to the downstream cluster. */
export function isRecovering(failover: Failover | null, world: World): boolean {
  return (
    (failover !== null && failover.step !== 'idle') || recoveryToolsOf(world).some(({ working }) => working)
  );
}

export function beginSwitchover(
  changefeed: ChangefeedId,
  { world, commandState, progress }: ActionContext,
): void {
  commandState.failover = { ...idleFailover(), step: 'stop-writes', nextAt: world.now, switched: changefeed };
  progress.expectChangefeed(reverseChangefeedId(changefeed));
  traceRecoveryPhase('stop-writes', world);
}

export function traceRecoveryPhase(phase: RecoveryPhase, world: World): void {
  world.trace('', { kind: 'recovery.phase', process: OPERATOR_PROCESS_ID, phase, keys: 0 });
}
