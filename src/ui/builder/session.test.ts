import { expect, test, vi } from 'vitest';
import { fail } from '../../base/result.ts';
import { US_PER_S } from '../../model/time.ts';
import { openBuilder } from '../state/navigate.ts';
import { loadedTestPage } from '../state/testing.ts';
import { BuilderSession } from './session.ts';

const KILL = { do: 'kill', process: 'store-1' } as const;

async function building() {
  const { engine, store, controller } = await loadedTestPage();
  const load = engine.load.bind(engine);
  engine.load = (next) => {
    engine.commands = next.commands;
    return load(next);
  };
  Object.assign(engine, { report: () => Promise.resolve({ traffic: { byLink: [] } }) });
  const page = { store, controller, engine, startSpareEngine: () => expect.unreachable(), crashed: fail };
  openBuilder(store, 'open-run');
  const session = new BuilderSession(page);
  session.start();
  const actions = () => session.store.getState().drawn?.scenario.commands.map((command) => command.do);
  return { session, controller, actions, steps: () => store.getState().history?.past.length };
}

test('its own runs are no edits', async () => {
  const { session, steps } = await building();
  session.runTo(20 * US_PER_S);
  await session.settled();
  expect(steps()).toBe(0);
});

test('an action that comes while the run is computed is kept, at the playhead', async () => {
  const { session, controller, steps } = await building();
  expect(session.store.getState().isRunning).toBe(true);
  await controller.act(KILL);
  await session.settled();
  expect(session.store.getState().drawn?.scenario.commands).toEqual([{ at: 10 * US_PER_S, ...KILL }]);
  expect(steps()).toBe(1);
});

test('such an action does not undo an edit that has not run yet', async () => {
  const { session, controller, actions } = await building();
  const acted = controller.act(KILL);
  session.edit({ do: 'addCommand', command: { at: 20 * US_PER_S, do: 'pause', process: 'store-2' } });
  await acted;
  await session.settled();
  expect(actions()).toEqual(['kill', 'pause']);
});

test('a chip that is dropped while the run is computed does not wait for it, and the run goes on after the menu', async () => {
  const { session, controller, actions } = await building();
  const seek = vi.spyOn(controller, 'preview');
  await session.visit(9 * US_PER_S);
  expect(seek.mock.calls).toEqual([[2 * US_PER_S]]);
  expect(session.store.getState().drawn).toBeNull();
  session.endVisit(10 * US_PER_S);
  await session.settled();
  expect(actions()).toEqual([]);
});
