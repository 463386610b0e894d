import { readClientProcess } from '../../model/reads.ts';
import type { ProcessId, StoreId } from '../../model/ids.ts';
import { readWorkloadsOf } from '../../scenario/workloads/traits.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import type { Run } from '../run/run.ts';
import { storeIds, storeOf, storeProcess } from '../servers/stores.ts';
import { readerActor } from './readers.ts';

/**
 * Returns each read client with its counters and the ages of its open reads. A client that is down has lost those reads, although its actor
 * learns that only at the restart.
 */
export function readClientTallies({ scenario, world }: Pick<Run, 'scenario' | 'world'>) {
  return readWorkloadsOf(scenario).map(({ id }) => {
    const process = world.process(readClientProcess(id));
    const actor = readerActor(process);
    const isDown = process.health === 'down';
    const tally = isDown ? actor.tally.afterCrash() : actor.tally;
    return { id, process, tally, ages: isDown ? [] : actor.ages(world.now) };
  });
}

/** The cross-zone bytes of a read client's calls and their answers, and of the read index messages for them. */
export function crossAzBytesOf(reader: Process, world: World): number {
  return reader.crossZoneBytes + readIndexBytes(reader.id, world);
}

function readIndexBytes(reader: ProcessId, world: World): number {
  const zoneOf = (store: StoreId) => world.process(storeProcess(store, world)).zone;
  let bytes = 0;
  for (const store of storeIds(world))
    for (const each of storeOf(world, store).replicaReads?.followers.traffic.values() ?? [])
      if (each.reader === reader && zoneOf(each.store) !== zoneOf(store)) bytes += each.bytes;
  return bytes;
}
