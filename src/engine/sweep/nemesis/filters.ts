import type { Rng } from '../../../base/rng.ts';
import { qualifiedTableName } from '../../../model/catalogue.ts';
import type { Action } from '../../../model/command.ts';
import { hasSyncpointsOrRedo } from '../../../model/recovery.ts';
import { filterAccepts } from '../../../model/table-filter.ts';
import type { ChangefeedSpec, ScenarioDoc } from '../../../scenario/document/document.ts';
import type { Engine } from '../../api.ts';
import { oneOf } from './chance.ts';

/*
 * A changefeed's target keeps a table that has left the filter, but gets no more changes for it. So the nemesis renames tables across a
 * filter only as a careful operator would. It moves a table out under a name that was never used, and in only from DRAFTS, to which nothing
 * is ever renamed.
 */

const DRAFTS = 'drafts';
const EXCLUSION_RULES = ['!bank.old_*', `!${qualifiedTableName(DRAFTS)}`];

const FILTERS = [
  ['bank.*', ...EXCLUSION_RULES],
  ['*.*', '!*.accounts', ...EXCLUSION_RULES],
  ['bank.accounts', 'bank.[jl]*'],
  ['bank.accounts'],
] as const;

/**
 * Gives each changefeed without a table filter a random one, with a chance of one half. Applies only to scenarios with tables and without
 * materialized views.
 */
export function drawFilters({ cluster }: ScenarioDoc, rng: Rng): readonly ChangefeedSpec[] {
  if (cluster.tables === undefined || cluster.streaming !== undefined) return cluster.changefeeds;
  return cluster.changefeeds.map((changefeed) =>
    changefeed.filter === undefined && rng.chance(1, 2)
      ? { ...changefeed, filter: oneOf<readonly string[]>(FILTERS, rng) }
      : changefeed,
  );
}

/** True if `action` renames a table into or out of some changefeed's filter. */
export function isRenameAcrossFilter(action: Action, { cluster }: ScenarioDoc): boolean {
  if (action.do !== 'ddl' || action.to === undefined) return false;
  const [from, to] = [qualifiedTableName(action.table), qualifiedTableName(action.to)];
  return cluster.changefeeds.some(({ filter }) => filterAccepts(filter, from) !== filterAccepts(filter, to));
}

/**
 * Draws renames that archive a table, replace it with a draft, or do both in one statement, as online schema change tools do. The engine
 * refuses what is impossible.
 */
export function drawFilterRenames({ cluster, commands }: ScenarioDoc, rng: Rng): readonly Action[] {
  const table = oneOf(['journal', 'ledger'], rng);
  const archiveTableName = `old_${commands.length}`;
  const rename = (from: string, to: string): Action => ({ do: 'ddl', op: 'renameTable', table: from, to });
  const draft: Action = { do: 'ddl', op: 'createTable', table: DRAFTS };
  const canRenameAcrossFilter = cluster.changefeeds.every(
    (each) => each.filter === undefined || !hasSyncpointsOrRedo(each),
  );
  if (!canRenameAcrossFilter) return [rename(table, archiveTableName), { ...draft, table }];
  return oneOf(
    [
      [rename(table, archiveTableName), { ...draft, table }],
      [rename(DRAFTS, table), draft],
      [draft, rename(`${table},${DRAFTS}`, `${archiveTableName},${table}`)],
    ],
    rng,
  );
}

/** Repairs changefeeds that failed with ErrSyncRenameTableFailed as that error advises: adds the old name to the filter, and resumes. */
export function repairFailedRenames(engine: Engine): void {
  const { cluster, commands } = engine.doc;
  const isFromDrafts = (each: Action) =>
    each.do === 'ddl' && each.op === 'renameTable' && each.table.split(',').includes(DRAFTS);
  if (!commands.some(isFromDrafts)) return;
  for (const { id: changefeed, state } of engine.frame().changefeeds) {
    const rules = cluster.changefeeds.find(({ id }) => id === changefeed)?.filter;
    if (state !== 'failed' || rules === undefined) continue;
    const filter = [...rules, qualifiedTableName(DRAFTS)].join(',');
    if (engine.act({ do: 'updateChangefeed', changefeed, filter }).ok)
      engine.act({ do: 'resumeChangefeed', changefeed });
  }
}
