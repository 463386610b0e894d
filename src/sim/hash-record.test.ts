import { expect, test } from 'vitest';
import { Fingerprint } from '../base/hash.ts';
import type { TraceEvent } from '../model/trace.ts';
import { TS_ZERO } from '../model/ts.ts';
import { hashTraceRecord } from './hash-record.ts';

function fingerprintOf(...events: readonly TraceEvent[]): string {
  const fingerprint = new Fingerprint();
  for (const event of events) hashTraceRecord(fingerprint, 1_000, 'store-1', event);
  return fingerprint.hex();
}

const KILL = {
  kind: 'command.applied',
  id: 'c1',
  action: 'kill',
  says: ['do.kill', 'store-1'],
} as const;

test('a field that only explains is not hashed, and the other fields are', () => {
  const appended = { kind: 'queue.appended', request: 1, offset: 7 };
  const hashOf = (change: object) => fingerprintOf({ ...appended, ...change } as TraceEvent);
  expect(hashOf({ request: 2 })).toBe(hashOf({}));
  expect(hashOf({ offset: 8 })).not.toBe(hashOf({}));
});

test('a record that only explains is not hashed, nor is its time or its process', () => {
  const collected: TraceEvent = {
    kind: 'gc.rows-collected',
    store: 1,
    cluster: 'upstream',
    safePoint: TS_ZERO,
    keys: [],
    tss: [],
  };
  expect(fingerprintOf(KILL, collected)).toBe(fingerprintOf(KILL));
});
