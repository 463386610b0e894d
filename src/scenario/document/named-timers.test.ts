import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { libraryDoc, libraryList } from '../library/index.ts';
import { DEFAULT_CONFIG, FAST_TIMERS_CONFIG } from './defaults.ts';
import { omitDefaults } from './omit-defaults.ts';
import { parseScenario } from './parse.ts';

function configOf(fields: object) {
  const parsed = parseScenario({ v: 2, id: 'mine', ...fields });
  return parsed.ok ? parsed.value.config : parsed.error;
}

test('the field gives the settings that are left out their values', () => {
  expect(configOf({ timers: 'production' })).toEqual(DEFAULT_CONFIG);
  expect(configOf({ timers: 'fast', config: { net: { keepaliveTimeoutUs: '13s' } } })).toEqual({
    ...FAST_TIMERS_CONFIG,
    net: { ...FAST_TIMERS_CONFIG.net, keepaliveTimeoutUs: 13_000_000 },
  });
  expect(configOf({ v: 1, timers: 'fast' })).toMatchObject({
    raft: { tickUs: 100_000 },
    txn: { fairLocking: false },
  });
});

test.each([
  [{ timers: 'quick' }, /^timers: .*production.*fast/],
  [{ timers: 'fast', config: { raft: 5 } }, /^config\.raft: /],
  [{ timers: 'fast', config: { raft: { tickUS: 5 } } }, /tickUS.*tickUs/],
])('%j is refused', (fields, error) => {
  expect(configOf(fields)).toMatch(error);
});

test('every story comes back unchanged from a document that names fast timers', () => {
  for (const { id } of libraryList()) {
    const story = must(libraryDoc(id), id);
    expect(parseScenario(omitDefaults(story, 'fast')), id).toEqual({ ok: true, value: story });
  }
});
