import { setImmediate } from 'node:timers/promises';
import type { Rng } from '../../src/base/rng.ts';
import type { SimTime } from '../../src/model/time.ts';
import type { EngineClient } from '../../src/worker/client.ts';
import { startEngine } from './tab.ts';

/** The most simulated time that one call computes, so that a seek takes several chunks on any machine. */
const CHUNK_US = 400_000;

/** Starts an engine that behaves like a busy worker: it takes calls in order, and responds to each after a random number of event loop turns. */
export function startSlowEngine(rng: Rng): EngineClient {
  const host = startEngine();
  let computedUpTo = 0;
  const inChunks = (name: 'seek' | 'advance') => async (to: SimTime) => {
    const reply = await host[name](Math.min(to, computedUpTo + CHUNK_US), Infinity);
    computedUpTo = reply.newest;
    return reply;
  };
  const chunked = { seek: inChunks('seek'), advance: inChunks('advance') };
  let lastResponse: Promise<unknown> = Promise.resolve();
  const delayed =
    (call: (...args: unknown[]) => unknown) =>
    (...args: unknown[]) => {
      const response = lastResponse.then(async () => {
        for (let turns = rng.below(4); turns >= 0; turns--) await setImmediate();
        return call.apply(host, args);
      });
      lastResponse = Promise.allSettled([response]);
      return response;
    };
  return new Proxy<object>(host, {
    get(_, name) {
      const member: unknown = Reflect.get(name in chunked ? chunked : host, name);
      return typeof member === 'function' ? delayed(member as () => unknown) : member;
    },
  }) as EngineClient;
}
