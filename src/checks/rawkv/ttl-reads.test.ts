import { describe, expect, it } from 'vitest';
import type { Ts } from '../../model/ts.ts';
import { linearizabilityCheck } from './linearizability.ts';
import { readYourWritesCheck } from './read-your-writes.ts';
import { runCheck, TraceBuilder } from '../testing.ts';

/**
 * The expiry of the test value, in seconds. These tests cover how the checks of reads treat a time to live: the clock of the store that
 * reads decides.
 */

const EXPIRE_S = 1_000;

const trace = () => new TraceBuilder();

function written(expireS: number | null = EXPIRE_S): TraceBuilder {
  return trace()
    .invoke(1, 'put', 'a', '1')
    .write('a', 10, '1', { request: 1, ...(expireS === null ? {} : { expireS }) })
    .ack(1, 'put', 'a', '1', 10);
}

/** Adds a read that finds nothing, because the store took the value of `a` for expired at `wallMs` by its own clock. */
function expired(history: TraceBuilder, wallMs: number): TraceBuilder {
  return history
    .invoke(2, 'get', 'a')
    .add({ kind: 'raw.expired', store: 1, cluster: 'upstream', key: 'a', ts: 10 as Ts, wallMs })
    .ack(2, 'get', 'a', null, 10);
}

describe.each([linearizabilityCheck, readYourWritesCheck])('$id', (check) => {
  it('accepts that nothing is read when the time is over', () => {
    expect(runCheck(check, expired(written(), EXPIRE_S * 1_000)).words).toEqual([]);
  });

  it('reports a value taken for absent too early, one that has no end, and one that nobody said was met', () => {
    expect(runCheck(check, expired(written(), EXPIRE_S * 1_000 - 1)).words).toHaveLength(1);
    expect(runCheck(check, expired(written(null), EXPIRE_S * 1_000)).words).toHaveLength(1);
    expect(runCheck(check, written().got(2, 'a', null, 10)).words).toHaveLength(1);
  });
});

it('a value does not come back', () => {
  const history = expired(written(), EXPIRE_S * 1_000).got(3, 'a', '1', 10);
  expect(runCheck(linearizabilityCheck, history).words).toHaveLength(1);
});

it('a read does not meet an expired version when a newer one was acknowledged', () => {
  const history = expired(written().put(4, 'a', '2', 20), 2 * EXPIRE_S * 1_000);
  expect(runCheck(readYourWritesCheck, history).words).toHaveLength(1);
});
