/**
 * A browser tells nobody when it ends a worker, and silence proves nothing: one answer can take minutes. So the worker holds a lock for
 * as long as it lives, and the page waits for that lock. Pages over plain http have no locks, and go without.
 */

/** In the worker. */
export function holdLifeline(tell: (message: object) => void): void {
  if (!('locks' in navigator)) return;
  const lifeline = `raftide-${crypto.randomUUID()}`;
  navigator.locks.request(lifeline, () => new Promise(() => tell({ lifeline }))).catch(() => undefined);
}

/** On the page, with any message of the worker. */
export function watchLifeline(message: unknown, onEnded: () => void): void {
  if (typeof message === 'object' && message !== null && 'lifeline' in message)
    navigator.locks.request(String(message.lifeline), onEnded).catch(() => undefined);
}
