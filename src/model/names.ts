import { nameOfSpan } from './catalogue.ts';
import { PRESENT_TENSE, type Tense } from './tense.ts';
import { zoneOfEndpoint } from './fault-targets.ts';
import type { Frame, ZoneRow } from './frame.ts';
import type { LinkEnd, PeerId, ProcessId, ProcessList, RegionId, StoreId, ZoneId } from './ids.ts';
import { parseRecordKey } from './record-key.ts';
import { ACCOUNTS_TABLE } from './table-row.ts';
import { formatShortTs, formatTs, type Ts } from './ts.ts';

/**
 * Formats the parameters of a message that identify something. A message calls these functions as it builds its sentence, so one text
 * serves scripts ({@link RAW_IDS}) and readers ({@link displayNames}), and a key or value that a user typed is never taken for an ID.
 */
export interface Names {
  /** Names a process, one incarnation of a capture (`capture-a#2`), or a zone that stands for its processes (`az:az-1`). */
  readonly process: (id: LinkEnd) => string;
  readonly store: (id: StoreId) => string;
  readonly region: (id: RegionId) => string;
  readonly peer: (id: PeerId) => string;
  /** Names a zone. An ID gets the noun before it: `zone az-1`. */
  readonly zone: (id: ZoneId) => string;
  /** Names a zone in a sentence that needs no noun before an ID: `az-1`. */
  readonly bareZone: (id: ZoneId) => string;
  readonly span: (id: string) => string;
  /** Quotes a key, or names the bank account that it stores. */
  readonly key: (key: string) => string;
  readonly ts: (ts: Ts) => string;
  /** The verbs of causes and faults. Chinese has no tense, and ignores them. */
  readonly tense: Tense;
}

/** What gives names to a run's IDs: one of its frames, or its scenario. Only a frame knows the tables that spans are named after. */
export type NamedRun =
  | (Pick<Frame, 'azs'> & Partial<Pick<Frame, 'tables'>>)
  | { readonly cluster: { readonly azs: readonly ZoneRow[] } };

/** The words in display names that differ between languages. */
export const nameWordsEn = {
  numberedZone: (number: string) => `AZ ${number}`,
  unknownZone: (id: ZoneId) => `zone ${id}`,
  downstream: (server: string) => `downstream ${server}`,
  firstDownstreamStore: 'the downstream store',
  computeNode: (number: string, cluster: string) => `node ${number} of “${cluster}”`,
  account: (account: number | string) => `account ${account}`,
  fullTs: formatTs,
};
export type NameWords = typeof nameWordsEn;

/** The names that scripts get from the command line, the package and `window.raftide`. They are part of the stable interface. */
export const RAW_IDS: Names = {
  process(id) {
    const zone = zoneOfEndpoint(id);
    return zone === null ? id : RAW_IDS.zone(zone);
  },
  store: (id) => `store ${id}`,
  region: (id) => `Region ${id}`,
  peer: (id) => `peer ${id}`,
  zone: nameWordsEn.unknownZone,
  bareZone: (id) => id,
  span: (id) => id,
  key: (key) => `“${key}”`,
  ts: formatTs,
  tense: PRESENT_TENSE,
};

/** Returns the names that the page and the incident report show for a run: `store 3`, `capture A`, `AZ 1`, `account 7`. */
export function displayNames(run: NamedRun, words: NameWords): Names {
  const { azs, tables } = 'azs' in run ? run : { azs: run.cluster.azs, tables: null };
  const nameOfZone = (id: ZoneId) => {
    const row = azs.find((each) => each.id === id);
    return row && zoneDisplayName(row, words);
  };
  const zone = (id: ZoneId) => nameOfZone(id) ?? words.unknownZone(id);
  return {
    ...RAW_IDS,
    process(id) {
      const zoneId = zoneOfEndpoint(id);
      return zoneId === null ? processDisplayName(id, words) : zone(zoneId);
    },
    zone,
    bareZone: (id) => nameOfZone(id) ?? id,
    span: (id) => nameOfSpan(tables?.catalogue, id) ?? id,
    key(key) {
      const record = parseRecordKey(key);
      return record?.table === ACCOUNTS_TABLE.id ? words.account(record.handle) : RAW_IDS.key(key);
    },
    ts: formatShortTs,
  };
}

/** Matches the default name of a zone, in any release's spelling, and captures its number. */
const NUMBERED_ZONE = /^(?:AZ|Data centre|Zone) (\d+)$/;

/** Returns a zone's display name. A default name, such as "Zone 1" in a saved document, is translated; any other name is kept. */
export function zoneDisplayName({ name }: Pick<ZoneRow, 'name'>, words: NameWords): string {
  const number = NUMBERED_ZONE.exec(name)?.[1];
  return number === undefined ? name : words.numberedZone(number);
}

/** Returns a process's display name. PD, etcd, clients and the servers of sinks are shown by their IDs, such as `pd-1`. */
export function processDisplayName(id: ProcessId, words: NameWords): string {
  const [, cluster, node] = /^(.+)-compute-(\d+)$/.exec(id) ?? [];
  if (cluster !== undefined && node !== undefined) return words.computeNode(node, cluster);
  // The cluster diagram draws the downstream cluster as one bar, and it usually has one store, so a number would name nothing on screen.
  if (id === 'r-store-101') return words.firstDownstreamStore;
  return /^r-(?:store|capture)-/.test(id)
    ? words.downstream(briefProcessName(id.slice('r-'.length)))
    : briefProcessName(id);
}

/**
 * Names a process for a narrow label, in the same way in every language: `store 101`, `capture A`, or `capture A #2` after a restart. Any
 * other process keeps its ID.
 */
export function briefProcessName(id: ProcessId): string {
  const [, kind, label, incarnation = '1'] =
    /^(?:r-(?=store))?(store|capture)-(\d+|[a-z])(?:#(\d+))?$/.exec(id) ?? [];
  if (label === undefined) return id;
  return `${kind} ${label.toUpperCase()}${incarnation === '1' ? '' : ` #${incarnation}`}`;
}

/** Names a capture by its letter alone, for a label that already says "capture". Any other process keeps its ID. */
export function captureLetter(id: ProcessId): string {
  return /^capture-([a-z])$/.exec(id)?.[1]?.toUpperCase() ?? id;
}

/** Names each process of a list. */
export function namesInList(processes: ProcessList, names: Names): string[] {
  return processes.split(', ').map(names.process);
}
