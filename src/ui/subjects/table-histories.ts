import type { Catalogue, CommittedDdlJob } from '../../model/catalogue.ts';
import type { Table } from '../../model/table-row.ts';

/** A table as its users think of it: TRUNCATE gives it another id and RENAME another name, and it stays the same table. */
export interface TableHistory {
  /** The table's successive definitions, oldest first. */
  readonly definitions: readonly Table[];
  /** The table's newest definition. */
  readonly table: Table;
  readonly jobs: readonly CommittedDdlJob[];
}

/** Returns the history of every table, including dropped ones, in the order of their creation. */
export function tableHistories({ initial, jobs }: Catalogue): readonly TableHistory[] {
  const lines = initial.map((table): TableHistory => ({ definitions: [table], table, jobs: [] }));
  for (const job of jobs) {
    const table = job.after ?? job.before;
    if (table === null) continue;
    const tableIndex = lines.findIndex((line) => line.table.id === job.before?.id);
    const { definitions = [], jobs: earlier = [] } = lines[tableIndex] ?? {};
    lines[tableIndex < 0 ? lines.length : tableIndex] = {
      definitions: [...definitions, table],
      table,
      jobs: [...earlier, job],
    };
  }
  return lines;
}

export function tableEverHadId({ definitions }: TableHistory, id: number): boolean {
  return definitions.some((table) => table.id === id);
}

export function isTableDropped({ jobs }: TableHistory): boolean {
  return jobs.at(-1)?.after === null;
}
