import { encodeRawKey } from '../../model/key.ts';
import { recordKey } from '../../model/record-key.ts';
import type { BalanceAlongPipeline } from '../../model/streaming/rows.ts';
import { storageProcessOf } from '../../model/streaming/spec.ts';
import { ACCOUNTS_TABLE, decodeRow, isEncodedRow } from '../../model/table-row.ts';
import type { Cell } from '../../model/table-row.ts';
import { TS_MAX } from '../../model/ts.ts';
import { upsertIn } from '../../systems/streaming/compute/changefeed-reader.ts';
import { tableIn } from '../../systems/streaming/storage.ts';
import type { StateObject } from '../../systems/streaming/storage.ts';
import { isReadable, isTable, pathsAt } from '../../systems/streaming/version.ts';
import type { StoredView } from '../../systems/streaming/version.ts';
import { readAt } from '../../systems/tikv/mvcc.ts';
import { isStore, storeActor } from '../servers/stores.ts';
import { brokerActor, objectStoreActor } from '../servers/targets.ts';
import type { StreamingCluster } from './cluster.ts';

const ACCOUNT_ID = 0;
const ACCOUNT_KEY = recordKey(ACCOUNTS_TABLE.id, ACCOUNT_ID);

/** The balance of one account at each stage from TiKV to the published view, read where it is stored. Null without a table of the accounts. */
export function balanceAlongPipeline(cluster: StreamingCluster): BalanceAlongPipeline | null {
  const table = cluster.meta.version.views.find((view) => isTable(view) && view.plan.source === undefined);
  if (table === undefined) return null;
  const actor = cluster.actorOf(table)?.state.operators.rows.find([ACCOUNT_ID])[0]?.row[1] ?? null;
  return {
    account: ACCOUNT_ID,
    table: table.name,
    tikv: inTikv(cluster),
    topic: inTopic(table, cluster),
    actor,
    published: published(table, cluster),
  };
}

function inTikv({ world }: StreamingCluster): Cell {
  const stores = [...world.allProcesses()].filter(
    (process) => isStore(process) && process.cluster === 'upstream',
  );
  const [newest] = stores
    .flatMap((store) => readAt(storeActor(store).engine, encodeRawKey(ACCOUNT_KEY), TS_MAX) ?? [])
    .sort((a, b) => b.commitTs - a.commitTs);
  const value = newest?.value ?? '';
  return isEncodedRow(value) ? (decodeRow(ACCOUNTS_TABLE, value)[0] ?? null) : null;
}

function inTopic({ plan }: StoredView, { world, meta: { env } }: StreamingCluster): Cell {
  const logs = brokerActor(world.process(env.broker)).status().get(env.topic) ?? [];
  const records = logs.flatMap(
    (log) => log.slice(0).findLast(({ changes }) => changes[0]?.key === ACCOUNT_KEY) ?? [],
  );
  return (
    records.flatMap((record) => upsertIn(record, plan) ?? []).sort((a, b) => b.ts - a.ts)[0]?.row?.[1] ?? null
  );
}

function published({ id }: StoredView, { world, frontend, spec }: StreamingCluster): Cell {
  const view = frontend.version?.views.find((each) => each.id === id && isReadable(each));
  const store = objectStoreActor(world.process(storageProcessOf(spec.id)));
  for (const path of view === undefined ? [] : pathsAt(view, view.committed).reverse()) {
    const body = store.bodyOf(path);
    if (body === null) return null;
    const accountChange = tableIn([JSON.parse(body) as StateObject], 'rows').find(
      ({ row, weight }) => row[0] === ACCOUNT_ID && weight > 0,
    );
    if (accountChange !== undefined) return accountChange.row[1] ?? null;
  }
  return null;
}
