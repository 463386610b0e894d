import type { EngineClient, WorkerPort } from '../worker/client.ts';
import { createEngineClient, createEnginePool } from '../worker/client.ts';

declare global {
  interface Window {
    /** The worker that the built `index.html` has started early (scripts/early-worker.mjs). Deleted once the page takes it over. */
    raftideEarlyWorker?: { readonly worker: Worker; readonly events: readonly Event[] };
  }
}

/** Starts the simulation engine in a web worker, and returns a client for it. */
export function startEngine(onCrash: (error: string) => void): EngineClient {
  return createEngineClient({ startWorker: () => takeEarlyWorker() ?? startWorker(), onCrash });
}

export const startSpareEngine = createEnginePool(startWorker).lend;

function startWorker(): WorkerPort {
  try {
    return new Worker(new URL('../worker/worker.ts', import.meta.url), { type: 'module', name: 'engine' });
  } catch {
    // A browser may refuse to create a worker. Report that to the client as an `error` event, like a script that failed to load.
    const { port1: refused } = new MessageChannel();
    setTimeout(() => refused.dispatchEvent(new Event('error')));
    return Object.assign(refused, { terminate: () => refused.close() });
  }
}

function takeEarlyWorker(): Worker | null {
  if (window.raftideEarlyWorker === undefined) return null;
  const { worker, events } = window.raftideEarlyWorker;
  delete window.raftideEarlyWorker;
  // Remove the two handlers that the script in `index.html` set when it started the worker.
  Object.assign(worker, { onmessage: null, onerror: null });
  // Replay the buffered events in a microtask, after the caller has added its listeners.
  queueMicrotask(() => {
    for (const event of events) worker.dispatchEvent(event);
  });
  return worker;
}
