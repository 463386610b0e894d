import { expect, test } from 'vitest';
import { ACCOUNTS_ONLY_CATALOGUE, withCommittedJob } from '../../model/catalogue.ts';
import { ACCOUNTS_TABLE, encodeRow } from '../../model/table-row.ts';
import { composeTs, TS_ZERO } from '../../model/ts.ts';
import { english } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';
import type { CdcEventBatch, CdcTxnRow } from '../../systems/tikv/msg.ts';
import { cdcRowFacts, cdcRowBatchOf } from './inspect-rows.ts';

const ROW: CdcTxnRow = {
  phase: 'prewrite',
  key: 't1_r3',
  op: 'put',
  value: encodeRow(ACCOUNTS_TABLE, [95, null]),
  oldValue: encodeRow(ACCOUNTS_TABLE, [100, null]),
  startTs: composeTs(5, 1),
  commitTs: TS_ZERO,
};

function batch(over: Partial<CdcEventBatch>): CdcEventBatch {
  return {
    kind: 'cdc.events',
    bytes: 1,
    region: 1,
    requestId: 1,
    rows: [],
    initialized: false,
    error: null,
    ...over,
  };
}

function words(message: CdcEventBatch, catalogue = ACCOUNTS_ONLY_CATALOGUE): string[] {
  return cdcRowFacts(message, catalogue).map(({ group, name, value }) =>
    [group, name, value]
      .map((each) => (typeof each === 'string' ? each : formatStatement(each, english)))
      .join(' | '),
  );
}

test('a raw row says its value and its moment, a tombstone that it deletes', () => {
  const rows = [
    { key: 'a', value: 'v', ts: composeTs(7, 2) },
    { key: 'b', value: null, ts: composeTs(8, 1) },
  ];
  expect(words(batch({ rows }))).toEqual([
    'rows | a | v, at 7 ms, logical 2',
    'rows | b | deleted, at 8 ms, logical 1',
  ]);
});

test('a lock says the value to come and the one before, in columns where the key is a record', () => {
  expect(words(batch({ txns: [ROW] }))).toEqual([
    'prewrite of t1_r3 | start ts | 5 ms, logical 1',
    'prewrite of t1_r3 | value | balance=95',
    'prewrite of t1_r3 | old value | balance=100',
    'prewrite of t1_r3 | bytes | 80 00 01 00 01 00 02 03 01 00 5f',
    'prewrite of t1_r3 | schema | bank.accounts (table 1), original schema',
    'prewrite of t1_r3 | column balance | 95',
    'prewrite of t1_r3 | column note | NULL',
  ]);
  const fresh = words(
    batch({ txns: [{ ...ROW, phase: 'committed', commitTs: composeTs(6, 0), oldValue: null }] }),
  );
  expect(fresh).toContain('committed of t1_r3 | commit ts | 6 ms, logical 0');
  expect(fresh).toContain('committed of t1_r3 | old value | none');
});

test('a row gets the schema from just before its commit ts', () => {
  const fee = { id: 4, name: 'fee', type: 'int', default: 7 } as const;
  const after = { ...ACCOUNTS_TABLE, columns: [...ACCOUNTS_TABLE.columns, fee] };
  const job = { version: 1, op: 'addColumn', column: 'fee', before: ACCOUNTS_TABLE, after } as const;
  const catalogue = withCommittedJob(ACCOUNTS_ONLY_CATALOGUE, job, composeTs(6, 0));
  const lastAt = (logical: number) =>
    words(batch({ txns: [{ ...ROW, phase: 'committed', commitTs: composeTs(6, logical) }] }), catalogue).at(
      -1,
    );
  expect(lastAt(0)).toBe('committed of t1_r3 | column note | NULL');
  expect(lastAt(1)).toBe('committed of t1_r3 | column fee | 7 (default value, not stored in the row)');
});

test('a commit and a rollback of a lock that was told have no value of their own', () => {
  const txns = (['commit', 'rollback'] as const).map((phase) => ({
    ...ROW,
    phase,
    commitTs: composeTs(6, 0),
  }));
  expect(words(batch({ txns })).filter((line) => line.includes('value'))).toEqual([]);
});

test('only feeds with rows have any, and of many the rest is counted', () => {
  expect(cdcRowBatchOf({ kind: 'cdc.resolved', bytes: 1 })).toBeNull();
  expect(cdcRowBatchOf(batch({}))).toBeNull();
  const rows = Array.from({ length: 15 }, (_, i) => ({ key: `k${i}`, value: 'v', ts: composeTs(1, i) }));
  expect(words(batch({ rows })).at(-1)).toBe('rows | more rows | 3');
});
