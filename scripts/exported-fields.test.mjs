import { afterAll, expect, test } from 'vitest';
import { missingFields, openExportedTypes, RECORD } from './exported-fields.mjs';
import { readSource } from './sources.mjs';

const exported = openExportedTypes();
afterAll(exported.close);

test('every field that an exported type had at the last release is still there', () => {
  expect(missingFields(readSource(RECORD), exported)).toEqual([]);
});

test('a field that is gone is named by its path', () => {
  const record = 'raftide .Engine .journal () .lags [] .checkpoint\t.periodUs .gone\n';
  expect(missingFields(record, exported)).toEqual(['raftide.Engine.journal().lags[].checkpoint.gone']);
});
