import type { Sentence } from '../words/index.ts';
import type { LogKind } from './log-kinds.ts';
import type { Placement } from './placement.ts';
import type { Warning } from './warnings.ts';

/** What texts hold, as plain data. Times are milliseconds since 1970. Sink addresses are never read. */

export const STORE_STATES = ['Up', 'Disconnected', 'Down', 'Offline', 'Tombstone'] as const;

export interface Store {
  readonly id: number;
  readonly address: string;
  readonly state: (typeof STORE_STATES)[number];
  /** Names in lower case, as PD compares them. */
  readonly labels: ReadonlyMap<string, string>;
  readonly version: string;
  readonly heartbeatMs: number | null;
  /** How much older its heartbeat is than the newest of the same list. */
  readonly silentMs: number;
  readonly uptimeMs: number | null;
  /** Bytes; 0: not reported. */
  readonly capacity: number;
  readonly available: number;
  /** Null, here and below: the text does not have the figure. */
  readonly leaders: number | null;
  readonly leaderWeight: number;
  readonly leaderScore: number | null;
  readonly leaderMib: number | null;
  readonly replicas: number | null;
  readonly replicaMib: number | null;
  readonly regionScore: number;
  readonly slowScore: number;
  readonly sendingSnapshots: number;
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
}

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
  readonly end: 'running' | 'finished' | 'timeout';
  readonly takesMs: number | null;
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
  readonly problems: Sentence[];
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
    ...{ gcSafePoint: '', loggedMs: null, version: '' },
  };
}

/** The first problem of each kind tells enough. */
export function complain(into: Reading, problem: Sentence): void {
  if (!into.problems.some(([id]) => id === problem[0])) into.problems.push(problem);
}

export function misread(into: Reading, path: string, expected: string, got: unknown): null {
  complain(into, [
    'read.expected',
    into.name,
    path,
    expected,
    (JSON.stringify(got) ?? 'nothing').slice(0, 60),
  ]);
  return null;
}
