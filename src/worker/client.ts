import type { Endpoint, Remote } from 'comlink';
import { wrap } from 'comlink';
import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { WorkerPool, type PoolWorker } from '../jobs/worker-pool.ts';
import type { TraceKind } from '../model/trace.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import type { LinkFingerprint } from '../scenario/link/fingerprint.ts';
import type { FramePacket, PackedEngineCalls, PackedTimelineMarks } from './frame-packet.ts';
import { FrameUnpacker } from './frame-unpacker.ts';
import { watchLivenessLock } from './liveness-lock.ts';
import type { EditReply, EngineCalls, LoadReply, AdvanceReply, RefusalReason } from './protocol.ts';

/** The error messages for a worker that failed without giving a reason itself. */
export const NOT_STARTED_ERROR = 'the worker could not be started';
export const WORKER_ENDED_ERROR = 'the worker ended without a word';
const ENGINE_CLOSED_ERROR = 'the engine is closed';

/** The engine's worker has failed, or was closed or restarted during a call. `message` is one line. */
class EngineCrash extends Error {
  override readonly name = 'EngineCrash';
}

export interface EngineClient extends EngineCalls, PoolWorker {
  /** Starts a new worker, and loads `scenario` ahead of any other call, since the page goes on asking about its run. */
  restart(scenario: ScenarioDoc): Promise<Result<LoadReply>>;
  /** Ends the worker. Until `restart`, every call fails. */
  close(): void;
}

/** The part of the `Worker` interface that the client uses. */
export interface WorkerPort extends Endpoint {
  terminate(): void;
}

let lastWorkerThatThrew: WorkerPort | null = null;

/** Keeps a failed worker alive until another one throws, because the console can show its error's source lines only while it lives. */
function keepForDebugging(worker: WorkerPort): void {
  lastWorkerThatThrew?.terminate();
  lastWorkerThatThrew = worker;
}

export interface ClientOptions {
  /** Starts a worker. It is passed in because only `src/app` may start one. */
  readonly startWorker: () => WorkerPort;
  /** Called once for each worker that failed. */
  readonly onCrash: (error: string) => void;
}

/**
 * Creates the page's client for the engine's worker. A call to a failed worker does not hang: `load`, `act`, `rewrite` and `exportTrace`
 * return a failed `Result`, and the others reject with {@link EngineCrash}.
 */
export function createEngineClient(options: ClientOptions): EngineClient {
  const client = new Client(options);
  const get = (_: unknown, name: string | symbol): unknown => {
    // Without a `then`, the client can be the value of a promise.
    if (typeof name === 'symbol' || name === 'then') return undefined;
    if (!(name in client)) return (...args: unknown[]) => client.forward(name as keyof EngineCalls, args);
    const member: unknown = Reflect.get(client, name);
    return typeof member === 'function' ? member.bind(client) : member;
  };
  return new Proxy({}, { get }) as EngineClient;
}

/** The most idle workers that are kept: enough to run a scenario with and without a protocol rule side by side. */
const RESTING_MAX = 2;

/** Creates the pool of engines for runs other than the open one. A borrower learns of a crash from the call that fails. */
export function createEnginePool(startWorker: () => WorkerPort): WorkerPool<EngineClient> {
  return new WorkerPool({
    start: () => createEngineClient({ startWorker, onCrash: () => undefined }),
    restingMax: RESTING_MAX,
    reset: (engine) => engine.unload(),
  });
}

type Calls = EngineCalls;

/**
 * Watches the worker, and makes the calls whose replies hold frame packets or report a crash as a `Result`. All others go to `forward`. The
 * private members use `#`, so that none can hide a call of the same name.
 */
class Client implements Partial<EngineClient> {
  readonly #options: ClientOptions;
  #worker: WorkerPort;
  #remote: Remote<PackedEngineCalls>;
  #frames = new FrameUnpacker();
  #crash: EngineCrash | null = null;
  /** Rejects the calls under way when the worker fails. */
  #pending = new Set<(crash: EngineCrash) => void>();

  constructor(options: ClientOptions) {
    this.#options = options;
    [this.#worker, this.#remote] = this.#start();
  }

  load(
    scenario: ScenarioDoc,
    fingerprint: LinkFingerprint | null = null,
    keptKinds: readonly TraceKind[] = [],
    wantedAt = 0,
  ): Promise<Result<LoadReply>> {
    return this.#asResult(async () => {
      const loadResult = await this.#call(async (): Promise<Result<LoadReply<FramePacket>>> =>
        this.#remote.load(scenario, fingerprint, keptKinds, wantedAt),
      );
      if (!loadResult.ok) return loadResult;
      return ok({ ...loadResult.value, frame: this.#frames.frame(loadResult.value.frame) });
    });
  }

  advance: Calls['advance'] = (...args) => this.#show(async () => this.#remote.advance(...args));
  seek: Calls['seek'] = (...args) => this.#show(async () => this.#remote.seek(...args));
  runUntil: Calls['runUntil'] = (...args) => this.#show(async () => this.#remote.runUntil(...args));
  step: Calls['step'] = (...args) => this.#show(async () => this.#remote.step(...args));
  act: Calls['act'] = (...args) => this.#change(async () => this.#remote.act(...args));
  rewrite: Calls['rewrite'] = (...args) => this.#change(async () => this.#remote.rewrite(...args));
  exportTrace: Calls['exportTrace'] = (...args) =>
    this.#asResult(() => this.#call(async (): Promise<Result<string>> => this.#remote.exportTrace(...args)));

  forward(name: keyof Calls, args: unknown[]): Promise<unknown> {
    return this.#call(async (): Promise<unknown> => Reflect.apply(this.#remote[name], undefined, args));
  }

  restart(scenario: ScenarioDoc): Promise<Result<LoadReply>> {
    this.#endWorker();
    this.#fail(new EngineCrash('the engine is being restarted'));
    this.#crash = null;
    this.#frames = new FrameUnpacker();
    [this.#worker, this.#remote] = this.#start();
    return this.load(scenario);
  }

  get status(): EngineClient['status'] {
    if (this.#crash !== null) return 'failed';
    return this.#pending.size === 0 ? 'idle' : 'busy';
  }

  close(): void {
    this.#endWorker();
    this.#fail(new EngineCrash(ENGINE_CLOSED_ERROR));
  }

  #endWorker(): void {
    if (this.#worker !== lastWorkerThatThrew) this.#worker.terminate();
  }

  #change(
    run: () => Promise<Result<EditReply<FramePacket, PackedTimelineMarks>, RefusalReason>>,
  ): Promise<Result<EditReply, RefusalReason>> {
    return this.#asResult(async () => {
      const editResult = await this.#call(run);
      if (!editResult.ok) return editResult;
      return ok(this.#whole(editResult.value));
    });
  }

  async #show<T extends AdvanceReply<FramePacket, PackedTimelineMarks>>(run: () => Promise<T>) {
    return this.#whole(await this.#call(run));
  }

  /** Unpacks the frame and timeline marks of a reply. Replies must pass here in the order in which the worker sent them. */
  #whole<T extends AdvanceReply<FramePacket, PackedTimelineMarks>>(moved: T) {
    return { ...moved, frame: this.#frames.frame(moved.frame), marks: this.#frames.marks(moved.marks) };
  }

  #start(): [WorkerPort, Remote<PackedEngineCalls>] {
    const worker = this.#options.startWorker();
    worker.addEventListener('error', (event) => {
      event.preventDefault();
      const errorMessage = 'message' in event && typeof event.message === 'string' ? event.message : '';
      this.#onFailed(worker, errorMessage === '' ? NOT_STARTED_ERROR : errorMessage);
    });
    worker.addEventListener('messageerror', () =>
      this.#onFailed(worker, 'an answer of the worker could not be read'),
    );
    worker.addEventListener('message', (event) =>
      watchLivenessLock('data' in event ? event.data : null, () =>
        this.#onFailed(worker, WORKER_ENDED_ERROR),
      ),
    );
    return [worker, wrap<PackedEngineCalls>(worker)];
  }

  #onFailed(worker: WorkerPort, error: string): void {
    if (worker !== this.#worker || this.#crash !== null) return;
    const line = error.split('\n')[0] ?? error;
    this.#fail(new EngineCrash(line));
    this.#options.onCrash(line);
  }

  #fail(crash: EngineCrash): void {
    this.#crash = crash;
    const pending = this.#pending;
    this.#pending = new Set();
    for (const reject of pending) reject(crash);
  }

  /** Makes a call to the worker. An exception inside the worker counts as a crash, because its state can no longer be trusted. */
  #call<T>(run: () => Promise<T>): Promise<T> {
    if (this.#crash !== null) return Promise.reject(this.#crash);
    const worker = this.#worker;
    return new Promise<T>((resolve, reject) => {
      this.#pending.add(reject);
      run().then(
        (value) => {
          this.#pending.delete(reject);
          resolve(value);
        },
        (error: unknown) => {
          if (worker === this.#worker && this.#crash === null) keepForDebugging(worker);
          this.#onFailed(worker, error instanceof Error ? error.message : String(error));
          reject(this.#crash ?? new EngineCrash(String(error)));
        },
      );
    });
  }

  async #asResult<T, E>(run: () => Promise<Result<T, E>>): Promise<Result<T, E | string>> {
    try {
      return await run();
    } catch (error) {
      return fail(error instanceof Error ? error.message : String(error));
    }
  }
}
