import { must } from '../../base/assert.ts';
import { decodeJob, initialTables, tablesAt, withCommittedJob } from '../../model/catalogue.ts';
import type { Catalogue } from '../../model/catalogue.ts';
import type { ClusterName } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { ddlJobKey, recordKey } from '../../model/record-key.ts';
import { decodeRow } from '../../model/table-row.ts';
import type { Cell } from '../../model/table-row.ts';
import { TS_MAX } from '../../model/ts.ts';
import type { StoreActor } from '../../systems/tikv/index.ts';
import { readAt } from '../../systems/tikv/mvcc.ts';
import type { Engine } from '../api.ts';
import { EngineCore } from '../core.ts';
import { engineOf, storyOf } from '../testing.ts';
import { isStore } from './stores.ts';

const MS = 1_000;
/** The row handles and job versions to read: more than any story has. */
const ROW_HANDLES = Array.from({ length: 40 }, (_, i) => i);

/** Each table by name: its column names, then its rows in key order. */
export type TableContentsByName = Record<string, readonly (readonly Cell[])[]>;

/** Reads the tables from a cluster's stores as of `ts`, with the schemas of the DDL jobs stored there. Tests only. */
export function tablesInStores(
  engine: Engine,
  cluster: ClusterName = 'upstream',
  ts = TS_MAX,
): TableContentsByName {
  if (!(engine instanceof EngineCore)) throw new Error('no engine of this thread');
  const stores = [...engine.runAtCursor.world.allProcesses()].filter(
    (each) => isStore(each) && each.cluster === cluster,
  );
  // Cast instead of using `instanceof`, because tests get the engine from a bundle with its own classes.
  const read = (key: string) =>
    stores
      .flatMap((store) => readAt((store.actor as StoreActor).engine, encodeRawKey(key), ts) ?? [])
      .toSorted((a, b) => b.commitTs - a.commitTs)[0];
  let catalogue: Catalogue = { initial: initialTables(engine.doc.cluster.tables), jobs: [] };
  for (const { value, commitTs } of ROW_HANDLES.flatMap((version) => read(ddlJobKey(version)) ?? []))
    if (value !== null) catalogue = withCommittedJob(catalogue, decodeJob(value), commitTs);
  return Object.fromEntries(
    tablesAt(catalogue, TS_MAX).map((table) => {
      const rows = ROW_HANDLES.flatMap((handle) => {
        const value = read(recordKey(table.id, handle))?.value ?? null;
        return value === null ? [] : [[handle, ...decodeRow(table, value)]];
      });
      return [table.name, [['id', ...table.columns.map(({ name }) => name)], ...rows]];
    }),
  );
}

/**
 * Replicates every kind of schema change into each of these sinks, while both captures crash in turn, until everything has arrived. Tests
 * only.
 */
export function runEveryDdlWithCrashes(sinks: readonly string[]): Engine {
  const story = storyOf('ddl-every-kind');
  const changefeed = must(story.cluster.changefeeds[0], 'changefeed');
  const changefeeds = sinks.map((sink, i) => ({ ...changefeed, id: `cf-${i + 1}`, sink }));
  const crashes = Object.entries({ 'capture-a': 2_600, 'capture-b': 7_000 }).flatMap(([process, ms]) => [
    { at: ms * MS, do: 'kill', process } as const,
    { at: (ms + 500) * MS, do: 'restart', process } as const,
  ]);
  // Add a column last, to test that existing rows get its default.
  const last = {
    at: 8_500 * MS,
    do: 'ddl',
    op: 'addColumn',
    table: 'ledger',
    column: 'tax',
    default: 3,
  } as const;
  const commands = [...story.commands, ...crashes, last].toSorted((a, b) => a.at - b.at);
  const engine = engineOf({ ...story, cluster: { ...story.cluster, changefeeds }, commands }, false);
  engine.advance(story.untilUs);
  if (!engine.drained || engine.violations.length > 0 || engine.refusals.length > 0)
    throw new Error(`not drained, or: ${JSON.stringify([engine.violations, engine.refusals])}`);
  return engine;
}
