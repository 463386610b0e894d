import type { Sentence } from '../words/index.ts';
import type { LogKind } from './log-kinds.ts';
import type { ParsedPlacement } from './placement.ts';
import type { LogWarning } from './warnings.ts';

/** Types for the parsed contents of pasted texts, as plain data. Times are milliseconds since 1970. Sink addresses are never read. */

export const STORE_STATES = ['Up', 'Disconnected', 'Down', 'Offline', 'Tombstone'] as const;

export const isTiflash = (store: Store | undefined): boolean =>
  store?.labels.get('engine')?.toLowerCase().startsWith('tiflash') === true;

export interface Store {
  readonly id: number;
  readonly address: string;
  readonly state: (typeof STORE_STATES)[number];
  /** The store's labels, with their names in lower case, as PD compares them. */
  readonly labels: ReadonlyMap<string, string>;
  readonly version: string;
  readonly heartbeatMs: number | null;
  /** How much older the store's heartbeat is than the newest in the same list; Infinity for an Offline store without a heartbeat. */
  readonly silentMs: number;
  readonly uptimeMs: number | null;
  /** The size of the store's disk in bytes; 0 if not reported. */
  readonly capacity: number;
  readonly available: number;
  /** `used_size`: the bytes of the store's own files. Null if the text does not have it. */
  readonly used: number | null;
  /** The number of Regions that the store leads. Like the other nullable metrics, it is null if the text does not have it. */
  readonly leaders: number | null;
  readonly leaderWeight: number;
  readonly leaderScore: number | null;
  readonly leaderMib: number | null;
  readonly replicas: number | null;
  readonly replicaMib: number | null;
  readonly regionWeight: number | null;
  readonly regionScore: number;
  readonly slowScore: number;
  readonly sendingSnapshots: number;
  /** Which fields the pasted text lacks. A missing id is replaced by a sequence number, and a missing state by Up. */
  readonly lacks?: { readonly id?: boolean; readonly state?: boolean; readonly labels?: boolean };
}

/** A store or a member of PD that is known by its address and has no id. */
export interface ServerKnownByAddress extends Store {
  readonly role: 'pd' | 'tikv' | 'tiflash';
  /** All ports that the server listens on, if the text lists them. */
  readonly ports: readonly string[];
}

/** A row of `tiup cluster display`, of any role. */
export interface TiupInstance {
  readonly address: string;
  readonly role: string;
  readonly ports: readonly string[];
  /** The instance's status, as tiup prints it. */
  readonly status: string;
  /** The store state that `status` corresponds to; null if the status gives none. */
  readonly state: Store['state'] | null;
  /** True if the pasted table lists all instances of this role. */
  readonly isOfAll: boolean;
}

/** Whether a pasted list is complete. `likely` means that nothing suggests otherwise, but neither its command nor its end proves it. */
export type ListCompleteness = 'all' | 'likely' | 'part';

interface ServerList {
  readonly servers: readonly ServerKnownByAddress[];
  /** Whether the list of servers includes all stores of the cluster. */
  readonly extent: ListCompleteness;
  readonly hasAllMembers: boolean;
  /** True if the list comes from a file that describes a cluster, not from a running cluster. */
  readonly isPlanned: boolean;
}

/** A real Region, as read from a pasted text. Its replicas are given as store ids. */
export interface Region {
  readonly id: number;
  /** The Region's start key; null if the text omits or hides keys. */
  readonly start: string | null;
  readonly end: string | null;
  readonly version: number;
  readonly confVer: number;
  readonly voters: readonly number[];
  /** The voters of the old configuration during a joint change; empty at other times. */
  readonly outgoing: readonly number[];
  readonly learners: readonly number[];
  /** The store of the Region's leader; 0 if there is none. */
  readonly leader: number;
  readonly down: readonly number[];
  readonly downMs: number;
  readonly pending: readonly number[];
  /** The Region's approximate size in MiB: 0 if unknown, and 1 if the Region is empty. */
  readonly mib: number;
  readonly keys: number;
  /** The bytes written between two reports of the Region's leader, which are about a minute apart. */
  readonly written: number;
  readonly read: number;
  /** The Region's table as `database.table`, if TiDB has named it. */
  readonly table?: string;
  /**
   * What the pasted SQL table or excerpt does not say about this Region. Without the leader, an arbitrary voter is assumed to lead; without
   * roles or health, each replica is assumed to be a healthy voter.
   */
  readonly lacks?: { readonly leader?: boolean; readonly roles?: boolean; readonly health?: boolean };
}

/** What a text says of a Region without giving its replicas. */
export type PartialRegionInfo = Pick<Region, 'id'> & Partial<Region>;

export interface Changefeed {
  readonly id: string;
  readonly state: string;
  readonly checkpointMs: number;
  readonly resolvedMs: number | null;
  /** The code of the changefeed's error. The message is not kept, because it may quote the sink's address. */
  readonly error: string;
  readonly errorMs: number | null;
}

/** @public The package's declarations name this type. */
export interface ServiceSafePoint {
  readonly service: string;
  /** The safe point's timestamp as text, with all its digits. */
  readonly tso: string;
  readonly atMs: number;
  /** When the safe point expires; null if it never does, or the text gives no plausible time. */
  readonly expiresMs: number | null;
}

export interface PdOperator {
  readonly name: string;
  readonly region: number;
  readonly step: number;
  readonly steps: readonly string[];
  readonly end: 'running' | 'finished' | 'timeout' | 'given-up';
  readonly takesMs: number | null;
  /** Why the operator was cancelled. Only newer releases of PD log this. */
  readonly cancelReason?: string | undefined;
  /** The time of the operator's log line; null if unknown. */
  readonly atMs: number | null;
}

/**
 * The read or write traffic of one store, in bytes per second.
 *
 * @public The package's declarations name this type.
 */
export interface HotStoreStats {
  readonly of: 'read' | 'write' | 'flow';
  readonly store: number;
  readonly bytes: number;
  /** The store's hot Regions; null for `hot store`, which lists none. */
  readonly regions: readonly { readonly id: number; readonly bytes: number }[] | null;
}

export interface LogLine {
  readonly kind: LogKind;
  readonly atMs: number | null;
  readonly message: string;
  /** The log line's fields, with their names reduced to lower-case letters: `regionID`, `region-id` and `region_id` all become `regionid`. */
  readonly fields: Readonly<Record<string, string>>;
}

/** An actor of RisingWave with the lines of its await-tree. */
export interface StreamActor {
  readonly id: number;
  readonly spans: { readonly indent: number; readonly name: string; readonly ms: number }[];
}

export type PastedContentKind =
  | 'store'
  | 'region'
  | 'region-details'
  | 'servers'
  | 'layout'
  | 'config'
  | 'rules'
  | 'rule-groups'
  | 'policies'
  | 'store-limit'
  | 'replication-mode'
  | 'scheduler'
  | 'operator'
  | 'service-gc-safepoint'
  | 'hot'
  | 'changefeed'
  | 'log'
  | 'await-tree';

export interface ParsedText {
  readonly name: string;
  /** The kinds of content that were recognised in the text. */
  readonly kinds: Set<PastedContentKind>;
  /** The kinds of content, such as stores or Regions, of which the pasted text is known to have the complete list. */
  readonly whole: Set<PastedContentKind>;
  /** The kinds of content, such as stores or Regions, of which the pasted text probably has the complete list. */
  readonly likelyWhole: Set<PastedContentKind>;
  readonly problems: Sentence[];
  /** Sentences on what had to be assumed to read the text. */
  readonly assumed: Sentence[];
  readonly serverLists: ServerList[];
  readonly instances: TiupInstance[];
  /** The names of the fields that had at least one unreadable cell. */
  readonly unreadFields: Set<string>;
  readonly details: PartialRegionInfo[];
  /** PD's settings from a topology file or Kubernetes resource. They apply unless `config show` says otherwise. */
  readonly plannedConfig: Map<string, string>;
  readonly stores: Store[];
  readonly regions: Region[];
  /** The results of `region check` commands. */
  readonly checks: { readonly what: string; readonly found: number }[];
  readonly config: Map<string, string>;
  readonly placement: ParsedPlacement;
  readonly schedulers: string[];
  readonly paused: string[];
  readonly evicted: number[];
  readonly granted: number[];
  readonly operators: PdOperator[];
  readonly safePoints: ServiceSafePoint[];
  readonly changefeeds: Changefeed[];
  /** Changefeeds that have not started yet, so that their checkpoint is 0. */
  readonly unstarted: Pick<Changefeed, 'id' | 'state' | 'error'>[];
  readonly heat: HotStoreStats[];
  readonly logs: LogLine[];
  readonly warnings: Map<string, LogWarning>;
  readonly actors: StreamActor[];
  gcSafePoint: string;
  /** The time of the newest log line, whether or not its kind is known. */
  loggedMs: number | null;
  /** The cluster's version, as a line of tiup or a layout file gives it. */
  version: string;
}

export function emptyParsedText(name: string): ParsedText {
  return {
    name,
    kinds: new Set(),
    whole: new Set(),
    problems: [],
    stores: [],
    regions: [],
    checks: [],
    config: new Map(),
    schedulers: [],
    paused: [],
    evicted: [],
    granted: [],
    operators: [],
    safePoints: [],
    changefeeds: [],
    heat: [],
    logs: [],
    warnings: new Map(),
    actors: [],
    placement: { rules: [], groups: [], policies: [], limits: new Map(), mode: new Map() },
    likelyWhole: new Set(),
    assumed: [],
    serverLists: [],
    details: [],
    plannedConfig: new Map(),
    unstarted: [],
    gcSafePoint: '',
    loggedMs: null,
    version: '',
    instances: [],
    unreadFields: new Set(),
  };
}

/** Adds a problem to a text's parse result, unless one of the same kind is there already. */
export function reportParseProblem(parsed: ParsedText, problem: Sentence): void {
  if (!parsed.problems.some(([id]) => id === problem[0])) parsed.problems.push(problem);
}

const quoteValue = (got: unknown): string => (JSON.stringify(got) ?? 'nothing').slice(0, 60);

/** Reports an entry that is skipped because of one invalid field. Only the first entry with the same `expected` is reported. */
export function reportBadEntry(parsed: ParsedText, path: string, expected: string, got: unknown): null {
  if (!parsed.problems.some((each) => each[0] === 'read.expected' && each[3] === expected))
    parsed.problems.push(['read.expected', parsed.name, path, expected, quoteValue(got)]);
  return null;
}

/**
 * The expected format of a table cell, as named in error messages. `one-mark` is reported for a number with an ambiguous decimal mark, and
 * `all-digits` for a rounded one.
 */
export type CellFormat =
  | 'id'
  | 'count'
  | 'number'
  | 'size'
  | 'flag'
  | 'state'
  | 'peer-state'
  | 'time'
  | 'timestamp'
  | 'duration'
  | 'key'
  | 'labels'
  | 'peers'
  | 'one-mark'
  | 'all-digits';

export type CellLocationKind = 'line' | 'entry' | 'store' | 'Region';
/** Where a cell is, such as its line or its store's id. Null if the field's name identifies the cell. */
export type CellLocation = readonly [CellLocationKind, number] | null;

/** Reports a cell that cannot be parsed. Cells of one field that fail in the same way share one sentence, which lists their locations. */
export function reportBadCell(
  parsed: ParsedText,
  place: CellLocation,
  field: string,
  form: CellFormat,
  got: unknown,
): void {
  const [unit = 'entry', index] = place ?? [];
  const existingProblem = parsed.problems.find(
    (each) => each[0] === 'read.cell' && each[2] === unit && each[4] === field && each[5] === form,
  );
  const places = existingProblem?.[0] === 'read.cell' ? existingProblem[3] : [];
  if (index !== undefined) places.push(index);
  if (existingProblem === undefined)
    parsed.problems.push(['read.cell', parsed.name, unit, places, field, form, quoteValue(got)]);
  parsed.unreadFields.add(field);
}
