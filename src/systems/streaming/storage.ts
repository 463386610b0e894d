import { storageOf } from '../../model/streaming/spec.ts';
import type { Epoch, Position, StreamingSpec } from '../../model/streaming/spec.ts';
import { US_PER_S } from '../../model/time.ts';
import type { Context } from '../../sim/actor.ts';
import type { ObjectRequest, ObjectResponse } from '../object-store/msg.ts';
import type { Change } from './msg.ts';
import type { TableName } from './operators.ts';
import { Bag } from './state-table.ts';

export interface Cursor {
  readonly position: Position;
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
const RETRY_US = US_PER_S;
const PUT_TRIES = 3;

export interface StorageTimer {
  readonly kind: 'stream.storage';
  readonly id: number;
  readonly tries: number;
}

/** Requests of one reader or writer to the object store. A get is repeated until it is answered. */
export class StorageClient {
  private readonly requests = new Map<number, ObjectRequest>();
  /** Null: there is no such object. */
  private readonly bodies = new Map<string, string | null>();

  constructor(private readonly spec: StreamingSpec) {}

  get isBusy(): boolean {
    return this.requests.size > 0;
  }

  awaits(path: string): boolean {
    return [...this.requests.values()].some((request) => 'path' in request && request.path === path);
  }

  put(path: string, object: StateObject, ctx: Context): void {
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
  fetch(paths: readonly string[], ctx: Context): boolean {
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
    return this.requests.get(id)?.kind === 's3.put';
  }

  /** False: a put has failed for good. */
  onTimer(timer: StorageTimer, ctx: Context): boolean {
    const request = this.requests.get(timer.id);
    if (request === undefined) return true;
    if (request.kind === 's3.put' && timer.tries >= PUT_TRIES) return false;
    ctx.send(storageOf(this.spec.id), request);
    const again: StorageTimer = { ...timer, tries: timer.tries + 1 };
    ctx.setTimer(RETRY_US, again);
    return true;
  }

  onResponse({ id, body }: ObjectResponse): void {
    const request = this.requests.get(id);
    this.requests.delete(id);
    if (request?.kind === 's3.get') this.bodies.set(request.path, body);
  }

  /** The service time passes before the request leaves, so that requests overlap as they do in a real object store. */
  private ask(request: ObjectRequest, ctx: Context): void {
    this.requests.set(request.id, request);
    const timer: StorageTimer = { kind: 'stream.storage', id: request.id, tries: 0 };
    ctx.setTimer(this.spec.storeUs, timer);
  }
}

const HALF_ID = 1 << 24;

/** Random, so that no answer to a former actor or process is taken for one's own. */
export function requestId(ctx: Context): number {
  const rng = ctx.rng('requests');
  return rng.below(HALF_ID) * HALF_ID + rng.below(HALF_ID);
}
