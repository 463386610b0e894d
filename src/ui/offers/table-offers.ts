import { qualifiedTableName } from '../../model/catalogue.ts';
import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { DdlRequest } from '../../model/schema.ts';
import { refTo } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import { offerOneClickAction } from './offer.ts';
import type { OfferedMenuAction } from './offer.ts';

const NEW_COLUMN_NAMES = ['fee', 'tax', 'rate'];
const NEW_TABLE_NAMES = ['ledger', 'audit', 'archive'];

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
  const unusedTableName = unused(NEW_TABLE_NAMES, (name) =>
    schema.tables.some((table) => table.name === qualifiedTableName(name)),
  );
  const tableOffers = schema.tables.flatMap(({ name, columns, indexes = [] }) => {
    const table = name.slice(qualifiedTableName('').length);
    const targetRefs = [refTo.table(name)];
    const names = columns.map((column) => column.name);
    const newColumn = unused(NEW_COLUMN_NAMES, (column) => names.includes(column));
    const last = names.at(-1) ?? '';
    const columnToIndex = names.find((column) => !indexes.includes(column)) ?? last;
    return [
      to(
        { op: 'addColumn', table, column: newColumn, default: 0 },
        words.addColumn(table, newColumn),
        targetRefs,
      ),
      to({ op: 'addIndex', table, column: columnToIndex }, words.addIndex(table, columnToIndex), targetRefs),
      to({ op: 'truncateTable', table }, words.truncate(table), targetRefs),
      to({ op: 'renameTable', table, to: unusedTableName }, words.rename(table, unusedTableName), targetRefs),
      to({ op: 'dropColumn', table, column: last }, words.dropColumn(table, last), targetRefs),
      to({ op: 'dropTable', table }, words.drop(table), targetRefs),
    ];
  });
  const tableRefs = schema.tables.map(({ name }) => refTo.table(name));
  return [
    ...tableOffers,
    to({ op: 'createTable', table: unusedTableName }, words.create(unusedTableName), tableRefs),
  ];
}

/** Returns the first of `names` that is not taken, or else the first name with a number appended. */
function unused(names: readonly string[], isTaken: (name: string) => boolean): string {
  for (let i = 0; ; i++) {
    const name = names[i] ?? `${names[0]}${i - names.length + 2}`;
    if (!isTaken(name)) return name;
  }
}
