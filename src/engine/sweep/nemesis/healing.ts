import type { Action } from '../../../model/command.ts';
import type { Frame } from '../../../model/frame.ts';
import type { Engine } from '../../api.ts';
import { streamingRepairActions } from './streams.ts';

export function healAll(engine: Engine): void {
  for (const action of repairActionsOf(engine)) engine.act(action);
}

/** Returns the actions that heal every fault, bring back every process that still has its disk, and resume every paused changefeed. */
export function repairActionsOf(engine: Engine): readonly Action[] {
  const frame = engine.frame();
  const resumeActions = frame.changefeeds
    .filter(({ state }) => state === 'stopped')
    .map(({ id }): Action => ({ do: 'resumeChangefeed', changefeed: id }));
  return [...healing(frame, engine.isRolling), ...resumeActions];
}

function healing(frame: Frame, isRolling: boolean): readonly Action[] {
  const heals = frame.faults.map((fault): Action => ({ do: 'heal', id: fault.id }));
  const reviveActions = frame.processes
    .filter(
      (row) =>
        row.health !== 'up' && !frame.stores.some((store) => store.process === row.id && store.diskLost),
    )
    .map((row): Action => ({ do: row.health === 'down' ? 'restart' : 'resume', process: row.id }));
  const awaitedRestarts = frame.processes
    .filter(({ isStopping }) => isStopping)
    .map(({ id }): Action => ({ do: 'restart', process: id }));
  const stores = frame.stores.filter((row) => row.service === 'Up' && row.cluster === 'upstream');
  // Delete stores that have lost their disk, and lift every leader eviction.
  const deleteStoreActions = stores
    .filter((row) => row.diskLost)
    .map((row): Action => ({ do: 'deleteStore', store: row.id }));
  const endEvictionActions = stores
    // Leave the eviction alone during a rolling restart: the restart lifts it by itself, and without it would wait a minute for the leaders
    // to leave.
    .filter((row) => row.evicted && !isRolling)
    .map((row): Action => ({ do: 'evictLeader', store: row.id, state: 'off' }));
  // Restart drained captures: operators drain a capture in order to restart it.
  const captureRestartActions = frame.captures
    .filter((row) => row.drained)
    .flatMap(({ process }): Action[] => [
      { do: 'kill', process },
      { do: 'restart', process },
    ]);
  return [
    ...heals,
    ...reviveActions,
    ...awaitedRestarts,
    ...captureRestartActions,
    ...deleteStoreActions,
    ...endEvictionActions,
    ...frame.streams.flatMap(streamingRepairActions),
  ];
}
