import { AssertionError } from '../../base/assert.ts';
import type { TargetComparison } from '../../checks/index.ts';
import { initialTables } from '../../model/catalogue.ts';
import type { TopicConsumerRow, SinkPartitionProgress, TargetRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import { REDO_STORE } from '../../model/recovery.ts';
import { parseSinkUri, sinkServerOf, sqlTargetOf } from '../../model/sink-uri.ts';
import type { SinkKind, SinkOf } from '../../model/sink-uri.ts';
import type { ProcessKind } from '../../model/servers.ts';
import { filterAccepts } from '../../model/table-filter.ts';
import { ACCOUNTS_TABLE } from '../../model/table-row.ts';
import type { Table } from '../../model/table-row.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { Actor } from '../../sim/actor.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import { BrokerActor } from '../../systems/broker/actor.ts';
import { ConsumerActor } from '../../systems/consumer/actor.ts';
import { ObjectStoreActor } from '../../systems/object-store/actor.ts';
import { SqlServerActor } from '../../systems/sql-server/actor.ts';
import type { Run } from '../run/run.ts';
import type { WorldBuilder } from './builder.ts';

const EMPTY_COMPARISON: TargetComparison = {
  changefeed: '',
  keys: 0,
  equal: 0,
  missing: 0,
  stale: 0,
  extra: 0,
};

/** How the engine adds and shows the servers of one kind of sink. */
interface SinkServers<K extends SinkKind> {
  add(target: SinkOf<K>, builder: WorldBuilder, tables: readonly Table[]): void;
  /** Returns the fields of a changefeed target's `TargetRow` that depend on the kind of sink. */
  row(target: SinkOf<K>, process: Process, run: Run): Pick<TargetRow, 'parts'> & Partial<TargetRow>;
}

const SINK_SERVERS: { readonly [K in SinkKind]: SinkServers<K> | null } = {
  tikv: null,
  blackhole: null,
  kafka: {
    add({ server, topic, protocol, extension }, builder) {
      addOnce(server, 'broker', new BrokerActor(), builder);
      // Add a consumer only for Canal-JSON with the TiDB extension, without which it could not tell which of two messages is newer.
      if (protocol === 'canal-json' && extension)
        addOnce(`consumer-${topic}`, 'consumer', new ConsumerActor(server, topic), builder);
    },
    row: ({ server, topic }, process, { world }) => ({
      parts: brokerActor(process).parts(topic),
      reader: readerOf(world, server, topic),
    }),
  },
  s3: {
    add: ({ server }, builder) => addObjectStore(server, builder),
    row: ({ root }, process) => ({ parts: tablesIn(objectStoreActor(process), root) }),
  },
  mysql: {
    add: ({ server, tidb }, builder, tables) =>
      addOnce(
        server,
        'sql-server',
        new SqlServerActor(tables, tidb, builder.scenario.config.database),
        builder,
      ),
    row({ workers }, process, { scenario }) {
      const server = sqlServerActor(process);
      const tables = scenario.cluster.tables === undefined ? {} : { tables: server.status() };
      return { parts: server.parts(), workers, balances: balancesIn(server, scenario), ...tables };
    },
  },
};

function serversOf<K extends SinkKind>(kind: K): SinkServers<K> | null {
  return SINK_SERVERS[kind];
}

/** Adds the servers that a document's changefeeds write to, other than TiKV clusters. */
export function addSinkTargetServers(builder: WorldBuilder): void {
  const { changefeeds, tables } = builder.scenario.cluster;
  for (const { sink, redo } of changefeeds) {
    const feedsSharingTarget = changefeeds.filter(
      (other) => sqlTargetOf(other.sink)?.server === sqlTargetOf(sink)?.server,
    );
    const chosenTables = initialTables(tables).filter(({ name }) =>
      feedsSharingTarget.some(({ filter }) => filterAccepts(filter, name)),
    );
    if (sink !== undefined) addSinkTargetServer(sink, builder, chosenTables);
    if (redo !== undefined) addObjectStore(REDO_STORE, builder);
  }
}

/** Adds the server of a sink, unless it exists or the sink needs none. A new database starts with `tables`, all empty. */
export function addSinkTargetServer(
  sink: string,
  builder: WorldBuilder,
  tables = initialTables(builder.scenario.cluster.tables),
): void {
  const spec = parseSinkUri(sink);
  if (spec.ok) serversOf(spec.value.kind)?.add(spec.value, builder, tables);
}

export function addObjectStore(id: ProcessId, builder: WorldBuilder): void {
  addOnce(id, 'object-store', new ObjectStoreActor(), builder);
}

function addOnce(id: ProcessId, kind: ProcessKind, actor: Actor, builder: WorldBuilder): void {
  const { recovery, clientAz: clientZone } = builder.scenario.cluster;
  if (!builder.world.hasProcess(id)) builder.add(id, kind, 'recovery', recovery?.az ?? clientZone, actor);
}

export function brokerActor(process: Process): BrokerActor {
  if (process.actor instanceof BrokerActor) return process.actor;
  throw new AssertionError(`${process.id} is no broker`);
}

export function objectStoreActor(process: Process): ObjectStoreActor {
  if (process.actor instanceof ObjectStoreActor) return process.actor;
  throw new AssertionError(`${process.id} is no object store`);
}

export function sqlServerActor(process: Process): SqlServerActor {
  if (process.actor instanceof SqlServerActor) return process.actor;
  throw new AssertionError(`${process.id} is no SQL database`);
}

/** Returns a frame row for each changefeed that writes to a queue, an object store or a database. */
export function sinkTargetRows(run: Run, comparisons: readonly TargetComparison[]): TargetRow[] {
  const { world, watch } = run;
  return [...watch.sinks].flatMap(([changefeed, sink]): TargetRow[] => {
    const spec = parseSinkUri(sink);
    const server = spec.ok ? sinkServerOf(spec.value) : null;
    if (!spec.ok || server === null || !world.hasProcess(server.id)) return [];
    const process = world.process(server.id);
    const sinkSpecificRow = serversOf(spec.value.kind)?.row(spec.value, process, run);
    if (sinkSpecificRow === undefined) return [];
    const { changefeed: _, ...difference } =
      comparisons.find((row) => row.changefeed === changefeed) ?? EMPTY_COMPARISON;
    return [
      {
        changefeed,
        process: server.id,
        kind: server.kind,
        health: process.health,
        difference: difference.keys + difference.extra === 0 ? null : difference,
        balances: null,
        reader: null,
        ...sinkSpecificRow,
      },
    ];
  });
}

/** Lists an object store's data folders under the names of their tables. A folder is `{root}/{schema}/{table}/{version}/{date}`. */
function tablesIn(store: ObjectStoreActor, root: string): readonly SinkPartitionProgress[] {
  return store.parts(root).map((each) => ({ ...each, name: each.name.split('/').slice(-4, -2).join('.') }));
}

/**
 * Returns the account balances in a downstream database, and their expected sum. The bank workload only moves money, so the upstream sum
 * never changes.
 */
function balancesIn(server: SqlServerActor, { workload }: ScenarioDoc): TargetRow['balances'] {
  const [bank, other] = workload.filter((spec) => spec.kind === 'bank');
  const rows = server.rows(ACCOUNTS_TABLE.name);
  if (bank === undefined || other !== undefined || rows.length === 0) return null;
  const column = 1 + ACCOUNTS_TABLE.columns.findIndex(({ name }) => name === 'balance');
  const columnValues = rows.map(({ cells }) => Number(cells[column]));
  return {
    each: columnValues,
    sum: columnValues.reduce((total, balance) => total + balance, 0),
    expected: bank.accounts * bank.balance,
  };
}

function readerOf(world: World, broker: ProcessId, topic: string): TopicConsumerRow | null {
  for (const { id, actor } of world.allProcesses())
    if (actor instanceof ConsumerActor && actor.broker === broker && actor.topic === topic)
      return { process: id, ...actor.status() };
  return null;
}
