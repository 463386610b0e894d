// @module-tag long

import initSqlJs from 'sql.js';
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import { SqliteMirror } from '../../src/database/mirror.ts';
import { readAllTables, splitIntoTransactions } from '../../src/database/testing.ts';
import { QueryableTestRun, storyVariantOf } from '../../src/engine/recovery/testing.ts';
import { tablesInStores } from '../../src/engine/servers/testing.ts';
import type { KeyValueChange } from '../../src/formats/row-change.ts';
import { ACCOUNTS_ONLY_CATALOGUE, initialTables } from '../../src/model/catalogue.ts';
import { UNDO_MODES } from '../../src/model/recovery.ts';
import { ACCOUNTS_TABLE, encodeRow, readableValue } from '../../src/model/table-row.ts';
import type { Ts } from '../../src/model/ts.ts';
import { inversesOf, sqlOfInverses } from '../../src/systems/recovery/inverse.ts';

const sql = await initSqlJs();
const SELECT = "SELECT 't1_r' || id, 'balance=' || balance || ' note=' || note FROM bank.accounts";

/** What a real SQLite holds that begins with these rows and executes the script. */
function afterScript(rows: Readonly<Record<string, string | null>>, script: string): unknown {
  const inserts = Object.entries(rows).map(([key, value]) =>
    `${key} ${value}`.replace(
      /^t1_r(\d+) balance=(\d+) note=(.*)$/,
      "INSERT INTO bank.accounts VALUES ($1, $2, '$3')",
    ),
  );
  const mirror = new SqliteMirror(sql);
  mirror.follow({ from: 0, txns: [inserts, ...splitIntoTransactions(script)], length: 1, digest: 0 });
  const answer = mirror.query(SELECT);
  return answer.ok
    ? Object.fromEntries(answer.value.rows.map(([key, value]) => [String(key), value]))
    : answer.error;
}

test.each(UNDO_MODES)(
  'undo.sql takes SQLite from the state of the disaster to that of the syncpoint: %s',
  (mode) => {
    const run = new QueryableTestRun(storyVariantOf('dr-undo', ['at=4.7s disaster']), 4.8);
    run.type(`cdc cli undo --mode ${mode}`, 0);
    run.until('recovery.phase', 2);
    const torn = run.accounts('recovery');
    const then = run.accounts('upstream', must(run.bill.claimedTs, 'claim'));
    const { text } = must(
      run.engine.written().find(({ path }) => path === 'tool-1/undo.sql'),
      'script',
    );
    expect(torn).not.toEqual(then);
    expect(afterScript(torn, text)).toEqual(then);
    expect(afterScript(torn, text + text)).toEqual(then);
  },
);

test.each(UNDO_MODES)(
  'undo.sql has all three inverses, with the columns that a table has by then: %s',
  (mode) => {
    const column = 'at=0.5s ddl op=addColumn table=journal column=fee default=7';
    const set = [
      'cluster.changefeeds[0].syncpointIntervalUs=3s',
      'workload[1].rows=30',
      'workload[1].deletePercent=50',
    ];
    const run = new QueryableTestRun(storyVariantOf('ddl-no-way-back', [column], set), 6.5);
    const { primaryTs } = must(run.all('syncpoint.written').at(-1), 'syncpoint');
    const then = tablesInStores(run.engine, 'upstream', primaryTs);
    run.type('disaster', 0.1);
    run.type(`cdc cli undo --mode ${mode}`, 0);
    run.until('recovery.phase', 2);
    const torn = tablesInStores(run.engine, 'recovery');
    expect(torn).not.toEqual(then);
    const { text } = must(
      run.engine.written().find(({ path }) => path === 'tool-1/undo.sql'),
      'script',
    );
    for (const verb of ['REPLACE INTO', 'UPDATE', 'DELETE FROM'])
      expect(text).toContain(`${verb} \`bank\`.\`journal\``);
    const setup = [
      ...run.all('ddl.submitted').map((event) => event.sql),
      ...Object.entries(torn).flatMap(([name, rows]) =>
        rows.slice(1).map((row) => `INSERT INTO ${name} VALUES (${row.map((cell) => `'${cell}'`).join()})`),
      ),
    ];
    const mirror = new SqliteMirror(sql);
    const tables = initialTables(run.engine.doc.cluster.tables);
    mirror.follow({ from: 0, tables, txns: [setup, ...splitIntoTransactions(text)], length: 1, digest: 0 });
    expect(readAllTables(mirror)).toEqual(then);

    run.until('recovery.served');
    expect(tablesInStores(run.engine, 'recovery')).toEqual(then);
    const later = run
      .all('txn.committed')
      .filter(
        ({ client, commitTs, keys }) => client === 'client-1' && commitTs > primaryTs && keys.length > 0,
      );
    expect(run.bill).toMatchObject({ equal: true, lostTxns: later.length, tornTxns: 0 });
  },
);

test('redo into an SQL database writes each row by the schema of its commit ts', () => {
  const commands = [
    'at=2s ddl op=addColumn table=journal column=fee default=7',
    'at=2.3s ddl op=dropColumn table=journal column=note',
    'at=2.6s ddl op=renameTable table=journal to=ledger',
  ];
  const run = new QueryableTestRun(
    storyVariantOf(
      'ddl-every-kind',
      ['at=1.9s kill process=mysql-1', ...commands],
      ['cluster.changefeeds[0].redo={"flushUs":500000}'],
    ),
    5,
  );
  const { resolved } = must(run.all('redo.durable').at(-1), 'meta file');
  const then = tablesInStores(run.engine, 'upstream', resolved);
  run.type('disaster', 0.1);
  run.type('restart process=mysql-1', 0.1);
  expect(run.all('ddl.applied')).toEqual([]);
  expect(run.type('recover way=redo')).toBe('');
  expect(run.bill).toMatchObject({ claimedTs: resolved, equal: true, tornTxns: 0 });
  const mirror = new SqliteMirror(sql);
  mirror.follow(must(run.engine.committed('mysql-1', mirror.followed), 'what was committed'));
  expect(readAllTables(mirror)).toEqual(then);
  expect(then['bank.ledger']?.[0]).toEqual(['id', 'amount', 'fee']);
  expect(run.violated).toEqual([]);
  expect(run.type('recover way=redo')).toBe('the database returned error 1146 (no such table)');
});

test('both modes reach the same state from random histories, also when cut short after any transaction and begun again', () => {
  const stateOf = (changes: readonly KeyValueChange[]) => [
    ...new Map(changes.map(({ key, value }) => [key, value])),
  ];
  const rowsOf = (changes: readonly KeyValueChange[]) =>
    Object.fromEntries(
      stateOf(changes).flatMap(([key, value]) =>
        value === null ? [] : [[key, readableValue(key, value)] as const],
      ),
    );
  /** With the old values that a change log would tell. */
  const commit = (log: KeyValueChange[], rows: readonly Pick<KeyValueChange, 'key' | 'value'>[]): void => {
    const ts = (log.length + 1) as Ts;
    for (const { key, value } of rows)
      log.push({ key, value, ts, oldValue: new Map(stateOf(log)).get(key) ?? null });
  };
  for (let seed = 0; seed < 20; seed++) {
    const rng = Rng.fromSeed(seed);
    const log: KeyValueChange[] = [];
    for (let txn = 0; txn < 14; txn++)
      commit(
        log,
        [rng.below(3), 3 + rng.below(3)].map((id) => ({
          key: `t1_r${id}`,
          value: rng.below(3) === 0 ? null : encodeRow(ACCOUNTS_TABLE, [rng.below(3), 'x']),
        })),
      );
    const point = 2 * rng.below(8);
    const then = rowsOf(log.slice(0, point));
    for (const mode of UNDO_MODES) {
      const txns = inversesOf(log.slice(point), mode, 64);
      expect(afterScript(rowsOf(log), sqlOfInverses(txns, ACCOUNTS_ONLY_CATALOGUE))).toEqual(then);
      for (let done = 0; done <= txns.length; done++) {
        const again = [...log];
        for (const rows of txns.slice(0, done)) commit(again, rows);
        for (const rows of inversesOf(again.slice(point), mode, 64)) commit(again, rows);
        expect(rowsOf(again)).toEqual(then);
        expect(inversesOf(again.slice(point), mode, 64)).toEqual([]);
      }
    }
  }
});
