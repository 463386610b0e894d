import { withTableDefinition } from '../../../formats/row-change.ts';
import { tableAt } from '../../../model/catalogue.ts';
import type { Catalogue } from '../../../model/catalogue.ts';
import { ruleOn } from '../../../model/config.ts';
import type { RuleSet } from '../../../model/config.ts';
import { tableOfKey } from '../../../model/record-key.ts';
import { filterAccepts } from '../../../model/table-filter.ts';
import type { TableFilter } from '../../../model/table-filter.ts';
import type { Table } from '../../../model/table-row.ts';
import { TS_MAX } from '../../../model/ts.ts';
import type { CdcRow } from '../../tikv/msg.ts';

/** A row on its way to a sink, with the definition by which it is decoded. */
export type MountedRow = CdcRow & { readonly table?: Table };

/**
 * Between sorter and sink, each row gets the schema of its commit ts − 1 (tiflow: cdc/entry/mounter.go). A row whose commit ts is that of
 * a job therefore comes before it. Null for a row that was committed to a table after its end: no reader upstream sees it either.
 * Null too where the filter does not choose the name that the table had then: its span outlives a rename by a moment.
 */
export function mount(
  row: CdcRow,
  catalogue: Catalogue,
  filter: TableFilter,
  rules: RuleSet,
): MountedRow | null {
  if (row.startTs === undefined) return row;
  if (
    filter !== undefined &&
    !filterAccepts(filter, tableAt(catalogue, tableOfKey(row.key), row.ts - 1)?.name ?? '')
  )
    return null;
  const found = withTableDefinition<MountedRow>(
    row,
    catalogue,
    ruleOn(rules, 'R-MOUNT-AT-COMMIT') ? row.ts - 1 : TS_MAX,
  );
  if (found?.table === undefined || ruleOn(rules, 'R-MOUNT-DEFAULT')) return found;
  const columns = found.table.columns.map(({ id, name, type }) => ({ id, name, type }));
  return { ...found, table: { ...found.table, columns } };
}
