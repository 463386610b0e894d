import type { ProcessId } from '../ids.ts';
import type { Epoch, Policy, Position, RestartCause, Scope, ViewName } from '../streaming/spec.ts';
import type { Ts } from '../ts.ts';
import type { SqlOutcome } from '../words/streaming.ts';

type OfView = { stream: string; view: ViewName };
type OfViews = { stream: string; views: readonly ViewName[] };

/** Streaming clusters; `stream` is the id of one. A digest is the sum, in 32 bits, of the hashes of rows as JSON. */
export type StreamEvent =
  | {
      kind: 'stream.configured';
      stream: string;
      scope: Scope;
      isolation: boolean;
      intervalUs: number;
      frequency: number;
    }
  /** `snapshots`: the epoch at which it begins to read each input. */
  | ({
      kind: 'stream.defined';
      sql: string;
      process: ProcessId;
      creating: boolean;
      snapshots: readonly Epoch[];
    } & OfView)
  | ({ kind: 'stream.backfilled'; done: number; total: number } & OfView)
  /** `views` get no barrier after `epoch` until `view` has committed it. */
  | ({ kind: 'stream.merging'; epoch: Epoch } & OfView & OfViews)
  | ({ kind: 'stream.joined'; epoch: Epoch } & OfView)
  | ({ kind: 'stream.created' } & OfView)
  | ({ kind: 'stream.dropped' } & OfView)
  /** Meta has dropped its compute node, and committed another. */
  | ({ kind: 'stream.moved'; from: ProcessId; to: ProcessId } & OfView)
  /** Epoch 0 saves the progress through a snapshot. `held`: tables that are to stop reading the changefeed. */
  | ({ kind: 'stream.injected'; epoch: Epoch; checkpoint: boolean; held: readonly ViewName[] } & OfViews)
  | ({ kind: 'stream.took'; actor: number; input: number; rows: number } & OfView)
  /** An input of a join has delivered a barrier. */
  | ({ kind: 'stream.arrived'; actor: number; input: number; epoch: Epoch } & OfView)
  | ({ kind: 'stream.passed'; actor: number; epoch: Epoch } & OfView)
  /** With unary calls: every node has answered InjectBarrier, and meta calls BarrierComplete. */
  | ({ kind: 'stream.inject-answered'; epoch: Epoch } & OfViews)
  | ({ kind: 'stream.collected'; epoch: Epoch; checkpoint: boolean } & OfViews)
  | { kind: 'stream.committing'; stream: string; version: number }
  /** `prev`: the epoch that its changes build on. */
  | ({
      kind: 'stream.committed';
      epoch: Epoch;
      prev: Epoch;
      position: Position;
      rows: number;
      digest: number;
    } & OfView)
  /** Its log has only what came after `epoch`. */
  | ({ kind: 'stream.truncated'; epoch: Epoch } & OfView)
  | ({ kind: 'stream.log-lost'; upstream: ViewName } & OfView)
  /** The end of a commit. Every view that can still follow the changefeed has it up to `upToTs`. */
  | { kind: 'stream.published'; stream: string; version: number; logBytes: number; upToTs: Ts }
  | { kind: 'stream.visible'; stream: string; version: number }
  /** `culprit`: a view or a process. */
  | ({ kind: 'stream.restarting'; cause: RestartCause; culprit: string } & OfViews)
  /** Meta has an actor built; it is to find the state of `epoch`. */
  | ({ kind: 'stream.opening'; actor: number; epoch: Epoch } & OfView)
  | ({ kind: 'stream.opened'; actor: number; tables: readonly string[]; epochs: readonly Epoch[] } & OfView)
  | ({ kind: 'stream.running' } & OfViews)
  /** A query read `views[i]` at `epochs[i]`. */
  | ({
      kind: 'stream.read';
      text: string;
      policy: Policy;
      version: number;
      epochs: readonly Epoch[];
      rows: number;
      digest: number;
    } & OfViews)
  /** `shown`: the first rows. */
  | { kind: 'stream.answered'; stream: string; text: string; ok: boolean; says: SqlOutcome; shown: string };
