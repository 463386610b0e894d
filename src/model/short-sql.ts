import { ACCOUNTS_ONLY, tableAt, type Catalogue } from './catalogue.ts';
import { parseRecordKey, tableOfKey } from './record-key.ts';
import { TS_MAX } from './ts.ts';

/** A row's values as `readableValue` gives them. Null: no row. An old value that is not known is absent. */
export interface ReadableChange {
  readonly key: string;
  readonly value: string | null;
  readonly oldValue?: string | null | undefined;
}

/** `balance=103 note=…` has 103. Null for any other row. */
export function balanceOf(value: string | null): number | null {
  const found = /^balance=(-?\d+)/.exec(value ?? '');
  return found === null ? null : Number(found[1]);
}

/** A change as SQL that fits a picture: it has only the first column, which is the one that counts. Null for a raw key. */
export function shortSql(
  { key, value, oldValue }: ReadableChange,
  catalogue: Catalogue = ACCOUNTS_ONLY,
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
