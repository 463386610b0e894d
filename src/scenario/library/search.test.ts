import { expect, test } from 'vitest';
import { RULES } from '../rules/index.ts';
import { CATALOGUE } from './catalogue.ts';
import { PUBLISHED_DESIGNS } from './designs.ts';
import { KNOWN_BUGS } from './known-bugs.ts';
import { actionNamedBy, storySearch } from './search.ts';

const search = storySearch();
const found = (query: string) => search(query).map(({ id }) => id);

test.each([
  ['Kafka', 'mq-consumer'],
  ['mysql', 'sql-sink'],
  ['S3', 'storage-sink'],
  ['RPO', 'dr-undo'],
  ['HLC', 'hlc-transfer'],
  ['hybrid', 'hlc-merge'],
  ['MVCC', 'txn-bank'],
  ['2PC', 'half-committed'],
  ['Percolator', 'txn-bank'],
  ['split brain', 'deposed-reader'],
  ['Split-Brain', 'zombie-writer'],
  ['follower replication', 'fr-vs-leader'],
  ['exactly once', 'mq-consumer'],
  ['network partition', 'fr-agent-partition'],
  ['ReadIndex', 'reads-follower-waits'],
])('"%s" finds %s near the top', (query, story) => {
  expect(found(query).slice(0, 12)).toContain(story);
});

test.each([
  ['overhead', 'ycsb-a'],
  ['benchmark', 'ycsb-a'],
  ['tso map', 'dr-syncpoint'],
  ['table migration', 'capture-joins'],
  ['partial recovery', 'ckpt-view-fails'],
  ['partial checkpoint', 'ckpt-global-vs-partial'],
  ['MsgBroadcast', 'fr-vs-leader'],
  ['TiFlash', 'fr-vs-leader'],
  ['hotspot', 'hot-region'],
  ['Hummock', 'ckpt-global-vs-partial'],
  ['resolved-ts', 'resolved-ts'],
  ['https://github.com/tikv/tikv/issues/12573', 'h2-flush-too-late'],
])('"%s" finds %s first', (query, story) => {
  expect(found(query)[0]).toBe(story);
});

test('every report finds its stories first, and so does its number alone', () => {
  for (const { reports, stories } of KNOWN_BUGS)
    for (const query of reports.flatMap((report) => [report, report.replace(/.*#/, '')]))
      expect(found(query).slice(0, stories.length).toSorted(), query).toEqual(stories.toSorted());
});

test('the ID of a rule finds the story that exhibits it first', () => {
  for (const { id, story } of RULES.filter((rule) => rule.story !== '')) expect(found(id)[0], id).toBe(story);
});

test('the source of a design finds the story that opens it first', () => {
  for (const { source, stories } of Object.values(PUBLISHED_DESIGNS))
    expect(found(source.name)[0]).toBe(stories[0]);
});

test('a title comes before a keyword and a description, and hides neither', () => {
  expect(found('backpressure').slice(0, 2)).toEqual(['slow-sink-backpressure', 'slow-capture']);
  expect(found('partial checkpoint')).toContain('ckpt-query-epoch');
  expect(
    search('backpressure')
      .map(({ by }) => by)
      .slice(0, 2),
  ).toEqual([null, 'backpressure']);
});

test('a term is found however it is spelt, but not inside a word or across two', () => {
  for (const query of ['read index', 'read-index', 'readindex', 'readind'])
    expect(found(query), query).toContain('deposed-reader');
  expect(found('hotspots')).toContain('hot-region');
  expect(found('ddress')).toEqual([]);
  expect(found('astor')).toEqual([]);
});

test('a translation is searched as well as the English', () => {
  const inChinese = storySearch({
    story: (id, text) => (id === 'split-vote' ? '选票被瓜分的Raft选举' : text),
    rule: ({ words }) => words,
    headings: () => [],
  });
  for (const query of ['瓜分', 'raft瓜分', 'a split vote'])
    expect(inChinese(query)[0]?.id).toBe('split-vote');
});

test('nothing typed finds the catalogue, and nonsense nothing', () => {
  expect(found(' ')).toEqual(CATALOGUE.map(({ id }) => id));
  expect(found('zzz')).toEqual([]);
});

test('another form of a word and a synonym are found too', () => {
  expect(found('hibernating shard')).toEqual(['huge']);
  expect(search('dead machine')[0]).toMatchObject({ id: 'a-store-dies', isPartial: false });
});

test('only if no story has all words, those with some are offered', () => {
  expect(search('kafka zzz')[0]).toMatchObject({ id: 'mq-consumer', isPartial: true });
  expect(search('kafka duplicates').filter(({ isPartial }) => isPartial)).toEqual([]);
});

test('a misspelled word finds what its nearest spelling finds, and says which', () => {
  expect(found('deadlok')).toEqual(found('deadlock'));
  expect(search('deadlok')[0]?.by).toMatch(/deadlock/);
});

test('an operation without a story finds its action', () => {
  expect(actionNamedBy('rolling restart')?.id).toBe('rollingRestart');
  expect(actionNamedBy('drain a capture')?.id).toBe('drainCapture');
  for (const query of ['rolling', 'kill', '']) expect(actionNamedBy(query), query).toBeUndefined();
});
