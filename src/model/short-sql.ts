import { ACCOUNTS_ONLY_CATALOGUE, tableAt, type Catalogue } from './catalogue.ts';
import { parseRecordKey, tableOfKey } from './record-key.ts';
import { TS_MAX } from './ts.ts';

/** A changed row, with its values as `readableValue` formats them. A null value means no row; `oldValue` is absent if unknown. */
export interface FormattedRowChange {
  readonly key: string;
  readonly value: string | null;
  readonly oldValue?: string | null | undefined;
}

/** Returns the balance in a formatted row, such as 103 for `balance=103 note=…`; null for any other row. */
export function parseAccountBalance(value: string | null): number | null {
  const match = /^balance=(-?\d+)/.exec(value ?? '');
  return match === null ? null : Number(match[1]);
}

/** Formats a row change as SQL short enough for a diagram, showing only the first column. Null for a raw key. */
export function shortSql(
  { key, value, oldValue }: FormattedRowChange,
  catalogue: Catalogue = ACCOUNTS_ONLY_CATALOGUE,
): string | null {
  const id = parseRecordKey(key)?.handle;
  if (id === undefined) return null;
  const table = tableAt(catalogue, tableOfKey(key), TS_MAX)?.name.split('.')[1] ?? `t${tableOfKey(key)}`;
  if (value === null) return `DELETE FROM ${table} WHERE id = ${id};`;
  const [column, cell] = value.split(/[= ]/, 2);
  return oldValue === null
    ? `INSERT INTO ${table} VALUES (${id}, ${cell}, …);`
    : `UPDATE ${table} SET ${column} = ${cell} WHERE id = ${id};`;
}
