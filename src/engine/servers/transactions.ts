import type { LockWaitRow, TransactionsRow } from '../../model/txn.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import { clientActor, clientProcesses } from './clients.ts';
import { isStore, storeActor } from './stores.ts';

/**
 * The most unnamed transactions that a snapshot of the run lists. The cluster diagram can show no more, and an overloaded run has
 * thousands. Named transactions are always listed.
 */
const LISTED_MAX = 64;

/** The upstream transactions, their locks on every replica, and who waits for whom. */
export function transactionsForFrame(world: World): TransactionsRow {
  const isUpstream = ({ cluster }: Process) => cluster === 'upstream';
  const clients = clientProcesses(world)
    .filter((each) => isUpstream(each) && isRunning(each))
    .map(clientActor);
  const clientTxns = clients.flatMap((client) => client.transactions());
  const openTxns = [
    ...clientTxns.filter(({ name }) => name !== null),
    ...clientTxns
      .filter(({ name }) => name === null)
      .sort((a, b) => a.startTs - b.startTs)
      .slice(0, LISTED_MAX),
  ];
  const lockWaits: LockWaitRow[] = [];
  for (const { startTs } of openTxns)
    for (const each of clients.flatMap((client) => client.awaitedByTransaction(startTs) ?? []))
      if (each.on === 'lock') lockWaits.push({ startTs, key: each.key, holderTs: each.startTs });
  const listedStartTs = new Set(openTxns.map(({ startTs }) => startTs));
  const stores = [...world.allProcesses()].filter((each) => isStore(each) && isUpstream(each));
  return {
    open: openTxns,
    locks: stores.flatMap((store) =>
      storeActor(store)
        .lockRows()
        .filter(({ kind }) => isRunning(store) || kind !== 'memory'),
    ),
    waits: [...lockWaitsAtStores(world).filter(({ startTs }) => listedStartTs.has(startTs)), ...lockWaits],
  };
}

export function lockWaitsAtStores(world: World): LockWaitRow[] {
  const waits: LockWaitRow[] = [];
  for (const process of world.allProcesses())
    if (isStore(process) && isRunning(process))
      for (const { message, lock } of storeActor(process).lockWaiters())
        waits.push({ startTs: message.startTs, key: lock.key, holderTs: lock.startTs });
  return waits;
}

function isRunning({ health }: Process): boolean {
  return health !== 'down';
}
