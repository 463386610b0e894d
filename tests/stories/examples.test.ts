// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { applyVariantChanges } from '../../src/scenario/document/variant.ts';
import { libraryDoc, libraryList } from '../../src/scenario/library/index.ts';
import { withRuleSwitched } from '../../src/scenario/rules/index.ts';
import { exampleVariantFor } from '../../src/ui/compare/example.ts';
import { runConsoleExample } from '../../src/ui/panels/console-example.ts';
import { compareRuns } from '../../src/ui/state/comparison.ts';
import { readGolden } from '../goldens.ts';
import { oneOfEach, partOf } from '../matrix.ts';
import { applyActionKeepingScript } from '../../src/ui/state/apply-click.ts';
import { openTab, type TestTab, valueOf } from '../page/tab.ts';
import { startEngine } from './broken.ts';

const docOf = (id: string) => must(libraryDoc(id), 'the story');
const STORIES = libraryList().map(({ id }) => id);
const SHORTEST_FIRST = STORIES.toSorted((a, b) => readGolden(a).events - readGolden(b).events);

/** With a bank, other load or none; with a changefeed or without; with a rule or without. */
function kindOf(id: string): string {
  const { workload, cluster } = docOf(id);
  const load = workload.some(({ kind }) => kind === 'bank') ? 'bank' : workload.length > 0;
  return [load, cluster.captures.length > 0, exampleVariantFor(docOf(id)).changes.off.length].join();
}

describe('the example of Compare', () => {
  async function effectsIn(a: ScenarioDoc) {
    const { changes, until } = exampleVariantFor(a);
    const b = valueOf(applyVariantChanges(a, changes));
    return valueOf(await compareRuns(startEngine, { a, b }, until, () => undefined)).effects;
  }

  test.each(oneOfEach(SHORTEST_FIRST, kindOf))(
    '%s: the variant is worse, and without a rule it violates a check',
    async (id) => {
      const worse = (await effectsIn(docOf(id))).filter(({ a, b }) => b > a).map(({ figure }) => figure);
      expect(worse).not.toEqual([]);
      if (exampleVariantFor(docOf(id)).changes.off.length > 0) expect(worse).toContain('violation');
    },
    180_000,
  );

  const story = docOf('h1-transfer-without-flush');

  test('brings back a rule that the visitor has switched off', async () => {
    const effects = await effectsIn({
      ...story,
      rules: withRuleSwitched(story.rules, 'R-FLUSH-LEADER', false),
    });
    expect(effects[0]).toMatchObject({ figure: 'violation', b: 0 });
  });

  test('does not rely on the race of a story that was edited', () => {
    expect(exampleVariantFor({ ...story, commands: [] }).changes).toMatchObject({
      off: [],
      set: [expect.any(String)],
    });
  });
});

describe('the example of Console', () => {
  // In some stories the accounts are not open yet, so nothing moves.
  const TRANSFER: unknown[] = [
    'answer.txn-begun',
    expect.stringMatching(/updated|not-moved/),
    'answer.txn-committed',
  ];
  const PUT_AND_GET = ['answer.written', 'answer.read'];

  async function openConsole(id: string, at: string): Promise<TestTab> {
    const tab = await openTab(`#/${id}?t=${at}&tool=console`);
    tab.controller.pause();
    return tab;
  }

  /** Those since its first line. */
  async function answersIn(tab: TestTab): Promise<string[]> {
    const before = new Set(tab.state.commands.map((command) => JSON.stringify(command)));
    await runConsoleExample(tab.controller);
    tab.controller.refresh();
    await tab.controller.idle();
    const from = tab.state.commands.find((command) => !before.has(JSON.stringify(command)))?.at ?? Infinity;
    return (tab.state.console?.records ?? []).flatMap(({ at, event }) =>
      at >= from && event.kind === 'client.answered' ? [event.answer[0]] : [],
    );
  }

  test.each([...new Set([...oneOfEach(SHORTEST_FIRST, kindOf), ...partOf(STORIES, 8)])])(
    '%s: each line is answered',
    async (id) => {
      const wanted = kindOf(id).startsWith('bank') ? TRANSFER : PUT_AND_GET;
      expect(await answersIn(await openConsole(id, '0.5s'))).toEqual(expect.arrayContaining(wanted));
    },
  );

  test.each([
    ['at the end of a run', 'rawkv-case-1', '1200s', PUT_AND_GET],
    ['after a disaster', 'dr-undo', '14s', TRANSFER],
    ['at the very start', 'first-light', '0s', PUT_AND_GET],
  ])('runs %s, and again', async (_, id, at, wanted) => {
    const tab = await openConsole(id, at);
    expect(await answersIn(tab)).toEqual(expect.arrayContaining(wanted));
    expect(await answersIn(tab)).toEqual(expect.arrayContaining(wanted));
  });

  test('says why it cannot run without a client', async () => {
    const tab = await openConsole('first-light', '1s');
    valueOf(await applyActionKeepingScript(tab.controller, { do: 'kill', process: 'client-1' }));
    expect(await answersIn(tab)).toEqual([]);
    expect(tab.state.toasts.at(-1)?.text).toContain('is unavailable');
  });
});
