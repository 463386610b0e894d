import { type SimTime, US_PER_S } from '../../model/time.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import { noProgressTimeoutUs } from '../../scenario/document/no-progress-timeout.ts';
import type { ClientDo } from '../../systems/client/index.ts';
import type { World } from '../../sim/world.ts';
import type { ActionContext } from '../actions/handler.ts';
import { ADMIN_MESSAGE_BYTES } from '../actions/orders.ts';
import { isIdleApartFromCommands } from '../outcome/idle.ts';
import { isRecovering } from '../recovery/index.ts';
import type { Run } from '../run/run.ts';
import { stateOfChangefeed } from '../servers/changefeeds.ts';
import { FIRST_CLIENT_ID, clientActor, clientActors } from '../servers/clients.ts';
import { isStoreDeclaredFailed, pdOf } from '../servers/pd.ts';
import { sumOfAppliedIndexes, regionsWithUnequalReplicas } from '../servers/replicas.ts';
import { hasDisk, isStore, minTsIntervalInForceUs, storeActor } from '../servers/stores.ts';
import { answersProbe, type LivenessProbe, regionProbes, readProbesOf, requestOfProbe } from './probes.ts';
import { rateLimitedWorkUs } from './rate-limits.ts';

/** The longest backoff to allow for: an SQL sink waits up to a minute before its next attempt, on any timers. */
const BACKOFF_MAX_US = 65 * US_PER_S;

/** What the `expectRecovery` command, which checks that the cluster recovers, still waits for. Immutable: each change makes a new object. */
export interface PendingRecoveryCheck {
  /** The probe reads and writes, sent to prove that each Region serves, that have no answer yet. */
  readonly probes: readonly LivenessProbe[];
  /** The run's progress counter (`steps`), and when it last grew (`steppedAt`). */
  readonly steps: number;
  readonly steppedAt: SimTime;
  /** When the run last made progress, or had a snapshot or a scan under way that was not overdue at its speed limit. */
  readonly workedAt: SimTime;
  /** This long without progress counts as a hang. */
  readonly timeoutUs: number;
}

export function beginRecoveryCheck({ scenario, world, commandState, progress }: ActionContext): void {
  // Send no probe requests after a disaster, since its recovery sends its own. Send no probe writes after a switchover, since the former
  // upstream cluster accepts none.
  const regions = commandState.lost ? [] : [...pdOf(world).state.regions()];
  const mayWrite = (commandState.failover?.switched ?? null) === null;
  const probes = regions.flatMap(({ region }) => [
    ...readProbesOf(region, progress.keysWritten),
    ...regionProbes(region, scenario, mayWrite),
  ]);
  // Allow for exponential backoffs before declaring a hang. A backoff is at most as long as the failure before it, and hence as the run so
  // far.
  const timeoutUs = Math.max(noProgressTimeoutUs(scenario), Math.min(world.now, BACKOFF_MAX_US));
  commandState.recoveryCheck = { probes, steps: -1, steppedAt: world.now, workedAt: world.now, timeoutUs };
  send(probes, world);
}

export function dropAnsweredProbes(
  recoveryCheck: PendingRecoveryCheck,
  event: TraceEvent,
): PendingRecoveryCheck {
  return recoveryCheck.probes.some((probe) => answersProbe(event, probe))
    ? { ...recoveryCheck, probes: recoveryCheck.probes.filter((probe) => !answersProbe(event, probe)) }
    : recoveryCheck;
}

/**
 * Judges whether the cluster has recovered; call at each sample. Returns null once the verdict, recovered or stuck, is traced. A run that
 * is slow but makes progress has no verdict yet.
 */
export function judgeRecoveryCheck(
  recoveryCheck: PendingRecoveryCheck,
  run: Run,
): PendingRecoveryCheck | null {
  const { world, schedule, watch } = run;
  const reason = whyNotRecovered(recoveryCheck, run);
  // Applied entries count as progress, since a replica that is far behind may take long to catch up.
  const steps =
    watch.progress.steps +
    (reason?.[0] === 'replicas-differ.region' ? sumOfAppliedIndexes(reason[1], world) : 0);
  // A rolling restart may legitimately wait a minute for each store whose leaders cannot leave.
  const isProgressing =
    steps !== recoveryCheck.steps ||
    schedule.rolling !== null ||
    (reason?.[0] === 'not-drained.request' && isAsleep(run));
  const steppedAt = isProgressing ? world.now : recoveryCheck.steppedAt;
  const isWorking = isProgressing || world.now - steppedAt < rateLimitedWorkUs(run);
  const workedAt = isWorking ? world.now : recoveryCheck.workedAt;
  if (reason === null || world.now - workedAt >= recoveryCheck.timeoutUs + resolvedTsWaitUs(reason, run)) {
    const region =
      reason?.[0] === 'not-drained.region' || reason?.[0] === 'replicas-differ.region' ? reason[1] : 0;
    world.trace(
      '',
      reason === null ? { kind: 'run.recovered' } : { kind: 'run.stuck', says: reason, region },
    );
    return null;
  }
  const client = world.process(FIRST_CLIENT_ID);
  if (client.health === 'up' && clientActor(client).totals().inFlight === 0)
    world.external(() => send(recoveryCheck.probes, world));
  return isWorking ? { ...recoveryCheck, steps, steppedAt, workedAt } : recoveryCheck;
}

/** Returns the extra time that a run may stand still while it waits for a checkpoint: two rounds of `cdc.min-ts-interval`. */
function resolvedTsWaitUs([reason]: ViolationStatement, run: Run): number {
  const needsCheckpoint = ['not-drained.delivery', 'not-drained.recovery', 'not-drained.order'].includes(
    reason,
  );
  return needsCheckpoint ? 2 * minTsIntervalInForceUs(run) : 0;
}

/** True if a workload has not begun, or is in a long pause. */
function isAsleep({ world, scenario, watch }: Run): boolean {
  return (
    scenario.workload.length > 0 &&
    !watch.progress.workloadsFinished &&
    clientActors(world).every((client) => client.totals().inFlight === 0)
  );
}

function send(probes: readonly LivenessProbe[], world: World): void {
  if (world.process(FIRST_CLIENT_ID).health !== 'up') return;
  for (const probe of probes) {
    const order: ClientDo = {
      kind: 'client.do',
      bytes: ADMIN_MESSAGE_BYTES,
      spec: requestOfProbe(probe),
      typed: '',
    };
    world.inject(FIRST_CLIENT_ID, order);
  }
}

function whyNotRecovered({ probes: [probe] }: PendingRecoveryCheck, run: Run): ViolationStatement | null {
  const { world, schedule, watch } = run;
  if (isIdleApartFromCommands(run)) {
    const [unequal] = schedule.lost ? [] : regionsWithUnequalReplicas(world);
    if (unequal === undefined) return leakIn(run);
    const unhealedId = unhealedIn(run);
    return unhealedId === undefined
      ? ['replicas-differ.region', unequal]
      : ['not-drained.unhealed', unhealedId];
  }
  const unhealed = unhealedIn(run);
  if (unhealed !== undefined) return ['not-drained.unhealed', unhealed];
  if (probe !== undefined) return ['not-drained.region', probe.region];
  if (schedule.lost) return ['not-drained.recovery'];
  const { behind } = watch.progress;
  if (behind !== undefined) return ['not-drained.delivery', behind];
  if (isRecovering(schedule.failover, world)) return ['not-drained.recovery'];
  return [schedule.orders.isBusy ? 'not-drained.order' : 'not-drained.request'];
}

function leakIn({ world, schedule }: Run): ViolationStatement | null {
  const stores = [...world.allProcesses()].filter((process) => isStore(process) && process.health === 'up');
  const holder = schedule.lost ? undefined : stores.find((store) => storeActor(store).holdsResources);
  return holder === undefined ? null : ['not-drained.leak', holder.id];
}

/** Returns the id of a fault, process or changefeed that a command could still heal, restart or resume. */
function unhealedIn({ world, schedule }: Run): string | undefined {
  if (schedule.lost) return schedule.faults[0]?.id;
  const absentProcess = [...world.allProcesses()].find(
    (process) => process.health !== 'up' && hasDisk(process) && !isStoreDeclaredFailed(process.id, world),
  );
  return (
    schedule.faults[0]?.id ??
    absentProcess?.id ??
    [...schedule.changefeeds].find((id) => stateOfChangefeed(id, world) === 'stopped')
  );
}
