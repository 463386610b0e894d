import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { describe as describeEvent } from '../../src/model/describe.ts';
import { PAST_TENSE, PRESENT_TENSE } from '../../src/model/tense.ts';
import { composeTs } from '../../src/model/ts.ts';
import { english, type Statement } from '../../src/model/words/index.ts';
import { eventLogLinesEn } from '../../src/model/words/log/index.ts';
import { formatStatement } from '../../src/model/words/statement.ts';
import { parseMarkup } from '../../src/ui/narration/markup.ts';
import { linkedNames } from '../../src/ui/narration/names.ts';
import { eventLogText, loadLanguage, namesOf, tell } from '../../src/ui/strings/index.ts';
import { sampleEvents, sampleStatements } from './message-samples.ts';

const RUN = {
  azs: [
    { id: 'az-1', name: 'Zone 1' },
    { id: 'az-2', name: 'Frankfurt' },
  ],
};
const RAW_ID = /store-\d|capture-[a-z]\b|-compute-\d|az-\d|, logical \d/;
const PLAIN_TEXT = 'qq1';

/** These refusals quote an ID that the user mistyped, or show an ID to type. */
const QUOTING_IDS = new Set([
  'no.process',
  'no.zone',
  'no.capture',
  'no.faults',
  'expected.process',
  'expected.process-or-zone',
  'expected.zone',
]);

/** Returns the page's text of every example, with the ID of its statement or the kind of its event. */
function pageTexts(userText: string): (readonly [id: string, text: string])[] {
  const names = namesOf(RUN);
  return [
    ...sampleStatements(userText).map((each) => [each[0], tell(each, names)] as const),
    ...sampleEvents(userText).map((each) => [each.kind, eventLogText(each, names)] as const),
  ];
}

test('there are examples of every statement and every event', () => {
  const covered = new Set(pageTexts(PLAIN_TEXT).map(([id]) => id));
  expect(Object.keys({ ...english, ...eventLogLinesEn }).filter((id) => !covered.has(id))).toEqual([]);
});

test('a cause can be told in the past tense, which leaves the user’s names as they are', () => {
  const names = { ...namesOf({ azs: [{ id: 'az-1', name: 'HQ that is rented' }] }), tense: PAST_TENSE };
  expect(tell(['cause.down', 'pd-2, pd-3'], names)).toBe('pd-2 and pd-3 were down');
  expect(tell(['cause.zone-cut-off', 'az-1', 'store-1'], names)).toBe(
    'store 1 was isolated in HQ that is rented',
  );
  expect(tell(['cause.txn-idle', 'a is b', 'k'], names)).toBe(
    'transaction “a is b” was idle and held a lock on “k”',
  );
});

test('no cause or fault keeps a verb in the present when it is told in the past tense', () => {
  const names = { ...namesOf(RUN), tense: PAST_TENSE };
  const present = new RegExp(`\\b(${Object.values(PRESENT_TENSE).join('|')})\\b`);
  const texts = sampleStatements(PLAIN_TEXT)
    .filter(([id]) => /^(cause|fault)\./.test(id))
    .map((each) => tell(each, names));
  expect(texts).not.toEqual([]);
  expect(texts.filter((text) => present.test(text))).toEqual([]);
});

describe.each(['en', 'zh'] as const)('in %s', (language) => {
  beforeAll(() => loadLanguage(language));
  afterAll(() => loadLanguage('en'));

  test('no message shows a raw ID', () => {
    const raw = pageTexts(PLAIN_TEXT).filter(([id, text]) => RAW_ID.test(text) && !QUOTING_IDS.has(id));
    expect(Object.fromEntries(raw)).toEqual({});
  });

  test.each(['store-1', 'capture-a#1', 'rw-compute-1', 'az:az-1', 'zone az-1'])(
    'every message keeps the user’s text %s',
    (userText) => {
      const expected = pageTexts(PLAIN_TEXT).map(([, text]) =>
        text.replaceAll(PLAIN_TEXT, userText).replaceAll(PLAIN_TEXT.toUpperCase(), userText.toUpperCase()),
      );
      const changed = pageTexts(userText).filter(([, text], i) => text !== expected[i]);
      expect(Object.fromEntries(changed)).toEqual({});
    },
  );

  test('a key that looks like a timestamp is kept next to a real one', () => {
    const text = tell(['difference.missing', '1 ms, logical 2', composeTs(3, 4)], namesOf(RUN));
    expect(text).toContain('1 ms, logical 2');
    expect(text).toContain('3#4');
  });
});

test.each<[Statement, string, string]>([
  [['do.kill', 'r-store-101'], 'kill r-store-101', 'kill the downstream store'],
  [['do.kill', 'r-store-102'], 'kill r-store-102', 'kill downstream store 102'],
  [['do.kill-zone', 'az-1'], 'take zone az-1 down', 'take AZ 1 down'],
  [['do.label-store', 1, 'new'], 'label store 1 with zone new', 'label store 1 with zone new'],
  [
    ['fault.link-cut', 'rw-compute-2', 'az:az-2', 'both'],
    'network partition between rw-compute-2 and zone az-2',
    'network partition between node 2 of “rw” and Frankfurt',
  ],
  [
    ['cause.down', 'store-1, capture-a, pd-1'],
    'store-1, capture-a and pd-1 are down',
    'store 1, capture A and pd-1 are down',
  ],
  [['held.capture', 'capture-a#2'], 'capture-a#2', 'capture A #2'],
  [
    ['cause.deadlock', 't1_r7'],
    'transactions are deadlocked on “t1_r7”',
    'transactions are deadlocked on account 7',
  ],
  [['answer.txn-begun', composeTs(1_764, 201)], 'begun at 1,764 ms, logical 201', 'begun at 1,764#201'],
])('scripts get raw IDs, and the page display names: %j', (statement, raw, shown) => {
  expect([formatStatement(statement, english), tell(statement, namesOf(RUN))]).toEqual([raw, shown]);
});

test('a line of the log has raw IDs for scripts', () => {
  const event = { kind: 'process.resumed', process: 'capture-a' } as const;
  expect([describeEvent(event), eventLogText(event, namesOf(RUN))]).toEqual([
    'capture-a resumes',
    'capture A resumes',
  ]);
});

test('a headline links the servers that it names, but not a key that looks like one', () => {
  const sentence = tell(['cause.lock-held', 'store 1', 'capture-a'], linkedNames(RUN));
  expect(parseMarkup(sentence).filter(({ marked }) => marked)).toEqual([
    { words: 'capture A', refs: ['process:capture-a'], marked: true },
  ]);
});
