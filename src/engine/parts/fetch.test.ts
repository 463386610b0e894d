import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { createCore } from '../core.ts';
import { atOnce, Drill } from '../drill/drill.ts';
import { fetchPartsFor, fetchPartsOf } from './fetch.ts';
import { part } from './index.ts';

test('a switchover, a seek back and a drill need only the parts that are fetched for them', async () => {
  const scenario = must(libraryDoc('dr-switchover'), 'a story');

  await fetchPartsOf(scenario);
  const engine = createCore(scenario, { history: true });
  if (!engine.ok) throw new Error(engine.error);
  for (const at of [6_000_000, 3_200_000, 6_000_000]) {
    engine.value.seek(Math.min(at, engine.value.newest));
    engine.value.advance(at);
  }
  expect(engine.value.frame().recovery).toMatchObject({ way: 'switchover', rtoMs: expect.any(Number) });

  await fetchPartsFor([{ do: 'recover', way: 'redo' }]);
  const drill = Drill.of(must(libraryDoc('dr-redo'), 'a story'), ['point-in-time']);
  if (!drill.ok) throw new Error(drill.error);
  expect(atOnce(drill.value.rehearse(2_000_000, 'redo'))).toMatchObject({ refusal: null, violations: 0 });
  expect(() => part('reads')).toThrow('the part reads');
});
