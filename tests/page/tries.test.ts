import { expect, test } from 'vitest';
import { compareTries } from '../../src/app/scripted-tries.ts';
import { must } from '../../src/base/assert.ts';
import type { Action } from '../../src/model/command.ts';
import { TRIES_MAX } from '../../src/model/tries.ts';
import { openTriesOf } from '../../src/scenario/document/kept-tries.ts';
import { applyClickedAction } from '../../src/ui/state/apply-click.ts';
import { openTry, removeTry, renameTry, setTries, trySomethingElse } from '../../src/ui/state/tries.ts';
import { askWhatWouldHelp } from '../../src/ui/tries/help.ts';
import { openTab, valueOf, type TestTab } from './tab.ts';

const CUT = {
  do: 'fault',
  id: 'cut',
  fault: 'cut-link',
  with: { from: 'capture-b', to: 'store-3' },
} as const;
const DRAIN = { do: 'drainCapture', process: 'capture-b' } as const;
const EVICT = { do: 'evictLeader', store: 3 } as const;
const [CUT_AT, AT] = [200_000, 400_000];

async function click(tab: TestTab, action: Action, at?: number) {
  if (at !== undefined) await tab.controller.seek(at);
  valueOf(await applyClickedAction(tab.controller, action));
  tab.controller.pause();
}

function triesIn({ state: { history } }: TestTab) {
  const { all, open, request } = openTriesOf(
    must(history, 'a history').present,
    must(history?.tries, 'tries'),
  );
  const kinds = (commands: readonly Action[]) => commands.map((command) => command.do).join();
  return {
    at: request.at,
    incident: kinds(request.scenario.commands),
    all: all.map((each) => each.name || kinds(each.commands)),
    open,
  };
}

/** Returns a tab with a cut link, and two remedies that were kept. */
async function withTwoTries() {
  const tab = await openTab('#/a-store-dies?t=0.1s');
  await click(tab, CUT, CUT_AT);
  await click(tab, DRAIN, AT);
  await tab.controller.seek(AT + 100_000);
  valueOf(await trySomethingElse(tab.controller));
  expect(tab.state).toMatchObject({ cursor: AT, tool: 'tries', playing: false });
  await click(tab, EVICT);
  valueOf(await trySomethingElse(tab.controller));
  return tab;
}

const TWO = { at: AT, incident: 'continueRun,fault', all: ['drainCapture', 'evictLeader'], open: -1 };

test('the tries outlast a second press, Undo and a reload, and a link has them all with their names', async () => {
  const tab = await withTwoTries();
  await trySomethingElse(tab.controller);
  expect(triesIn(tab)).toEqual(TWO);
  await tab.undo();
  expect(triesIn(tab)).toEqual({ ...TWO, open: 1 });
  await tab.undo();
  await trySomethingElse(tab.controller);
  expect(triesIn(tab)).toEqual(TWO);
  await renameTry(tab.controller, { name: '排空 "B" & <i>', commands: [{ at: AT, ...DRAIN }] });
  await openTry(tab.controller, [{ at: AT, ...EVICT }]);
  tab.controller.pause();
  const named = { ...TWO, all: ['排空 "B" & <i>', 'evictLeader'], open: 1 };
  const link = await tab.link();
  await tab.addressAtRest();
  tab.unload();
  expect(triesIn(await openTab(tab.browser))).toEqual(named);
  expect(triesIn(await openTab(link))).toEqual(named);
});

test('opening another try keeps the one on the stage, and removing the last ends the comparison', async () => {
  const tab = await withTwoTries();
  await click(tab, { do: 'kill', process: 'capture-b' });
  await click(tab, { do: 'restart', process: 'capture-b' }, AT + 50_000);
  await openTry(tab.controller, [{ at: AT, ...DRAIN }]);
  tab.controller.pause();
  expect(triesIn(tab)).toEqual({ ...TWO, all: [...TWO.all, 'kill,restart'], open: 0 });
  for (const each of tab.state.history?.tries?.kept ?? []) await removeTry(tab.controller, each);
  expect(tab.state.history?.tries).toBeUndefined();
  expect(tab.state.commands.map((command) => command.do)).toEqual(['continueRun', 'fault']);
});

test('an earlier remedy moves the fork, and one at the incident’s own moment leaves the incident in every try', async () => {
  const tab = await withTwoTries();
  await click(tab, { do: 'kill', process: 'capture-b' }, CUT_AT);
  await trySomethingElse(tab.controller);
  expect(triesIn(tab)).toEqual({ ...TWO, at: CUT_AT, all: [...TWO.all, 'kill'] });
});

test('a try beyond the limit is refused in one line, and stays on the stage', async () => {
  const tab = await openTab('#/a-store-dies?t=0.1s');
  const kept = Array.from({ length: TRIES_MAX }, (_, i) => ({
    name: '',
    commands: [{ at: AT + i, ...EVICT }],
  }));
  valueOf(await setTries(tab.controller, { at: AT, kept }));
  await click(tab, DRAIN);
  await trySomethingElse(tab.controller);
  expect(tab.state.toasts.map(({ text }) => text)).toEqual([
    'At most 12 tries can be kept. Remove one first.',
  ]);
  expect(triesIn(tab).open).toBe(TRIES_MAX);
});

test('a script’s tries have links that open their own runs', async () => {
  const tab = await openTab('#/one-write?t=0.1s');
  const page = { ...tab, link: tab.linkOrError };
  const wanted = { texts: ['kill process=store-1'], at: AT, until: 2 * AT };
  const { tries } = valueOf(await compareTries(page, wanted));
  expect(tries).toHaveLength(2);
  for (const { link, fingerprint, commands } of tries) {
    const opened = await openTab(must(link, 'a link'));
    await opened.controller.seek(2 * AT);
    expect(opened.state.frame?.fingerprint).toBe(fingerprint);
    expect(triesIn(opened)).toMatchObject({ all: ['kill'], open: commands.length - 1 });
  }
  expect(await compareTries(page, { ...wanted, until: AT })).toMatchObject({
    error: expect.stringMatching(/^until: expected/) as unknown,
  });
});

test('What would help? offers the remedies, and Undo brings back the tries that it has replaced', async () => {
  const tab = await openTab('#/a-store-dies?t=0.1s');
  const page = { ...tab, link: tab.linkOrError };
  await click(tab, EVICT, CUT_AT);
  await trySomethingElse(tab.controller);
  await click(tab, { do: 'kill', process: 'store-1' }, CUT_AT / 2);
  const former = triesIn(tab);
  await tab.controller.seek(2 * AT);
  await askWhatWouldHelp(page);
  const offered = { at: 2 * AT, incident: 'continueRun,kill', all: ['restart'], open: -1 };
  expect(triesIn(tab)).toEqual(offered);
  await tab.undo();
  expect(triesIn(tab)).toEqual(former);
  await tab.redo();
  expect(triesIn(tab)).toEqual(offered);
});
