import { must } from '../../base/assert.ts';
import { tableAt } from '../../model/catalogue.ts';
import type { Catalogue } from '../../model/catalogue.ts';
import { tableOfKey } from '../../model/record-key.ts';
import type { Ts } from '../../model/ts.ts';
import type { TableLookup } from './read-changes.ts';

/** The ids of the initial columns, which the trace calls by name. */
const FIRST_IDS: Readonly<Record<string, number>> = { balance: 2, amount: 2, note: 3 };

/**
 * Converts a traced row (`amount=5 note=x c4=7`) to what a consumer must get in a change committed at `ts`: the columns that its table had
 * then.
 */
export function rowWithSchemaAt(
  catalogue: Catalogue,
  key: string,
  value: string | null,
  ts: number,
): string | null {
  const table = tableAt(catalogue, tableOfKey(key), ts - 1);
  if (value === null || table === null) return value;
  const storedCells = new Map<number, string>();
  for (const [, name = '', cell = ''] of value.matchAll(/(\w+)=(\S*)/g))
    storedCells.set(FIRST_IDS[name] ?? Number(name.slice(1)), cell);
  return table.columns
    .flatMap((column) => {
      const cell = storedCells.get(column.id) ?? column.default;
      return cell === undefined ? [] : [`${column.name}=${cell}`];
    })
    .join(' ');
}

/**
 * Returns a function that looks up a table by name, among only the tables of the changes in one sink write. A global lookup would be
 * ambiguous, because tables are renamed and names are reused.
 */
export function tableLookupFor(
  catalogue: Catalogue,
  { keys, tss }: { readonly keys: readonly string[]; readonly tss: readonly Ts[] },
): TableLookup {
  const tables = keys.map((key, i) => tableAt(catalogue, tableOfKey(key), (tss[i] ?? 0) - 1));
  return (name) =>
    must(
      tables.find((table) => table?.name === name),
      'table',
    );
}
