// @module-tag long

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { createEngine } from '../index.ts';
import type { Engine } from '../index.ts';

const S = 1_000_000;
const STORY = must(libraryDoc('a-store-dies'), 'the story');

function engineOf(scenario: ScenarioDoc): Engine {
  const built = createEngine(scenario, { history: true });
  if (!built.ok) throw new Error(built.error);
  return built.value;
}

test('after an action in the past, the journal is that of a run which only ever had that action', async () => {
  const engine = engineOf(STORY);
  await fc.assert(
    fc.property(
      fc.integer({ min: 2 * S, max: 5 * S }),
      fc.constantFrom('store-1', 'capture-b'),
      (at, process) => {
        engine.rewrite(STORY.commands);
        engine.seek(5.5 * S);
        engine.seek(at);
        expect(engine.act({ do: 'kill', process }).ok).toBe(true);
        engine.advance(6 * S);
        const plain = engineOf(engine.doc);
        plain.advance(6 * S);
        expect(engine.journal(0, 6 * S)).toEqual(plain.journal(0, 6 * S));
      },
    ),
    { numRuns: 4 },
  );
});

test('an experiment changes nothing in the run, and its second copy is the run without the command', () => {
  const [engine, untouched, without] = [STORY, STORY, { ...STORY, commands: [] }].map(engineOf) as [
    Engine,
    Engine,
    Engine,
  ];
  engine.advance(4 * S);
  const experiment = engine.experiment({ commands: [0], horizonUs: 8 * S });
  while (!experiment.advance(5 * S, 100));
  for (const each of [engine, untouched, without]) each.advance(5 * S);
  expect(engine.fingerprint).toBe(untouched.fingerprint);
  const { writes } = experiment.view(5 * S).without;
  expect(writes.length).toBeGreaterThan(10);
  expect(writes).toEqual(without.journal(3.75 * S, 5 * S).writes);
});

test('each delivered Raft message is one that the engine handled, with its times and its fate', () => {
  const engine = engineOf(STORY);
  engine.advance(4.2 * S);
  const rows = engine.delivered(3.6 * S, 0);
  const handled = new Map(engine.spaceTime(3.6 * S, 4.2 * S).items.map(({ seq, message }) => [seq, message]));
  expect(new Set(rows.map(({ doomed }) => doomed)).size).toBe(2);
  for (const { seq, from, to, sentAt, dueAt, doomed } of rows)
    expect(handled.get(seq)).toMatchObject({ family: 'raft', from, to, sentAt, dueAt, dropped: doomed });
});
