import type { Endpoint, Remote } from 'comlink';
import { wrap } from 'comlink';
import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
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
export const ENGINE_CLOSED_ERROR = 'the engine is closed';

/** The engine's worker has failed, or was closed or restarted during a call. `message` is one line. */
export class EngineCrash extends Error {
  override readonly name = 'EngineCrash';
}

export interface EngineClient extends EngineCalls {
  /** Starts a new worker, and loads `scenario` ahead of any other call, since the page goes on asking about its run. */
  restart(scenario: ScenarioDoc): Promise<Result<LoadReply>>;
  /** Ends the worker. Until `restart`, every call fails. */
  close(): void;
  /** The worker's state: `busy` while a call is under way, and `failed` after a crash or `close`. */
  readonly status: 'idle' | 'busy' | 'failed';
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
  return new Client(options);
}

type Calls = EngineCalls;

class Client implements EngineClient {
  private readonly options: ClientOptions;
  private worker: WorkerPort;
  private remote: Remote<PackedEngineCalls>;
  private frames = new FrameUnpacker();
  private crash: EngineCrash | null = null;
  /** Rejects the calls under way when the worker fails. */
  private pending = new Set<(crash: EngineCrash) => void>();

  constructor(options: ClientOptions) {
    this.options = options;
    [this.worker, this.remote] = this.start();
  }

  load(
    scenario: ScenarioDoc,
    fingerprint: LinkFingerprint | null = null,
    keptKinds: readonly TraceKind[] = [],
    wantedAt = 0,
  ): Promise<Result<LoadReply>> {
    return this.asResult(async () => {
      const loadResult = await this.call(async (): Promise<Result<LoadReply<FramePacket>>> =>
        this.remote.load(scenario, fingerprint, keptKinds, wantedAt),
      );
      if (!loadResult.ok) return loadResult;
      return ok({ ...loadResult.value, frame: this.frames.frame(loadResult.value.frame) });
    });
  }

  retell: Calls['retell'] = (...args) => this.call(async () => this.remote.retell(...args));
  prepare: Calls['prepare'] = (...args) => this.call(async () => this.remote.prepare(...args));
  unload: Calls['unload'] = () => this.call(async () => this.remote.unload());
  advance: Calls['advance'] = (...args) => this.show(async () => this.remote.advance(...args));
  seek: Calls['seek'] = (...args) => this.show(async () => this.remote.seek(...args));
  runUntil: Calls['runUntil'] = (...args) => this.show(async () => this.remote.runUntil(...args));
  step: Calls['step'] = (...args) => this.show(async () => this.remote.step(...args));
  act: Calls['act'] = (...args) => this.change(async () => this.remote.act(...args));
  rewrite: Calls['rewrite'] = (...args) => this.change(async () => this.remote.rewrite(...args));
  impossible: Calls['impossible'] = (...args) => this.call(async () => this.remote.impossible(...args));
  inspect: Calls['inspect'] = (...args) => this.call(async () => this.remote.inspect(...args));
  log: Calls['log'] = (...args) => this.call(async () => this.remote.log(...args));
  trace: Calls['trace'] = (...args) => this.call(async () => this.remote.trace(...args));
  transactions: Calls['transactions'] = (...args) => this.call(async () => this.remote.transactions(...args));
  series: Calls['series'] = (...args) => this.call(async () => this.remote.series(...args));
  summary: Calls['summary'] = (...args) => this.call(async () => this.remote.summary(...args));
  measureRange: Calls['measureRange'] = (range) => this.call(async () => this.remote.measureRange(range));
  journal: Calls['journal'] = (...args) => this.call(async () => this.remote.journal(...args));
  delivered: Calls['delivered'] = (...args) => this.call(async () => this.remote.delivered(...args));
  experiment: Calls['experiment'] = (...args) => this.call(async () => this.remote.experiment(...args));
  followCommand: Calls['followCommand'] = (...args) =>
    this.call(async () => this.remote.followCommand(...args));
  waterfall: Calls['waterfall'] = (...args) => this.call(async () => this.remote.waterfall(...args));
  worstLag: Calls['worstLag'] = (...args) => this.call(async () => this.remote.worstLag(...args));
  lagWaterfall: Calls['lagWaterfall'] = (...args) => this.call(async () => this.remote.lagWaterfall(...args));
  slowestWrite: Calls['slowestWrite'] = (...args) => this.call(async () => this.remote.slowestWrite(...args));
  findCaptions: Calls['findCaptions'] = (...args) => this.call(async () => this.remote.findCaptions(...args));
  raftMessage: Calls['raftMessage'] = (...args) => this.call(async () => this.remote.raftMessage(...args));
  sorter: Calls['sorter'] = (...args) => this.call(async () => this.remote.sorter(...args));
  followWrite: Calls['followWrite'] = (...args) => this.call(async () => this.remote.followWrite(...args));
  compare: Calls['compare'] = (...args) => this.call(async () => this.remote.compare(...args));
  findFork: Calls['findFork'] = (...args) => this.call(async () => this.remote.findFork(...args));
  findRule: Calls['findRule'] = (...args) => this.call(async () => this.remote.findRule(...args));
  tries: Calls['tries'] = (...args) =>
    this.call(async (): ReturnType<Calls['tries']> => this.remote.tries(...args));
  heat: Calls['heat'] = (...args) => this.call(async () => this.remote.heat(...args));
  flow: Calls['flow'] = (...args) => this.call(async () => this.remote.flow(...args));
  spaceTime: Calls['spaceTime'] = (...args) => this.call(async () => this.remote.spaceTime(...args));
  forecasts: Calls['forecasts'] = (...args) => this.call(async () => this.remote.forecasts(...args));
  rehearse: Calls['rehearse'] = (...args) => this.call(async () => this.remote.rehearse(...args));
  written: Calls['written'] = (...args) => this.call(async () => this.remote.written(...args));
  committed: Calls['committed'] = (...args) => this.call(async () => this.remote.committed(...args));
  report: Calls['report'] = (...args) => this.call(async () => this.remote.report(...args));
  huntJob: Calls['huntJob'] = (job) =>
    this.call(async (): ReturnType<Calls['huntJob']> => this.remote.huntJob(job));
  layoutJob: Calls['layoutJob'] = (job) =>
    this.call(async (): ReturnType<Calls['layoutJob']> => this.remote.layoutJob(job));
  pointJob: Calls['pointJob'] = (scenario) =>
    this.call(async (): ReturnType<Calls['pointJob']> => this.remote.pointJob(scenario));
  linkFingerprint: Calls['linkFingerprint'] = (...args) =>
    this.call(async () => this.remote.linkFingerprint(...args));

  exportTrace: Calls['exportTrace'] = (...args) =>
    this.asResult(() => this.call(async (): Promise<Result<string>> => this.remote.exportTrace(...args)));

  document: Calls['document'] = () => this.call(async () => this.remote.document());

  restart(scenario: ScenarioDoc): Promise<Result<LoadReply>> {
    this.endWorker();
    this.fail(new EngineCrash('the engine is being restarted'));
    this.crash = null;
    this.frames = new FrameUnpacker();
    [this.worker, this.remote] = this.start();
    return this.load(scenario);
  }

  get status(): EngineClient['status'] {
    if (this.crash !== null) return 'failed';
    return this.pending.size === 0 ? 'idle' : 'busy';
  }

  close(): void {
    this.endWorker();
    this.fail(new EngineCrash(ENGINE_CLOSED_ERROR));
  }

  private endWorker(): void {
    if (this.worker !== lastWorkerThatThrew) this.worker.terminate();
  }

  private change(
    run: () => Promise<Result<EditReply<FramePacket, PackedTimelineMarks>, RefusalReason>>,
  ): Promise<Result<EditReply, RefusalReason>> {
    return this.asResult(async () => {
      const editResult = await this.call(run);
      if (!editResult.ok) return editResult;
      return ok(this.whole(editResult.value));
    });
  }

  private async show<T extends AdvanceReply<FramePacket, PackedTimelineMarks>>(run: () => Promise<T>) {
    return this.whole(await this.call(run));
  }

  /** Unpacks the frame and timeline marks of a reply. Replies must pass here in the order in which the worker sent them. */
  private whole<T extends AdvanceReply<FramePacket, PackedTimelineMarks>>(moved: T) {
    return { ...moved, frame: this.frames.frame(moved.frame), marks: this.frames.marks(moved.marks) };
  }

  private start(): [WorkerPort, Remote<PackedEngineCalls>] {
    const worker = this.options.startWorker();
    worker.addEventListener('error', (event) => {
      event.preventDefault();
      const errorMessage = 'message' in event && typeof event.message === 'string' ? event.message : '';
      this.onFailed(worker, errorMessage === '' ? NOT_STARTED_ERROR : errorMessage);
    });
    worker.addEventListener('messageerror', () =>
      this.onFailed(worker, 'an answer of the worker could not be read'),
    );
    worker.addEventListener('message', (event) =>
      watchLivenessLock('data' in event ? event.data : null, () => this.onFailed(worker, WORKER_ENDED_ERROR)),
    );
    return [worker, wrap<PackedEngineCalls>(worker)];
  }

  private onFailed(worker: WorkerPort, error: string): void {
    if (worker !== this.worker || this.crash !== null) return;
    const line = error.split('\n')[0] ?? error;
    this.fail(new EngineCrash(line));
    this.options.onCrash(line);
  }

  private fail(crash: EngineCrash): void {
    this.crash = crash;
    const { pending } = this;
    this.pending = new Set();
    for (const reject of pending) reject(crash);
  }

  /** Makes a call to the worker. An exception inside the worker counts as a crash, because its state can no longer be trusted. */
  private call<T>(run: () => Promise<T>): Promise<T> {
    if (this.crash !== null) return Promise.reject(this.crash);
    const { worker } = this;
    return new Promise<T>((resolve, reject) => {
      this.pending.add(reject);
      run().then(
        (value) => {
          this.pending.delete(reject);
          resolve(value);
        },
        (error: unknown) => {
          if (worker === this.worker && this.crash === null) keepForDebugging(worker);
          this.onFailed(worker, error instanceof Error ? error.message : String(error));
          reject(this.crash ?? new EngineCrash(String(error)));
        },
      );
    });
  }

  private async asResult<T, E>(run: () => Promise<Result<T, E>>): Promise<Result<T, E | string>> {
    try {
      return await run();
    } catch (error) {
      return fail(error instanceof Error ? error.message : String(error));
    }
  }
}
