import { DDL_OPS } from '../../model/catalogue.ts';
import type { Action } from '../../model/command.ts';
import { captureProcess, regionIdAfter, storeIdAfter } from '../../model/ids.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { REPLICA_READS } from '../../model/reads.ts';
import { firstBankWorkload, readWorkloadsOf } from '../../scenario/workloads/traits.ts';
import { logUniformUs, pick } from '../random-draws.ts';
import type { FaultInjectionTarget } from './target.ts';
import { storeSpecOf, nextRegionIdOf, nextStoreIdOf, regionIdsOf } from '../../scenario/document/ids.ts';

/** The actions, in order, that make up one operation of an operator or a client. */
type Operation = readonly Action[];

const KEYS = ['b', 'g', 'p', 'w'];

export function regionOperations({
  scenario,
  region,
  leader,
  victim,
  stores,
  rng,
}: FaultInjectionTarget): Operation[] {
  const followerStores = stores.filter((store) => store !== leader);
  const other = victim === leader ? pick(followerStores.length > 0 ? followerStores : stores, rng) : victim;
  const childRegion = nextRegionIdOf(scenario.cluster);
  const regions = [...regionIdsOf(scenario.cluster), childRegion];
  const neighbourRegion =
    regions[region === regions[0] ? 1 : regions.indexOf(region) - 1] ?? regionIdAfter(region, -1);
  const transfer = (id: RegionId, store: StoreId): Action => ({ do: 'transferLeader', region: id, store });
  const split: Action = { do: 'splitRegion', region, ...(rng.chance(1, 2) && { key: pick(KEYS, rng) }) };
  const merge: Action = rng.chance(1, 2)
    ? { do: 'mergeRegion', region, target: neighbourRegion }
    : { do: 'mergeRegion', region: neighbourRegion, target: region };
  const remove: Action = { do: 'removePeer', region, store: other };
  return [
    [transfer(region, other)],
    [transfer(region, other), transfer(region, leader)],
    [split],
    [split, transfer(childRegion, other)],
    [merge],
    [merge, pick([split, remove], rng)],
    // Remove a replica and add it again, so that it is restored from a snapshot.
    [remove, { do: 'addPeer', region, store: other }, transfer(region, other)],
  ];
}

/** Returns an operation that replaces a store: a temporary store takes its replicas, and hands them to a new store on the same machine. */
function ofStores({ scenario, region, leader }: FaultInjectionTarget): Operation[] {
  const az = storeSpecOf(scenario.cluster, leader)?.az ?? '';
  const standIn = nextStoreIdOf(scenario.cluster);
  return [
    [
      { do: 'addStore', az },
      { do: 'deleteStore', store: leader },
      { do: 'addStore', az, addressOf: leader },
      { do: 'deleteStore', store: standIn },
      { do: 'transferLeader', region, store: storeIdAfter(standIn, 1) },
    ],
  ];
}

/** Returns client requests that no workload sends. A batch may name a key twice. */
function ofClients({ rng }: FaultInjectionTarget): Operation[] {
  const keys = [1, 2, 3, 4].map(() => pick(KEYS, rng));
  const pairs = keys.map((key, i) => `${key}=v${i}`).join();
  return [
    [
      { do: 'batchPut', pairs },
      { do: 'batchGet', keys: KEYS.join() },
    ],
  ];
}

function ofChangefeeds({ scenario: { cluster }, rng }: FaultInjectionTarget): Operation[] {
  if (cluster.changefeeds.length === 0) return [];
  const { id: changefeed, startKey } = pick(cluster.changefeeds, rng);
  const drawMoveAction = (): Action => {
    const to = captureProcess(rng.below(Math.max(1, cluster.captures.length)));
    return { do: 'moveSpan', changefeed, key: pick([startKey || 'a', 'w'], rng), to };
  };
  const restart: Operation = [
    { do: 'pauseChangefeed', changefeed },
    { do: 'resumeChangefeed', changefeed },
  ];
  return [
    restart,
    restart,
    [{ do: 'resignOwner' }],
    [drawMoveAction(), { do: 'resignOwner' }, drawMoveAction()],
    [
      { do: 'createChangefeed', changefeed: 'cf-hunt', sink: 'blackhole://' },
      { do: 'pauseChangefeed', changefeed: pick(['cf-hunt', changefeed], rng) },
    ],
  ];
}

/**
 * Returns random operations that run a DDL job, followed by another job or by something that makes the TiCDC owner process the first one
 * again.
 */
function ofTables(place: FaultInjectionTarget): Operation[] {
  const { scenario, rng } = place;
  const { tables = [] } = scenario.cluster;
  if (tables.length === 0) return [];
  const table = pick(tables, rng).name;
  const drawSchemaChange = (): Action => {
    const op = pick(DDL_OPS, rng);
    if (op === 'renameTable') return { do: 'ddl', op, table, to: 'ledger' };
    if (op === 'addColumn') return { do: 'ddl', op, table, column: 'fee' };
    if (op === 'addIndex' || op === 'dropColumn') return { do: 'ddl', op, table, column: 'amount' };
    return { do: 'ddl', op, table: op === 'createTable' ? 'ledger' : table };
  };
  return [[drawSchemaChange()], ...ofChangefeeds(place)].map((after) => [drawSchemaChange(), ...after]);
}

function ofReaders({ scenario, rng }: FaultInjectionTarget): Operation[] {
  return readWorkloadsOf(scenario).flatMap(({ id: reader }) =>
    [0, logUniformUs(250, 6, rng)].map((stalenessUs): Operation => [
      { do: 'setReads', reader, replicaRead: pick(REPLICA_READS, rng), stalenessUs },
    ]),
  );
}

/**
 * Returns random operations in which one transaction holds row locks, perhaps across a split, merge or other Region change, while another
 * transaction wants the first of those rows.
 */
function ofTransactions(place: FaultInjectionTarget): Operation[] {
  const { scenario, rng } = place;
  const bank = firstBankWorkload(scenario);
  if (bank === undefined) return [];
  const txnRng = rng.fork('transactions');
  const offset = txnRng.below(bank.accounts);
  const account = (bank.firstAccount ?? 0) + offset;
  const [holder, waiter] = ['a', 'b'].map((name) => `${name}-${txnRng.below(1_000_000)}`) as [string, string];
  const rows = txnRng.between(1, Math.min(40, bank.accounts - offset));
  const holderActions: Operation = [
    { do: 'txnBegin', txn: holder },
    { do: 'txnUpdate', txn: holder, account, rows, rowBytes: pick([0, 9_000], txnRng) },
  ];
  const contendingTxn: Operation = [
    { do: 'txnBegin', txn: waiter },
    { do: 'txnUpdate', txn: waiter, account },
    { do: 'txnCommit', txn: waiter },
    { do: pick(['txnCommit', 'txnCommit', 'txnRollback'], txnRng), txn: holder },
  ];
  return [[], pick(regionOperations({ ...place, rng: txnRng }), txnRng)].map((change) => [
    ...holderActions,
    ...change,
    ...contendingTxn,
  ]);
}

const OPERATION_SOURCES = [
  regionOperations,
  ofStores,
  ofClients,
  ofChangefeeds,
  ofTables,
  ofTables,
  ofReaders,
  ofTransactions,
];

/** Draws one of the operations that apply to the scenario's cluster. */
export function drawOperation(place: FaultInjectionTarget): Operation {
  return pick(
    OPERATION_SOURCES.flatMap((list) => list(place)),
    place.rng,
  );
}
