import { expect, test } from 'vitest';
import { decodeLink, encodeLink } from '../link/codec.ts';
import { linkWithPayload } from '../testing.ts';
import type { ScenarioDoc } from './document.ts';
import { omitDefaults } from './omit-defaults.ts';
import { parseScenario } from './parse.ts';

const BARE = {
  id: 'mine',
  cluster: { tables: [{ name: 'journal' }] },
  workload: ['bank', 'journal'].map((kind) => ({ kind, id: kind })),
};

function parsed(document: object): ScenarioDoc {
  const result = parseScenario(document);
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

test('version 2 defaults to TiDB’s transactions, and evicts slow stores', () => {
  const stock = { mode: 'pessimistic', asyncCommit: true, onePc: true };
  const scenario = parsed({ v: 2, ...BARE });
  expect(scenario).toMatchObject({
    config: { pd: { schedulers: ['evict-slow-store', 'joint-state-checker'] } },
    workload: [stock, stock],
  });
  expect(omitDefaults(scenario)).toEqual({ v: 2, ...BARE });
});

test('version 1 keeps its meaning in a file, in a link, and when it is saved again', async () => {
  const former = { mode: 'optimistic', asyncCommit: false, onePc: false };
  const scenario = parsed({ v: 1, ...BARE });
  expect(scenario).toMatchObject({
    v: 2,
    config: { pd: { schedulers: ['joint-state-checker'] } },
    workload: [former, former],
  });
  expect(parsed(omitDefaults(scenario))).toEqual(scenario);
  const old = await linkWithPayload(JSON.stringify({ fp: '', doc: { v: 1, ...BARE } }));
  const fresh = await encodeLink(scenario);
  const links = [old, fresh.ok ? fresh.value : fresh.error];
  expect(links.map((link) => link.slice(0, 9))).toEqual(['#/run/v1.', '#/run/v2.']);
  for (const link of links) expect(await decodeLink(link)).toMatchObject({ value: { doc: scenario } });
});

test.each([
  [1, false],
  [2, true],
])('in version %i, the lists’ async and one-phase commit are %s', (v, isOn) => {
  const { workload } = parsed({ v, id: 'mine', workload: [{ kind: 'append', id: 'lists' }] });
  expect(workload).toMatchObject([{ asyncCommit: isOn, onePc: isOn }]);
});

test('what version 1 wrote stays, and the given document is not changed', () => {
  const document = {
    v: 1,
    id: 'mine',
    config: { pd: { patrolUs: 5_000 }, raft: { hibernate: false } },
    workload: [{ kind: 'bank', id: 'bank', mode: 'pessimistic', onePc: true }],
  };
  const before = JSON.stringify(document);
  expect(parsed(document)).toMatchObject({
    config: { pd: { patrolUs: 5_000, schedulers: ['joint-state-checker'] }, raft: { hibernate: false } },
    workload: [{ mode: 'pessimistic', onePc: true, asyncCommit: false }],
  });
  expect(JSON.stringify(document)).toBe(before);
  expect(parsed({ v: 1, id: 'x', config: { pd: { schedulers: [] } } }).config.pd.schedulers).toEqual([]);
});

test.each([
  { config: null },
  { config: { pd: 7 } },
  { workload: 'all of it' },
  { workload: [null] },
  { workload: [{ kind: 'constructor', id: 'a' }] },
])('%j is refused alike in both versions', (fields) => {
  const refusal = parseScenario({ v: 2, id: 'x', ...fields });
  expect(refusal.ok).toBe(false);
  expect(parseScenario({ v: 1, id: 'x', ...fields })).toEqual(refusal);
});

test.each([
  [1.5, 'v: expected the document version 2, got 1.5'],
  [3, 'v: made by a newer Raftide (version 3); this one reads up to version 2'],
])('version %d is refused', (v, error) => {
  expect(parseScenario({ v, id: 'x' })).toEqual({ ok: false, error });
});
