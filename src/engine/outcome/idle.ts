import type { ChangefeedId } from '../../model/ids.ts';
import { DEFAULT_SINK, writesToTikv } from '../../model/sink-uri.ts';
import type { SimTime } from '../../model/time.ts';
import { keepsRunFromFinishing } from '../../scenario/document/continuation.ts';
import { isRecovering } from '../recovery/index.ts';
import type { Run } from '../run/run.ts';
import { hasRequestsInFlight } from './requests-in-flight.ts';

/**
 * When a run was quiet (idle except for commands still to come), and whether it has finished (drained). A run finishes the first time that
 * it is quiet with no command left, and traces that. So a later command can add or remove an earlier trace record, though none before
 * `firstQuietAt`.
 */
export interface IdleState {
  readonly firstQuietAt: SimTime | null;
  readonly lastQuietAt: SimTime | null;
  readonly drained: boolean;
}

export const NEVER_IDLE: IdleState = { firstQuietAt: null, lastQuietAt: null, drained: false };

export function isIdleWithNoCommandsLeft(run: Run): boolean {
  return !hasCommandsLeft(run) && isIdleApartFromCommands(run);
}

/** True if the run is idle except for commands still to come. After a disaster, only the recovery has to end. */
export function isIdleApartFromCommands(run: Run): boolean {
  const { schedule, world } = run;
  return schedule.lost ? !isRecovering(schedule.failover, world) : isQuiet(run);
}

/** Returns the run's updated idle state. `expectsCommands` means that the caller will add commands, so the run must not drain yet. */
export function nextIdleState(before: IdleState, run: Run, expectsCommands: boolean): IdleState {
  if (before.drained || run.schedule.lost || !run.watch.progress.workloadsFinished || !isQuiet(run))
    return before;
  const { now } = run.world;
  return {
    firstQuietAt: before.firstQuietAt ?? now,
    lastQuietAt: now,
    drained: !expectsCommands && !hasCommandsLeft(run),
  };
}

/**
 * True if the writes have ended, nothing is under way, and the target of this changefeed has them all, whatever other targets lack. False
 * after a disaster.
 */
export function targetHasAllWrites(run: Run, changefeed: ChangefeedId): boolean {
  const { watch, schedule, world } = run;
  const { progress, sinks, thresholds } = watch;
  if (schedule.lost || !progress.workloadsFinished || !progress.haveWritesEnded) return false;
  const isIntoCluster = (id: ChangefeedId) => writesToTikv(sinks.get(id) || DEFAULT_SINK);
  const writers = isIntoCluster(changefeed) ? [...schedule.changefeeds].filter(isIntoCluster) : [changefeed];
  return (
    writers.includes(changefeed) &&
    writers.every((id) => progress.hasCaughtUp(id)) &&
    !schedule.orders.isBusy &&
    !isRecovering(schedule.failover, world) &&
    !hasRequestsInFlight(world, thresholds.waitsUs)
  );
}

function isQuiet({ watch: { progress, thresholds }, schedule, world }: Run): boolean {
  return (
    progress.haveWritesEnded &&
    progress.isDelivered &&
    schedule.rolling === null &&
    (schedule.recoveryCheck?.probes.length ?? 0) === 0 &&
    !schedule.orders.isBusy &&
    !isRecovering(schedule.failover, world) &&
    !hasRequestsInFlight(world, thresholds.waitsUs)
  );
}

function hasCommandsLeft({ scenario, schedule }: Run): boolean {
  const next = scenario.commands[schedule.executed];
  return next !== undefined && next.at <= scenario.untilUs && keepsRunFromFinishing(next);
}
