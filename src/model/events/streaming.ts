import type { ProcessId } from '../ids.ts';
import type {
  Epoch,
  QueryPolicy,
  FeedPosition,
  RestartCause,
  RestartCulprit,
  CommitScope,
  ViewName,
} from '../streaming/spec.ts';
import type { Ts } from '../ts.ts';
import type { SqlOutcome } from '../words/streaming.ts';

type OfView = { stream: string; view: ViewName };
type OfViews = { stream: string; views: readonly ViewName[] };

/** Trace events of streaming clusters; `stream` is a cluster's id. A digest is the 32-bit sum of the hashes of the rows as JSON. */
export type StreamEvent =
  | {
      kind: 'stream.configured';
      stream: string;
      scope: CommitScope;
      isolation: boolean;
      intervalUs: number;
      frequency: number;
    }
  /** A materialized view was defined. `snapshots` has the epoch at which it starts reading each input. */
  | ({
      kind: 'stream.defined';
      sql: string;
      process: ProcessId;
      creating: boolean;
      snapshots: readonly Epoch[];
    } & OfView)
  | ({ kind: 'stream.backfilled'; done: number; total: number } & OfView)
  /** The materialized `views` get no barrier after `epoch` until `view`, which is catching up with them, has committed that epoch. */
  | ({ kind: 'stream.merging'; epoch: Epoch } & OfView & OfViews)
  | ({ kind: 'stream.joined'; epoch: Epoch } & OfView)
  | ({ kind: 'stream.created' } & OfView)
  | ({ kind: 'stream.dropped' } & OfView)
  /** The meta node dropped the view's compute node, and committed the view's move to another. */
  | ({ kind: 'stream.moved'; from: ProcessId; to: ProcessId } & OfView)
  /**
   * The meta node injected a barrier. A barrier of epoch 0 only saves how far a backfill has read its snapshot. `held` lists the tables
   * that must stop reading the changefeed.
   */
  | ({ kind: 'stream.injected'; epoch: Epoch; checkpoint: boolean; held: readonly ViewName[] } & OfViews)
  | ({ kind: 'stream.took'; actor: number; input: number; rows: number } & OfView)
  /** An input of a join has delivered a barrier. */
  | ({ kind: 'stream.arrived'; actor: number; input: number; epoch: Epoch } & OfView)
  | ({ kind: 'stream.passed'; actor: number; epoch: Epoch } & OfView)
  /** With unary RPCs: every compute node has answered InjectBarrier, and the meta node calls BarrierComplete. */
  | ({ kind: 'stream.inject-answered'; epoch: Epoch } & OfViews)
  | ({ kind: 'stream.collected'; epoch: Epoch; checkpoint: boolean } & OfViews)
  | { kind: 'stream.committing'; stream: string; version: number }
  /** A view committed `epoch`. `prev` is the epoch that its changes build on. */
  | ({
      kind: 'stream.committed';
      epoch: Epoch;
      prev: Epoch;
      position: FeedPosition;
      rows: number;
      digest: number;
    } & OfView)
  /** A view's change log was truncated, and now has only what came after `epoch`. */
  | ({ kind: 'stream.truncated'; epoch: Epoch } & OfView)
  | ({ kind: 'stream.log-lost'; upstream: ViewName } & OfView)
  /** A commit of the streaming database has finished. Every view that can still follow the changefeed has its changes up to `upToTs`. */
  | { kind: 'stream.published'; stream: string; version: number; logBytes: number; upToTs: Ts }
  | { kind: 'stream.visible'; stream: string; version: number }
  /** Views are being restarted. `culprit` names the view or process that caused the restart. */
  | ({ kind: 'stream.restarting'; cause: RestartCause; culprit: RestartCulprit } & OfViews)
  /** The meta node orders an actor to be built, which must open the state of `epoch`. */
  | ({ kind: 'stream.opening'; actor: number; epoch: Epoch } & OfView)
  | ({ kind: 'stream.opened'; actor: number; tables: readonly string[]; epochs: readonly Epoch[] } & OfView)
  | ({ kind: 'stream.running' } & OfViews)
  /** A query read `views[i]` at `epochs[i]`. */
  | ({
      kind: 'stream.read';
      text: string;
      policy: QueryPolicy;
      version: number;
      epochs: readonly Epoch[];
      rows: number;
      digest: number;
    } & OfViews)
  /** The front end answered a SQL statement. `shown` has the first rows of the result. */
  | { kind: 'stream.answered'; stream: string; text: string; ok: boolean; says: SqlOutcome; shown: string };
