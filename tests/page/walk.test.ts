// @module-tag long

import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { isDeepEqual } from '../../src/base/deep-equal.ts';
import { Rng } from '../../src/base/rng.ts';
import { pick } from '../../src/hunt/random-draws.ts';
import { isAddedCaption } from '../../src/scenario/document/captions.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../src/scenario/document/document.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { omitDefaults } from '../../src/scenario/document/omit-defaults.ts';
import { UNLINKED } from '../../src/app/address.ts';
import { nonDefaultDisplayChoices } from '../../src/scenario/link/display-choices.ts';
import { editableCaptionsOf } from '../../src/ui/script/authoring.ts';
import {
  exitLessonToFullView,
  lessonIfOpen,
  isUserActingInLesson,
  lessonStopForText,
} from '../../src/ui/state/lesson.ts';
import { shownOf } from '../../src/ui/state/shown.ts';
import { crashOf } from '../../src/ui/state/store.ts';
import { WORKER_ENDED_ERROR } from '../../src/worker/client.ts';
import { TEST_ALL } from '../matrix.ts';
import { playDemo } from './demo-player.ts';
import { openTab, valueOf, type TestTab } from './tab.ts';
import { actsOnScreenOf, largeDocument, type Intent } from './visitor.ts';

/**
 * A visitor acts at random, and a plain model follows: a list of documents with an index, for each entry of the browser's history. After each
 * step the engine must have the model's document, and the address, the link and the exports must open to what the screen shows. The
 * worker crashes, opening fails, the storage is full, and documents are too large for a link.
 */

interface Model {
  readonly documents: readonly ScenarioDoc[];
  readonly index: number;
}

/** Returns what a link carries of the page. The document comes from the engine, which knows nothing of the history. */
async function seenIn({ state, engine }: TestTab) {
  const { screen, cursor, frame, selection, tool, differsFrom, commands, original, tracedFrom } = state;
  if (screen.kind === 'layouts' || screen.kind === 'hunt') return { screen: screen.kind };
  // A "Your turn" exercise that was played is shared as its run, on the whole page.
  const lesson = isUserActingInLesson(state) ? null : lessonIfOpen(state);
  return {
    screen: screen.kind === 'builder' ? 'builder' : 'run',
    document: omitDefaults(await engine.document()),
    at: Math.round(cursor),
    fingerprint: frame?.fingerprint,
    differsFrom,
    selection,
    tool,
    ...nonDefaultDisplayChoices(state),
    clicks: commands.filter(
      (command) => !(original?.script ?? original?.commands)?.some((each) => isDeepEqual(each, command)),
    ),
    narratedFrom: tracedFrom,
    stop: lesson && lessonStopForText(lesson)?.id,
  };
}

/** Returns what the visitor expects back from a reload, Back or Forward. */
async function leftIn(tab: TestTab) {
  const { screen, lesson, playing, rate } = tab.state;
  const wayBack = lesson && { run: omitDefaults(lesson.run), index: lesson.index, isOpen: lesson.isOpen };
  return {
    ...(await seenIn(tab)),
    kind: screen.kind,
    wayBack,
    playing,
    rate: wayBack?.isOpen === true || rate,
  };
}

const lacks = (all: readonly unknown[]) => (one: unknown) => !all.some((each) => isDeepEqual(each, one));

/** Asserts that the page shows a notice if an action has removed a command or a caption as a side effect. */
function expectLossesReported(
  { state }: TestTab,
  before: ScenarioDoc,
  after: ScenarioDoc,
  { takes = [] }: Intent,
  why: string,
) {
  if (takes === 'anything') return;
  const script = (libraryDoc(before.id)?.commands ?? []).map((each) => ({ ...each, at: 0 }));
  const gone = [
    ...before.commands.filter((each) => each.do !== 'continueRun').filter(lacks(after.commands)),
    ...before.beats.filter(({ id }) => !after.beats.some((each) => each.id === id)),
  ]
    .filter(lacks(takes))
    // A click may end a built-in scenario's script without a notice. Other timeouts have moved that script's commands in time.
    .filter((each) => lacks(script)({ ...each, at: 0 }));
  if (gone.length > 0) expect(state.toasts.at(-1)?.text ?? '', why).toMatch(/^That also /);
}

/** Returns the commands that the page marks as the visitor's. */
function ownCommandsIn({ state }: TestTab): ScenarioCommand[] {
  return state.commands.filter(lacks(state.original?.script ?? state.original?.commands ?? []));
}

async function expectExportsShow(tab: TestTab, why: string): Promise<void> {
  const [seen, address] = [await seenIn(tab), await tab.addressAtRest()];
  expect((await tab.savedFile()) !== null, why).toBe('document' in seen);
  const linkResult = await tab.linkOrError();
  expect(address.includes(UNLINKED), `${why}: ${address.slice(0, 80)}`).toBe(!linkResult.ok);
  if (!linkResult.ok) return;
  const link = linkResult.value;
  expect(await seenIn(await openTab(link)), `${why}: ${link}`).toEqual(seen);
  // A story that only plays keeps its short address.
  if (!address.endsWith(link) && (address.includes('r=') || !tab.state.playing))
    expect(await seenIn(await openTab(address)), `${why}: ${address}`).toEqual(seen);
}

/** Asserts that the saved file reopens with the same document, user's actions and captions, and exports the same Playwright script. */
async function expectFileIsSameTalk(tab: TestTab, file: string, script: string, why: string): Promise<void> {
  const reader = await openTab('#/one-write?t=0');
  valueOf(await reader.openFile(new File([file], 'talk.json')));
  reader.controller.pause();
  await reader.controller.seek(must(shownOf(tab.state)?.run, 'a run').at);
  await reader.settled();
  const talkOf = async (each: TestTab) => ({
    document: omitDefaults(await each.engine.document()),
    clicks: ownCommandsIn(each),
    narratedFrom: each.state.tracedFrom,
  });
  expect(await talkOf(reader), why).toEqual(await talkOf(tab));
  expect(await reader.demoScript(), why).toBe(script);
}

/** Asserts that the Playwright script from Share reproduces the shown run, with each caption that has a time. */
async function expectScriptPlays(tab: TestTab, script: string, why: string): Promise<void> {
  const { engine, steps } = await playDemo(script);
  const [played, shown] = [await engine.document(), await tab.engine.document()];
  expect(omitDefaults({ ...played, beats: [] }), `${why}: ${script}`).toEqual(
    omitDefaults({ ...shown, beats: [] }),
  );
  const timedCaptions = shown.beats.filter((beat) => isAddedCaption(beat) && 'at' in beat.on);
  expect(steps.filter((step) => step === 'Look.').length, `${why}: ${script}`).toBeGreaterThanOrEqual(
    timedCaptions.length,
  );
  const { frame } = await engine.seek(must(tab.state.frame, 'a frame').at, Infinity);
  expect(frame.fingerprint, `${why}: ${script}`).toBe(tab.state.frame?.fingerprint);
}

const STARTS = [
  '#/design/rawkv-cdc/3',
  '#/h5-merge-without-flush?look=lesson',
  '#/one-write?t=0.5s',
  '#/a-store-dies?t=0.3s',
];
const SEEDS = Array.from({ length: TEST_ALL ? 12 : 1 }, (_, i) => i + 1);
const STEPS_PER_WALK = 24;
const MOVES = ['undo', 'undo', 'undo', 'redo', 'redo', 'reload', 'back', 'forward'] as const;
const MISHAPS = ['worker ends', 'open fails', 'full storage', 'large file'] as const;

class Walk {
  readonly steps: string[] = [];
  /** The model and the screen with which the visitor left each entry of the browser's history. */
  private readonly left = new Map<number, { model: Model; screen: Awaited<ReturnType<typeof leftIn>> }>();

  private readonly mishaps = [...MISHAPS];
  private playedScript = '';
  private openedFile = '';

  constructor(
    public tab: TestTab,
    private model: Model,
    private readonly rng: Rng,
  ) {}

  get why(): string {
    return `after ${this.steps.join(', ')}`;
  }

  async step(): Promise<void> {
    const { tab, rng } = this;
    this.left.set(tab.browser.index, { model: this.model, screen: await leftIn(tab) });
    const acts = actsOnScreenOf(tab);
    const move = this.steps.length > 2 && rng.chance(2, 5) ? pick(MOVES, rng) : null;
    // Every sixth step injects one of the failures, in random order and each once per walk.
    const mishap =
      this.steps.length % 6 === 5 ? this.mishaps.splice(rng.below(this.mishaps.length), 1)[0] : undefined;
    const name =
      mishap ?? move ?? (this.steps.length < 2 && 'press' in acts ? 'press' : pick(Object.keys(acts), rng));
    this.steps.push(name);
    if (mishap !== undefined) await this.suffer(mishap);
    else if (move === 'undo' || move === 'redo') await this.moveInHistory(move);
    else if (move === null) await this.act(acts[name]);
    else await this.navigate(move);
    await this.tab.settled();
    const expected = this.model.documents[this.model.index];
    expect(omitDefaults(await this.tab.engine.document()), this.why).toEqual(
      expected && omitDefaults(expected),
    );
  }

  async expectScriptAndFileWork(): Promise<void> {
    const script = (await this.tab.demoScript()) ?? '';
    // Skip scripts that press a design's own buttons, which exist only in a real browser.
    if (script !== this.playedScript && script !== '' && !script.includes('demo.verb('))
      await expectScriptPlays(this.tab, script, this.why);
    this.playedScript = script;
    const file = JSON.stringify(await this.tab.savedFile());
    if (file !== this.openedFile && script !== '')
      await expectFileIsSameTalk(this.tab, file, script, this.why);
    this.openedFile = file;
  }

  private async suffer(mishap: (typeof MISHAPS)[number]): Promise<void> {
    const { tab, why } = this;
    const { browser } = tab;
    if (mishap === 'worker ends') {
      tab.controller.pause();
      const left = await leftIn(tab);
      tab.worker.crash(WORKER_ENDED_ERROR);
      // Let the calls that were pending on the crashed worker reject before restarting, as they would before a user could click.
      await setImmediate();
      await tab.opener.restart();
      await tab.settled();
      expect(await leftIn(tab), why).toEqual(left);
    } else if (mishap === 'open fails') {
      tab.worker.failLoad('planted');
      await tab.opener.openStory('hlc-split');
      expect(crashOf(tab.state)?.error, why).toBe('planted');
      expect(await tab.link(), why).toMatch(/^#\/hlc-split\?.*r=/);
      await this.navigate('back');
      browser.entries.length = browser.index + 1;
    } else if (mishap === 'large file') {
      await tab.openDocument(largeDocument(this.rng), { at: 100_000, selection: null });
      await tab.settled();
      this.model = { documents: [await tab.engine.document()], index: 0 };
    } else await this.reloadWithFullStorage();
  }

  /** Reloads with a storage that holds only the current documents, so that the undo steps are lost. */
  private async reloadWithFullStorage(): Promise<void> {
    const { browser } = this.tab;
    const [left, hadSteps] = [await leftIn(this.tab), this.model.documents.length > 1];
    await this.tab.addressAtRest();
    browser.isFullFor = /steps/;
    expect(this.tab.unload(), this.why).toBe(true);
    browser.isFullFor = null;
    this.tab = await openTab(browser);
    expect(await leftIn(this.tab), this.why).toEqual(left);
    const notices = this.tab.state.toasts.map(({ text }) => text);
    expect(notices, this.why).toEqual(hadSteps ? [expect.stringContaining('undo history was lost')] : []);
    this.model = { documents: this.model.documents.slice(this.model.index, this.model.index + 1), index: 0 };
    for (const [index, each] of this.left) {
      const { documents, index: at } = each.model;
      this.left.set(index, { ...each, model: { documents: documents.slice(at, at + 1), index: 0 } });
    }
  }

  private async act(act: ReturnType<typeof actsOnScreenOf>[string] | undefined): Promise<void> {
    const { tab, model } = this;
    const [before, ownBefore] = [await tab.engine.document(), ownCommandsIn(tab)];
    const listedCaptions = editableCaptionsOf(tab.state);
    const intent = await act?.(tab, this.rng, before);
    // Pause after only two steps in three, so that the next step sometimes interrupts a playing run. The builder cannot be paused.
    const pauses = this.rng.chance(2, 3) || lessonIfOpen(tab.state) !== null;
    if (pauses && tab.state.screen.kind !== 'builder') tab.controller.pause();
    await tab.settled();
    const after = await tab.engine.document();
    if (intent === undefined || isDeepEqual(before, after)) return;
    this.model = { documents: [...model.documents.slice(0, model.index + 1), after], index: model.index + 1 };
    const disowned = ownBefore
      .filter((each) => !lacks(after.commands)(each))
      .filter(lacks(ownCommandsIn(tab)));
    if (intent.takes !== 'anything') expect(disowned, this.why).toEqual([]);
    expectLossesReported(tab, { ...before, beats: listedCaptions }, after, intent, this.why);
  }

  private async moveInHistory(move: 'undo' | 'redo'): Promise<void> {
    const { tab, model } = this;
    if (!['run', 'path', 'builder'].includes(tab.state.screen.kind)) return;
    exitLessonToFullView(tab.store);
    const index = model.index + (move === 'undo' ? -1 : 1);
    expect((await tab[move]()).ok, this.why).toBe(index in model.documents);
    if (index in model.documents) this.model = { ...model, index };
  }

  private async navigate(move: 'reload' | 'back' | 'forward'): Promise<void> {
    const { browser } = this.tab;
    const by = move === 'back' ? -1 : 1;
    if (move === 'reload') {
      this.tab.unload();
      this.tab = await openTab(browser);
    } else if (browser.index + by in browser.entries) await this.tab.go(by);
    await this.tab.settled();
    const left = this.left.get(browser.index);
    expect(await leftIn(this.tab), this.why).toEqual(left?.screen);
    this.model = left?.model ?? this.model;
  }
}

test.each(STARTS.flatMap((start) => SEEDS.map((seed) => [start, seed] as const)))(
  'from %s, on seed %i, nothing is lost, and every export is what the screen shows',
  async (start, seed) => {
    const tab = await openTab(start);
    const walk = new Walk(
      tab,
      { documents: [await tab.engine.document()], index: 0 },
      Rng.fromSeed(seed).fork(start),
    );
    while (walk.steps.length < STEPS_PER_WALK) {
      await walk.step();
      await expectExportsShow(walk.tab, walk.why);
      await walk.expectScriptAndFileWork();
    }
  },
);
