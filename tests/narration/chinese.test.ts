// @module-tag long

import { afterEach, describe, expect, it } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { CHECKS } from '../../src/checks/index.ts';
import { createEngine } from '../../src/engine/index.ts';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import { RELEASED_DIGESTS, VERSION } from '../../src/model/release.ts';
import { formatInspection } from '../../src/model/words/format-inspection.ts';
import type { MessageTexts } from '../../src/model/words/statement.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { RULES } from '../../src/scenario/rules/index.ts';
import {
  loadLanguage,
  translateCheck,
  eventLogText,
  translateRule,
  translateStory,
  namesOf,
} from '../../src/ui/strings/index.ts';
import { fidelityNotes } from '../../src/ui/strings/zh/page/fidelity.ts';
import { engineZh } from '../../src/ui/strings/zh/index.ts';

const CHINESE = /[\u4e00-\u9fff]/u;
/** Three English words in a row: terms of the field have two at most. */
const SENTENCE = /[a-z]{2,} [a-z]{2,} [a-z]{2,}/;
/** "To be translated": what a contributor puts before English that stands in for Chinese (CONTRIBUTING.md). */
const UNTRANSLATED = '待翻译';

afterEach(() => loadLanguage('en'));

describe('Chinese', () => {
  it('is complete in a released version', () => {
    const sources = import.meta.glob<string>('../../src/ui/strings/zh/**/*.ts', {
      query: '?raw',
      import: 'default',
      eager: true,
    });
    expect(Object.keys(sources).length).toBeGreaterThan(100);
    if (!(VERSION in RELEASED_DIGESTS)) return;
    expect(
      Object.keys(sources).filter((file) => sources[file]?.includes(UNTRANSLATED)),
      `${VERSION} is released: translate each ${UNTRANSLATED}, or raise the version (docs/internals/releasing.md)`,
    ).toEqual([]);
  });

  it('has every rule', async () => {
    await loadLanguage('zh');
    expect(RULES.filter((rule) => !CHINESE.test(translateRule(rule))).map(({ id }) => id)).toEqual([]);
  });

  it('has every check', async () => {
    await loadLanguage('zh');
    expect(CHECKS.filter(({ id, title }) => translateCheck(id, title) === title).map(({ id }) => id)).toEqual(
      [],
    );
  });

  it('has every fidelity note', () => {
    const notes = Object.values(fidelityNotes).flatMap((group) => Object.values(group));
    expect(notes.filter(([, words]) => !CHINESE.test(words))).toEqual([]);
  });

  it('translates the texts of a story by its id, and leaves an edited one alone', async () => {
    await loadLanguage('zh');
    const { id, title, shows, beats } = storyOf('first-light');
    for (const text of [title, shows, ...beats.map(({ caption }) => caption)])
      expect(translateStory(id, text)).toMatch(CHINESE);
    expect(translateStory(id, 'My own caption.')).toBe('My own caption.');
    expect(translateStory('mine', title)).toBe(title);
  });

  it.each([
    ['first-light', 'MsgAppend'],
    ['az-move', 'MsgRequestVote'],
    ['fr-2-2-1', 'MsgBroadcast'],
  ])('leaves no English phrase in the inspector of %s', (id, own) => {
    const engine = engineOf(storyOf(id), false);
    const texts = new Set<string>();
    const read = (ref: string): void => {
      const details = engine.details(ref);
      if (details === null) return;
      // A title is a name, as the map shows it.
      const { subtitle, facts } = formatInspection(details, engineZh);
      for (const text of [subtitle, ...facts.flatMap(({ group, name, value }) => [group, name, value])])
        texts.add(text);
    };
    for (let at = 2_000; at < 3_000_000; at += 3_400) {
      engine.advance(at);
      for (const flight of engine.frame().flights) if (flight.family === 'raft') read(`message:${flight.id}`);
    }
    for (const ref of ['region:1', 'peer:1@1', 'peer:1@2', 'changefeed:cf-1']) read(ref);
    for (const process of engine.frame().processes) read(`process:${process.id}`);
    expect([...texts].filter((text) => text.endsWith(own))).not.toEqual([]);
    expect([...texts].filter((text) => CHINESE.test(text)).length).toBeGreaterThan(80);
    // Two English words in a row, unless they are a term of the field.
    const phrases = [...texts].filter((text) =>
      /[a-z]{2,} [a-z]{2,}/.test(text.replaceAll(/\w+ (ts|id|lock)\b/g, '')),
    );
    expect(phrases.filter((text) => !CHINESE.test(text))).toEqual([]);
  });

  it('says every sentence of the engine, but for those of names and values alone', () => {
    const said = Object.entries<MessageTexts[string]>(engineZh);
    expect(said.length).toBeGreaterThan(250);
    expect(said.filter(([, words]) => !CHINESE.test(words.toString())).map(([id]) => id)).toEqual([
      ...['held.span', 'held.capture', 'cause.view-stopped', 'wait.for', 'wait.because'],
      ...['do.typed', 'no.process-health', 'no.process-already', 'no.sink'],
      ...['no.argument', 'sink.error', 'name.changefeed'],
      ...['failure.error', 'failure.epoch-not-match', 'failure.server-is-busy'],
      ...['busy.timestamps-used-up', 'busy.no-timestamps'],
      ...['answer.failed', 'answer.all-read', 'row.pair', 'row.key'],
      ...['inspect.label', 'inspect.verbatim', 'inspect.ts', 'inspect.ts-and-age', 'inspect.process-name'],
      ...['inspect.zone-name', 'inspect.peer-name', 'inspect.route', 'inspect.role', 'inspect.from-leader'],
    ]);
  });

  // Stories that between them use raft, Regions, timestamps, transactions, captures and faults.
  it.each(['rawkv-case-3-2-merge', 'owner-switch', 'h10-failed-flush', 'txn-bank'])(
    'leaves no English sentence in the log of %s',
    async (id) => {
      await loadLanguage('zh');
      const scenario = must(libraryDoc(id), id);
      const built = createEngine(scenario, { history: false });
      if (!built.ok) throw new Error(built.error);
      const engine = built.value;
      let all = 0;
      const english = new Map<string, string>();
      engine.observe({
        onRecord: ({ event }) => {
          all++;
          const line = eventLogText(event, namesOf(scenario));
          if (line.includes(UNTRANSLATED)) return;
          if (SENTENCE.test(line) || !CHINESE.test(line)) english.set(event.kind, line);
        },
      });
      engine.advance(Math.min(scenario.untilUs, 5_000_000));
      expect(all).toBeGreaterThan(200);
      expect([...english.values()]).toEqual([]);
    },
  );
});
