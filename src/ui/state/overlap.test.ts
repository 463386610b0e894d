// @module-tag long

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { must } from '../../base/assert.ts';
import type { Action } from '../../model/command.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { applyActionKeepingScript, applyClickedAction } from './apply-click.ts';
import { removeCommand } from './command-edits.ts';
import { rerun } from './rerun.ts';
import { NO_RUN } from './run-state.ts';
import { loadedTestPage, NO_SERIES, flushPromises } from './testing.ts';

const S = 1_000_000;
const START = { at: null, selection: null };
const put = (key: string): Action => ({ do: 'put', key, value: '1' });

type TestPage = Awaited<ReturnType<typeof loadedTestPage>>;

/** Returns a test page whose seeks take one chunk for each simulated second. */
async function slowPage(): Promise<TestPage> {
  const page = await loadedTestPage();
  page.engine.portion = S;
  return page;
}

const REQUESTS = {
  seek: ({ controller }, n) => controller.seek(n * S),
  seekBy: ({ controller }, n) => controller.seekBy((n - 4) * S),
  playFrom: ({ controller }, n) => controller.playFrom(n * S),
  play: async ({ controller }) => controller.play(),
  step: ({ controller }) => controller.step('event'),
  act: ({ controller }, n) => controller.act(put(`k${n}`)),
  type: ({ controller }, n) => applyActionKeepingScript(controller, put(`t${n}`)),
  click: ({ controller }, n) => applyClickedAction(controller, put(`c${n}`)),
  undo: ({ controller }) => controller.undo(),
  redo: ({ controller }) => controller.redo(),
  rate: async ({ controller }, n) => controller.setRate(n + 1),
  rerun: ({ controller }, n) =>
    rerun(controller, ({ rules }) => ({ rules: { ...rules, off: [...rules.off, `R-${n}`] } })),
  load: ({ controller, scenario }, n) =>
    controller.load({ ...scenario, seed: n }, { ...START, at: n * S, play: n % 2 === 0 }),
  prepare: ({ controller, scenario }, n) =>
    controller.run.prepare({ ...scenario, seed: n }, n * S, () => true),
  next: ({ controller, scenario }, n) =>
    Promise.all([
      controller.run.prepare({ ...scenario, seed: n }, n * S, () => true),
      controller.load({ ...scenario, seed: n }, { ...START, at: n * S }),
    ]),
  // A pause cuts the last seek short by design, so here the pause follows a request that is not a seek.
  actAndPause: ({ controller }) =>
    Promise.all([controller.act(put('p')), Promise.resolve(controller.pause())]),
} satisfies Record<string, (page: TestPage, n: number) => Promise<unknown>>;

/** Returns the page's final state, for comparison. */
function endOf({ store, engine, crashes, host }: TestPage) {
  const { scenario, commands, history, cursor, shownAt, playing, rate, pendingSeek, frame } =
    store.getState();
  expect([pendingSeek, frame !== null, crashes]).toEqual([null, true, []]);
  expect([engine.at, shownAt, engine.commands, host.waiting !== null]).toEqual([
    cursor,
    cursor,
    commands,
    playing,
  ]);
  const { past, present, future } = must(history, 'a history');
  expect({ ...scenario, commands }).toEqual(present.document);
  const steps = [past, [present], future].map((versions) =>
    versions.map(({ document }) => [document.seed, document.rules, document.commands]),
  );
  return [steps, cursor, playing, rate];
}

it('overlapping requests end as if they were made one after another', async () => {
  const request = fc.record({
    name: fc.constantFrom(...(Object.keys(REQUESTS) as (keyof typeof REQUESTS)[])),
    n: fc.nat(9),
    ticks: fc.nat(12),
  });
  await fc.assert(
    fc.property(fc.array(request, { minLength: 2, maxLength: 8 }), async (requests) => {
      const [patient, hasty] = [await slowPage(), await slowPage()];
      for (const { name, n } of requests) await REQUESTS[name](patient, n);
      const made = [];
      for (const { name, n, ticks } of requests) {
        made.push(REQUESTS[name](hasty, n));
        for (let i = 0; i < ticks; i++) await Promise.resolve();
      }
      await Promise.all(made);
      expect(endOf(hasty)).toEqual(endOf(patient));
    }),
    { numRuns: 1_000 },
  );
});

it.each([
  ['a pause', async ({ controller }) => controller.pause()],
  ['a newer seek', ({ controller }) => controller.seek(0)],
  ['another story', ({ controller, scenario }) => controller.load(scenario, START)],
] satisfies [string, (page: TestPage) => Promise<unknown>][])(
  '%s ends a long seek at once',
  async (_, interrupt) => {
    const page = await slowPage();
    const far = page.controller.seek(100 * S);
    await flushPromises();
    expect(page.store.getState().pendingSeek?.to).toBe(100 * S);
    page.engine.calls = [];
    await Promise.all([far, interrupt(page)]);
    expect(page.engine.calls).not.toContain(`advance ${100 * S}`);
    expect(page.store.getState().pendingSeek).toBeNull();
  },
);

it('removes the commands that were clicked, wherever an earlier removal has moved them', async () => {
  const { controller, store } = await slowPage();
  for (const key of 'abc') await controller.act(put(key));
  await Promise.all([0, 0, 1].map((index) => removeCommand(controller, index)));
  expect(store.getState().commands).toEqual([{ at: 0, ...put('c') }]);
});

it('a refused edit finishes the seek that it has overtaken', async () => {
  const { controller, store } = await slowPage();
  await Promise.all([controller.seek(9 * S), controller.edit(() => ({ ok: false, error: 'no' }))]);
  expect(store.getState()).toMatchObject({ cursor: 9 * S, pendingSeek: null });
});

it('a prepared run does not outlast the run that asked for it', async () => {
  const { controller, engine, scenario } = await slowPage();
  await Promise.all([
    controller.run.prepare(scenario, 100 * S, () => true),
    controller.load(scenario, START),
  ]);
  expect(engine.prepared).toBeNull();
});

it('a late answer about a run that was left is dropped', async () => {
  const { controller, store, engine, scenario } = await loadedTestPage();
  const answers: (() => void)[] = [];
  engine.series = () => new Promise((resolve) => answers.push(() => resolve(NO_SERIES)));
  controller.refresh();
  await controller.load(scenario, START);
  answers[0]?.();
  await flushPromises();
  expect(store.getState().series).toBe(NO_RUN.series);
  answers[1]?.();
  await flushPromises();
  expect(store.getState().series).toBe(NO_SERIES);
});

it.each([
  [2, []],
  [4, [10 * S]],
])(
  'with %i cores, the baselines of a link are at %j before its run, and end with it',
  async (cores, moments) => {
    const { controller, engine, host, scenario, spares } = await slowPage();
    host.cores = () => cores;
    engine.portion = S / 100;
    const opening = controller.load(must(libraryDoc('dr-undo'), 'a design'), { ...START, at: 10 * S });
    await flushPromises();
    expect(engine.at).toBeLessThan(S);
    expect(spares.filter(({ isClosed }) => !isClosed).map(({ at }) => at)).toEqual(moments);
    await Promise.all([opening, controller.load(scenario, START)]);
    expect(spares.filter(({ isClosed }) => !isClosed)).toEqual([]);
  },
);
