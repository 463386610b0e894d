import { expect, test } from 'vitest';
import { orThrow } from '../../model/arguments.ts';
import { engineOf, SHORT_STORY } from '../testing.ts';
import type { RunObserver } from './run.ts';
import { startRun } from './start.ts';

const MS = 1_000;

function counter() {
  const counts = { records: 0, writes: 0, samples: 0, steps: 0 };
  const observer: RunObserver = {
    onRecord: () => counts.records++,
    onWrite: () => counts.writes++,
    onSample: () => counts.samples++,
    onStep: () => counts.steps++,
  };
  return { counts, observer };
}

test('every observer of a run sees everything, until it is removed', () => {
  const run = orThrow(startRun(SHORT_STORY, false));
  const [first, second] = [counter(), counter()];
  const removeFirst = run.observe(first.observer);
  run.observe(second.observer);
  run.advance(1_000 * MS, Infinity);
  expect(first.counts).toEqual(second.counts);
  expect(first.counts).toMatchObject({ records: run.world.traceLength, samples: 10 });
  expect(first.counts.writes).toBeGreaterThan(0);
  expect(first.counts.steps).toBeGreaterThan(run.world.handled);

  const before = { ...first.counts };
  removeFirst();
  run.clone().advance(1_200 * MS, Infinity);
  run.advance(1_200 * MS, Infinity);
  expect(first.counts).toEqual(before);
  expect(second.counts).toMatchObject({ records: run.world.traceLength, samples: 12 });
});

test('an observer that removes itself does not make the next one miss a record', () => {
  const run = orThrow(startRun(SHORT_STORY, false));
  const remove = run.observe({ onRecord: () => remove() });
  const { counts, observer } = counter();
  run.observe(observer);
  run.advance(100 * MS, Infinity);
  expect(counts.records).toBe(run.world.traceLength);
});

test('the observers of an engine each get every record once, however often it seeks', () => {
  const engine = engineOf(SHORT_STORY);
  const seen: number[][] = [[], []];
  for (const own of seen) engine.observe({ onRecord: ({ n }) => void own.push(n) });
  for (const ms of [800, 200, 900, 0, 500, 1_200]) engine.seek(ms * MS);
  const all = Array.from({ length: engine.traceLength }, (_, n) => n);
  expect(seen).toEqual([all, all]);
});
