import { must, unreachable } from '../../base/assert.ts';
import { SharedLog } from '../../base/shared-log.ts';
import { changefeedDdlFields } from '../../model/catalogue.ts';
import type { SinkPartitionProgress } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import { REDO_STORE } from '../../model/recovery.ts';
import { TS_ZERO, type Ts } from '../../model/ts.ts';
import type { Actor, ActorContext, Message, QueuedWork } from '../../sim/actor.ts';
import { injectedWriteError } from '../../sim/write-errors.ts';
import type { ObjectMessage, ObjectRequest, ObjectResponse, PutObject } from './msg.ts';

const HEADER_BYTES = 200;
/** Matches a storage sink's data files. Their contents are traced, for the check that reads them. */
const SINK_FILE = /\/CDC\d+\.\w+$/;
const METADATA = /\/meta\/|\/metadata$|\.meta$/;

interface Change extends QueuedWork {
  readonly kind: 's3.change';
  readonly from: ProcessId;
  readonly request: Extract<ObjectRequest, { kind: 's3.put' | 's3.delete' }>;
}

/**
 * An object store with put, get, list and delete. A put is acknowledged once it is durable, and every later read sees it, as with the large
 * providers since 2020.
 */
export class ObjectStoreActor implements Actor {
  /** A real object store serves puts in parallel, so their disk times must not add up. */
  readonly groupCommit = true;
  /** The body of every put so far. */
  private bodies: SharedLog<string> = SharedLog.empty<string>();
  /** By path, the index of the current body in `bodies`. */
  private bodyIndexByPath = new Map<string, number>();
  /** By path of a `metadata` file, the checkpoint ts that it records. */
  private checkpointByPath = new Map<string, Ts>();

  start(ctx: ActorContext): void {
    const hasObjects = this.bodyIndexByPath.size > 0;
    ctx.sometimes('target.object-store-restarted', hasObjects && ctx.self === REDO_STORE);
    ctx.sometimes('stream.object-store-restarted', hasObjects && ctx.self !== REDO_STORE);
  }

  receive(from: ProcessId, message: Message, ctx: ActorContext): void {
    const request = message as ObjectMessage;
    switch (request.kind) {
      case 's3.put':
      case 's3.delete': {
        const error =
          request.kind === 's3.put' ? injectedWriteError('object-store', writeOf(request), ctx) : null;
        const work: Change = { kind: 's3.change', from, request };
        if (error === null) ctx.write(work, request.bytes);
        else {
          const refusal: ObjectResponse = {
            kind: 's3.response',
            bytes: HEADER_BYTES,
            id: request.id,
            body: null,
            paths: [],
            error,
          };
          ctx.send(from, refusal);
        }
        return;
      }
      case 's3.get':
        answer(from, request.id, this.bodyOf(request.path), [], ctx);
        return;
      case 's3.list':
        answer(from, request.id, null, this.paths(request.prefix), ctx);
        return;
      case 's3.response':
        return;
      default:
        unreachable(request);
    }
  }

  timer(): void {
    // The object store sets no timers.
  }

  written(work: QueuedWork, ctx: ActorContext): void {
    const { from, request } = work as Change;
    const { id, path } = request;
    if (request.kind === 's3.delete') {
      if (this.bodyIndexByPath.delete(path) && ctx.self === REDO_STORE)
        ctx.trace({ kind: 'storage.deleted', process: ctx.self, path });
    } else {
      const { changefeed, body, changes } = request;
      this.bodyIndexByPath.set(path, this.bodies.length);
      this.bodies.push(body);
      if (request.upToTs !== undefined) this.checkpointByPath.set(path, request.upToTs);
      ctx.trace({
        kind: 'storage.put',
        process: ctx.self,
        changefeed,
        path,
        bytes: body.length,
        ...(SINK_FILE.test(path) ? { from, body } : {}),
        ...(request.flush === undefined ? {} : { request: request.flush }),
        keys: changes.map(({ key }) => key),
        tss: changes.map(({ ts }) => ts),
      });
      if (request.ddl !== undefined)
        ctx.trace({
          kind: 'ddl.applied',
          ...changefeedDdlFields(changefeed, request.ddl),
          process: ctx.self,
          error: null,
        });
    }
    answer(from, id, null, [], ctx);
  }

  worked(): void {
    // The object store queues no CPU work.
  }

  disconnected(): void {
    // Nothing to do: clients resend the requests that got no response.
  }

  /** Returns the paths that begin with `prefix`, sorted. */
  paths(prefix = ''): readonly string[] {
    return [...this.bodyIndexByPath.keys()].filter((path) => path.startsWith(prefix)).toSorted();
  }

  bodyOf(path: string): string | null {
    const bodyIndex = this.bodyIndexByPath.get(path);
    return bodyIndex === undefined ? null : must(this.bodies.at(bodyIndex), 'body of an object');
  }

  /** Returns the number of data files in each table's folder under `root`, with the checkpoint from the changefeed's `metadata` file. */
  parts(root: string): readonly SinkPartitionProgress[] {
    const folders = new Map<string, number>();
    for (const path of this.paths(`${root}/`)) {
      const folder = path.slice(0, path.lastIndexOf('/'));
      if (!folder.endsWith('/meta') && !path.endsWith('/metadata'))
        folders.set(folder, (folders.get(folder) ?? 0) + 1);
    }
    const upToTs = this.checkpointByPath.get(`${root}/metadata`) ?? TS_ZERO;
    return [...folders].map(([name, count]) => ({ name, count, upToTs }));
  }

  clone(): ObjectStoreActor {
    const copy = new ObjectStoreActor();
    copy.bodies = this.bodies.clone();
    copy.bodyIndexByPath = new Map(this.bodyIndexByPath);
    copy.checkpointByPath = new Map(this.checkpointByPath);
    return copy;
  }

  /** Returns the restarted store. It loses nothing, since a put takes effect only once it is on disk. */
  afterCrash(): ObjectStoreActor {
    return this.clone();
  }
}

function writeOf({ changefeed, path, body, ddl }: PutObject) {
  const contentKind = METADATA.test(path) ? 'metadata' : 'rows';
  return { changefeed, bytes: body.length, is: ddl === undefined ? contentKind : 'schema-changes' } as const;
}

function answer(
  to: ProcessId,
  id: number,
  body: string | null,
  paths: readonly string[],
  ctx: ActorContext,
): void {
  const bytes = HEADER_BYTES + (body?.length ?? 0) + paths.join('').length;
  const response: ObjectResponse = { kind: 's3.response', bytes, id, body, paths };
  ctx.send(to, response);
}
