import { highest } from '../lists.ts';
import { durationMs, momentMs, plausible } from '../time.ts';
import { fieldsOf, JsonReader, listOf, numberOf, textOf } from './json.ts';
import type { Fields, Json } from './json.ts';
import { misread, STORE_STATES } from './reading.ts';
import type { Reading, Store } from './reading.ts';

/** The elements of one answer to `store`; gives those that could be read. */
export function readStores(elements: readonly Json[], into: Reading): readonly Store[] {
  const stores = elements.flatMap((each, i) => readStore(fieldsOf(each), `stores.${i}.store`, into) ?? []);
  const newest = highest(stores, ({ heartbeatMs }) => heartbeatMs ?? 0)?.heartbeatMs ?? 0;
  for (const store of stores)
    into.stores.push({ ...store, silentMs: newest - (store.heartbeatMs ?? newest) });
  into.kinds.add('store');
  return stores;
}

/** A row of `information_schema.tikv_store_status`, whose columns have the names of PD's fields. */
export function readStoreRow(row: Fields, into: Reading): void {
  const labels = new JsonReader(textOf(row['label']), 0, () => undefined).read();
  const store = { ...row, id: row['store_id'], state_name: row['store_state_name'], labels };
  readStores([{ store, status: row, row }], into);
}

function readStore(element: Fields, path: string, into: Reading): Store | null {
  const store = fieldsOf(element['store']);
  const status = fieldsOf(element['status']);
  const id = numberOf(store['id']);
  if (id === null || !Number.isSafeInteger(id)) return misread(into, `${path}.id`, 'a number', store['id']);
  const named = textOf(store['state_name']) || ['Up', 'Offline', 'Tombstone'][numberOf(store['state']) ?? 0];
  const state = STORE_STATES.find((each) => each.toLowerCase() === named?.toLowerCase());
  if (state === undefined) return misread(into, `${path}.state_name`, STORE_STATES.join(', '), named);
  // Up to v3, PD leaves out every figure that is 0. The weights show that its status is complete.
  const omitsZeros =
    'leader_weight' in status && 'region_weight' in status && /^v?[0-3]\.|^$/.test(textOf(store['version']));
  const figure = (name: string): number | null =>
    numberOf(status[name]) ?? (omitsZeros && status !== element['row'] ? 0 : null);
  const labels = listOf(store['labels']).map(fieldsOf);
  return {
    ...{ id, state, address: textOf(store['address']), version: textOf(store['version']), silentMs: 0 },
    labels: new Map(labels.map(({ key, value }) => [textOf(key).toLowerCase(), textOf(value)])),
    heartbeatMs:
      momentMs(textOf(status['last_heartbeat_ts'])) ??
      plausible(Number(textOf(store['last_heartbeat']).slice(0, -6))),
    uptimeMs: durationMs(textOf(status['uptime'])),
    capacity: status['available'] === undefined ? 0 : bytesOf(status['capacity']),
    available: bytesOf(status['available']),
    leaders: figure('leader_count'),
    leaderWeight: numberOf(status['leader_weight']) ?? 1,
    leaderScore: figure('leader_score'),
    leaderMib: figure('leader_size'),
    replicas: figure('region_count'),
    replicaMib: figure('region_size'),
    regionScore: figure('region_score') ?? 0,
    slowScore: figure('slow_score') ?? 0,
    sendingSnapshots: figure('sending_snap_count') ?? 0,
  };
}

/** `446.8GiB`, `537 GB`, or a number of bytes. */
function bytesOf(value: Json | undefined): number {
  const [, amount = '0', prefix = ' ', binary] =
    /^(\d+(?:\.\d+)?)\s*([KMGTP])?(I)?B?$/.exec(textOf(value).toUpperCase()) ?? [];
  let bytes = Number(amount);
  for (let i = ' KMGTP'.indexOf(prefix); i > 0; i--) bytes *= binary === undefined ? 1_000 : 1_024;
  return bytes;
}
