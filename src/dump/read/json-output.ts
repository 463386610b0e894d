import { parseTimeMs, plausibleTimeOrNull, SECOND, tsoPhysicalMs } from '../time.ts';
import { cellFormatsOf, parseTableCellsInPlace } from './cells.ts';
import { asJsonFields, asJsonArray, asNonNegativeNumber, asJsonText } from './json.ts';
import type { JsonFields, Json } from './json.ts';
import { readJsonLog, readLogLine } from './logs.ts';
import { readOperator } from './operators.ts';
import { readPlacement } from './placement.ts';
import { reportParseProblem, reportBadEntry, reportBadCell } from './parsed-text.ts';
import type { ParsedText } from './parsed-text.ts';
import { readRegion } from './regions.ts';
import { readStores } from './stores.ts';

/** The context in which a JSON value was pasted. */
export interface PastedJsonContext {
  readonly parsed: ParsedText;
  /** The command line above the JSON value; '' if none was pasted. */
  readonly command: string;
  /** How many Regions were streamed out of the JSON value while it was parsed. */
  readonly regions: number;
  readonly isWhole: (value: Json | undefined) => boolean;
}

/** Matches the names of settings that identify a grep excerpt of `config show`. */
const SETTING_PATTERN =
  /^(?:max-replicas|location-labels|isolation-level|max-store-down-time|max-merge-region-\w+|[a-z-]+-schedule-limit)$/;

const CHECKPOINT_FIELDS = ['tso', 'checkpoint_tso', 'checkpoint_ts', 'checkpoint-ts'];

const HEAT_FORMS = cellFormatsOf({ id: 'region_id', number: 'store_bytes total_flow_bytes flow_bytes' });
const SAFE_POINT_FORMS = cellFormatsOf({ count: 'expired_at' });

/** Recognises a pasted JSON value by its fields, and adds its contents to the parse result. */
export function readJsonOutput(value: Json | undefined, source: PastedJsonContext): void {
  if (readPlacement(value, source)) return;
  if (Array.isArray(value)) return readList(value, source);
  const { parsed, isWhole } = source;
  const fields = asJsonFields(value);
  const hasAnyField = (...names: string[]): boolean => names.some((name) => name in fields);
  if (hasAnyField('regions')) return readRegionList(fields, source);
  if (hasAnyField('stores') && !hasAnyField('region_id')) return readStoreList(fields, source);
  if (hasAnyField('service_gc_safe_points')) return readSafePoints(fields, source);
  if (isConfig(fields)) return readConfig(fields, source);
  if (hasAnyField('items', 'record_regions'))
    return readList(asJsonArray(fields['items'] ?? fields['record_regions']), source);
  if (isChangefeed(fields)) return readChangefeed(fields, source);
  if (hasAnyField('bytes-write-rate', 'bytes-read-rate')) return readStoreRates(fields, source);
  if (hasAnyField('store-id-ranges')) return readLeaderScheduler(fields, source);
  if (hasAnyField('log')) readLogLine(asJsonText(fields['log']), parsed);
  else if (hasAnyField('level') && hasAnyField('message')) readJsonLog(fields, parsed);
  else if (isWhole(fields['store'])) readStores([{ ...fields, isExcerpt: !isWhole(value) }], parsed);
  else if (hasAnyField('peers') && hasAnyField('id', 'region_id') && isWhole(value))
    readRegion(fields, 'region', parsed);
  else readHeat(fields, source);
}

function isChangefeed(fields: JsonFields): boolean {
  // The short form is the output of `changefeed query -s`, up to release 6.1.
  const isSummary = 'tso' in fields && 'checkpoint' in fields;
  return isSummary || ['summary', 'checkpoint_tso', 'checkpoint_ts', 'info'].some((name) => name in fields);
}

function isConfig(fields: JsonFields): boolean {
  return Object.keys(fields).some(
    (name) => name === 'schedule' || name === 'replication' || SETTING_PATTERN.test(name),
  );
}

/** Reads the configuration of evict-leader or grant-leader. Only the command shows which of the two it is. */
function readLeaderScheduler(fields: JsonFields, { parsed, command }: PastedJsonContext): void {
  const stores = command.includes('grant-leader') ? parsed.granted : parsed.evicted;
  for (const store of Object.keys(asJsonFields(fields['store-id-ranges'])))
    stores.push(asNonNegativeNumber(store) ?? 0);
  parsed.kinds.add('scheduler');
}

function readList(list: Json[], source: PastedJsonContext): void {
  const { parsed, command } = source;
  const names = list.map(asJsonText).filter((text) => /^[a-z-]+-scheduler(?:-\d+)?$/.test(text));
  const isEmptyList = list.length === 0 && source.isWhole(list);
  if (names.length > 0 || (isEmptyList && /scheduler(?: show|s)/.test(command))) {
    parsed.kinds.add('scheduler');
    const listsInactive = /paused|disabled/.test(command);
    if (source.isWhole(list) && !listsInactive) parsed.whole.add('scheduler');
    for (const name of names) {
      (listsInactive ? parsed.paused : parsed.schedulers).push(name);
      const [, schedulerKind, store] = /^(evict|grant)-leader-scheduler-(\d+)$/.exec(name) ?? [];
      if (schedulerKind !== undefined && !listsInactive)
        (schedulerKind === 'evict' ? parsed.evicted : parsed.granted).push(Number(store));
    }
  } else if (isEmptyList) {
    const kind = (['operator', 'changefeed'] as const).find((word) => command.includes(word));
    if (kind !== undefined) {
      parsed.kinds.add(kind);
      parsed.whole.add(kind);
    } else if (command === '') reportParseProblem(parsed, ['read.empty', parsed.name]);
  } else {
    for (const element of list) {
      if (typeof element === 'string') readOperator(element, parsed);
      else readJsonOutput(element, source);
    }
  }
}

function readRegionList(fields: JsonFields, { parsed, command, regions, isWhole }: PastedJsonContext): void {
  const count = asNonNegativeNumber(fields['count']) ?? regions;
  parsed.kinds.add('region');
  if (count > regions) reportParseProblem(parsed, ['read.some-regions', parsed.name, regions, count]);
  if (!isWhole(fields['regions']) || count !== regions) return;
  const checkName = /regions?[ /]check[ /]([a-z-]+)/.exec(command)?.[1];
  if (checkName !== undefined) parsed.checks.push({ what: checkName, found: regions });
  else if (regions === 0) reportParseProblem(parsed, ['read.empty', parsed.name]);
  else if ('count' in fields && /(?:^|\s)region$|v1\/regions$/.test(command)) parsed.whole.add('region');
}

function readStoreList(fields: JsonFields, { parsed, command, isWhole }: PastedJsonContext): void {
  const elements = asJsonArray(fields['stores']);
  const stores = readStores(elements, parsed);
  const count = asNonNegativeNumber(fields['count']) ?? elements.length;
  if (count > stores.length)
    reportParseProblem(parsed, ['read.some-stores', parsed.name, stores.length, count]);
  // If no command was pasted, a list in which no store is Up is more likely the output of `store check` than all stores.
  const isFiltered =
    command === '' ? stores.every(({ state }) => state !== 'Up') : /\b(?:check|state|jq)\b/.test(command);
  if (isWhole(fields['stores']) && count <= stores.length && count > 0 && !isFiltered)
    parsed.whole.add('store');
}

function readConfig(fields: JsonFields, { parsed, isWhole }: PastedJsonContext): void {
  parsed.kinds.add('config');
  if (isWhole(fields['schedule']) || ('merge-schedule-limit' in fields && isWhole(fields)))
    parsed.whole.add('config');
  for (const section of [fields, fields['schedule'], fields['replication'], fields['pd-server']])
    for (const [name, value] of Object.entries(asJsonFields(section)))
      if (isWhole(value))
        parsed.config.set(name, Array.isArray(value) ? value.map(asJsonText).join(',') : asJsonText(value));
}

function readSafePoints(fields: JsonFields, { parsed, isWhole }: PastedJsonContext): void {
  const safePointList = fields['service_gc_safe_points'];
  parsed.kinds.add('service-gc-safepoint');
  if (isWhole(safePointList)) parsed.whole.add('service-gc-safepoint');
  parsed.gcSafePoint = asJsonText(fields['gc_safe_point']);
  for (const [i, point] of asJsonArray(safePointList).map(asJsonFields).entries()) {
    parseTableCellsInPlace([point], SAFE_POINT_FORMS, () => ['entry', i + 1], parsed);
    const tso = asJsonText(point['safe_point']);
    const atMs = tso === '0' ? 0 : tsoPhysicalMs(tso);
    const expiresMs = plausibleTimeOrNull((asNonNegativeNumber(point['expired_at']) ?? 0) * SECOND);
    if (atMs !== null)
      parsed.safePoints.push({ service: asJsonText(point['service_id']), tso, atMs, expiresMs });
    else {
      reportBadEntry(parsed, `service_gc_safe_points.${i}.safe_point`, 'a timestamp', tso);
      parsed.whole.delete('service-gc-safepoint');
    }
  }
}

/** Reads an element of `changefeed list`, or the output of `changefeed query` before or after v6.2. */
function readChangefeed(fields: JsonFields, { parsed, command }: PastedJsonContext): void {
  const allFields = {
    ...fields,
    ...asJsonFields(fields['summary']),
    ...asJsonFields(fields['info']),
    ...asJsonFields(fields['status']),
  };
  const timeIn = (...names: string[]): number | null => {
    const name = names.find((each) => (allFields[each] ?? null) !== null) ?? '';
    const tso = asJsonText(allFields[name]);
    // A timestamp of 0 is valid: the changefeed has not started.
    if (tsoPhysicalMs(tso) === null && !/^0?$/.test(tso))
      reportBadCell(parsed, null, name, 'timestamp', allFields[name]);
    return tsoPhysicalMs(tso);
  };
  const checkpointMs = timeIn(...CHECKPOINT_FIELDS);
  const hasNotBegun = CHECKPOINT_FIELDS.some((name) => asJsonText(allFields[name]) === '0');
  if (checkpointMs === null && !hasNotBegun) return;
  const id =
    asJsonText(allFields['id']) || (/\s(?:-c|--changefeed-id)[ =]["']?([\w-]+)/.exec(command)?.[1] ?? '?');
  const namespace = asJsonText(allFields['namespace']);
  const error = asJsonFields(allFields['error'] ?? allFields['warning']);
  const status = {
    id: namespace === '' || namespace === 'default' ? id : `${namespace}/${id}`,
    state: asJsonText(allFields['state']) || '?',
    error: errorCode(error),
  };
  parsed.kinds.add('changefeed');
  if (checkpointMs === null) parsed.unstarted.push(status);
  else
    parsed.changefeeds.push({
      ...status,
      checkpointMs,
      resolvedMs: timeIn('resolved_ts', 'resolved-ts'),
      errorMs: parseTimeMs(asJsonText(error['time'])),
    });
}

/** Returns the code of a changefeed's error. If that code only wraps another error, returns the innermost code in the message. */
function errorCode(error: JsonFields): string {
  const code = asJsonText(error['code']);
  if (!/^$|(?:Unknown|ReachMaxTry|Unretryable)$/.test(code)) return code;
  return [...asJsonText(error['message']).matchAll(/\[((?:\w+:)+Err\w+)\]/g)].at(-1)?.[1] ?? code;
}

/** Reads the output of `pd-ctl hot store`. */
function readStoreRates(fields: JsonFields, { parsed, isWhole }: PastedJsonContext): void {
  parsed.kinds.add('hot');
  for (const flowKind of ['write', 'read'] as const) {
    const rates = fields[`bytes-${flowKind}-rate`];
    for (const [store, bytes] of Object.entries(isWhole(rates) ? asJsonFields(rates) : {}))
      if (asNonNegativeNumber(bytes) === null)
        reportBadCell(
          parsed,
          ['store', asNonNegativeNumber(store) ?? 0],
          `bytes-${flowKind}-rate`,
          'number',
          bytes,
        );
      else
        parsed.heat.push({
          of: flowKind,
          store: asNonNegativeNumber(store) ?? 0,
          bytes: asNonNegativeNumber(bytes) ?? 0,
          regions: null,
        });
  }
}

/** Reads the output of `hot read` or `hot write`, or an excerpt of it with some stores. */
function readHeat(fields: JsonFields, { parsed, command, isWhole }: PastedJsonContext): void {
  const stores = [fields['as_leader'], fields['as_peer'], fields]
    .map((each) => Object.entries(asJsonFields(each)))
    .find(({ length }) => length > 0);
  for (const [store, value] of stores ?? []) {
    const storeStats = asJsonFields(value);
    if (!('statistics' in storeStats) || !isWhole(value)) continue;
    const hotRegions = asJsonArray(storeStats['statistics']).map(asJsonFields);
    parseTableCellsInPlace(
      [storeStats, ...hotRegions],
      HEAT_FORMS,
      () => ['store', asNonNegativeNumber(store) ?? 0],
      parsed,
    );
    const kinds = ['write', 'read'] as const;
    parsed.kinds.add('hot');
    parsed.heat.push({
      of:
        kinds.find((word) => command.includes(word)) ??
        kinds[asNonNegativeNumber(hotRegions[0]?.['kind']) ?? -1] ??
        'flow',
      store: asNonNegativeNumber(store) ?? 0,
      bytes: Math.max(
        asNonNegativeNumber(storeStats['store_bytes']) ?? 0,
        asNonNegativeNumber(storeStats['total_flow_bytes']) ?? 0,
      ),
      regions: hotRegions.map((one) => ({
        id: asNonNegativeNumber(one['region_id']) ?? 0,
        bytes: asNonNegativeNumber(one['flow_bytes']) ?? 0,
      })),
    });
  }
}
