import type { EngineClient, WorkerPort } from '../worker/client.ts';
import { createEngineClient } from '../worker/client.ts';
import { Spares } from '../worker/spares.ts';

declare global {
  interface Window {
    /** The worker that the built `index.html` has started (scripts/early-worker.mjs), until it is taken. */
    raftideEarlyWorker?: { readonly worker: Worker; readonly events: readonly Event[] };
  }
}

/** Starts the engine in its worker: the only place of the page that does. */
export function startEngine(onCrash: (error: string) => void): EngineClient {
  return createEngineClient({ startWorker: () => takeEarlyWorker() ?? startWorker(), onCrash });
}

/** A spare's borrower learns of a crash from the call that fails. */
export const startSpareEngine = new Spares(() => startEngine(() => undefined)).lend;

function startWorker(): WorkerPort {
  try {
    return new Worker(new URL('../worker/worker.ts', import.meta.url), { type: 'module', name: 'engine' });
  } catch {
    // A browser may refuse a worker at once. The client hears of it as of one whose script did not load.
    const { port1: refused } = new MessageChannel();
    setTimeout(() => refused.dispatchEvent(new Event('error')));
    return Object.assign(refused, { terminate: () => refused.close() });
  }
}

function takeEarlyWorker(): Worker | null {
  if (window.raftideEarlyWorker === undefined) return null;
  const { worker, events } = window.raftideEarlyWorker;
  delete window.raftideEarlyWorker;
  // Both were set by the early script.
  Object.assign(worker, { onmessage: null, onerror: null });
  // The caller adds its listeners first.
  queueMicrotask(() => {
    for (const event of events) worker.dispatchEvent(event);
  });
  return worker;
}
