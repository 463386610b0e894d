import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { parseTestTrace } from '../../model/fork-testing.ts';
import {
  unrelatedEventPredicate,
  isNotableEvent,
  processesAffectedBy,
  eventRelevanceScorer,
} from './relevance.ts';

const recordOf = (line: string) => must(parseTestTrace(`1 ${line}`).records[0], 'a record');
const WRITE = recordOf('store-1 txn.commit-proposed region=1 key=a startTs=30 ts=40');

test.each([
  ['store-1 raw.proposed process=other', ['store-1']],
  ['- process.crashed process=store-2', ['store-2']],
  ['- fault.began says=["fault.link-cut","store-1","pd-1"]', ['store-1', 'pd-1']],
  ['- fault.began says=["fault.link-cut","az:az-1","pd-1"]', ['pd-1']],
  ['- fault.began says=["fault.disk-slow","store-1",5]', ['store-1']],
  ['- fault.began says=["fault.zone-cut-off","az-1"]', []],
])('%s happens to %j', (line, processes) => {
  expect(processesAffectedBy(recordOf(line))).toEqual(processes);
});

describe('relevance', () => {
  const score = (line: string, evidence = [WRITE]) =>
    eventRelevanceScorer(evidence, 'store-2')(recordOf(line));

  test("falls from the transaction to the key, the Region, the rule's process, and nothing in common", () => {
    const scores = [
      'store-3 txn.locked startTs=30',
      'store-3 txn.locked key=a region=1',
      'store-3 txn.read keys=["b","a"]',
      'store-3 txn.locked region=1',
      'store-2 txn.locked region=2',
      'store-3 txn.locked region=2',
    ].map((line) => score(line));
    expect(scores).toEqual([...new Set(scores)].sort((a, b) => b - a));
    expect(scores.at(-1)).toBe(0);
  });

  test('takes no key from evidence about many keys', () => {
    expect(score('store-3 txn.locked key=a', [recordOf('client-1 txn.read keys=["a","b"]')])).toBe(0);
  });

  test("does not prefer an election for being won by the rule's process", () => {
    expect(score('store-2 raft.role-changed region=1')).toBe(score('store-3 raft.role-changed region=1'));
  });

  test("prefers a fault of the rule's process, or of a store in the evidence", () => {
    const cut = (end: string) => score(`- fault.began says=["fault.link-cut","pd-1","${end}"]`);
    expect(['store-1', 'store-2', 'store-3'].map(cut)).toEqual([1, 1, 0]);
  });
});

describe('an event is about something else than the evidence', () => {
  const isElsewhere = (line: string, past = '', evidence = [WRITE]) =>
    unrelatedEventPredicate(evidence, parseTestTrace(past).records)(recordOf(`store-1 ${line}`));

  test.each([
    ['txn.locked key=b region=1', true],
    ['raft.role-changed region=2', true],
    ['raft.role-changed region=1', false],
    ['txn.locked key=b region=2 startTs=30', false],
    ['txn.read keys=["a","b"] region=2', false],
    ['pd.elected', false],
  ])('%s: %s', (line, expected) => {
    expect(isElsewhere(line)).toBe(expected);
  });

  test('not if the evidence has no key or Region to differ from', () => {
    expect(isElsewhere('txn.locked key=b region=2', '', [recordOf('pd-1 tso.granted')])).toBe(false);
  });

  test('not if a split or a merge has moved the key out of its Region', () => {
    const past = `
      1 store-1 region.merge-committed region=2 source=3
      2 store-1 region.split-proposed region=2 newRegion=1
      3 store-1 region.split-proposed region=4 newRegion=5`;
    expect([2, 3, 4].map((region) => isElsewhere(`ts.led region=${region}`, past))).toEqual([
      false,
      false,
      true,
    ]);
  });
});

test.each([
  ['store-1 raft.role-changed role=leader', 'store-1 raft.role-changed role=follower'],
  ['store-1 raft.role-changed role=leader', 'r-store-1 raft.role-changed role=leader'],
  ['- process.crashed process=store-1', '- process.crashed process=consumer-1'],
  ['store-1 region.updated reason=split', 'store-1 region.updated reason=conf-change'],
  ['capture-a span.table-state state=Replicating', 'capture-a span.table-state state=Preparing'],
  ['store-1 quorum.answered what=vote asker=2 store=1', 'store-1 quorum.answered what=vote asker=1 store=1'],
  ['store-1 quorum.answered what=vote asker=2 store=1', 'store-1 quorum.answered what=read asker=2 store=1'],
])('%s is a turning point, and %s is routine', (notable, routine) => {
  expect([notable, routine].map((line) => isNotableEvent(recordOf(line)))).toEqual([true, false]);
});

test('a restart is a turning point, and the first start is not', () => {
  const started = recordOf('- process.started process=store-1');
  expect([started, { ...started, at: 0 }].map(isNotableEvent)).toEqual([true, false]);
});
