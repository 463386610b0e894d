import { REDO_STORE } from '../../../model/recovery.ts';
import { type RetryPolicy, ServerRequest } from '../sinks/request.ts';

export const REQUEST_BYTES = 200;

export function storeRequest(tries: RetryPolicy['tries'] = 'redo.tries'): ServerRequest {
  return new ServerRequest(REDO_STORE, {
    tries,
    backoff: { baseMs: 100, capMs: 1_000 },
    timeoutUs: 10_000_000,
  });
}
