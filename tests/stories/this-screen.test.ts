// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { engineOf } from '../../src/engine/testing.ts';
import type { TraceEvent } from '../../src/model/trace.ts';
import { physicalMs } from '../../src/model/ts.ts';
import { SCREEN_TOUR_LESSON } from '../../src/scenario/library/lessons/this-screen.ts';
import { LESSONS_ZH } from '../../src/ui/strings/zh/lessons/index.ts';

test('the sentences of Explain this screen are true of its trace', () => {
  const engine = engineOf(SCREEN_TOUR_LESSON.run, false);
  const playTo = (id: string) => {
    const { on } = must(
      SCREEN_TOUR_LESSON.stops.find((stop) => stop.id === id),
      id,
    );
    const events: TraceEvent[] = [];
    engine.observe({ onRecord: ({ event }) => events.push(event) });
    engine.advance('at' in on ? on.at : 0);
    const acks = events.filter((event) => event.kind === 'client.acked');
    const frame = engine.frame();
    return {
      frame,
      events,
      acks,
      slowestUs: Math.max(...acks.map(({ latencyUs }) => latencyUs)),
      lagMs: frame.outcome.delivery[0]?.lagMs ?? NaN,
    };
  };
  expect(playTo('raft').frame.regions.find(({ id }) => id === 4)).toMatchObject({
    leader: 1,
    stores: [1, 2, 3],
  });
  const { lifted, clockTs } = must(playTo('hlc').frame.stores[0], 'store 1');
  expect(physicalMs(must(lifted, 'a jump').to)).toBe(physicalMs(clockTs));
  const calm = playTo('captures');

  const split = playTo('split');
  const { request, latencyUs } = must(
    split.acks.find(({ key }) => key === 'ma'),
    'the test write',
  );
  expect(split.events).toContainEqual(expect.objectContaining({ kind: 'client.retried', request }));
  expect(latencyUs).toBeGreaterThan(2 * calm.slowestUs);

  const kill = playTo('kill');
  expect(kill.slowestUs).toBeLessThan(1.5 * calm.slowestUs);
  expect(kill.lagMs).toBeGreaterThan(2 * calm.lagMs);

  const { frame, lagMs } = playTo('yours');
  expect(frame.captures.map(({ health, spans }) => `${health} ${spans.length}`)).toEqual(['up 4', 'up 0']);
  expect(lagMs).toBeLessThan(1.5 * calm.lagMs);
  expect(frame.outcome.result).toBe('ok');
});

test('Explain this screen is translated', () => {
  const texts = SCREEN_TOUR_LESSON.stops.flatMap(({ caption, button }) => [caption, button ?? []].flat());
  expect(
    texts.filter((text) => LESSONS_ZH.get(text)?.split('**').length !== text.split('**').length),
  ).toEqual([]);
});
