import { initialTables } from '../../model/catalogue.ts';
import type { Table } from '../../model/table-row.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';

/** The `tables` option, from which clients and captures know that schemas can change; empty if the document has no tables. */
export function initialTablesOption({ cluster: { tables } }: ScenarioDoc): {
  readonly tables?: readonly Table[];
} {
  return tables === undefined ? {} : { tables: initialTables(tables) };
}
