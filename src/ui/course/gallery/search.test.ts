import { expect, test } from 'vitest';
import { libraryDoc, libraryList } from '../../../scenario/library/index.ts';
import { search } from './search.ts';

const stories = libraryList().flatMap(({ id }) => libraryDoc(id) ?? []);
const found = (query: string) => search(stories, query).map(({ id }) => id);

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
  ['R-RELAY-OWN-ACK', 'fr-own-ack'],
])('"%s" finds %s among a few', (query, story) => {
  expect(found(query)).toContain(story);
  expect(found(query).length).toBeLessThan(stories.length / 4);
});

test('nothing typed finds everything, and nonsense nothing', () => {
  expect(found(' ')).toHaveLength(stories.length);
  expect(found('kafka zzz')).toEqual([]);
  expect(found('DR')).not.toContain('address-reused');
});
