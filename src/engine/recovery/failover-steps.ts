import type { ChangefeedId } from '../../model/ids.ts';
import { reverseChangefeedId } from '../../model/recovery.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { RunProgress } from '../run/progress.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { nonReadWorkloadsOf } from '../../scenario/workloads/traits.ts';
import type { World } from '../../sim/world.ts';
import type { ClientDo, ClientStop } from '../../systems/client/msg.ts';
import { probeOf } from '../../systems/client/workloads/bank.ts';
import type { SetChangefeed } from '../../systems/ticdc/msg.ts';
import { cdcOwner } from '../servers/captures.ts';
import { clientActor } from '../servers/clients.ts';
import { traceRecoveryPhase, type Failover, OPERATOR_PROCESS_ID } from './failover.ts';
import { DOWNSTREAM_CLIENT, startReversedChangefeed, startDownstreamClient } from './tools.ts';
import { infoOfChangefeed, stateOfChangefeed } from '../servers/changefeeds.ts';
import type { ActionContext } from '../actions/handler.ts';
import { ADMIN_MESSAGE_BYTES } from '../actions/orders.ts';

/**
 * The settings of the probe transaction that tests the downstream cluster, in a run without a bank workload. The probe then finds the first
 * account missing, and deletes it.
 */
const NO_BANK = { accounts: 1, lockTtlMs: 3_000 };
const LOOK_EVERY_US = 100 * US_PER_MS;

/** Updates the failover state from a trace record. Returns the same object if the record changes nothing. */
export function updateFailoverOnRecord(failover: Failover, { at, event }: TraceRecord): Failover {
  switch (event.kind) {
    case 'backup.ended':
      return { ...failover, backupTs: event.backupTs };
    case 'recovery.began':
      return event.way === 'undo' || event.way === 'flashback' ? { ...failover, wentBack: true } : failover;
    case 'recovery.ended':
      return event.way === 'switchover' || !failover.moves
        ? failover
        : { ...failover, step: 'open', nextAt: at };
    case 'txn.committed':
      return failover.step === 'probe' && event.client === DOWNSTREAM_CLIENT
        ? { ...failover, step: 'served', nextAt: at }
        : failover;
    default:
      return failover;
  }
}

/** Takes the failover's next step if its condition is met, and schedules the next check. */
export function advanceFailover(failover: Failover, ctx: ActionContext, progress: RunProgress): Failover {
  const change = stepOf(failover, ctx, progress);
  return { ...failover, nextAt: ctx.world.now + (change === null ? LOOK_EVERY_US : 0), ...change };
}

function stepOf(
  { step, switched, stopTs }: Failover,
  ctx: ActionContext,
  progress: RunProgress,
): Partial<Failover> | null {
  const { scenario, world } = ctx;
  const changefeed = switched ?? '';
  switch (step) {
    case 'stop-writes':
      return stopWrites(changefeed, ctx, progress);
    case 'drain':
      if (progress.checkpointOf(changefeed) < stopTs) return null;
      world.trace('', {
        kind: 'recovery.ended',
        process: OPERATOR_PROCESS_ID,
        way: 'switchover',
        claimedTs: stopTs,
      });
      traceRecoveryPhase('reverse', world);
      return { step: 'remove' };
    case 'remove':
      return reverse(changefeed, ctx, progress);
    case 'create':
      // Wait until the changefeed in the reverse direction runs: only what is written after its start ts will reach the former upstream
      // cluster.
      return stateOfChangefeed(reverseChangefeedId(changefeed), world) === 'normal' ? { step: 'open' } : null;
    case 'open':
      traceRecoveryPhase('first-commit', world);
      // After a disaster the workloads stay off, so that the recovered state can be inspected and another recovery method tried.
      if (!world.hasProcess(DOWNSTREAM_CLIENT))
        startDownstreamClient(switched === null ? [] : nonReadWorkloadsOf(scenario), scenario, world);
      return { step: 'probe' };
    case 'probe':
      probe(scenario, world);
      return null;
    case 'served':
    case 'idle':
      world.trace('', { kind: 'recovery.served', client: DOWNSTREAM_CLIENT });
      return { step: 'idle', nextAt: Infinity };
  }
}

function stopWrites(
  changefeed: ChangefeedId,
  { scenario, world }: ActionContext,
  progress: RunProgress,
): Partial<Failover> | null {
  const stop: ClientStop = { kind: 'client.stop', bytes: ADMIN_MESSAGE_BYTES };
  for (const { id, kind, health } of world.allProcesses())
    if (kind === 'client' && health === 'up') world.inject(id, stop);
  const stopTs = progress.endOfWrites(scenario);
  if (stopTs === null) return null;
  world.trace('', {
    kind: 'recovery.began',
    process: OPERATOR_PROCESS_ID,
    way: 'switchover',
    changefeed,
    claimedTs: stopTs,
  });
  traceRecoveryPhase('drain', world);
  return { step: 'drain', stopTs };
}

/**
 * Removes the changefeed, and then starts one in the opposite direction. The old one must be gone first, or it would copy back what the new
 * one writes.
 */
function reverse(
  changefeed: ChangefeedId,
  { scenario, world, commandState }: ActionContext,
  progress: RunProgress,
): Partial<Failover> | null {
  const owner = cdcOwner(world);
  if (owner === undefined) return null;
  if (infoOfChangefeed(changefeed, world) !== null) {
    const order: SetChangefeed = {
      kind: 'ticdc.set-changefeed',
      bytes: ADMIN_MESSAGE_BYTES,
      changefeed,
      to: 'removed',
    };
    world.inject(owner, order);
    return null;
  }
  const reverseFeedId = reverseChangefeedId(changefeed);
  commandState.changefeeds = new Set([reverseFeedId]);
  progress.forgetChangefeed(changefeed);
  world.trace('', { kind: 'recovery.reversed', changefeed: reverseFeedId });
  startReversedChangefeed({ id: reverseFeedId, startKey: '', startTs: 'now' }, scenario, world);
  return { step: 'create' };
}

/** Sends a probe transaction to the downstream cluster, and another whenever the client has given the last one up. */
function probe(scenario: ScenarioDoc, world: World): void {
  const client = world.process(DOWNSTREAM_CLIENT);
  if (client.health !== 'up' || clientActor(client).totals().inFlight > 0) return;
  const bank = scenario.workload.find((spec) => spec.kind === 'bank') ?? NO_BANK;
  const order: ClientDo = { kind: 'client.do', bytes: ADMIN_MESSAGE_BYTES, spec: probeOf(bank), typed: '' };
  world.inject(DOWNSTREAM_CLIENT, order);
}
