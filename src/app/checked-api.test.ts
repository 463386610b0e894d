import { describe, expect, test } from 'vitest';
import { ok } from '../base/result.ts';
import type { RaftideApi } from '../model/page-api.ts';
import { withArgumentChecks } from './checked-api.ts';
import { replyToMessage, needsReply } from './embed.ts';

type Name = Exclude<keyof RaftideApi, 'version' | 'ready'>;

const NAMES: readonly Name[] = [
  ...(['load', 'seek', 'do', 'show', 'runUntil', 'playUntil', 'edit'] as const),
  ...(['play', 'step', 'select', 'inspect', 'pause'] as const),
];

/** Wraps the argument checks around a fake API that only records the calls that reach it. */
function bench() {
  const reached: unknown[][] = [];
  const noting =
    (name: Name) =>
    (...args: unknown[]) => {
      reached.push([name, ...args]);
      return Promise.resolve(ok(true));
    };
  const api = withArgumentChecks(Object.fromEntries(NAMES.map((name) => [name, noting(name)])) as never);
  const call = (name: Name, args: readonly unknown[]) =>
    Reflect.apply(api[name], api, args) as Promise<unknown>;
  return { api, call, reached };
}

const TIME = 'expected seconds or a time such as "12.5s"';
const CONDITION = 'expected leader, leader region=3, violation, caption, lag checkpoint 500ms or log WORDS';

const looped: Record<string, unknown> = {};
looped['self'] = looped;

test.each<[Name, unknown[], string]>([
  ['load', [7], 'spec: expected a scenario ID, a link, or a scenario document, got 7'],
  ['seek', [], `at: ${TIME}, got nothing`],
  ['seek', [null], `at: ${TIME}, got null`],
  ['seek', [NaN], `at: ${TIME}, got NaN`],
  ['seek', [-1], `at: ${TIME}, got -1`],
  ['seek', ['soon'], `at: ${TIME}, got "soon"`],
  ['seek', [1n], `at: ${TIME}, got bigint`],
  ['seek', [looped], `at: ${TIME}, got object`],
  ['do', [7], 'action: expected an action such as "kill process=store-1", or the same as an object, got 7'],
  ['show', [], 'wanted: expected an object, got nothing'],
  [
    'show',
    [{ looks: 'story' }],
    expect.stringMatching(/^wanted: expected only the fields look, .*, got "looks"$/),
  ],
  ['runUntil', [5], `condition: ${CONDITION}, got 5`],
  [
    'runUntil',
    [{ on: 'nonsense' }],
    'condition.on: expected one of leader, violation, lag, caption, log, thing, got "nonsense"',
  ],
  ['runUntil', [{ on: 'log' }], 'condition.words: expected a text, got nothing'],
  [
    'runUntil',
    [{ on: 'lag', of: 'write', aboveMs: '5' }],
    'condition.aboveMs: expected milliseconds or a time such as "1.5s", got "5"',
  ],
  ['playUntil', [], `goal: ${CONDITION}, got nothing`],
  ['playUntil', ['5 apples'], `goal: ${TIME}, got "5 apples"`],
  ['edit', ['length', null], 'index: expected a whole number from 0 to 1000, got "length"'],
  ['edit', [0.5, null], 'index: expected a whole number from 0 to 1000, got 0.5'],
  ['edit', [0], 'command: expected an object, got nothing'],
  ['edit', [0, { at: 1, action: 7 }], 'command.action: expected a text, got 7'],
])('%s %o is refused', async (name, args, error) => {
  const { call, reached } = bench();
  expect(await call(name, args)).toEqual({ ok: false, error });
  expect(reached).toEqual([]);
});

test.each<[Name, unknown[], string]>([
  ['select', [3], 'ref: expected something like region:3, or null, got 3'],
  ['select', ['Region 3'], 'ref: expected something like region:3, or null, got "Region 3"'],
  ['inspect', [], 'ref: expected something like region:3, got nothing'],
  ['play', ['fast'], 'rate: expected simulated seconds per second, above 0, got "fast"'],
  ['play', [0], 'rate: expected simulated seconds per second, above 0, got 0'],
  ['step', ['nonsense'], 'what: expected one of event, message, tick, selection, got "nonsense"'],
])('%s %o rejects', async (name, args, error) => {
  const { call, reached } = bench();
  await expect(call(name, args)).rejects.toStrictEqual(new TypeError(error));
  expect(reached).toEqual([]);
});

test.each<[Name, unknown[]]>([
  ['load', [{ v: 1, id: 'mine' }]],
  ['seek', [2.5]],
  ['seek', ['2.5']],
  ['seek', [0]],
  ['do', ['kill process=store-1']],
  ['show', [{ look: 'story', caption: null, size: undefined }]],
  ['playUntil', ['outcome']],
  ['playUntil', [0.25]],
  ['runUntil', [{ on: 'thing', region: 3, process: null }]],
  ['edit', [0, null]],
  ['edit', [1, { at: 1.5, action: 'kill process=store-1' }]],
  ['play', [undefined]],
  ['step', ['selection']],
  ['select', [null]],
  ['select', ['peer:3@2']],
  ['inspect', ['nothing']],
])('%s %o reaches the page as it is', async (name, args) => {
  const { call, reached } = bench();
  await call(name, args);
  expect(reached).toEqual([[name, ...args]]);
});

test('a condition reaches the page complete', async () => {
  const { call, reached } = bench();
  await call('runUntil', [{ on: 'leader' }]);
  await call('playUntil', [{ on: 'lag', of: 'write', aboveMs: '1.5s' }]);
  expect(reached).toEqual([
    ['runUntil', { on: 'leader', region: null }],
    ['playUntil', { on: 'lag', of: 'write', aboveMs: 1_500 }],
  ]);
});

test('calls reach the page in their order, also when nobody waits for them', async () => {
  const { api, reached } = bench();
  await Promise.all([api.seek(1), api.play(2), api.pause()]);
  expect(reached.map(([name]) => name)).toEqual(['seek', 'play', 'pause']);
});

describe('a message to an embedded page', () => {
  test.each([
    [{ raftide: 2, id: 1, call: 'pause' }, 1, /^raftide: expected 1, got 2$/],
    [{ raftide: 1, call: 'pause' }, null, /^id: expected a number or a text, got nothing$/],
    [{ raftide: 1, id: 'a' }, 'a', /^call: expected one of idle, load/],
    [{ raftide: 1, id: 1, call: 'edit' }, 1, /^unknown call "edit": expected one of idle, load/],
    [{ raftide: 1, id: 1, call: 'seek', with: '2s' }, 1, /^with: expected a list of arguments, got "2s"$/],
    [{ raftide: 1, id: 1, call: 'select', with: [3] }, 1, /^ref: expected something like region:3/],
  ])('%o is answered with an error', async (message, id, error) => {
    const { api, reached } = bench();
    expect(needsReply(message)).toBe(true);
    expect(await replyToMessage(api, message)).toEqual({
      raftide: 1,
      id,
      error: expect.stringMatching(error),
    });
    expect(reached).toEqual([]);
  });

  test.each([
    [null],
    [{ id: 1, call: 'pause' }],
    [{ raftide: 1, id: 1, value: true }],
    [{ raftide: 1, id: null, error: 'id: expected a number or a text' }],
    [{ raftide: 1, event: 'moment' }],
  ])('%o is not answered', (message) => {
    expect(needsReply(message)).toBe(false);
  });
});
