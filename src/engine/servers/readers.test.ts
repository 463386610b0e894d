// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { DEFAULT_VIEW } from '../../model/streaming/spec.ts';
import { streamingClusterSpec } from '../../scenario/library/streaming-parts.ts';
import { QueryableTestRun, storyVariantOf } from '../recovery/testing.ts';
import { tablesInStores } from './testing.ts';

const rowsIn = (run: QueryableTestRun, table: string): number =>
  (tablesInStores(run.engine)[table]?.length ?? 1) - 1;

test('a consumer that reads a backlog meets a column before its DDL, and still orders TRUNCATE and RENAME among the rows', () => {
  const commands = [
    'at=1s ddl op=addColumn table=journal column=fee',
    'at=4.6s ddl op=truncateTable table=journal',
    'at=4.9s ddl op=renameTable table=journal to=ledger',
  ];
  const run = new QueryableTestRun(
    storyVariantOf('ddl-column-first', commands, ['stopWhenDrained=false']),
    10,
  );
  const reader = () => must(run.engine.frame().targets[0]?.reader, 'reader');
  const rows = rowsIn(run, 'bank.accounts') + rowsIn(run, 'bank.ledger');
  expect(reader()).toMatchObject({ rows, backwards: 0, beforeDdl: 0 });
  const { process } = reader();
  expect(run.type(`kill process=${process}`, 0.1) + run.type(`restart process=${process}`)).toBe('');
  expect(reader()).toMatchObject({ rows, backwards: 0 });
  expect(reader().beforeDdl).toBeGreaterThan(10);
});

test('views follow the inserts, updates and deletes of one table each, and never see a TRUNCATE', () => {
  const views = [
    { name: 'accounts', sql: 'SELECT * FROM feed' },
    { name: 'journal', sql: 'SELECT * FROM feed.journal' },
    { name: 'total', sql: 'SELECT count(*), sum(amount) FROM journal' },
  ];
  const commands = [
    'at=1s ddl op=addColumn table=journal column=fee',
    'at=1.8s ddl op=dropColumn table=journal column=note',
    'at=5.5s ddl op=truncateTable table=journal',
  ];
  const set = ['cluster.changefeeds[0].startKey=""', 'workload[1].endAtUs=3s', 'stopWhenDrained=false'];
  const scenario = storyVariantOf('ddl-column-first', commands, set);
  const streaming = [streamingClusterSpec(views.map((view) => ({ ...DEFAULT_VIEW, ...view })))];
  const run = new QueryableTestRun({ ...scenario, cluster: { ...scenario.cluster, streaming } }, 5.4);
  const before = rowsIn(run, 'bank.journal');
  const sizes = () =>
    ['accounts', 'journal'].map(
      (name) => run.all('stream.committed').findLast(({ view }) => view === name)?.rows,
    );
  run.engine.advance(10_000_000);
  expect(run.all('ddl.applied')).toHaveLength(3);
  expect(rowsIn(run, 'bank.journal')).toBe(0);
  expect(before).toBeGreaterThan(0);
  expect(sizes()).toEqual([10, before]);
  expect(run.all('txn.commit-proposed').some(({ value }) => value === null)).toBe(true);
  expect(run.violated).toEqual([]);
});
