import { maxBy } from '../lists.ts';
import { parseDurationMs, parseTimeMs, plausibleTimeOrNull } from '../time.ts';
import { cellFormatsOf, parseTableCellsInPlace } from './cells.ts';
import { asJsonFields, asJsonArray, asNonNegativeNumber, asJsonText } from './json.ts';
import type { JsonFields, Json } from './json.ts';
import { reportBadEntry, STORE_STATES } from './parsed-text.ts';
import type { ParsedText, Store } from './parsed-text.ts';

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
export function readStores(elements: readonly Json[], parsed: ParsedText): readonly Store[] {
  const parsedStores = elements.map(asJsonFields).flatMap((element, i) => {
    const store = readStore(element, `stores.${i}.store`, parsed);
    // SQL prints times without a time zone. Compared with each other, they still show which store is silent.
    const localHeartbeatMs = parseTimeMs(
      `${asJsonText(asJsonFields(element['status'])['last_heartbeat_ts'])}Z`,
    );
    return store === null ? [] : [{ store, ms: store.heartbeatMs ?? localHeartbeatMs }];
  });
  const newestHeartbeatMs = maxBy(parsedStores, ({ ms }) => ms ?? 0)?.ms ?? 0;
  for (const { store, ms } of parsedStores) {
    // After PD restarts, older versions print no heartbeat time for a store that has sent none since (pd#712). Treat such a store as silent
    // only if it is Offline: every other state already shows whether it is.
    const isUnheard = ms === null && newestHeartbeatMs > 0 && store.state === 'Offline';
    parsed.stores.push({
      ...store,
      silentMs: isUnheard ? Infinity : newestHeartbeatMs - (ms ?? newestHeartbeatMs),
    });
  }
  parsed.kinds.add('store');
  return parsedStores.map(({ store }) => store);
}

/** Converts a row of `TIKV_STORE_STATUS`, or what jq or grep left of a store, to the shape of an element of pd-ctl's `store`. */
export function storeJsonOfRow(row: JsonFields): JsonFields {
  const rawLabels = 'labels' in row ? row['labels'] : row['label'];
  const columns = LABEL_COLUMNS.flatMap((key) =>
    asJsonText(row[key]) === '' ? [] : [{ key, value: asJsonText(row[key]) }],
  );
  const state = row['store_state'] ?? row['state'] ?? row['status'];
  const store: JsonFields = {
    id: row['store_id'] ?? row['id'],
    address: row['address'] ?? row['addr'],
    state_name:
      row['store_state_name'] ??
      row['state_name'] ??
      (asNonNegativeNumber(state) === null ? state : undefined),
    state: asNonNegativeNumber(state) ?? undefined,
    version: row['version'],
    last_heartbeat: row['last_heartbeat'],
    labels: rawLabels === undefined ? columns : asJsonArray(rawLabels),
  };
  return { store, status: row, isExcerpt: true, hasLabels: rawLabels !== undefined || columns.length > 0 };
}

function stateOf({ state_name: name, state }: JsonFields): Store['state'] | undefined {
  // PD's numeric store state 0 can mean Up, Disconnected or Down, so it is treated as unknown.
  const stateFromNumber = ['', 'Offline', 'Tombstone'][asNonNegativeNumber(state) ?? -1];
  const stateName = asJsonText(name) || (stateFromNumber ?? asJsonText(state));
  return STORE_STATES.find((each) => each.toLowerCase() === stateName.toLowerCase());
}

/** Reads a store's disk. The capacity is dropped if the free space is missing, since the store would otherwise look full. */
function diskOf(status: JsonFields): Pick<Store, 'capacity' | 'available' | 'used'> {
  const available = asNonNegativeNumber(status['available']);
  return {
    capacity: available === null ? 0 : (asNonNegativeNumber(status['capacity']) ?? 0),
    available: available ?? 0,
    used: asNonNegativeNumber(status['used_size']),
  };
}

export function readStore(element: JsonFields, path: string, parsed: ParsedText): Store | null {
  const store = { ...asJsonFields(element['store']) };
  const status = { ...asJsonFields(element['status']) };
  const id = asNonNegativeNumber(store['id']);
  if (id === null || !Number.isSafeInteger(id))
    return reportBadEntry(parsed, `${path}.id`, 'a number', store['id']);
  parseTableCellsInPlace([store, status], STORE_CELL_FORMATS, () => ['store', id], parsed);
  const state = stateOf(store);
  const [address, version] = [asJsonText(store['address']), asJsonText(store['version'])];
  // Up to v3, PD omits every metric that is 0. If the weights are present, the status is complete, so a missing metric is 0.
  const omitsZeros =
    !element['isExcerpt'] &&
    'leader_weight' in status &&
    'region_weight' in status &&
    /^v?[0-3]\.|^$/.test(version);
  const numberField = (name: string): number | null =>
    asNonNegativeNumber(status[name]) ?? (omitsZeros && !(name in status) ? 0 : null);
  const labels = new Map(
    asJsonArray(store['labels'])
      .map(asJsonFields)
      .map(({ key, value }) => [asJsonText(key).toLowerCase(), asJsonText(value)]),
  );
  if (element['isExcerpt'] && !labels.has('engine') && TIFLASH_ADDRESS.test(address))
    labels.set('engine', 'tiflash');
  const hasLabels = element['hasLabels'] !== false && !('labels' in store && store['labels'] === undefined);
  return {
    id,
    state: state ?? 'Up',
    address,
    version,
    labels,
    silentMs: 0,
    lacks: { state: state === undefined, labels: !hasLabels },
    heartbeatMs:
      parseTimeMs(asJsonText(status['last_heartbeat_ts'])) ??
      plausibleTimeOrNull(Number(asJsonText(store['last_heartbeat']).slice(0, -6))),
    uptimeMs: parseDurationMs(asJsonText(status['uptime'])),
    ...diskOf(status),
    leaders: numberField('leader_count'),
    leaderWeight: asNonNegativeNumber(status['leader_weight']) ?? 1,
    leaderScore: numberField('leader_score'),
    leaderMib: numberField('leader_size'),
    replicas: numberField('region_count'),
    replicaMib: numberField('region_size'),
    regionWeight: asNonNegativeNumber(status['region_weight']),
    regionScore: numberField('region_score') ?? 0,
    slowScore: numberField('slow_score') ?? 0,
    sendingSnapshots: numberField('sending_snap_count') ?? 0,
  };
}
