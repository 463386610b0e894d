import type { ProcessId } from '../../model/ids.ts';
import { storageProcessOf } from '../../model/streaming/spec.ts';
import type { Epoch, FeedPosition, StreamingSpec } from '../../model/streaming/spec.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { ObjectRequest, ObjectResponse } from '../object-store/msg.ts';
import type { Change } from './msg.ts';
import type { TableName } from './operators.ts';
import { Bag } from './state-table.ts';

export interface Cursor {
  readonly position: FeedPosition;
  /** For a table, the offset to resume from in each partition. For another view, the number of snapshot rows read from each input. */
  readonly offsets: readonly number[];
}

/** The object that a checkpoint uploads. The changes of its table `rows` also serve as the view's log, which has no separate copy. */
export interface StateObject {
  readonly epoch: Epoch;
  readonly cursor: Cursor;
  readonly tables: readonly {
    readonly name: TableName;
    readonly changes: readonly Change[];
    readonly whole: readonly Change[] | null;
  }[];
}

/** Rebuilds a state table from an object with the full state and the incremental objects after it. */
export function tableIn(objects: readonly StateObject[], table: TableName): Change[] {
  const parts = objects.flatMap(({ tables }) => tables.filter(({ name }) => name === table));
  return new Bag(parts.flatMap(({ whole, changes }) => whole ?? changes)).all;
}

export const REQUEST_BYTES = 200;
/**
 * The timeout of one object store request, and the backoff between attempts. They are RisingWave's defaults
 * (risingwave: src/config/example.toml, `storage.object_store.retry`).
 */
const ATTEMPT_TIMEOUT_US = 8 * US_PER_S;
const BACKOFF_BASE_US = US_PER_S;
const BACKOFF_MAX_US = 10 * US_PER_S;

/** Fires when the object store request with this id is due to be sent, or has timed out. */
export interface StorageTimer {
  readonly kind: 'stream.storage';
  readonly id: number;
}

interface Attempt {
  readonly request: ObjectRequest;
  readonly failures: number;
  readonly sent: boolean;
}

/** The object store client of one actor, or of one SQL statement at the frontend. It retries a get until it has a response. */
export class StorageClient {
  /** The outstanding attempts by id. Each attempt has a new id, so that a late response is dropped. */
  private readonly requests = new Map<number, Attempt>();
  /** The fetched objects by path. The value is null if the object does not exist. */
  private readonly bodies = new Map<string, string | null>();

  /** True if a put has failed permanently. */
  failed = false;

  constructor(private readonly spec: StreamingSpec) {}

  get isBusy(): boolean {
    return this.requests.size > 0;
  }

  hasRequestFor(path: string): boolean {
    return [...this.requests.values()].some(({ request }) => 'path' in request && request.path === path);
  }

  put(path: string, object: StateObject, ctx: ActorContext): void {
    const body = JSON.stringify(object);
    this.scheduleRequest(
      {
        kind: 's3.put',
        bytes: REQUEST_BYTES + body.length,
        id: requestId(ctx),
        changefeed: '',
        path,
        body,
        changes: [],
      },
      ctx,
    );
  }

  /** Requests the objects that are neither fetched nor already requested. Returns true if all have been fetched. */
  fetch(paths: readonly string[], ctx: ActorContext): boolean {
    const missingPaths = paths.filter((path) => !this.bodies.has(path));
    for (const path of missingPaths)
      if (!this.hasRequestFor(path))
        this.scheduleRequest({ kind: 's3.get', bytes: REQUEST_BYTES, id: requestId(ctx), path }, ctx);
    return missingPaths.length === 0;
  }

  /** Returns the fetched objects at `paths`, or null if one of them does not exist. */
  read(paths: readonly string[]): StateObject[] | null {
    const bodies = paths.flatMap((path) => this.bodies.get(path) ?? []);
    return bodies.length < paths.length ? null : bodies.map((body) => JSON.parse(body) as StateObject);
  }

  forget(paths: readonly string[]): void {
    for (const path of paths) this.bodies.delete(path);
  }

  isPut(id: number): boolean {
    return this.requests.get(id)?.request.kind === 's3.put';
  }

  onTimer(timer: StorageTimer, ctx: ActorContext): void {
    const attempt = this.requests.get(timer.id);
    if (attempt === undefined) return;
    if (attempt.sent) return this.retry(attempt, ctx);
    this.requests.set(timer.id, { ...attempt, sent: true });
    ctx.send(storageProcessOf(this.spec.id), attempt.request);
    ctx.setTimer(ATTEMPT_TIMEOUT_US, timer);
  }

  disconnected(peer: ProcessId, ctx: ActorContext): void {
    if (peer !== storageProcessOf(this.spec.id)) return;
    for (const attempt of [...this.requests.values()]) if (attempt.sent) this.retry(attempt, ctx);
  }

  onResponse({ id, body }: ObjectResponse): void {
    const request = this.requests.get(id)?.request;
    this.requests.delete(id);
    if (request?.kind === 's3.get') this.bodies.set(request.path, body);
  }

  private retry({ request, failures }: Attempt, ctx: ActorContext): void {
    if (request.kind === 's3.put' && ctx.reaches('stream.put-tries', failures + 1)) {
      this.failed = true;
      return;
    }
    this.requests.delete(request.id);
    const waitUs = Math.min(BACKOFF_MAX_US, BACKOFF_BASE_US << Math.min(failures, 4));
    this.scheduleRequest({ ...request, id: requestId(ctx) }, ctx, failures + 1, waitUs);
  }

  /**
   * Schedules a request. The client waits out the store's service time before sending, so that requests overlap as they do in a real object
   * store, instead of queueing there.
   */
  private scheduleRequest(
    request: ObjectRequest,
    ctx: ActorContext,
    failures = 0,
    waitUs = this.spec.storeUs,
  ): void {
    this.requests.set(request.id, { request, failures, sent: false });
    const timer: StorageTimer = { kind: 'stream.storage', id: request.id };
    ctx.setTimer(waitUs, timer);
  }
}

const HALF_ID = 1 << 24;

/** Returns a random request id, so that a response to an earlier actor or process matches no current request. */
export function requestId(ctx: ActorContext): number {
  const rng = ctx.rng('requests');
  return rng.below(HALF_ID) * HALF_ID + rng.below(HALF_ID);
}
