// @module-tag long

import { expect, onTestFinished, test, vi } from 'vitest';
import { UNLINKED } from '../../src/app/address.ts';
import { fail, ok } from '../../src/base/result.ts';
import { Rng } from '../../src/base/rng.ts';
import type { CaptionSpec } from '../../src/scenario/document/document.ts';
import { LIMITS } from '../../src/scenario/document/limits.ts';
import { insertCaption } from '../../src/ui/script/authoring.ts';
import { editStoryText } from '../../src/ui/script/edit-story-text.ts';
import { applyActionKeepingScript, applyClickedAction } from '../../src/ui/state/apply-click.ts';
import { moveCommand, removeCommand } from '../../src/ui/state/command-edits.ts';
import { UNDO_MAX } from '../../src/ui/state/history.ts';
import { crashOf } from '../../src/ui/state/store.ts';
import { WORKER_ENDED_ERROR } from '../../src/worker/client.ts';
import { EngineHost } from '../../src/worker/host.ts';
import { playDemo } from './demo-player.ts';
import { openTab, type TestTab } from './tab.ts';
import { largeDocument } from './visitor.ts';

/** Tests that the user's work survives edits, exports, crashes and reloads. `walk.test.ts` mixes the same steps at random. */

const PUT = { do: 'put', key: 'a1', value: '1' } as const;
const KILL = { do: 'kill', process: 'capture-a' } as const;
const SPLIT = { do: 'splitRegion', region: 4 } as const;
const EARLY = { at: 200_000, selection: null };

const addCaption = (tab: TestTab, caption: string, on: CaptionSpec['on'] = { at: tab.state.cursor }) =>
  editStoryText(tab, (texts) =>
    ok({ ...texts, beats: insertCaption(texts.beats, { caption, on }, Infinity, []) }),
  );

async function clickAt(tab: TestTab, at: number, action: Parameters<typeof applyClickedAction>[1]) {
  await tab.controller.seek(at);
  await applyClickedAction(tab.controller, action, { sendsTestWrite: true });
  tab.controller.pause();
}

const stepsOf = async (tab: TestTab) => (await playDemo((await tab.demoScript()) ?? '')).steps;
const toastsIn = ({ state }: TestTab) => state.toasts.map(({ text }) => text);

async function reloaded(tab: TestTab): Promise<TestTab> {
  await tab.addressAtRest();
  tab.unload();
  return openTab(tab.browser);
}

async function openLarge(commands?: number, valueChars?: number): Promise<TestTab> {
  const tab = await openTab('#/one-write?t=0.1s');
  await tab.openDocument(largeDocument(Rng.fromSeed(1), commands, valueChars), EARLY);
  return tab;
}

test('a title and a reworded caption leave the clicks the visitor’s, and narrated', async () => {
  const tab = await openTab('#/first-light?t=0.2s');
  await clickAt(tab, 200_000, KILL);
  await editStoryText(tab, (texts) => ok({ ...texts, title: 'Mine' }));
  await editStoryText(tab, (texts) =>
    ok({ ...texts, beats: texts.beats.map((beat) => ({ ...beat, caption: 'Other words.' })) }),
  );
  for (const each of [tab, await openTab(await tab.link())]) {
    expect(each.state.episode).toMatchObject({ isMine: true, commands: [KILL] });
    const notice = each === tab ? 'That also removed 12 captions.' : '';
    expect([await stepsOf(each), toastsIn(each).join()]).toEqual([['kill'], notice]);
  }
});

test('a caption stays for its author and its reader when a click before it moves or goes', async () => {
  const tab = await openTab('#/a-store-dies?t=0.1s');
  await clickAt(tab, 100_000, SPLIT);
  await clickAt(tab, 200_000, KILL);
  await tab.controller.seek(300_000);
  await addCaption(tab, 'Look.');
  const indexOf = (kind: string) => tab.state.commands.findIndex((each) => each.do === kind);
  await moveCommand(tab.controller, indexOf('kill'), 210_000);
  await removeCommand(tab.controller, indexOf('splitRegion'));
  const reader = await openTab(await tab.link());
  expect([tab.state.tracedFrom, reader.state.tracedFrom]).toEqual([Infinity, Infinity]);
  expect(await stepsOf(reader)).toEqual(['kill', 'Look.']);
  await clickAt(reader, 250_000, PUT);
  expect(reader.state.tracedFrom).toBe(250_000);
});

test('the script leaves a click that has become impossible in the scenario, and types one whose button has changed', async () => {
  const tab = await openTab('#/a-store-dies?t=0.1s');
  await clickAt(tab, 2_000_000, SPLIT);
  await clickAt(tab, 2_500_000, { do: 'transferLeader', region: 7, store: 2 });
  await clickAt(tab, 2_600_000, { do: 'transferLeader', region: 4, store: 2 });
  expect(await stepsOf(tab)).toEqual(['splitRegion', 'transferLeader', 'transferLeader']);
  await tab.controller.seek(100_000);
  await removeCommand(tab.controller, 1);
  const script = (await tab.demoScript()) ?? '';
  expect(script.match(/demo\.(do|moveLeader)\(.*/g)).toEqual([
    expect.stringContaining("do('transferLeader region=4"),
  ]);
  expect((await (await playDemo(script)).engine.document()).commands).toEqual(tab.state.commands);
});

test('the script has captions that the page has not reached, and one that was written before a click comes first', async () => {
  const tab = await openTab('#/a-store-dies?t=0.2s');
  await addCaption(tab, 'Watch it die.');
  await clickAt(tab, 200_000, KILL);
  expect(await stepsOf(tab)).toEqual(['Watch it die.', 'kill']);
  await addCaption(tab, 'Dead.', { kind: 'process.crashed', nth: 1 });
  await tab.controller.seek(100_000);
  expect(await stepsOf(await reloaded(tab))).toEqual(['Watch it die.', 'kill', 'Dead.']);
});

test('a link names the visitor’s moment while a film moves the playhead', async () => {
  const tab = await openTab('#/one-write?t=0.3s');
  tab.store.setState({ filmedFrom: 300_000 });
  await tab.controller.seek(100_000);
  expect(await tab.link()).toContain('t=0.3s');
});

test('a run that no link holds has an address of its own, and outlives a reload with all its steps', async () => {
  const tab = await openLarge(900, 86);
  for (let i = 0; i < 25; i++) await applyActionKeepingScript(tab.controller, PUT);
  await tab.undo();
  expect([await tab.addressAtRest(), tab.state.banner]).toEqual([
    expect.stringContaining(UNLINKED),
    expect.stringContaining('too large for a link'),
  ]);
  // Limit the storage so that the document fits twice, but not once for each undo step.
  tab.browser.quota = 5 * JSON.stringify(tab.state.history?.present.document).length;
  const { history } = tab.state;
  const again = await reloaded(tab);
  expect([again.state.history, toastsIn(again)]).toEqual([history, []]);
  await again.go(-1);
  expect(again.state.scenario?.id).toBe('one-write');
  expect((await openTab(tab.browser.entries[1]?.href ?? '')).state.banner).toContain(
    'open the scenario file',
  );
});

test('without room for the steps a reload keeps the document and says so, and without any it asks first', async () => {
  const tab = await openLarge();
  await applyActionKeepingScript(tab.controller, PUT);
  const { commands } = tab.state;
  tab.browser.quota = 1.5 * JSON.stringify(tab.state.history?.present.document).length;
  const again = await reloaded(tab);
  expect([again.state.commands, toastsIn(again)]).toEqual([
    commands,
    [expect.stringContaining('undo history was lost')],
  ]);
  expect(await again.undo()).toMatchObject({ error: 'Older changes can no longer be undone.' });
  tab.browser.quota = 0;
  expect(again.unload()).toBe(false);
});

test('a reload into another release keeps the document that its address lacks', async () => {
  const tab = await openLarge();
  await applyActionKeepingScript(tab.controller, PUT);
  const { commands } = tab.state;
  await tab.addressAtRest();
  tab.unload();
  const { sessionStorage } = tab.browser;
  const saved = JSON.parse(sessionStorage.getItem('raftide.visit/0') ?? '') as object;
  sessionStorage.setItem('raftide.visit/0', JSON.stringify({ ...saved, release: '0.9.0' }));
  expect((await openTab(tab.browser)).state).toMatchObject({
    commands,
    cursor: 200_000,
    linkRelease: { release: '0.9.0' },
  });
});

test('a crash while a run is built names that run, and a restart opens it', async () => {
  const tab = await openTab('#/one-write?t=0.1s');
  await applyClickedAction(tab.controller, PUT);
  const { commands } = tab.state;
  tab.worker.failLoad('planted');
  await tab.opener.openAddress('#/txn-bank?t=0.1s');
  expect(crashOf(tab.state)?.error).toBe('planted');
  expect(await tab.link()).toMatch(/^#\/txn-bank\?t=0\.1s&.*r=/);
  await tab.opener.restart();
  expect(tab.state).toMatchObject({
    navigation: { status: 'open' },
    scenario: { id: 'txn-bank' },
    frame: {},
  });
  await tab.go(-1);
  expect(tab.state.commands).toEqual(commands);
});

test.each([null, 'story'] as const)(
  'a failed fetch reloads the page, which keeps the run (embed: %s)',
  async (embed) => {
    const tab = await openTab('#/one-write?t=0.1s', { embed });
    await applyActionKeepingScript(tab.controller, PUT);
    const { commands } = tab.state;
    tab.opener.fail(new Error('Failed to fetch dynamically imported module: planted'));
    await tab.opener.restart();
    expect(tab.browser.reloads).toBe(1);
    tab.unload();
    expect((await openTab(tab.browser, { embed })).state).toMatchObject({ commands, cursor: 100_000 });
  },
);

test('an edit that the worker did not survive is there after the restart', async () => {
  const tab = await openTab('#/one-write?t=0.1s');
  tab.worker.failLoad(WORKER_ENDED_ERROR);
  await tab.controller.edit(({ document }) => ok({ document: { ...document, seed: 99 }, names: ['seed'] }));
  await tab.opener.restart();
  expect([(await tab.engine.document()).seed, tab.state.cursor]).toEqual([99, 100_000]);
});

test('a document that the engine cannot build leaves the former run open, with the reason', async () => {
  const tab = await openTab('#/one-write?t=0.1s');
  const document = await tab.engine.document();
  const unbuildable = { ...document, id: 'other' };
  const load = vi.spyOn(EngineHost.prototype, 'load');
  onTestFinished(() => load.mockRestore());
  load.mockResolvedValueOnce(fail('no such zone'));
  await tab.openDocument(unbuildable);
  expect(tab.state).toMatchObject({ scenario: document, cursor: 100_000, banner: 'no such zone' });
  load.mockResolvedValueOnce(fail('no such zone'));
  expect(await tab.controller.edit(() => ok({ document: unbuildable, names: [] }))).toMatchObject({
    ok: false,
  });
  expect(tab.state).toMatchObject({ scenario: document, cursor: 100_000, frame: {} });
});

test('Undo says so where its steps end', async () => {
  const tab = await openTab('#/one-write?t=0.1s');
  for (let i = 0; i <= UNDO_MAX; i++) await editStoryText(tab, (texts) => ok({ ...texts, title: `${i}` }));
  for (let i = 0; i < UNDO_MAX; i++) await tab.undo();
  expect(await tab.undo()).toMatchObject({ error: 'Older changes can no longer be undone.' });
});

test.each([0, 1])(
  'a click is refused whole if the script has room for %i commands, since it also continues the run',
  async (room) => {
    const tab = await openLarge(LIMITS.commands - room, 1);
    const { commands } = tab.state;
    expect(await applyActionKeepingScript(tab.controller, PUT)).toMatchObject({
      error: ['no.commands-left', LIMITS.commands],
    });
    expect((await tab.engine.document()).commands).toEqual(commands);
    expect((await tab.controller.act(PUT)).ok).toBe(room > 0);
  },
);
