// @module-tag long

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { englishSentences } from '../../src/dump/words/index.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { engineAt, storyOf } from '../../src/engine/testing.ts';
import { createEngineCore } from '../../src/engine/core.ts';
import { WriteReplay } from '../../src/engine/waterfall/replay.ts';
import type { ForkExplanation } from '../../src/model/fork.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { TS_ZERO } from '../../src/model/ts.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { labelRaceHistory } from '../../src/ui/breaking/fork/history/labels.ts';
import { describeFailureFork } from '../../src/ui/breaking/fork/describe-fork.ts';
import { failureHeadline } from '../../src/ui/breaking/headline.ts';
import { splitIntoProseAndCode } from '../../src/ui/cluster/paste/split-at-code.ts';
import { markUpCaption, parseMarkup, stripMarkup } from '../../src/ui/narration/markup.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';
import { say, loadLanguage } from '../../src/ui/strings/index.ts';
import { marked } from '../../src/ui/strings/marked.ts';
import { importedZh } from '../../src/ui/strings/zh/dump/index.ts';
import { latencySentence } from '../../src/ui/waterfall/write-text.ts';
import { valueOf } from '../page/tab.ts';
import { bothOf, forkOf } from '../stories/broken.ts';

const STORY = storyOf('first-light');
const KEY = '**k**[[|]]]';
const VALUE = '[[|$&]]**v**';
const RULE = 'R-NO-EARLY-VOTE';

const stressed = (words: string) => parseMarkup(words).flatMap((piece) => (piece.marked ? piece.words : []));

const LEASE = storyOf('forgotten-lease');

/** Without the rule, a read of `key` still finds `old`. */
const staleRead = (key: string, old: string, newer = 'new'): ScenarioDoc => ({
  ...LEASE,
  commands: LEASE.commands.map((command) => {
    if (command.do === 'get') return { ...command, key };
    return command.do === 'put' ? { ...command, key, value: command.value === 'old' ? old : newer } : command;
  }),
});
const STALE = staleRead(KEY, VALUE);
const both = await bothOf(RULE, STALE);
const fork = await forkOf(both);

/** The lines of that explanation for another key and other values. One plain run gives the violation, which saves the search. */
function explained(key: string, old: string, newer: string) {
  const scenario = { ...staleRead(key, old, newer), rules: both.scenario.rules };
  const { violations } = engineAt(scenario, 6 * US_PER_S);
  const { says } = must(
    violations.find(({ check }) => check === fork.origin.check),
    'the stale read',
  );
  const typed = new Map<unknown, string>([
    [KEY, key],
    [VALUE, old],
    ['new', newer],
  ]);
  const retyped = JSON.parse(
    JSON.stringify(fork),
    (_, each: unknown) => typed.get(each) ?? each,
  ) as ForkExplanation;
  const own = { ...retyped, origin: { ...fork.origin, says } };
  const run = { ...both, scenario, violation: own.origin };
  const { cards, origin, keys, needs, names } = describeFailureFork(own, run);
  const { marks } = labelRaceHistory(own, must(own.history, 'a history'), names);
  return {
    headline: stripMarkup(failureHeadline(run, own)),
    cards: cards.map(({ text }) => text).join(' '),
    marks: marks.map(({ label }) => label).join(' '),
    origin,
    notes: [...keys, ...needs.named, ...needs.folded].join(' '),
  };
}

test('two values that begin the same are shown where they differ', () => {
  const order = (state: string) => `{"order":17,"customer":"Ada Lovelace","state":"${state}"}`;
  const { headline, cards, marks, origin } = explained('a', order('open'), order('paid'));
  for (const text of [headline, cards, marks, origin]) expect(text).toContain('“…state":"open"}”');
  for (const text of [headline, origin]) expect(text).toContain('“…state":"paid"}”');
});

test('a key or a value that looks like a server or a workload’s key is not renamed', () => {
  const { headline, cards, marks, origin } = explained('store-2', 'aa-t000k0000', 'capture-a');
  expect(headline).toContain('returns “aa-t000k0000” instead of “capture-a”');
  expect(cards).toContain('reads store-2 and gets “aa-t000k0000”. The response is from store 1.');
  expect(marks).toContain('write of store-2: OK');
  expect(origin).toContain('The read of store-2 returns “aa-t000k0000”, although “capture-a” was');
});

test('a long key gets a letter, and only a note has its beginning', () => {
  const description = explained('x'.repeat(5_000), 'old', 'new');
  expect(description.cards).toContain('reads key k and');
  expect(description.notes).toContain(`Key k is ${'x'.repeat(32)}…`);
  expect(Object.values(description).join().match(/x{3,}/g)).toHaveLength(1);
});

test('a command on a span is named, and not folded like a request', () => {
  const commands = [{ at: 0, do: 'moveSpan', changefeed: 'cf-1', key: 'store-2', to: 'capture-b' } as const];
  const needs = { all: [0], commands: [0], isProved: true };
  const description = describeFailureFork({ ...fork, needs }, { ...both, scenario: { ...STALE, commands } });
  expect(description.needs.named).toEqual([
    'move the span of cf-1 that contains "store-2" to capture B (0.000 s)',
  ]);
});

test.each(['**a**', '[[store:1|a]]', ']]', 'a]', '[', '|', '*', '$&', 'a\u2060b', '\ufdd0]'])(
  '%s stays text inside, beside and between marks',
  (text) => {
    const inner = marked`[[store:1|${text}]]`;
    expect(parseMarkup(marked`${text}${inner}${text}[[|${text}]]`)).toEqual([
      { words: text, refs: [], marked: false },
      { words: text, refs: ['store:1'], marked: true },
      { words: text, refs: [], marked: false },
      { words: text, refs: [], marked: true },
    ]);
  },
);

test('a caption keeps its author’s marks', () => {
  const words = markUpCaption('**This one** and [[region:4 region:5|those]] wait.', 'store:2');
  expect(parseMarkup(words).filter((piece) => piece.marked)).toMatchObject([
    { words: 'This one', refs: ['store:2'] },
    { words: 'those', refs: ['region:4', 'region:5'] },
  ]);
  expect(stripMarkup(markUpCaption('[[region:2|Region 2]] waits.', undefined))).toBe('Region 2 waits.');
});

describe.each(['en', 'zh'] as const)('in %s, a key, value or name is quoted as it is', (language) => {
  beforeAll(() => loadLanguage(language));
  afterAll(() => loadLanguage('en'));

  test('by a broken rule’s headline', () => {
    for (const [text, headline] of [
      [VALUE, say.damage(both.violation.says, '', String)],
      [KEY, say.damage(['causality.earlier', KEY, TS_ZERO, 1, TS_ZERO], '', String)],
    ] as const) {
      expect(stripMarkup(headline)).toContain(text);
      expect(stressed(headline)).toHaveLength(1);
    }
  });

  test('by its cards', () => {
    const { cards, origin } = describeFailureFork(fork, both);
    expect(cards.map(({ text }) => text).join()).toContain(KEY);
    for (const text of [KEY, VALUE]) expect(origin).toContain(text);
  });

  test('by the sentence of a broken guarantee', () => {
    const engine = engineAt({ ...STALE, rules: { off: [RULE] } }, 7 * US_PER_S);
    const { plain, words } = narrateRun(engine, LEASE);
    expect(plain).toContain(KEY);
    expect(stressed(words)).toHaveLength(1);
  });

  test.each([
    [KEY, [`1s splitRegion region=1 key="${KEY}"`]],
    [VALUE, [`1s put key=a value="${VALUE}"`]],
    [VALUE, [`0.9s put key=a value="${VALUE}"`, '1s get key=a']],
  ])('by the narration: %s after %j', (text, script) => {
    const engine = engineAt(changedScenario(STORY, script), 1.2 * US_PER_S);
    expect(narrateRun(engine, STORY).plain).toContain(text);
  });

  test('by the narration of a zone', () => {
    const azs = STORY.cluster.azs.map((zone, i) => (i === 1 ? { ...zone, name: KEY } : zone));
    const story = { ...STORY, cluster: { ...STORY.cluster, azs } };
    const engine = engineAt(changedScenario(story, ['1s killAz az=az-2']), 1.1 * US_PER_S);
    expect(stressed(narrateRun(engine, story).words)).toContainEqual(expect.stringContaining(KEY));
  });

  test('by a waterfall', () => {
    const core = valueOf(createEngineCore(STALE, { history: true }));
    core.advance(2 * US_PER_S);
    const replay = new WriteReplay(core, must(core.slowestWrite(0, core.at), 'a write'));
    while (!replay.advance(core.newest, 1_000));
    expect(latencySentence(must(replay.waterfall, 'a waterfall'), core.frame())).toContain(KEY);
  });

  test('by the facts about a pasted cluster', () => {
    const words = language === 'zh' ? importedZh : englishSentences;
    const pieces = splitIntoProseAndCode(
      [
        ['lag.lock', 'a`b'],
        ['region.table', '`t`'],
      ],
      words,
      ' ',
    );
    expect(pieces.filter((_, i) => i % 2 === 1)).toEqual(['a`b', '`t`']);
  });
});
