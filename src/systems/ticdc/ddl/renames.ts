import type { CommittedDdlJob } from '../../../model/catalogue.ts';
import { ruleOn } from '../../../model/config.ts';
import type { RuleSet } from '../../../model/config.ts';
import { filterAccepts } from '../../../model/table-filter.ts';
import type { TableFilter } from '../../../model/table-filter.ts';
import type { Ts } from '../../../model/ts.ts';
import type { ChangefeedStateReason } from '../../../model/words/servers.ts';

/**
 * Returns the first RENAME that a changefeed cannot replicate, or null (tiflow: cdc/puller/ddl_puller.go). In one case, a table gets a name
 * that the filter accepts, but the target has neither its definition nor its rows. In the other, one statement renames a table twice.
 * TiCDC's schema snapshot drops all of the statement's tables before it creates them under their new names, so it does not find that table
 * (tiflow#12286).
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
