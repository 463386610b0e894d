// @module-tag long

import { expect, test } from 'vitest';
import { compareTries, showTries } from '../../src/app/scripted-tries.ts';
import { must } from '../../src/base/assert.ts';
import type { Action } from '../../src/model/command.ts';
import { TRIES_MAX } from '../../src/model/tries.ts';
import { openTriesOf } from '../../src/scenario/document/kept-tries.ts';
import { applyClickedAction } from '../../src/ui/state/apply-click.ts';
import { commandRolesOf, setCommandRole, type CommandRole } from '../../src/ui/state/incident.ts';
import { openTry, removeTry, renameTry, setTries, trySomethingElse } from '../../src/ui/state/tries.ts';
import { askWhatWouldHelp, openTriesOn, playTries } from '../../src/ui/tries/help.ts';
import { shownTriesOf } from '../../src/ui/tries/rows.ts';
import { TriesRunner } from '../../src/ui/tries/runner.ts';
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

test('removing a kept try leaves the one on the stage', async () => {
  const tab = await openTab('#/a-store-dies?t=0.1s');
  await click(tab, DRAIN, AT);
  await trySomethingElse(tab.controller);
  await click(tab, EVICT);
  await removeTry(tab.controller, { name: '', commands: [{ at: AT, ...DRAIN }] });
  expect(triesIn(tab)).toMatchObject({ all: ['evictLeader'], open: 0 });
});

const KILL = { do: 'kill', process: 'capture-b' } as const;
const RESTART = { do: 'restart', process: 'capture-b' } as const;
const openOf = (tab: TestTab) => must(openTriesOn(tab), 'tries');
const rolesIn = (tab: TestTab) =>
  commandRolesOf(openOf(tab)).map(({ command, role }) => `${command.do} ${role}`);

async function giveRole(tab: TestTab, kind: Action['do'], role: CommandRole) {
  const listed = commandRolesOf(openOf(tab)).find(({ command }) => command.do === kind);
  valueOf(await setCommandRole(tab.controller, must(listed, kind), role));
}

test('a kill and a restart are one remedy, unless the kill is all that went wrong', async () => {
  const afterKill = async (...incident: Action[]) => {
    const tab = await openTab('#/a-store-dies?t=0.1s');
    for (const action of incident) await click(tab, action, CUT_AT);
    await click(tab, KILL, AT);
    await click(tab, RESTART, AT + 50_000);
    await trySomethingElse(tab.controller);
    return triesIn(tab);
  };
  expect(await afterKill(CUT)).toMatchObject({ at: AT, all: ['kill,restart'] });
  expect(await afterKill()).toMatchObject({ at: AT + 50_000, all: ['restart'] });
});

test('the visitor moves a command between the incident, the routine and the remedies, and a link keeps that', async () => {
  const tab = await withTwoTries();
  await giveRole(tab, 'fault', 'routine');
  expect(rolesIn(await openTab(await tab.link()))).toEqual(['fault routine']);
  await giveRole(tab, 'fault', 'incident');
  expect(tab.state.history?.tries).not.toHaveProperty('toggled');
  await giveRole(tab, 'fault', 'remedy');
  const moved = {
    at: CUT_AT,
    incident: 'continueRun',
    all: ['fault,drainCapture', 'fault,evictLeader'],
    open: -1,
  };
  expect([triesIn(tab), rolesIn(tab)]).toEqual([moved, ['fault remedy']]);
  await giveRole(tab, 'fault', 'incident');
  expect(triesIn(tab)).toEqual(TWO);
  await tab.undo();
  expect(triesIn(tab)).toEqual(moved);
});

test('each try has a name and a look of its own, and keeps its look when another is removed', async () => {
  const tab = await openTab('#/a-store-dies?t=0.1s');
  const kept = Array.from({ length: 8 }, (_, i) => ({
    name: '',
    commands: [{ at: AT + 1_000 * i, ...EVICT }],
  }));
  valueOf(await setTries(tab.controller, { at: AT, kept }));
  const runner = TriesRunner.of({ ...tab, link: tab.linkOrError });
  const rowsNow = () =>
    shownTriesOf(openOf(tab), runner.store.getState(), (tries) => runner.looksOf(tries)).rows;
  const looksNow = () => rowsNow().map(({ colour, dashes }) => `${colour} ${dashes.join()}`);
  const before = looksNow();
  expect([new Set(before).size, new Set(rowsNow().map(({ name }) => name)).size]).toEqual([9, 9]);
  await removeTry(tab.controller, must(kept[0], 'a try'));
  expect(looksNow()).toEqual(before.toSpliced(1, 1));
});

test('Play the rest goes on with a search for remedies that was cancelled', async () => {
  const tab = await openTab('#/a-store-dies?t=0.1s');
  const page = { ...tab, link: tab.linkOrError };
  await click(tab, { do: 'kill', process: 'store-1' }, CUT_AT / 2);
  valueOf(await setTries(tab.controller, { at: 2 * AT, until: 3 * AT, kept: [] }));
  const asked = askWhatWouldHelp(page);
  const stop = TriesRunner.of(page).store.subscribe(() => {
    stop();
    TriesRunner.of(page).cancel();
  });
  await asked;
  expect(triesIn(tab).all).toEqual([]);
  await playTries(page);
  expect(triesIn(tab).all).toEqual(['restart']);
});

test('the counts of a search stay with its mitigations, for as long as the incident is the same', async () => {
  const tab = await openTab('#/a-store-dies?t=0.1s');
  const page = { ...tab, link: tab.linkOrError };
  await click(tab, { do: 'kill', process: 'store-1' }, CUT_AT / 2);
  valueOf(await setTries(tab.controller, { at: 2 * AT, until: 3 * AT, kept: [] }));
  await askWhatWouldHelp(page);
  const counts = must(TriesRunner.of(page).store.getState().report?.search, 'the counts');
  expect(valueOf(await compareTries(page, false, [])).search).toEqual(counts);
  valueOf(await openTry(tab.controller, must(openOf(tab).all[0], 'a mitigation').commands));
  expect(openOf(tab).request.searched).toEqual(counts);
  await giveRole(tab, 'kill', 'routine');
  expect(openOf(tab).request.searched).toBeUndefined();
  await giveRole(tab, 'kill', 'incident');
  expect(openOf(tab).request.searched).toEqual(counts);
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
    'You can compare at most 12 mitigations. Remove one first.',
  ]);
  expect(triesIn(tab).open).toBe(TRIES_MAX);
});

test('a script’s tries have links that open their own runs', async () => {
  const tab = await openTab('#/one-write?t=0.1s');
  const page = { ...tab, link: tab.linkOrError };
  const wanted = { texts: ['kill process=store-1'], at: AT, until: 2 * AT };
  const { tries } = valueOf(
    await compareTries(page, false, valueOf(await showTries(tab.controller, wanted))),
  );
  expect(tries).toHaveLength(2);
  for (const { link, fingerprint, commands } of tries) {
    const opened = await openTab(must(link, 'a link'));
    await opened.controller.seek(2 * AT);
    expect(opened.state.frame?.fingerprint).toBe(fingerprint);
    expect(triesIn(opened)).toMatchObject({ all: ['kill'], open: commands.length - 1 });
  }
  expect(await showTries(tab.controller, { ...wanted, until: AT })).toMatchObject({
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
