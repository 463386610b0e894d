// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { reachableObjects } from '../../base/reachable.ts';
import type { Rng } from '../../base/rng.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { createEngineCore } from '../core.ts';

const S = US_PER_S;
const STORY = must(libraryDoc('pd-failover-and-back'), 'the story');

/** Recognises an `Rng` by its shape, because the engine under test is bundled and has its own copy of the class. */
function isStream(value: unknown): value is Rng {
  return typeof value === 'object' && value !== null && 'fork' in value && 'below' in value;
}

function coreOf(commands: ScenarioDoc['commands'], history = false) {
  const built = createEngineCore({ ...STORY, commands }, { history });
  if (!built.ok) throw new Error(built.error);
  return built.value;
}

test('each salt gives another future, and the same one every time', () => {
  const writes = [1, 2, 1].map((salt) => {
    const core = coreOf([{ at: S, do: 'reroll', salt }]);
    const acked: number[] = [];
    core.observe({
      onRecord: ({ at, event }) => {
        if (event.kind === 'client.acked') acked.push(at);
      },
    });
    core.advance(2 * S);
    return { before: acked.filter((at) => at <= S), after: acked.filter((at) => at > S) };
  });
  expect(writes[0]?.before.length).toBeGreaterThan(0);
  expect(writes[1]?.before).toEqual(writes[0]?.before);
  expect(writes[1]?.after).not.toEqual(writes[0]?.after);
  expect(writes[2]).toEqual(writes[0]);
});

test('it reaches every stream of the world, and none that a copy shares', () => {
  const core = coreOf([]);
  core.advance(S);
  const { world } = core.runAtCursor;
  const shared = reachableObjects(world.clone());
  const streams = [...reachableObjects(world)].filter(isStream);
  const before = streams.map((stream) => stream.clone().next());
  world.reroll(1);
  const unchanged = streams.map((stream, i) => stream.clone().next() === before[i]);
  expect(streams.length).toBeGreaterThan(20);
  expect(unchanged).toEqual(streams.map((stream) => shared.has(stream)));
});

test('a seek back over it replays the same run', () => {
  const core = coreOf(
    [
      { at: S / 2, do: 'kill', process: 'store-1' },
      { at: S, do: 'reroll', salt: 3 },
      { at: 2 * S, do: 'restart', process: 'store-1' },
    ],
    true,
  );
  core.advance(4 * S);
  const { fingerprint } = core;
  for (const at of [S / 2, 1.9 * S]) {
    core.seek(at);
    core.advance(4 * S);
    expect(core.fingerprint).toBe(fingerprint);
  }
});
