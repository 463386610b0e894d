// @module-tag long

import initSqlJs from 'sql.js';
import { beforeAll, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { SqliteMirror } from '../../src/database/mirror.ts';
import { readAllTables, splitIntoTransactions } from '../../src/database/testing.ts';
import type { Engine } from '../../src/engine/index.ts';
import { runEveryDdlWithCrashes, tablesInStores } from '../../src/engine/servers/testing.ts';
import type { TableContentsByName } from '../../src/engine/servers/testing.ts';
import { initialTables } from '../../src/model/catalogue.ts';
import { SQL_HISTORY_START } from '../../src/model/sql-history.ts';

/* Readers that know the formats from their documentation alone. They turn what `--sink-out` writes into statements for SQLite. */

const sql = await initSqlJs();
const QUEUE = 'partition-num=3&partition=index-value';
let engine: Engine;
let upstream: TableContentsByName;

beforeAll(() => {
  engine = runEveryDdlWithCrashes([
    'mysql://root@mysql-1:3306/',
    `kafka://kafka-1:9092/canal?protocol=canal-json&enable-tidb-extension=true&${QUEUE}`,
    `kafka://kafka-1:9092/open?protocol=open-protocol&${QUEUE}`,
    's3://bucket/csv?protocol=csv&flush-interval=2s',
    's3://bucket/json?protocol=canal-json&flush-interval=2s',
  ]);
  upstream = tablesInStores(engine);
}, 120_000);

type Cells = Readonly<Record<string, string | number | null>>;

/** A statement and its place: a schema change comes after the rows of its commit ts. */
interface Step {
  readonly place: bigint;
  readonly statement: string;
}

interface Canal {
  readonly table: string;
  readonly isDdl: boolean;
  readonly type: string;
  readonly sql: string;
  readonly data: readonly Cells[] | null;
}

const rowsAt = (ts: string): bigint => 2n * BigInt(ts);
const ddlAt = (ts: string): bigint => 2n * BigInt(ts) + 1n;
const digits = (field: string, text: string): string =>
  must(new RegExp(`"${field}": ?(\\d+)`).exec(text)?.[1], field);
const filesIn = (folder: string) => engine.written().filter(({ path }) => path.includes(`/${folder}/`));
const linesOf = ({ text }: { readonly text: string }) => text.split(/\r?\n/).filter((line) => line !== '');

function change(table: string, cells: Cells, deletes: boolean): string {
  if (deletes) return `DELETE FROM bank.${table} WHERE id = ${cells['id']}`;
  const values = Object.values(cells).map((cell) => (cell === null ? 'NULL' : `'${cell}'`));
  return `REPLACE INTO bank.${table} (${Object.keys(cells).join()}) VALUES (${values.join()})`;
}

function canalChanges({ table, type, data }: Canal): readonly string[] {
  return (data ?? []).map((cells) => change(table, cells, type === 'DELETE'));
}

function executed(txns: readonly (readonly string[])[]): TableContentsByName {
  const mirror = new SqliteMirror(sql);
  mirror.follow({ from: 0, tables: initialTables(engine.doc.cluster.tables), txns, length: 1, digest: 0 });
  return readAllTables(mirror);
}

/** A schema change that came twice is executed once. */
function rebuilt(steps: readonly Step[]): TableContentsByName {
  const once = steps.filter(
    (step, i) =>
      !/^(ALTER|CREATE|TRUNCATE|RENAME|DROP) /.test(step.statement) ||
      steps.findIndex(({ place }) => place === step.place) === i,
  );
  return executed([once.toSorted((a, b) => Number(a.place - b.place)).map(({ statement }) => statement)]);
}

test('upstream ends with a renamed table that has lost a column and gained two', () => {
  expect(Object.keys(upstream)).toEqual(['bank.accounts', 'bank.ledger']);
  expect(upstream['bank.ledger']?.[0]).toEqual(['id', 'amount', 'fee', 'tax']);
  expect(upstream['bank.ledger']?.length).toBeGreaterThan(4);
});

test('statements.sql gives its tables in SQLite, and so does the database of the page', () => {
  const { text } = must(
    engine.written().find(({ path }) => path === 'mysql-1/statements.sql'),
    'script',
  );
  expect(executed(splitIntoTransactions(text.replaceAll(/^CREATE \w+ IF NOT EXISTS .*\n/gm, '')))).toEqual(
    upstream,
  );
  const mirror = new SqliteMirror(sql);
  mirror.follow(must(engine.committed('mysql-1', SQL_HISTORY_START), 'what was committed'));
  expect(readAllTables(mirror)).toEqual(upstream);
});

test('a topic in Canal-JSON gives its tables, and the consumer has as many rows', () => {
  const steps = filesIn('canal')
    .flatMap(linesOf)
    .flatMap((line): Step[] => {
      const event = JSON.parse(line) as Canal;
      if (event.isDdl) return [{ place: ddlAt(digits('commitTs', line)), statement: event.sql }];
      return canalChanges(event).map((statement) => ({ place: rowsAt(digits('commitTs', line)), statement }));
    });
  expect(rebuilt(steps)).toEqual(upstream);
  const rows = Object.values(upstream).reduce((sum, table) => sum + table.length - 1, 0);
  const reader = engine.frame().targets.find((target) => target.reader !== null)?.reader;
  expect(reader).toMatchObject({ rows, backwards: 0 });
  expect(reader?.repeated).toBeGreaterThan(0);
});

test('a topic in Open Protocol gives its tables', () => {
  const framesOf = (bytes: Buffer): string[] => {
    if (bytes.length === 0) return [];
    const end = 8 + Number(bytes.readBigUInt64BE());
    return [bytes.toString('utf8', 8, end), ...framesOf(bytes.subarray(end))];
  };
  type Columns = Record<string, { readonly v: string | number | null }>;
  const steps = filesIn('open')
    .flatMap(linesOf)
    .flatMap((line) => {
      const message = JSON.parse(line) as { key: string; value: string };
      const values = framesOf(Buffer.from(message.value, 'base64'));
      return framesOf(Buffer.from(message.key, 'base64').subarray(8)).flatMap((key, i): Step[] => {
        const { t, tbl } = JSON.parse(key) as { t: number; tbl: string };
        if (t === 3) return [];
        const { q, u, d } = JSON.parse(values[i] ?? '') as { q: string; u?: Columns; d?: Columns };
        if (t === 2) return [{ place: ddlAt(digits('ts', key)), statement: q }];
        const cells = Object.fromEntries(Object.entries(u ?? d ?? {}).map(([name, { v }]) => [name, v]));
        return [{ place: rowsAt(digits('ts', key)), statement: change(tbl, cells, u === undefined) }];
      });
    });
  expect(rebuilt(steps)).toEqual(upstream);
});

test.each(['csv', 'json'])('the %s files give its tables, version by version', (format) => {
  const files = filesIn(format);
  const steps = files
    .filter(({ path }) => path.includes('/meta/schema_'))
    .flatMap(({ text }): Step[] => {
      const schema = JSON.parse(text) as {
        Table: string;
        Query: string;
        TableColumns: { ColumnName: string }[];
      };
      const version = digits('TableVersion', text);
      const csvChange = (line: string): string => {
        const [type, , , ...cells] = line.replaceAll('"', '').split(',');
        const named = schema.TableColumns.map(
          ({ ColumnName }, i) => [ColumnName, cells[i] === '\\N' ? null : must(cells[i], 'cell')] as const,
        );
        return change(schema.Table, Object.fromEntries(named), type === 'D');
      };
      const changes = files
        .filter(({ path }) => path.includes(`/${schema.Table}/${version}/`) && path.endsWith(format))
        .flatMap(linesOf)
        .flatMap((line) => (format === 'csv' ? csvChange(line) : canalChanges(JSON.parse(line) as Canal)));
      return [
        { place: ddlAt(version), statement: schema.Query },
        ...changes.map((statement) => ({ place: ddlAt(version) + 1n, statement })),
      ];
    });
  expect(rebuilt(steps)).toEqual(upstream);
});
