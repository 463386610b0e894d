import { expect, test } from 'vitest';
import { US_PER_S as S } from '../../model/time.ts';
import type { Engine } from '../api.ts';
import { engineAt, storyOf } from '../testing.ts';

/** Sends SIGTERM to the processes at 2 s in an idle raw-key cluster, and plays on for `seconds`. */
function afterStopping(processes: readonly string[], seconds: number): Engine {
  const commands = processes.map((process) => ({ at: 2 * S, do: 'terminate', process }) as const);
  return engineAt(
    storyOf('a-store-dies', { workload: [], commands, stopWhenDrained: false }),
    (2 + seconds) * S,
  );
}

test('PD evicts the leaders of one stopping store, but of none if two stop together', () => {
  const health = (engine: Engine) =>
    engine
      .frame()
      .stores.slice(0, 2)
      .map((store) => store.health);
  expect(health(afterStopping(['store-1'], 1))).toEqual(['down', 'up']);
  const together = afterStopping(['store-1', 'store-2'], 1.9);
  expect(health(together)).toEqual(['up', 'up']);
  together.advance(4.2 * S);
  expect(health(together)).toEqual(['down', 'down']);
});

test('with raw keys, the successor of an owner that got SIGTERM waits for its lease', () => {
  const engine = afterStopping(['cdc-owner'], 0);
  const { sessionTtlUs } = engine.doc.config.ticdc;
  const hasOwnerAt = (at: number) => {
    engine.advance(at);
    return engine.frame().captures.some(({ health, owner }) => health === 'up' && owner);
  };
  expect(hasOwnerAt(2 * S + sessionTtlUs / 2)).toBe(false);
  expect(hasOwnerAt(2 * S + 2 * sessionTtlUs)).toBe(true);
});
