import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { english } from '../../src/dump/words/index.ts';
import { changed } from '../../src/engine/outcome/testing.ts';
import { engineAt, storyOf } from '../../src/engine/testing.ts';
import { createCore } from '../../src/engine/core.ts';
import { WriteReplay } from '../../src/engine/waterfall/replay.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { TS_ZERO } from '../../src/model/ts.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { tellFork } from '../../src/ui/breaking/fork/tell-fork.ts';
import { splitAtCode } from '../../src/ui/cluster/paste/split-at-code.ts';
import { markCaption, piecesOf, plainOf } from '../../src/ui/narration/markup.ts';
import { toldOf } from '../../src/ui/narration/testing.ts';
import { say, speak } from '../../src/ui/strings/index.ts';
import { marked } from '../../src/ui/strings/marked.ts';
import { importedZh } from '../../src/ui/strings/zh/dump/index.ts';
import { sentenceOf } from '../../src/ui/waterfall/words.ts';
import { valueOf } from '../page/tab.ts';
import { bothOf, forkOf } from '../stories/broken.ts';

const STORY = storyOf('first-light');
const KEY = '**k**[[a|b]]]';
const VALUE = '[[|$&]]**v**';
const RULE = 'R-NO-EARLY-VOTE';

const stressed = (words: string) => piecesOf(words).flatMap((piece) => (piece.marked ? piece.words : []));

/** Without the rule, a read of `KEY` still finds `VALUE`. */
const LEASE = storyOf('forgotten-lease');
const STALE: ScenarioDoc = {
  ...LEASE,
  commands: LEASE.commands.map((command) => {
    if (command.do === 'get') return { ...command, key: KEY };
    return command.do === 'put'
      ? { ...command, key: KEY, value: command.value === 'old' ? VALUE : command.value }
      : command;
  }),
};
const both = await bothOf(RULE, STALE);
const fork = await forkOf(both);

test.each(['**a**', '[[store:1|a]]', ']]', 'a]', '[', '|', '*', '$&', 'a\u2060b', '\ufdd0]'])(
  '%s stays text inside, beside and between marks',
  (text) => {
    const inner = marked`[[store:1|${text}]]`;
    expect(piecesOf(marked`${text}${inner}${text}[[|${text}]]`)).toEqual([
      { words: text, refs: [], marked: false },
      { words: text, refs: ['store:1'], marked: true },
      { words: text, refs: [], marked: false },
      { words: text, refs: [], marked: true },
    ]);
  },
);

test('a caption keeps its author’s marks', () => {
  const words = markCaption('**This one** and [[region:4 region:5|those]] wait.', 'store:2');
  expect(piecesOf(words).filter((piece) => piece.marked)).toMatchObject([
    { words: 'This one', refs: ['store:2'] },
    { words: 'those', refs: ['region:4', 'region:5'] },
  ]);
  expect(plainOf(markCaption('[[region:2|Region 2]] waits.', undefined))).toBe('Region 2 waits.');
});

describe.each(['en', 'zh'] as const)('in %s, a key, value or name is quoted as it is', (language) => {
  beforeAll(() => speak(language));
  afterAll(() => speak('en'));

  test('by a broken rule’s headline', () => {
    for (const [text, headline] of [
      [VALUE, say.damage(both.damage.says, '')],
      [KEY, say.damage(['causality.earlier', KEY, TS_ZERO, 1, TS_ZERO], '')],
    ] as const) {
      expect(plainOf(headline)).toContain(text);
      expect(stressed(headline)).toHaveLength(1);
    }
  });

  test('by its cards', () => {
    const { cards, origin } = tellFork(fork, both);
    expect(cards.map(({ text }) => text).join()).toContain(KEY);
    for (const text of [KEY, VALUE]) expect(origin).toContain(text);
  });

  test('by the sentence of a broken guarantee', () => {
    const engine = engineAt({ ...STALE, rules: { off: [RULE] } }, 7 * US_PER_S);
    const { plain, words } = toldOf(engine, LEASE);
    expect(plain).toContain(KEY);
    expect(stressed(words)).toHaveLength(1);
  });

  test.each([
    [KEY, [`1s splitRegion region=1 key="${KEY}"`]],
    [VALUE, [`1s put key=a value="${VALUE}"`]],
    [VALUE, [`0.9s put key=a value="${VALUE}"`, '1s get key=a']],
  ])('by the narration: %s after %j', (text, script) => {
    const engine = engineAt(changed(STORY, script), 1.2 * US_PER_S);
    expect(toldOf(engine, STORY).plain).toContain(text);
  });

  test('by the narration of a zone', () => {
    const azs = STORY.cluster.azs.map((zone, i) => (i === 1 ? { ...zone, name: KEY } : zone));
    const story = { ...STORY, cluster: { ...STORY.cluster, azs } };
    const engine = engineAt(changed(story, ['1s killAz az=az-2']), 1.1 * US_PER_S);
    expect(stressed(toldOf(engine, story).words)).toContainEqual(expect.stringContaining(KEY));
  });

  test('by a waterfall', () => {
    const core = valueOf(createCore(STALE, { history: true }));
    core.advance(2 * US_PER_S);
    const replay = new WriteReplay(core, must(core.slowestWrite(0, core.at), 'a write'));
    while (!replay.advance(core.newest, 1_000));
    expect(sentenceOf(must(replay.waterfall, 'a waterfall'), core.frame())).toContain(KEY);
  });

  test('by the facts about a pasted cluster', () => {
    const words = language === 'zh' ? importedZh : english;
    const pieces = splitAtCode(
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
