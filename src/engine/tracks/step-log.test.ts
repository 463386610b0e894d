import { expect, test } from 'vitest';
import { limitLogs, StepLog } from './step-log.ts';

function logOf(...steps: readonly (readonly [at: number, store: number])[]): StepLog<{ store: number }> {
  const log = new StepLog<{ store: number }>();
  for (const [at, store] of steps) log.set(at, { store });
  return log;
}

test('a state lasts until the next one that differs, and only the last of a microsecond counts', () => {
  const log = logOf([0, 1], [5, 1], [10, 0], [10, 2], [20, 0], [20, 2], [30, 3]);
  expect(log.periods({ from: 7, to: 29 }, 40)).toEqual([
    { store: 1, from: 0, to: 10 },
    { store: 2, from: 10, to: 30 },
  ]);
  expect(log.periods({ from: 41, to: 50 }, 40)).toEqual([]);
  log.truncate(29);
  expect(log.periods({ from: 10, to: 99 }, 29)).toEqual([{ store: 2, from: 10, to: 29 }]);
});

test('a log that never rests stays bounded, and does not displace a quiet one', () => {
  const [quiet, noisy] = [logOf([1, 1], [2, 2]), logOf()];
  for (let at = 0; at < 10_000; at++) {
    noisy.set(at, { store: at });
    limitLogs([quiet, noisy], 100);
    expect(quiet.length + noisy.length).toBeLessThanOrEqual(100);
  }
  expect(quiet.between({ from: 1, to: 2 }).map(({ at }) => at)).toEqual([1, 2]);
  expect(noisy.last).toEqual({ store: 9_999 });
});
