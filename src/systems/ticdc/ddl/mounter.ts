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
 * Attaches to a row the schema as of its commit ts − 1 (tiflow: cdc/entry/mounter.go), so a row with the same commit ts as a DDL job gets
 * the schema from before that job. Returns null for a row committed after its table was dropped or truncated, which no upstream reader sees
 * either. Also returns null if the filter excludes the table's name at that time, because a span keeps running briefly after its table is
 * renamed out of the filter.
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
  const mountedRow = withTableDefinition<MountedRow>(
    row,
    catalogue,
    ruleOn(rules, 'R-MOUNT-AT-COMMIT') ? row.ts - 1 : TS_MAX,
  );
  if (mountedRow?.table === undefined || ruleOn(rules, 'R-MOUNT-DEFAULT')) return mountedRow;
  const columns = mountedRow.table.columns.map(({ id, name, type }) => ({ id, name, type }));
  return { ...mountedRow, table: { ...mountedRow.table, columns } };
}
