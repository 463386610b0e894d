import type { CommittedDdlJob } from '../../../model/catalogue.ts';
import { ruleOn } from '../../../model/config.ts';
import type { RuleSet } from '../../../model/config.ts';
import { filterAccepts } from '../../../model/table-filter.ts';
import type { TableFilter } from '../../../model/table-filter.ts';
import type { Ts } from '../../../model/ts.ts';
import type { ChangefeedStateReason } from '../../../model/words/servers.ts';

/**
 * Returns the first RENAME that a changefeed cannot replicate, or null (tiflow: cdc/puller/ddl_puller.go). There are two cases. The target
 * has neither the definition nor the rows of a table that is renamed into the filter. And the schema snapshot drops all tables of a
 * statement before it creates them under their new names, so it does not find one that is renamed twice (tiflow#12286).
 */
export function firstRefused(
  jobs: readonly CommittedDdlJob[],
  filter: TableFilter,
  rules: RuleSet,
): { readonly ts: Ts; readonly reason: ChangefeedStateReason } | null {
  for (const [i, { op, before, after, ts }] of jobs.entries()) {
    if (op !== 'renameTable' || before === null || after === null) continue;
    const originalTable = jobs
      .slice(0, i)
      .find((job) => job.ts === ts && job.after?.id === before.id)?.before;
    if (originalTable && filterAccepts(filter, originalTable.name))
      return { ts, reason: ['feed.renamed-twice', originalTable.name, ts] };
    const comesIn = !filterAccepts(filter, before.name) && filterAccepts(filter, after.name);
    if (comesIn && ruleOn(rules, 'R-FILTER-RENAME'))
      return { ts, reason: ['feed.renamed-in', before.name, after.name, ts] };
  }
  return null;
}
