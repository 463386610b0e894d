import { REDO_STORE } from '../../../model/recovery.ts';
import { ServerRequest } from '../sinks/request.ts';

export const REQUEST_BYTES = 200;

/** TiCDC waits minutes for a write to its redo storage, and the client of the store tries again meanwhile (tiflow: pkg/redo/config.go). */
const PATIENCE = { triesMax: 300, backoffUs: 100_000, backoffMaxUs: 1_000_000, timeoutUs: 10_000_000 };

/** Not `patient`: it gives up after three tries. */
export function storeRequest(patient = true): ServerRequest {
  return new ServerRequest(REDO_STORE, patient ? PATIENCE : { ...PATIENCE, triesMax: 3 });
}
