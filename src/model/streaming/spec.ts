import type { ChangefeedId, ProcessId } from '../ids.ts';
import type { Cell } from '../table-row.ts';
import { US_PER_MS, US_PER_S } from '../time.ts';
import type { Ts } from '../ts.ts';

/** The types and settings of a streaming database (docs/protocols/streaming.md). */

/** A materialized view's name: `rich` in the default database, `audit.rich` in another. */
export type ViewName = string;
/** A barrier's epoch: whole milliseconds of the meta node's clock, always increasing; 0 means none. */
export type Epoch = number;
export type Row = readonly Cell[];

/**
 * How far a materialized view has read the changefeed, with one element per input. The element is a watermark if the input is the
 * changefeed, and the input's own position if it is a view (null if nothing of it has been read).
 */
export type FeedPosition = readonly (Ts | FeedPosition | null)[];

/** The choices for which materialized views commit and restart together. */
export const COMMIT_SCOPES = ['global', 'database', 'connected', 'view'] as const;
export type CommitScope = (typeof COMMIT_SCOPES)[number];

/** How the meta node injects and collects barriers: over one long-lived stream to each node, or by two calls for each barrier. */
export const BARRIER_RPCS = ['stream', 'unary'] as const;
export type BarrierRpc = (typeof BARRIER_RPCS)[number];

/** The ways in which a query of the streaming database can choose the epoch that it reads. */
export const QUERY_POLICIES = [
  'global-min',
  'created-min',
  'involved-min',
  'latest',
  'monotone',
  'pinned',
] as const;
export type QueryPolicy = (typeof QUERY_POLICIES)[number];

const RESTART_CAUSES = [
  'actor',
  'memory',
  'channel',
  'read',
  'node',
  'upload',
  'commit',
  'meta',
  'regroup',
  'recover',
] as const;
export type RestartCause = (typeof RESTART_CAUSES)[number];

/** What caused a restart: a process, or a view. A view's name is a SQL identifier, so it never looks like a process's ID. */
export type RestartCulprit = ProcessId;

/** What `ALTER SYSTEM` changes. */
export interface SystemParams {
  /** Which views commit and restart together: all, those of one database, those that are connected, or each by itself. */
  readonly scope: CommitScope;
  /** Whether a failure restarts only the views of its scope. Otherwise every failure restarts all views. */
  readonly isolation: boolean;
  /** The time between two barriers. RisingWave: `barrier_interval_ms`. */
  readonly barrierIntervalUs: number;
  /** One in this many barriers is a checkpoint. RisingWave: `checkpoint_frequency`. */
  readonly checkpointFrequency: number;
  /** Barriers of a graph that may be injected and not yet committed. RisingWave: `in_flight_barrier_nums`. */
  readonly inFlightBarriers: number;
  /** A streaming table stops reading the changefeed while a view is this many epochs of changes behind it; 0: never. */
  readonly maxLagEpochs: number;
}

export interface ViewSpec {
  /** The view's name: `rich` in the default database, `audit.rich` in another. */
  readonly name: string;
  /** The query that defines the view. */
  readonly sql: string;
  /** The compute node that runs the view, counted from 1. */
  readonly node: number;
  /** How long the view takes to process one changed row. */
  readonly rowUs: number;
}

export interface StreamingSpec extends SystemParams {
  /** The streaming database's name in actions and reports. */
  readonly id: string;
  /** The id of the changefeed whose topic the database reads. */
  readonly changefeed: ChangefeedId;
  /** How many compute nodes run the database's views. */
  readonly computeNodes: number;
  /** After this long without a heartbeat, meta drops a compute node and moves its views. RisingWave: `max_heartbeat_interval_secs`. */
  readonly nodeTimeoutUs: number;
  /**
   * How the meta node injects and collects barriers. `stream`: over one long-lived stream to each node. `unary`: by two calls for each
   * barrier.
   */
  readonly barrierRpc: BarrierRpc;
  /** The number of rows that a channel buffers before its sender blocks. */
  readonly channelRows: number;
  /** How many epochs the reader of a view's change log fetches ahead. */
  readonly logBufferEpochs: number;
  /** A view that is catching up joins its streaming graph once it is at most this many checkpoints behind. */
  readonly mergeLagEpochs: number;
  /** How long a view's change log is kept for a reader in another database. */
  readonly retentionUs: number;
  /** How far back a query can read. */
  readonly timeTravelUs: number;
  /** How long the object store takes for a request. Network and disk come on top. */
  readonly storeUs: number;
  /** How long a commit takes. Network and disk come on top. */
  readonly commitUs: number;
  /** The database's materialized views, each after those that it reads. */
  readonly views: readonly ViewSpec[];
}

export const DEFAULT_STREAMING = {
  scope: 'database',
  isolation: true,
  barrierIntervalUs: US_PER_S,
  checkpointFrequency: 1,
  inFlightBarriers: 10_000,
  maxLagEpochs: 0,
  computeNodes: 2,
  nodeTimeoutUs: 60 * US_PER_S,
  barrierRpc: 'stream',
  channelRows: 2_048,
  logBufferEpochs: 4,
  mergeLagEpochs: 2,
  retentionUs: 60 * US_PER_S,
  timeTravelUs: 10 * US_PER_S,
  storeUs: 30 * US_PER_MS,
  commitUs: 20 * US_PER_MS,
} as const;

/** How often a compute node sends meta a heartbeat. RisingWave: `heartbeat_interval_ms`. */
export const NODE_HEARTBEAT_US = US_PER_S;

export const DEFAULT_VIEW = { node: 1, rowUs: 50 } as const;

export const STREAM_LIMITS = {
  clusters: 4,
  nodes: 8,
  views: 16,
  /** The most rows in one view, and in one query result. */
  rows: 10_000,
  /** The most row pairs in a join: the rows of one side times those of the other. */
  pairs: 2_000_000,
  /** The most paths through other views from the changefeed to one view. Each level of joins can double their number. */
  paths: 16,
  rowUs: 10 * US_PER_S,
  intervalMinMs: 50,
  intervalMaxMs: 300_000,
  count: 10_000,
} as const;

/** The name by which a view's SQL refers to the accounts table in the changefeed. Another table is `feed.journal`. */
export const FEED_SOURCE_NAME = 'feed';
export const DEFAULT_DATABASE = 'bank';

export function databaseOfView(view: ViewName): string {
  const dotIndex = view.indexOf('.');
  return dotIndex < 0 ? DEFAULT_DATABASE : view.slice(0, dotIndex);
}

export const metaProcessOf = (stream: string): ProcessId => `${stream}-meta`;
export const frontendProcessOf = (stream: string): ProcessId => `${stream}-frontend`;
export const storageProcessOf = (stream: string): ProcessId => `${stream}-s3`;
export const computeProcessOf = (stream: string, node: number): ProcessId => `${stream}-compute-${node}`;

export function computeProcessesOf({ id, computeNodes }: StreamingSpec): ProcessId[] {
  return Array.from({ length: computeNodes }, (_, i) => computeProcessOf(id, i + 1));
}
