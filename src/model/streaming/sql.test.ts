import { expect, test } from 'vitest';
import { parseSql } from './sql.ts';

test.each(['isolation', 'per_database_isolation'])('ALTER SYSTEM switches %s off', (name) => {
  expect(parseSql(`ALTER SYSTEM SET ${name} = false`)).toEqual({
    ok: true,
    value: { is: 'alter', params: { isolation: false } },
  });
});
