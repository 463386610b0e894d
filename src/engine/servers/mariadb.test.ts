// @module-tag long

import { spawn, spawnSync } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { env } from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { createSchemaStatements } from '../../formats/ddl.ts';
import { rowChangeOf } from '../../formats/row-change.ts';
import { sqlStatementsForTxns } from '../../formats/sql.ts';
import type { DdlOp } from '../../model/catalogue.ts';
import { ACCOUNTS_TABLE, encodeRow } from '../../model/table-row.ts';
import type { Cell } from '../../model/table-row.ts';
import { recordKey } from '../../model/record-key.ts';
import { parseSinkUri } from '../../model/sink-uri.ts';
import type { Ts } from '../../model/ts.ts';
import { TIDB_DEFAULTS } from '../../model/txn.ts';
import { expandPadding } from '../../model/value.ts';
import { sortCommands } from '../../scenario/document/commands.ts';
import type { Engine } from '../api.ts';
import { engineOf, storyOf } from '../testing.ts';
import { runEveryDdlWithCrashes, tablesInStores } from './testing.ts';

const S = 1_000_000;
const PATH = `${env['PATH'] ?? ''}:/usr/sbin`;
const options = { env: { ...env, PATH }, encoding: 'utf8' } as const;

/** True if MariaDB is missing. `.ci/run` installs it, and sets `NEEDS_PROGRAMS` so that nothing is skipped. */
const absent = spawnSync('mariadbd', ['--version'], options).error !== undefined;
const skipped = absent && env['NEEDS_PROGRAMS'] === undefined;

/** These tests start their own database in a temporary folder, and reach it through a socket there, without any port. */
describe.skipIf(skipped)('MariaDB (skipped without Debian’s mariadb-server)', () => {
  const folder = mkdtempSync(join(tmpdir(), 'raftide-sql-'));
  const socket = join(folder, 'socket');
  let server: ChildProcess | null = null;

  const query = (sql: string) =>
    spawnSync('mariadb', ['--no-defaults', `--socket=${socket}`, '--batch', '--skip-column-names'], {
      ...options,
      input: sql,
    });

  /** Returns every row, with the columns that the simulated server shows. */
  const rowsOf = (): readonly string[] =>
    query('SELECT id, balance, note FROM bank.accounts ORDER BY id').stdout.split('\n').filter(Boolean);

  const linesOf = (sql: string) =>
    query(sql)
      .stdout.split('\n')
      .filter(Boolean)
      .map((line) => line.split('\t'));

  /** Returns each table by name: its column names, then its rows. */
  const tablesThere = () =>
    Object.fromEntries(
      linesOf('SHOW TABLES FROM bank').map(([name]) => [
        `bank.${name}`,
        [
          linesOf(`DESCRIBE bank.${name}`).map(([column]) => column),
          ...linesOf(`SELECT * FROM bank.${name} ORDER BY id`),
        ],
      ]),
    );

  beforeAll(async () => {
    const own = [`--datadir=${folder}`, `--socket=${socket}`, `--pid-file=${join(folder, 'pid')}`];
    const small = ['--innodb-buffer-pool-size=32M', '--innodb-log-file-size=8M'];
    const asRoot = process.getuid?.() === 0 ? ['--user=root'] : [];
    const closed = ['--no-defaults', '--skip-networking', '--skip-grant-tables'];
    server = spawn('mariadbd', [...closed, ...asRoot, ...own, ...small], { ...options, stdio: 'ignore' });
    for (let i = 0; i < 300 && query('SELECT 1').status !== 0; i++) await sleep(100);
  });

  afterAll(async () => {
    const ended = new Promise((resolve) => server?.once('exit', resolve));
    server?.kill();
    await ended;
    rmSync(folder, { recursive: true });
  });

  function executed(statements: string): void {
    const { status, stderr } = query(`DROP DATABASE IF EXISTS bank;\n${statements}`);
    expect(stderr).toBe('');
    expect(status).toBe(0);
  }

  test.each([
    'mysql://root@mysql-1:3306/?transaction-atomicity=table&max-txn-row=8',
    'mysql://mysql-1/?safe-mode=true',
    'mysql://mysql-1/?batch-dml-enable=false&worker-count=2',
    'tidb://mysql-1:4000/',
  ])('executes what %s wrote unchanged, and has the same rows', (sink) => {
    const story = storyOf('sql-sink');
    const [changefeed] = story.cluster.changefeeds;
    const cluster = { ...story.cluster, changefeeds: [{ ...must(changefeed, 'changefeed'), sink }] };
    const commands = story.commands.filter((command) => command.do !== 'fault');
    // The load begins before the span moves, and ends after its capture has died.
    const workload = story.workload.map((spec) => ({ ...spec, startAtUs: 2 * S, endAtUs: 7 * S }));
    const engine = engineOf({ ...story, cluster, workload, commands }, false);
    engine.advance(30 * S);
    expect(engine.drained).toBe(true);
    const [file] = engine.written();
    expect(file?.path).toBe('mysql-1/statements.sql');
    executed(file?.text ?? '');
    expect(query('SELECT sum(balance) FROM bank.accounts').stdout).toBe('4000\n');
    expect(rowsOf()).toEqual(simulatedRows(engine));
  });

  test.each(['', '?transaction-atomicity=table'])(
    'has the rows of upstream after pessimistic, one-phase and large transactions (%s) @full',
    (parameters) => {
      const story = storyOf('sql-sink');
      const [changefeed] = story.cluster.changefeeds;
      const sink = `mysql://root@mysql-1:3306/${parameters}`;
      const txn = 'large';
      const engine = engineOf(
        {
          ...story,
          cluster: { ...story.cluster, changefeeds: [{ ...must(changefeed, 'changefeed'), sink }] },
          workload: story.workload.map((spec) =>
            spec.kind === 'bank' ? { ...spec, ...TIDB_DEFAULTS } : spec,
          ),
          commands: sortCommands([
            ...story.commands.filter((command) => command.do !== 'fault'),
            { at: 2 * S, do: 'txnBegin', txn, mode: 'pessimistic' },
            { at: 2 * S, do: 'txnUpdate', txn, account: 0, rows: 40, rowBytes: 20_000 },
            { at: 2 * S, do: 'txnCommit', txn },
          ]),
        },
        false,
      );
      engine.advance(30 * S);
      const { committed, named } = must(engine.report().transactions, 'transactions');
      expect([engine.drained, committed.onePc > 10, named[0]?.state]).toEqual([true, true, 'committed']);
      executed(engine.written()[0]?.text ?? '');
      const upstream = must(tablesUpstream(engine)['bank.accounts'], 'accounts');
      expect(tablesThere()['bank.accounts']).toEqual(upstream.map((row) => row.map(expandPadding)));
    },
  );

  test('executes every kind of schema change across crashes of the captures, and has the tables of upstream', () => {
    const engine = runEveryDdlWithCrashes(['mysql://root@mysql-1:3306/']);
    executed(engine.written()[0]?.text ?? '');
    expect(tablesThere()).toEqual(tablesUpstream(engine));
    expect(query('SHOW INDEX FROM bank.ledger').stdout).toContain('by_amount');
  });

  test('fed by a filtered changefeed across crashes, it ends with the chosen tables of upstream and no others', () => {
    const story = storyOf('ddl-by-name');
    const ddl = (ms: number, op: DdlOp, table: string) => ({ at: ms * 1_000, do: 'ddl', op, table }) as const;
    const commands = [
      ...story.commands.map((each) => ('filter' in each ? { ...each, filter: 'bank.*,!bank.tmp_*' } : each)),
      { at: 2_200_000, do: 'kill', process: 'capture-a' } as const,
      { at: 2_700_000, do: 'restart', process: 'capture-a' } as const,
      ddl(8_200, 'createTable', 'tmp_1'),
      ddl(8_400, 'createTable', 'next'),
      { ...ddl(8_800, 'renameTable', 'journal,next,tmp_1'), to: 'archive,journal,tmp_2' },
      { ...ddl(9_400, 'addColumn', 'orders'), column: 'fee', default: 2 },
    ].toSorted((a, b) => a.at - b.at);
    const workload = story.workload.map((spec) =>
      spec.id === 'orders' ? { ...spec, tables: ['bank.orders', 'bank.tmp_*'] } : spec,
    );
    const engine = engineOf({ ...story, workload, commands }, false);
    engine.advance(story.untilUs);
    expect([engine.drained, engine.violations, engine.refusals]).toEqual([true, [], []]);
    executed(engine.written()[0]?.text ?? '');
    const { 'bank.tmp_2': leftOut = [], ...chosen } = tablesUpstream(engine);
    expect(tablesThere()).toEqual(chosen);
    expect(Object.keys(chosen)).toHaveLength(4);
    for (const rows of [leftOut, ...Object.values(chosen)]) expect(rows.length).toBeGreaterThan(1);
  });

  test('takes texts with every letter that needs care, and deletes what is deleted', () => {
    const note = 'it\'s "50 %" \\ `x`\n\r\u001a\0;';
    const rows: [handle: number, before: Cell[] | null, after: Cell[] | null][] = [
      [1, null, [5, note]],
      [2, null, [6, null]],
      [3, null, [7, 'c']],
      [1, [5, note], [-9, `${note}${note}`]],
      [2, [6, null], null],
      [3, [7, 'c'], null],
    ];
    const changes = rows.map(([handle, before, after], i) => {
      const [value, oldValue] = [after, before].map((cells) =>
        cells === null ? null : encodeRow(ACCOUNTS_TABLE, cells),
      );
      const ts = (i + 1) as Ts;
      return must(
        rowChangeOf({
          key: recordKey(1, handle),
          value: value ?? null,
          oldValue: oldValue ?? null,
          ts,
          table: ACCOUNTS_TABLE,
        }),
        'change',
      );
    });
    const target = parseSinkUri('mysql://db/');
    if (!target.ok || target.value.kind !== 'mysql') throw new Error('no SQL target');
    const statements = [
      ...sqlStatementsForTxns([{ commitTs: 1 as Ts, changes: changes.slice(0, 3) }], target.value, 0 as Ts),
      ...sqlStatementsForTxns([{ commitTs: 4 as Ts, changes: changes.slice(3, 4) }], target.value, 0 as Ts),
      ...sqlStatementsForTxns([{ commitTs: 5 as Ts, changes: changes.slice(4) }], target.value, 0 as Ts),
    ];
    executed([...createSchemaStatements(), ...statements.map(({ text }) => text)].join(';\n'));
    expect(query('SELECT id, balance, hex(note) FROM bank.accounts').stdout).toBe(
      `1\t-9\t${Buffer.from(`${note}${note}`, 'latin1').toString('hex').toUpperCase()}\n`,
    );
  });
});

function tablesUpstream(engine: Engine): Record<string, readonly (readonly string[])[]> {
  return Object.fromEntries(
    Object.entries(tablesInStores(engine)).map(([name, rows]) => [
      name,
      rows.map((row) => row.map((cell) => String(cell ?? 'NULL'))),
    ]),
  );
}

function simulatedRows(engine: Engine): readonly string[] {
  return must(engine.inspect('process:mysql-1'), 'inspection')
    .facts.filter(({ group }) => group === 'bank.accounts')
    .map(({ name, value }) => [name, ...value.split(', ')].join('\t'));
}
