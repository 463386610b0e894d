import { expect, test } from 'vitest';
import { divertedChangefeeds, downstreamOf } from './destinations.ts';

test('a downstream is identified by its server and topic or folder, and not by how the sink is tuned', () => {
  const uris = [
    'mysql://root@mysql-1:3306/?worker-count=64',
    'kafka://kafka-1:9092/orders?protocol=canal-json',
    's3://bucket/monday?protocol=csv',
    'blackhole://',
  ];
  expect(uris.map(downstreamOf)).toEqual([
    'mysql://mysql-1',
    'kafka://kafka-1/orders',
    's3://bucket/monday',
    'blackhole://',
  ]);
});

test('a changefeed is diverted only if it matches no baseline, and a new one never is', () => {
  const to = (downstream: string, id = 'cf-1') =>
    new Map([[id, { downstream, startKey: '', endKey: '', tables: [] }]]);
  expect(divertedChangefeeds(to('a'), to('b'), to('c'))).toEqual(['cf-1']);
  expect(divertedChangefeeds(to('a'), to('b'), to('a'))).toEqual([]);
  expect(divertedChangefeeds(to('a', 'cf-2'), to('b'))).toEqual([]);
});
