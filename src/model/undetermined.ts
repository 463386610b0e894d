import type { ClientFailure } from './words/clients.ts';

/** True if an attempt that ended with this failure may have been carried out, or may still be. */
export function isUndetermined([id]: ClientFailure): boolean {
  return id === 'failure.timed-out' || id === 'failure.connection-lost' || id === 'failure.undetermined';
}
