import { Ajv } from 'ajv';
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { cli } from '../../src/cli/testing.ts';
import { ACTIONS } from '../../src/scenario/actions/index.ts';
import { parseAction } from '../../src/scenario/actions/parse-action.ts';
import { parseScenario } from '../../src/scenario/document/parse.ts';
import { cloneAsJson, omitDefaults } from '../../src/scenario/document/omit-defaults.ts';
import { libraryDoc, libraryList } from '../../src/scenario/library/index.ts';

const ajv = new Ajv({ strict: true, code: { optimize: false } });
const fits = ajv.compile(JSON.parse((await cli(['schema'])).out));
const problemOf = (document: unknown) => (fits(document) ? null : ajv.errorsText(fits.errors));
const BARE = { v: 1, id: 'mine' };

test('every story fits the JSON Schema, with its defaults and without', () => {
  for (const { id } of libraryList()) {
    const scenario = must(libraryDoc(id), id);
    expect(problemOf(omitDefaults(scenario)), id).toBeNull();
    expect(problemOf(cloneAsJson(scenario)), id).toBeNull();
  }
});

test('so does the example of every action', () => {
  for (const { example } of ACTIONS) {
    const action = parseAction(example);
    expect(
      action.ok && problemOf({ ...BARE, commands: [{ at: '1s', ...action.value }] }),
      example,
    ).toBeNull();
  }
});

test.each([
  { untilUs: '1m30s' },
  { untilUs: '3 min 20,5 s' },
  { config: { raft: { heartbeatTicks: 2 }, net: {} } },
  { commands: [{ at: '1s', do: 'createChangefeed', changefeed: 'c', startTs: '463267588394451245' }] },
  { commands: [{ at: '1s', do: 'createChangefeed', changefeed: 'c', startTs: '2s' }] },
])('both it and the validator take %j', (fields) => {
  expect(parseScenario({ ...BARE, ...fields })).toHaveProperty('ok', true);
  expect(problemOf({ ...BARE, ...fields })).toBeNull();
});

test.each([
  { v: 3 },
  { id: 'two words' },
  { id: undefined },
  { untilUs: 'soon' },
  { untilUs: '5' },
  { untilUs: 0 },
  { seed: 1.5 },
  { rate: 0 },
  { stopWhenDrained: 'yes' },
  { clutser: {} },
  { cluster: { stores: [] } },
  { cluster: { stores: [{}] } },
  { cluster: { splitKeys: ['ü'] } },
  { config: { raft: { tickUs: 5 } } },
  { config: { replication: { mode: 'pigeon' } } },
  { rules: { off: ['R-FLUSH-LEADR'] } },
  { workload: [{ kind: 'bank', id: 'a', threads: 1_000_000 }] },
  { workload: [{ kind: 'banking', id: 'a' }] },
  { commands: [{ at: '1s', do: 'kill' }] },
  { commands: [{ at: '1s', do: 'explode' }] },
  { commands: [{ at: '1s', do: 'recover', way: 'luck' }] },
  { beats: [{ id: 'a', caption: '', on: { kind: 'raft.nothing' } }] },
])('both refuse %j', (fields) => {
  expect(parseScenario({ ...BARE, ...fields }).ok).toBe(false);
  expect(problemOf({ ...BARE, ...fields })).not.toBeNull();
});

test('a document may name its schema, which is no part of the run', () => {
  const named = { $schema: './node_modules/raftide/dist-package/page/schema.json', ...BARE };
  expect(problemOf(named)).toBeNull();
  expect(parseScenario(named)).toEqual(parseScenario(BARE));
});
