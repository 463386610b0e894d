// @module-tag long

import { expect, test } from 'vitest';
import { US_PER_S } from '../../model/time.ts';
import { aStoreDiesStory } from '../../scenario/library/a-store-dies.ts';
import { engineAt, storyOf } from '../testing.ts';

const HOT = { do: 'hotRegion', region: 3, perSecond: 200, forUs: 2 * US_PER_S } as const;
const workload = aStoreDiesStory.workload.map((spec) => ({ ...spec, endAtUs: US_PER_S / 2 }));
const quiet = () =>
  engineAt(storyOf('a-store-dies', { workload, commands: [{ at: US_PER_S, ...HOT }] }), US_PER_S);

test('a hot Region alone gets the writes, and the run drains only after them', () => {
  const engine = quiet();
  engine.advance(2.9 * US_PER_S);
  expect(engine.marks().map(({ kind }) => kind)).not.toContain('drained');
  engine.advance(10 * US_PER_S);
  const { peers, workloads, run } = engine.frame();
  expect(peers.filter(({ commit }) => commit > 100).map(({ region }) => region)).toEqual([3, 3, 3]);
  expect(workloads[1]?.acked).toBeGreaterThan(340);
  expect(workloads[1]?.acked).toBeLessThan(460);
  expect(engine.marks().map(({ kind }) => kind)).toContain('drained');
  expect(run).not.toBe('violated');
});

test('a crash of the client ends the writes', () => {
  const engine = quiet();
  engine.advance(1.5 * US_PER_S);
  engine.act({ do: 'kill', process: 'client-1' });
  engine.act({ do: 'restart', process: 'client-1' });
  engine.advance(10 * US_PER_S);
  expect(engine.frame().workloads).toMatchObject([{ id: 'shop' }, { issued: 0 }]);
  expect(engine.marks().map(({ kind }) => kind)).toContain('drained');
});

test('a Region of table rows is refused', () => {
  expect(engineAt(storyOf('txn-bank'), US_PER_S).impossible(HOT)).toEqual(['no.raw-keys-in', 3]);
});
