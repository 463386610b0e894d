import { assert } from '../../base/assert.ts';
import type { Rng } from '../../base/rng.ts';
import type { ClientConfig } from '../../model/config.ts';
import { US_PER_MS } from '../../model/time.ts';

/**
 * The kinds of backoff before a retry (client-go: config/retry/config.go). The retries of one request count each kind separately: the n-th
 * wait of a kind is `min(cap, base · 2ⁿ)`. With equal jitter, half of the wait is fixed and half is random.
 */
export const BACKOFFS = [
  'regionMiss',
  'regionScheduling',
  'maxTimestampNotSynced',
  'staleCommand',
  'serverBusy',
  'tikvRpc',
  'pdRpc',
  'txnLock',
  'txnLockFast',
] as const;

export type Backoff = (typeof BACKOFFS)[number];

interface Policy {
  readonly baseUs: number;
  readonly capUs: number;
  readonly jitter: 'none' | 'equal';
}

function policyOf(kind: Backoff, config: ClientConfig): Policy {
  const { backoffBaseUs: baseUs, backoffCapUs: capUs, backoffRate: rate } = config;
  const jitteredPolicy = (baseMs: number, capMs: number): Policy => ({
    baseUs: Math.ceil((baseMs * US_PER_MS) / rate),
    capUs: Math.ceil((capMs * US_PER_MS) / rate),
    jitter: 'equal',
  });
  switch (kind) {
    case 'regionMiss':
    case 'regionScheduling':
    case 'maxTimestampNotSynced':
      return { baseUs, capUs, jitter: 'none' };
    case 'staleCommand':
      // From 2 ms up to 1000 ms, whereas the kinds above are capped at 500 ms.
      return { baseUs, capUs: capUs * 2, jitter: 'none' };
    case 'serverBusy':
      return jitteredPolicy(2_000, 10_000);
    case 'tikvRpc':
      return jitteredPolicy(100, 2_000);
    case 'txnLock':
      return jitteredPolicy(100, 3_000);
    case 'txnLockFast':
      // The base delay is about the duration of a commit, so `backoffRate` does not shorten it (client-go: kv/variables.go).
      return { ...jitteredPolicy(100, 3_000), baseUs: 10 * US_PER_MS };
    case 'pdRpc':
      return jitteredPolicy(500, 3_000);
  }
}

/** Returns the backoff time in µs. `before` is the number of earlier backoffs of this kind. */
export function backoffUs(kind: Backoff, before: number, config: ClientConfig, rng: Rng): number {
  assert(before >= 0, `backoff count ${before}`);
  const { baseUs, capUs, jitter } = policyOf(kind, config);
  let waitUs = Math.min(baseUs, capUs);
  for (let i = 0; i < before && waitUs < capUs; i++) waitUs = Math.min(capUs, waitUs * 2);
  if (jitter === 'none') return waitUs;
  const halfWaitUs = Math.floor(waitUs / 2);
  return halfWaitUs + rng.below(waitUs - halfWaitUs + 1);
}
