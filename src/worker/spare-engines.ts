import { fail } from '../base/result.ts';
import { ENGINE_CLOSED_ERROR, EngineCrash, type EngineClient } from './client.ts';
import type { SpareEngine } from './protocol.ts';

/** The most idle workers that are kept: enough to run a scenario with and without a protocol rule side by side. */
const RESTING_MAX = 2;

/** A pool that lends engines for runs other than the open one. A returned worker is kept, because a new one must compile the engine again. */
export class SpareEnginePool {
  private resting: EngineClient[] = [];

  constructor(private readonly start: () => EngineClient) {}

  /** Lends an engine until `close` is called or `owner` is aborted. Later calls fail, so they cannot reach the next borrower's run. */
  readonly lend = (owner: AbortSignal): SpareEngine => {
    let engine = owner.aborted ? null : this.take();
    const close = () => {
      if (engine !== null) this.takeBack(engine);
      engine = null;
    };
    const requireEngine = () => {
      if (engine === null) throw new EngineCrash(ENGINE_CLOSED_ERROR);
      return engine;
    };
    owner.addEventListener('abort', close);
    return {
      close,
      load: async (...args) => engine?.load(...args) ?? fail(ENGINE_CLOSED_ERROR),
      rewrite: async (...args) => engine?.rewrite(...args) ?? fail(ENGINE_CLOSED_ERROR),
      act: async (...args) => engine?.act(...args) ?? fail(ENGINE_CLOSED_ERROR),
      findCaptions: async (...args) => requireEngine().findCaptions(...args),
      prepare: async (...args) => requireEngine().prepare(...args),
      advance: async (...args) => requireEngine().advance(...args),
      seek: async (...args) => requireEngine().seek(...args),
      series: async (...args) => requireEngine().series(...args),
      summary: async (...args) => requireEngine().summary(...args),
      measureRange: async (range) => requireEngine().measureRange(range),
      report: async () => requireEngine().report(),
      trace: async (...args) => requireEngine().trace(...args),
      findFork: async (...args) => requireEngine().findFork(...args),
      findRule: async (...args) => requireEngine().findRule(...args),
      tries: async (...args) => engine?.tries(...args) ?? fail(ENGINE_CLOSED_ERROR),
      compare: async (...args) => requireEngine().compare(...args),
    };
  };

  private take(): EngineClient {
    // The browser may have ended a worker while it was idle.
    this.resting = this.resting.filter(({ status }) => status !== 'failed');
    return this.resting.pop() ?? this.start();
  }

  /**
   * Returns an engine to the pool. Its worker is terminated instead if it has failed, if the pool is full, or if it is busy, since its call
   * may take minutes.
   */
  private takeBack(engine: EngineClient): void {
    if (engine.status !== 'idle' || this.resting.length === RESTING_MAX) return engine.close();
    engine.unload().catch(() => engine.close());
    this.resting.push(engine);
  }
}
