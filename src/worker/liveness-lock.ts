/**
 * Detects that a worker has ended. A browser sends no event for that, and silence proves nothing: one answer can take minutes. So the
 * worker holds a Web Lock for as long as it lives, and the page waits for that lock. Pages over plain http have no locks, and go without.
 */

/** Called in the worker: takes a lock for the worker's lifetime, and sends the lock's name to the page. */
export function holdLivenessLock(tell: (message: object) => void): void {
  if (!('locks' in navigator)) return;
  const lockName = `raftide-${crypto.randomUUID()}`;
  navigator.locks
    .request(lockName, () => new Promise(() => tell({ lifeline: lockName })))
    .catch(() => undefined);
}

/** Called on the page with each message from the worker. If the message names the worker's lock, calls `onEnded` once that lock is released. */
export function watchLivenessLock(message: unknown, onEnded: () => void): void {
  if (typeof message === 'object' && message !== null && 'lifeline' in message)
    navigator.locks.request(String(message.lifeline), onEnded).catch(() => undefined);
}
