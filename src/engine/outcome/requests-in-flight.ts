import type { ClusterName, RegionId } from '../../model/ids.ts';
import type { EventQueueItem } from '../../sim/item.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import type { Replica } from '../../systems/tikv/index.ts';
import { STORAGE_LANE, termsOfWritesAfter } from '../../systems/tikv/index.ts';
import { clientActor, clientProcesses } from '../servers/clients.ts';
import { isStore, storeActor } from '../servers/stores.ts';

const WRITE_KINDS: readonly string[] = [
  'raw.write',
  'raw.cas',
  'kv.prewrite',
  'kv.commit',
  'kv.resolve-lock',
  'sql.commit',
];

/**
 * True if a request is open, or a write may still take effect although its client has given up or died. This walks the whole world, so call
 * it only once everything else is idle.
 */
export function hasRequestsInFlight(world: World, waitsUs: number): boolean {
  const clients = clientProcesses(world);
  if (clients.some((client) => client.health !== 'down' && clientActor(client).totals().inFlight > 0))
    return true;

  const runningProcesses = [...world.allProcesses()].filter(({ health }) => health !== 'down');
  const items = [...world.flights(), ...world.backlogs(), ...runningProcesses.flatMap(({ held }) => held)];
  if (items.some((item) => isWriteOnLink(item, world, waitsUs))) return true;

  // Skip clusters without clients: only changefeeds write to them, and the checkpoints show when those writes are done.
  const clusters = new Set<ClusterName>(clients.map(({ cluster }) => cluster));
  return [...clusters].some((cluster) => {
    const stores = runningProcesses.filter((process) => isStore(process) && process.cluster === cluster);
    return (
      stores.some(holdsWrite) ||
      hasUnappliedWrite(stores.flatMap((store) => [...storeActor(store).replicas()]))
    );
  });
}

/** True for a write that is in transit. Sinks write syncpoints forever, so a sink's write counts only when it is late. */
function isWriteOnLink(item: EventQueueItem, world: World, waitsUs: number): boolean {
  if (item.type !== 'deliver' || item.outcome === 'lost' || !WRITE_KINDS.includes(item.message.kind))
    return false;
  return world.process(item.from).kind === 'client' || world.now - item.sentAt > waitsUs;
}

function holdsWrite(store: Process): boolean {
  return (store.lanes.get(STORAGE_LANE)?.depth ?? 0) > 0 || storeActor(store).holdsUnloggedWrite;
}

/**
 * True if a replica's log has a write that may still be applied. An entry of an older term than the newest applied one can no longer be
 * committed.
 */
function hasUnappliedWrite(replicas: readonly Replica[]): boolean {
  const furthestReplicas = new Map<RegionId, Replica>();
  for (const replica of replicas)
    if (replica.appliedIndex >= (furthestReplicas.get(replica.region.id)?.appliedIndex ?? 0))
      furthestReplicas.set(replica.region.id, replica);
  return replicas.some((replica) => {
    const { appliedIndex, raft } = furthestReplicas.get(replica.region.id) ?? replica;
    return termsOfWritesAfter(replica, appliedIndex).some((term) => term >= raft.termAt(appliedIndex));
  });
}
