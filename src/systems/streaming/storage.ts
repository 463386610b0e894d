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
  /** A table reads on at these offsets of the partitions; another view has read so many rows of the snapshot of each input. */
  readonly offsets: readonly number[];
}

/** An object. The changes of `rows` are the view's log: it is no second copy. */
export interface StateObject {
  readonly epoch: Epoch;
  readonly cursor: Cursor;
  readonly tables: readonly {
    readonly name: TableName;
    readonly changes: readonly Change[];
    readonly whole: readonly Change[] | null;
  }[];
}

/** A table from a whole object and those after it. */
export function tableIn(objects: readonly StateObject[], table: TableName): Change[] {
  const parts = objects.flatMap(({ tables }) => tables.filter(({ name }) => name === table));
  return new Bag(parts.flatMap(({ whole, changes }) => whole ?? changes)).all;
}

export const REQUEST_BYTES = 200;
/** RisingWave's defaults (risingwave: src/config/example.toml, `storage.object_store.retry`). */
const ATTEMPT_US = 8 * US_PER_S;
const BACKOFF_US = US_PER_S;
const BACKOFF_MAX_US = 10 * US_PER_S;

/** A request is to be sent, or the attempt with this id has timed out. */
export interface StorageTimer {
  readonly kind: 'stream.storage';
  readonly id: number;
}

interface Attempt {
  readonly request: ObjectRequest;
  readonly failures: number;
  readonly sent: boolean;
}

/** Requests of one reader or writer to the object store. A get is repeated until it is answered. */
export class StorageClient {
  /** Each attempt has an id of its own, so that an answer that comes too late is dropped. */
  private readonly requests = new Map<number, Attempt>();
  /** Null: there is no such object. */
  private readonly bodies = new Map<string, string | null>();

  /** A put has failed for good. */
  failed = false;

  constructor(private readonly spec: StreamingSpec) {}

  get isBusy(): boolean {
    return this.requests.size > 0;
  }

  awaits(path: string): boolean {
    return [...this.requests.values()].some(({ request }) => 'path' in request && request.path === path);
  }

  put(path: string, object: StateObject, ctx: ActorContext): void {
    const body = JSON.stringify(object);
    this.ask(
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

  /** Asks for those that nobody has asked for; true when all are answered. */
  fetch(paths: readonly string[], ctx: ActorContext): boolean {
    const missing = paths.filter((path) => !this.bodies.has(path));
    for (const path of missing)
      if (!this.awaits(path))
        this.ask({ kind: 's3.get', bytes: REQUEST_BYTES, id: requestId(ctx), path }, ctx);
    return missing.length === 0;
  }

  /** Of fetched paths; null when one of them is gone. */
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
    ctx.setTimer(ATTEMPT_US, timer);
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
    const waitUs = Math.min(BACKOFF_MAX_US, BACKOFF_US << Math.min(failures, 4));
    this.ask({ ...request, id: requestId(ctx) }, ctx, failures + 1, waitUs);
  }

  /** The service time passes before the request leaves, so that requests overlap as they do in a real object store. */
  private ask(request: ObjectRequest, ctx: ActorContext, failures = 0, waitUs = this.spec.storeUs): void {
    this.requests.set(request.id, { request, failures, sent: false });
    const timer: StorageTimer = { kind: 'stream.storage', id: request.id };
    ctx.setTimer(waitUs, timer);
  }
}

const HALF_ID = 1 << 24;

/** Random, so that no answer to a former actor or process is taken for one's own. */
export function requestId(ctx: ActorContext): number {
  const rng = ctx.rng('requests');
  return rng.below(HALF_ID) * HALF_ID + rng.below(HALF_ID);
}
