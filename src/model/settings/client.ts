import { US_PER_MS, US_PER_S } from '../time.ts';
import { intervalSetting, integerSetting } from './setting.ts';

/** Timeouts and retries of whoever calls the cluster: workloads, captures and tools. */
export const CLIENT_SETTINGS = {
  /**
   * How long a client waits for the response to a request, and at most 3 s for PD's. client-go: `ReadTimeoutShort`, in client-go:
   * internal/client/client.go.
   */
  rpcTimeoutUs: intervalSetting(30 * US_PER_S, 1 * US_PER_S),
  /**
   * The first wait after a Region error. Later waits grow without jitter. client-go: the backoffs `regionMiss` and
   * `regionScheduling`.
   */
  backoffBaseUs: intervalSetting(2 * US_PER_MS),
  /** The longest wait after a Region error. client-go: the cap of `regionMiss` and `regionScheduling`. */
  backoffCapUs: intervalSetting(500 * US_PER_MS, 200 * US_PER_MS),
  /**
   * Divides client-go's waits after errors other than Region errors: 2 to 10 s for a busy store, and 100 ms to 2 s for a broken call. It
   * also divides the second between probes of an unreachable store, and the 10 min after which a route with such a store expires.
   */
  backoffRate: integerSetting(1, 1_000, 1, 10),
};
