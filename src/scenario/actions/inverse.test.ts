import { expect, test } from 'vitest';
import { orThrow } from '../../model/arguments.ts';
import { inverseAction, isBetweenFlaps, isFaultOrRepair } from './inverse.ts';
import { parseTry } from './parse-try.ts';

const evict = { do: 'evictLeader', store: 2 } as const;
const letLead = { ...evict, state: 'off' } as const;

test('a fault is ended by its repair, and nothing ends a repair', () => {
  expect(inverseAction({ do: 'kill', process: 'store-1' })).toEqual({ do: 'restart', process: 'store-1' });
  expect(inverseAction({ do: 'restart', process: 'store-1' })).toBeNull();
  expect(inverseAction({ do: 'killAz', az: 'az-1' })).toEqual({ do: 'restartAz', az: 'az-1' });
  expect(inverseAction(evict)).toEqual(letLead);
  expect(inverseAction(letLead)).toBeNull();
});

test('an eviction, its end and a restart count as faults or repairs, and a split does not', () => {
  expect([evict, letLead].map(isFaultOrRepair)).toEqual([true, true]);
  expect(isFaultOrRepair({ do: 'restart', process: 'store-1' })).toBe(true);
  expect(isFaultOrRepair({ do: 'splitRegion', region: 2 })).toBe(false);
});

test('a run is between flaps only after a fault has ended, and before the same one begins again', () => {
  const cut = (id: string) => `fault id=${id} fault=cut-link from=store-1 to=store-2`;
  const script = `at=1s ${cut('a')}; at=2s heal id=a; at=3s ${cut('b')}; at=4s heal id=b; at=5s pause process=pd-1`;
  const { commands } = orThrow(parseTry(script, 0));
  const flapping = [0.5, 1.5, 2.5, 3.5, 4.5].filter((s) => isBetweenFlaps(commands, s * 1_000_000));
  expect(flapping).toEqual([2.5]);
});
