import { expect, test } from 'vitest';
import type { SpareEngine } from '../../worker/protocol.ts';
import { say } from '../strings/index.ts';
import type { Page } from './page.ts';
import { loadedTestPage } from './testing.ts';
import { startComparison } from './start-comparison.ts';

/** Returns a test page whose spare engines never finish loading, so that a comparison stays at its start. */
async function pageWithRun() {
  const { controller, store, scenario } = await loadedTestPage();
  const owners: AbortSignal[] = [];
  const startSpareEngine: Page['startSpareEngine'] = (owner) => {
    owners.push(owner);
    const engine: Pick<SpareEngine, 'load'> = { load: () => new Promise(() => {}) };
    return engine as SpareEngine;
  };
  const page = { controller, startSpareEngine };
  const compare = (until: string, set: string[] = []) => {
    startComparison(page, scenario, { set, on: [], off: [], do: [] }, until);
    return store.getState().variant;
  };
  return { compare, controller, store, ended: () => owners.map(({ aborted }) => aborted) };
}

test.each([
  ['soon', say.errors.unknownTime('soon')],
  ['0s', say.errors.unknownTime('0s')],
  ['700s', expect.stringMatching(/^700s is after the end of the run \(/)],
])('a comparison until %s is refused', async (until, error) => {
  const { compare, ended } = await pageWithRun();
  expect(compare(until)).toMatchObject({ stage: 'failed', error });
  expect(ended()).toEqual([]);
});

test('a change that is not valid is refused by its name', async () => {
  const { compare } = await pageWithRun();
  expect(compare('1s', ['colour=red'])).toMatchObject({
    stage: 'failed',
    error: expect.stringContaining('colour'),
  });
});

test('a second comparison ends the engines of the first, which then cannot stop it', async () => {
  const { compare, store, ended } = await pageWithRun();
  const first = compare('1s');
  compare('2s');
  first?.stop();
  expect(ended()).toEqual([true, true, false, false]);
  expect(store.getState()).toMatchObject({ variant: { stage: 'running' }, comparedUntil: 2_000_000 });
});

test('a comparison ends when the commands change, and not when they are only copied', async () => {
  const { compare, controller, store } = await pageWithRun();
  compare('1s');
  store.setState({ commands: [] });
  expect(store.getState().variant).not.toBeNull();
  await controller.act({ do: 'kill', process: 'store-1' });
  expect(store.getState().variant).toBeNull();
});
