import type { Sentence } from '../words/index.ts';
import type { LogKind } from './log-kinds.ts';
import type { Placement } from './placement.ts';
import type { Warning } from './warnings.ts';

/** What texts hold, as plain data. Times are milliseconds since 1970. Sink addresses are never read. */

export const STORE_STATES = ['Up', 'Disconnected', 'Down', 'Offline', 'Tombstone'] as const;

export const isTiflash = (store: Store | undefined): boolean =>
  store?.labels.get('engine')?.toLowerCase().startsWith('tiflash') === true;

export interface Store {
  readonly id: number;
  readonly address: string;
  readonly state: (typeof STORE_STATES)[number];
  /** Names in lower case, as PD compares them. */
  readonly labels: ReadonlyMap<string, string>;
  readonly version: string;
  readonly heartbeatMs: number | null;
  /** How much older its heartbeat is than the newest of the same list; Infinity for an Offline store that has none. */
  readonly silentMs: number;
  readonly uptimeMs: number | null;
  /** Bytes; 0: not reported. */
  readonly capacity: number;
  readonly available: number;
  /** `used_size`: the store's own files. Null where the text does not have it. */
  readonly used: number | null;
  /** Null, here and below: the text does not have the figure. */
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
  /** What its text leaves out. The id is then a running number, and the state is taken for Up. */
  readonly lacks?: { readonly id?: boolean; readonly state?: boolean; readonly labels?: boolean };
}

/** A store or a member of PD that is known by its address and has no id. */
export interface Server extends Store {
  readonly role: 'pd' | 'tikv' | 'tiflash';
  /** All that it listens on, where the text lists them. */
  readonly ports: readonly string[];
}

/** A row of `tiup cluster display`, of any role. */
export interface Instance {
  readonly address: string;
  readonly role: string;
  readonly ports: readonly string[];
  /** As tiup prints it. */
  readonly status: string;
  /** Null where the status does not tell. */
  readonly state: Store['state'] | null;
  /** Its table has all rows of its role. */
  readonly isOfAll: boolean;
}

/** Whether a list has everything. `likely`: nothing speaks against it, but neither its command nor its end shows it. */
export type Extent = 'all' | 'likely' | 'part';

export interface ServerList {
  readonly servers: readonly Server[];
  /** Of its stores. */
  readonly extent: Extent;
  readonly hasAllMembers: boolean;
  /** From a file that describes a cluster, not from one that runs. */
  readonly isPlanned: boolean;
}

/** Replicas are named by their stores. */
export interface Region {
  readonly id: number;
  /** Null where PD leaves keys out, or hides them. */
  readonly start: string | null;
  readonly end: string | null;
  readonly version: number;
  readonly confVer: number;
  readonly voters: readonly number[];
  /** The voters before a joint change; empty outside of one. */
  readonly outgoing: readonly number[];
  readonly learners: readonly number[];
  /** 0: none. */
  readonly leader: number;
  readonly down: readonly number[];
  readonly downMs: number;
  readonly pending: readonly number[];
  /** 0: not known; 1: empty. */
  readonly mib: number;
  readonly keys: number;
  /** Bytes between two reports of the leader, about a minute. */
  readonly written: number;
  readonly read: number;
  /** With its database, where TiDB has named it. */
  readonly table?: string;
  /** What a table or an excerpt leaves out. Some voter is then taken for the leader, and each replica for a healthy voter. */
  readonly lacks?: { readonly leader?: boolean; readonly roles?: boolean; readonly health?: boolean };
}

/** What a text says of a Region without giving its replicas. */
export type RegionDetail = Pick<Region, 'id'> & Partial<Region>;

export interface Changefeed {
  readonly id: string;
  readonly state: string;
  readonly checkpointMs: number;
  readonly resolvedMs: number | null;
  /** Only its code: the message may quote the sink. */
  readonly error: string;
  readonly errorMs: number | null;
}

export interface SafePoint {
  readonly service: string;
  /** All digits of the timestamp. */
  readonly tso: string;
  readonly atMs: number;
  /** Null: never. */
  readonly expiresMs: number | null;
}

export interface Operator {
  readonly name: string;
  readonly region: number;
  readonly step: number;
  readonly steps: readonly string[];
  readonly end: 'running' | 'finished' | 'timeout' | 'given-up';
  readonly takesMs: number | null;
  /** Only newer releases of PD log it. */
  readonly cancelReason?: string | undefined;
  /** Of its log line. */
  readonly atMs: number | null;
}

/** Bytes per second on one store. */
export interface Heat {
  readonly of: 'read' | 'write' | 'flow';
  readonly store: number;
  readonly bytes: number;
  /** Null for `hot store`, which names none. */
  readonly regions: readonly { readonly id: number; readonly bytes: number }[] | null;
}

export interface LogLine {
  readonly kind: LogKind;
  readonly atMs: number | null;
  readonly message: string;
  /** Names in lower case and letters only: `regionID`, `region-id` and `region_id` are `regionid`. */
  readonly fields: Readonly<Record<string, string>>;
}

/** An actor of RisingWave with the lines of its await-tree. */
export interface StreamActor {
  readonly id: number;
  readonly spans: { readonly indent: number; readonly name: string; readonly ms: number }[];
}

export type Kind =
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

export interface Reading {
  readonly name: string;
  /** What was recognised in it. */
  readonly kinds: Set<Kind>;
  /** The kinds of which it is known to hold everything. */
  readonly whole: Set<Kind>;
  /** The kinds of which it may hold everything. */
  readonly likelyWhole: Set<Kind>;
  readonly problems: Sentence[];
  /** What had to be assumed to read it. */
  readonly assumed: Sentence[];
  readonly serverLists: ServerList[];
  readonly instances: Instance[];
  /** The names of the fields of which a cell could not be read. */
  readonly unreadFields: Set<string>;
  readonly details: RegionDetail[];
  /** PD's settings in a layout: they hold until `config show` says otherwise. */
  readonly plannedConfig: Map<string, string>;
  readonly stores: Store[];
  readonly regions: Region[];
  /** Answers to `region check`. */
  readonly checks: { readonly what: string; readonly found: number }[];
  readonly config: Map<string, string>;
  readonly placement: Placement;
  readonly schedulers: string[];
  readonly paused: string[];
  readonly evicted: number[];
  readonly granted: number[];
  readonly operators: Operator[];
  readonly safePoints: SafePoint[];
  readonly changefeeds: Changefeed[];
  /** Changefeeds whose checkpoint is 0. */
  readonly unstarted: Pick<Changefeed, 'id' | 'state' | 'error'>[];
  readonly heat: Heat[];
  readonly logs: LogLine[];
  readonly warnings: Map<string, Warning>;
  readonly actors: StreamActor[];
  gcSafePoint: string;
  /** The time of the newest log line, understood or not. */
  loggedMs: number | null;
  /** From a line of tiup. */
  version: string;
}

export function emptyReading(name: string): Reading {
  return {
    ...{ name, kinds: new Set(), whole: new Set(), problems: [], stores: [], regions: [], checks: [] },
    ...{ config: new Map(), schedulers: [], paused: [], evicted: [], granted: [], operators: [] },
    ...{ safePoints: [], changefeeds: [], heat: [], logs: [], warnings: new Map(), actors: [] },
    placement: { rules: [], groups: [], policies: [], limits: new Map(), mode: new Map() },
    ...{ likelyWhole: new Set(), assumed: [], serverLists: [], details: [], plannedConfig: new Map() },
    unstarted: [],
    ...{ gcSafePoint: '', loggedMs: null, version: '', instances: [], unreadFields: new Set() },
  };
}

/** The first problem of each kind tells enough. */
export function complain(into: Reading, problem: Sentence): void {
  if (!into.problems.some(([id]) => id === problem[0])) into.problems.push(problem);
}

const quoted = (got: unknown): string => (JSON.stringify(got) ?? 'nothing').slice(0, 60);

/** Names an entry that is left out because of one field. Of entries that fail alike, the first tells enough. */
export function misread(into: Reading, path: string, expected: string, got: unknown): null {
  if (!into.problems.some((each) => each[0] === 'read.expected' && each[3] === expected))
    into.problems.push(['read.expected', into.name, path, expected, quoted(got)]);
  return null;
}

/** What a cell should hold. The last two are asked of a figure that is ambiguous or rounded. */
export type Form =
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

export type Unit = 'line' | 'entry' | 'store' | 'Region';
/** Null where the name of the field says enough. */
export type Place = readonly [Unit, number] | null;

/** Names a cell that cannot be read. The cells of one field that fail alike share a sentence, which lists their places. */
export function misreadCell(into: Reading, place: Place, field: string, form: Form, got: unknown): void {
  const [unit = 'entry', at] = place ?? [];
  const said = into.problems.find(
    (each) => each[0] === 'read.cell' && each[2] === unit && each[4] === field && each[5] === form,
  );
  const places = said?.[0] === 'read.cell' ? said[3] : [];
  if (at !== undefined) places.push(at);
  if (said === undefined)
    into.problems.push(['read.cell', into.name, unit, places, field, form, quoted(got)]);
  into.unreadFields.add(field);
}
