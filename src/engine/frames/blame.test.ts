// @module-tag long

import { expect, test } from 'vitest';
import { libraryDoc } from '../../scenario/library/index.ts';
import { createEngine } from '../index.ts';

test('a changefeed that was paused is held by that, and by something else or nothing when it goes on', () => {
  const scenario = libraryDoc('first-light');
  const built = scenario === null ? null : createEngine(scenario, { history: true });
  if (built === null || !built.ok) throw new Error('no engine');
  const engine = built.value;
  const blame = () => engine.frame().changefeeds[0]?.heldBy;
  engine.advance(3_000_000);
  engine.act({ do: 'pauseChangefeed', changefeed: 'cf-1' });
  engine.advance(4_000_000);
  expect(blame()).toEqual([['held.changefeed-stands-still', 'stopped']]);
  engine.act({ do: 'resumeChangefeed', changefeed: 'cf-1' });
  engine.advance(6_000_000);
  expect(blame()?.map(([what]) => what)).not.toContain('held.changefeed-stands-still');
});
