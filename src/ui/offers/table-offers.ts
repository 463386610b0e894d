import { qualifiedTableName } from '../../model/catalogue.ts';
import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { DdlRequest } from '../../model/schema.ts';
import { refTo } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import { offerOneClickAction } from './offer.ts';
import type { OfferedMenuAction } from './offer.ts';

const COLUMNS = ['fee', 'tax', 'rate'];
const TABLES = ['ledger', 'audit', 'archive'];

/**
 * Returns the schema changes offered for each table, with names that are still free. They build on changes that are submitted and not yet
 * done.
 */
export function offeredTableActions({ tables }: Frame): readonly OfferedMenuAction[] {
  if (tables === null) return [];
  const schema = tables.submitted;
  const words = say.offers.ddl;
  const to = (request: DdlRequest, text: string, about: readonly EntityRef[]) =>
    offerOneClickAction('data', { do: 'ddl', ...request }, text, about);
  const free = unused(TABLES, (name) =>
    schema.tables.some((table) => table.name === qualifiedTableName(name)),
  );
  const own = schema.tables.flatMap(({ name, columns, indexes = [] }) => {
    const table = name.slice(qualifiedTableName('').length);
    const about = [refTo.table(name)];
    const names = columns.map((column) => column.name);
    const added = unused(COLUMNS, (column) => names.includes(column));
    const last = names.at(-1) ?? '';
    const indexed = names.find((column) => !indexes.includes(column)) ?? last;
    return [
      to({ op: 'addColumn', table, column: added, default: 0 }, words.addColumn(table, added), about),
      to({ op: 'addIndex', table, column: indexed }, words.addIndex(table, indexed), about),
      to({ op: 'truncateTable', table }, words.truncate(table), about),
      to({ op: 'renameTable', table, to: free }, words.rename(table, free), about),
      to({ op: 'dropColumn', table, column: last }, words.dropColumn(table, last), about),
      to({ op: 'dropTable', table }, words.drop(table), about),
    ];
  });
  const all = schema.tables.map(({ name }) => refTo.table(name));
  return [...own, to({ op: 'createTable', table: free }, words.create(free), all)];
}

/** Returns the first of `names` that is not taken, or else the first name with a number appended. */
function unused(names: readonly string[], isTaken: (name: string) => boolean): string {
  for (let i = 0; ; i++) {
    const name = names[i] ?? `${names[0]}${i - names.length + 2}`;
    if (!isTaken(name)) return name;
  }
}
