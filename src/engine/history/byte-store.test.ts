import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ByteStore } from './byte-store.ts';
import type { StoredBytes } from './byte-store.ts';

test('compresses nothing up to its limit, and then the oldest bytes first', () => {
  const store = new ByteStore(2_000);
  const add = () => store.add(new Uint8Array(1_000));
  const entries = [add(), add()];
  expect(store.bytes).toBe(2_000);
  entries.push(add());
  expect(entries.map(({ bytes }) => bytes.length < 100)).toEqual([true, false, false]);
});

test('returns what was added and counts what it holds, whatever is removed in between', async () => {
  const step = fc.oneof(fc.uint8Array({ maxLength: 200, max: 3, size: 'max' }), fc.nat());
  await fc.assert(
    fc.property(fc.nat(600), fc.array(step, { maxLength: 30, size: 'max' }), (limit, steps) => {
      const store = new ByteStore(limit);
      const held: [StoredBytes, Uint8Array][] = [];
      for (const each of steps) {
        if (typeof each !== 'number') held.push([store.add(each.slice()), each]);
        else for (const [stored] of held.splice(each % (held.length + 1), 1)) store.remove(stored);
      }
      for (const [stored, bytes] of held) expect(store.read(stored)).toEqual(bytes);
      expect(store.bytes).toBe(held.reduce((sum, [{ bytes }]) => sum + bytes.length, 0));
    }),
    { numRuns: 40 },
  );
});
