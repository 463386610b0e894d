import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { engineOf } from '../engine/testing.ts';
import { RELEASE_NAME } from '../model/release.ts';
import {
  createEngine,
  decodeLink,
  encodeLink,
  libraryDoc,
  libraryList,
  parseAction,
  parseScenario,
} from './index.ts';
import type { Result } from './index.ts';

const STORY = must(libraryDoc('first-light'), 'a story');

function valueOf<T>(result: Result<T, unknown>): T {
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

const errorOf = (result: Result<unknown, unknown>) => (result.ok ? 'accepted' : String(result.error));
const start = () => valueOf(createEngine(STORY, { history: true }));

test('times may be texts, and give the same run as microseconds', async () => {
  const engine = start();
  let records = 0;
  engine.onRecord = () => {
    records++;
  };
  expect(engine.advance('1s').at).toBe(1_000_000);
  expect(records).toBeGreaterThan(engine.events / 10);
  engine.seek('500ms');
  expect(engine.runUntil({ on: 'violation' }, '0.7s').at).toBe(700_000);
  const plain = engineOf(STORY);
  plain.advance(700_000);
  expect(engine.fingerprint).toBe(plain.fingerprint);
  valueOf(engine.rewrite([{ at: '800ms', do: 'kill', process: 'store-1' }]));
  expect(engine.doc.commands).toEqual([{ at: 800_000, do: 'kill', process: 'store-1' }]);
  expect(valueOf(await encodeLink(STORY, { at: '2s', selection: null }))).toBe('#/first-light?t=2s');
});

test('an engine has the members that the guide lists, and no others', () => {
  const [, table = ''] = readFileSync('docs/guides/package.md', 'utf8').split(/^\| member .*$/m);
  const listed = table
    .split('\n\n')[0]
    ?.match(/^\| `[^|]*/gm)
    ?.flatMap((cell) => cell.match(/(?<=[ ]`)\w+/g) ?? []);
  expect(Object.getOwnPropertyNames(start()).sort()).toEqual(listed?.sort());
});

test('every story passes the check unchanged', () => {
  for (const { id } of libraryList()) expect(valueOf(parseScenario(libraryDoc(id)))).toEqual(libraryDoc(id));
});

test('a method without a Result says in one line what it expected, and nothing moves', () => {
  const engine = start();
  for (const bad of ['soon', '5', NaN, undefined, null, {}] as never[]) {
    expect(() => engine.advance(bad, 10)).toThrow(/^until: expected microseconds or a time such as "1s"/);
    expect(() => engine.seek(bad)).toThrow(TypeError);
  }
  expect(() => engine.advance('1s', NaN)).toThrow('itemsMax: expected a number');
  expect(() => engine.step('events' as never)).toThrow('what: expected');
  expect(() => engine.runUntil({ on: 'leder' } as never, '1s')).toThrow('condition.on: expected');
  expect(engine.events).toBe(0);
});

test('an action that no document could hold is refused', () => {
  const engine = start();
  const put = { do: 'put', key: 'ü', value: 'x' } as const;
  expect(errorOf(engine.act(put))).toContain('put: key: expected');
  expect(engine.impossible(put)?.[0]).toBe('no.argument');
  expect(errorOf(engine.rewrite([{ at: 0, ...put }]))).toContain('commands[0]: put: key');
  expect(errorOf(engine.act(null as never))).toContain('expected an object');
  const sink = 'mysql://root:hunter2@db/';
  expect(errorOf(engine.rewrite([{ at: 0, do: 'createChangefeed', changefeed: 'c', sink }]))).toContain(
    'secret',
  );
  valueOf(engine.act({ do: 'put', key: 'a', value: 'x', ttl: undefined } as never));
  expect(parseScenario(engine.doc).ok).toBe(true);
});

test('what returns a Result never throws', async () => {
  const made = (scenario: unknown, options: unknown) =>
    errorOf(createEngine(scenario as never, options as never));
  expect(made({ ...STORY, rules: { off: ['R-FLUSH-LEADR'] } }, {})).toContain('did you mean R-FLUSH-LEADER');
  expect(made(STORY, { checks: ['causalty'] })).toMatch(/^options.checks\[0\]: .*did you mean causality/);
  expect(made(STORY, { memoryBytes: NaN })).toContain('options.memoryBytes');
  expect(made(STORY, undefined)).toContain('options: required');
  expect(made('first-light', {})).toContain('scenario: expected an object');
  expect(errorOf(parseAction(5 as never))).toContain('action: expected text');
  expect(errorOf(await decodeLink(null as never))).toContain('link: expected text');
  expect(errorOf(await encodeLink(null as never))).toContain('scenario: expected an object');
  expect(errorOf(await encodeLink(STORY, { at: NaN, selection: null }))).toContain('view.at');
  expect(errorOf(await encodeLink(STORY, { at: null, selection: 'a b' }))).toContain('view.selection');
});

test('encodeLink names the release only when asked', async () => {
  expect(valueOf(await encodeLink(STORY))).toBe('#/first-light');
  expect(valueOf(await encodeLink(STORY, undefined, null, { release: true }))).toBe(
    `#/first-light?r=${RELEASE_NAME}`,
  );
});

/**
 * The link parameters that do not say what the page shows first (time, selection, tool): they belong to the run, its sender or a step of
 * the course.
 */
const NOT_OF_A_VIEW = ['question', 'r', 'fp'];
const VIEW_PARAMS = [
  't=1.5s',
  'sel=region:3',
  'speed=0.5',
  'tool=log',
  'look=lesson',
  'stop=2',
  'stage=sorter',
  'changefeed=feed-1',
  'log=2',
  'reader=reader-1',
  'zone=az-1',
  'curves=write-p99,lag',
  'whole=true',
  'messages=all',
  'range=0.5s-1.25s',
  'zoom=0.5s-2s',
  'tracks=0.5s-1s',
  'color=leader',
  'break=R-SORT',
  'vs=--off%20R-SORT',
  'upto=2s',
  'vary',
  'point=own:5ms',
  'clicks=2-3',
  'captioned=2',
  'tries={"at":1,"timers":"fast","kept":[["","at=1s%20resignPd"]]}',
  'edit',
  'hunt',
];

test('every parameter of a view comes back through decodeLink and encodeLink, alone and with the others', async () => {
  const rows = readFileSync('docs/reference/links.md', 'utf8').match(/^\| `[^|]*/gm) ?? [];
  const documented = rows.flatMap((row) => row.match(/\w+/g) ?? []);
  expect([...VIEW_PARAMS.map((param) => param.split('=')[0]), ...NOT_OF_A_VIEW]).toEqual(
    expect.arrayContaining(documented),
  );
  for (const params of [...VIEW_PARAMS, VIEW_PARAMS.join('&')]) {
    const { doc, view } = valueOf(await decodeLink(`#/first-light?${params}`));
    expect(view, params).not.toEqual({ at: null, selection: null });
    for (const each of [doc, { ...doc, title: 'Mine' }])
      expect(valueOf(await decodeLink(valueOf(await encodeLink(each, view)))).view).toEqual(view);
  }
});

test.each([
  ['stop', 0],
  ['stop', '2'],
  ['look', 'story&seed=3'],
  ['opens', 'whole=true'],
  ['brokenRule', 'R-NONE'],
  ['versus', 7],
  ['vary', null],
  ['clicks', [-1]],
  ['clicks', {}],
  ['seriesOn', 'lag'],
  ['changefeed', 'a\nb'],
  ['showsWholeRun', 'yes'],
])('encodeLink refuses a view whose %s is %j', async (name, value) => {
  expect(errorOf(await encodeLink(STORY, { at: null, selection: null, [name]: value }))).toBe(
    `view.${name}: expected a value that decodeLink could return, got ${JSON.stringify(value)}`,
  );
});

test('encodeLink leaves out defaults, and fields that no view has', async () => {
  const view = { at: null, selection: null, clicks: [], showsWholeRun: false, mine: 1 };
  expect(valueOf(await encodeLink(STORY, view))).toBe('#/first-light');
});
