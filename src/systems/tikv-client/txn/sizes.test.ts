import { expect, test } from 'vitest';
import { FakeContext } from '../../testing/fake-context.ts';
import { commitOptions, KEY_BYTES } from './sizes.ts';

const QUARTER_MIB = { op: 'put', key: 't1_r0', value: 'x'.repeat(262_144 - KEY_BYTES) } as const;

test.each([
  [0.25, 3_000, false],
  [4, 12_000, false],
  [32, 20_000, false],
  [32.25, 20_000, true],
])('%d MiB have a TTL of %i ms, and heartbeats: %s', (mib, lockTtlMs, keepAlive) => {
  const plan = { lockTtlMs: 3_000, asyncCommit: false, keepAlive: false };
  const mutations = Array.from({ length: 4 * mib }, () => QUARTER_MIB);
  expect(commitOptions(plan, mutations, new FakeContext('client-1'))).toMatchObject({ lockTtlMs, keepAlive });
});
