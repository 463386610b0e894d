import { maxBy } from '../lists.ts';
import { durationMs, parseTimeMs, plausibleTimeOrNull } from '../time.ts';
import { cellFormatsOf, readCells } from './cells.ts';
import { fieldsOf, listOf, numberOf, textOf } from './json.ts';
import type { Fields, Json } from './json.ts';
import { reportBadEntry, STORE_STATES } from './reading.ts';
import type { Reading, Store } from './reading.ts';

/** Column names that are read as store labels, because people select labels into such columns. */
const LABEL_COLUMNS = ['zone', 'az', 'dc', 'rack', 'host', 'engine'];
/** Without labels, a TiFlash store is recognised by its default port. */
const TIFLASH_ADDRESS = /:3930$/;

export const STORE_CELL_FORMATS = cellFormatsOf({
  state: 'store_state_name state_name store_state state',
  labels: 'label labels',
  size: 'capacity available used_size',
  count: 'leader_count leader_size region_count region_size sending_snap_count',
  number: 'leader_weight leader_score region_weight region_score slow_score',
  time: 'last_heartbeat_ts',
  duration: 'uptime',
});

/** Adds the elements of one `pd-ctl store` output to the parse result, and returns the stores that could be parsed. */
export function readStores(elements: readonly Json[], into: Reading): readonly Store[] {
  const read = elements.map(fieldsOf).flatMap((element, i) => {
    const store = readStore(element, `stores.${i}.store`, into);
    // SQL prints times without a time zone. Compared with each other, they still show which store is silent.
    const local = parseTimeMs(`${textOf(fieldsOf(element['status'])['last_heartbeat_ts'])}Z`);
    return store === null ? [] : [{ store, ms: store.heartbeatMs ?? local }];
  });
  const newest = maxBy(read, ({ ms }) => ms ?? 0)?.ms ?? 0;
  for (const { store, ms } of read) {
    // After a restart, an older PD prints no heartbeat for a store that has sent none since (pd#712). Only Offline needs this: the other
    // states show the silence themselves.
    const isUnheard = ms === null && newest > 0 && store.state === 'Offline';
    into.stores.push({ ...store, silentMs: isUnheard ? Infinity : newest - (ms ?? newest) });
  }
  into.kinds.add('store');
  return read.map(({ store }) => store);
}

/** Converts a row of `TIKV_STORE_STATUS`, or what jq or grep left of a store, to the shape of an element of pd-ctl's `store`. */
export function storeJsonOfRow(row: Fields): Fields {
  const given = 'labels' in row ? row['labels'] : row['label'];
  const columns = LABEL_COLUMNS.flatMap((key) =>
    textOf(row[key]) === '' ? [] : [{ key, value: textOf(row[key]) }],
  );
  const state = row['store_state'] ?? row['state'] ?? row['status'];
  const store: Fields = {
    id: row['store_id'] ?? row['id'],
    address: row['address'] ?? row['addr'],
    state_name:
      row['store_state_name'] ?? row['state_name'] ?? (numberOf(state) === null ? state : undefined),
    state: numberOf(state) ?? undefined,
    version: row['version'],
    last_heartbeat: row['last_heartbeat'],
    labels: given === undefined ? columns : listOf(given),
  };
  return { store, status: row, isExcerpt: true, hasLabels: given !== undefined || columns.length > 0 };
}

function stateOf({ state_name: name, state }: Fields): Store['state'] | undefined {
  // The numeric state 0 covers Up, Disconnected and Down, so it gives no state.
  const numbered = ['', 'Offline', 'Tombstone'][numberOf(state) ?? -1];
  const named = textOf(name) || (numbered ?? textOf(state));
  return STORE_STATES.find((each) => each.toLowerCase() === named.toLowerCase());
}

/** Reads a store's disk. The capacity is dropped if the free space is missing, or the store would look full. */
function diskOf(status: Fields): Pick<Store, 'capacity' | 'available' | 'used'> {
  const available = numberOf(status['available']);
  return {
    capacity: available === null ? 0 : (numberOf(status['capacity']) ?? 0),
    available: available ?? 0,
    used: numberOf(status['used_size']),
  };
}

export function readStore(element: Fields, path: string, into: Reading): Store | null {
  const store = { ...fieldsOf(element['store']) };
  const status = { ...fieldsOf(element['status']) };
  const id = numberOf(store['id']);
  if (id === null || !Number.isSafeInteger(id))
    return reportBadEntry(into, `${path}.id`, 'a number', store['id']);
  readCells([store, status], STORE_CELL_FORMATS, () => ['store', id], into);
  const state = stateOf(store);
  const [address, version] = [textOf(store['address']), textOf(store['version'])];
  // Up to v3, PD omits every metric that is 0. If the weights are present, the status is complete, so a missing metric is 0.
  const omitsZeros =
    !element['isExcerpt'] &&
    'leader_weight' in status &&
    'region_weight' in status &&
    /^v?[0-3]\.|^$/.test(version);
  const figure = (name: string): number | null =>
    numberOf(status[name]) ?? (omitsZeros && !(name in status) ? 0 : null);
  const labels = new Map(
    listOf(store['labels'])
      .map(fieldsOf)
      .map(({ key, value }) => [textOf(key).toLowerCase(), textOf(value)]),
  );
  if (element['isExcerpt'] && !labels.has('engine') && TIFLASH_ADDRESS.test(address))
    labels.set('engine', 'tiflash');
  const hasLabels = element['hasLabels'] !== false && !('labels' in store && store['labels'] === undefined);
  return {
    ...{ id, state: state ?? 'Up', address, version, labels, silentMs: 0 },
    lacks: { state: state === undefined, labels: !hasLabels },
    heartbeatMs:
      parseTimeMs(textOf(status['last_heartbeat_ts'])) ??
      plausibleTimeOrNull(Number(textOf(store['last_heartbeat']).slice(0, -6))),
    uptimeMs: durationMs(textOf(status['uptime'])),
    ...diskOf(status),
    leaders: figure('leader_count'),
    leaderWeight: numberOf(status['leader_weight']) ?? 1,
    leaderScore: figure('leader_score'),
    leaderMib: figure('leader_size'),
    replicas: figure('region_count'),
    replicaMib: figure('region_size'),
    regionWeight: numberOf(status['region_weight']),
    regionScore: figure('region_score') ?? 0,
    slowScore: figure('slow_score') ?? 0,
    sendingSnapshots: figure('sending_snap_count') ?? 0,
  };
}
