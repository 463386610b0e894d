import { AssertionError } from '../../base/assert.ts';
import type { TargetComparison } from '../../checks/index.ts';
import type { ReaderRow, TargetPart, TargetRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import { REDO_STORE } from '../../model/recovery.ts';
import { parseSinkUri } from '../../model/sink-uri.ts';
import { ACCOUNTS } from '../../model/table-row.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import { BrokerActor } from '../../systems/broker/actor.ts';
import { ConsumerActor } from '../../systems/consumer/actor.ts';
import { ObjectStoreActor } from '../../systems/object-store/actor.ts';
import { SqlServerActor } from '../../systems/sql-server/actor.ts';
import type { Run } from '../run/run.ts';
import type { Builder } from './builder.ts';

const NONE: TargetComparison = { changefeed: '', keys: 0, equal: 0, missing: 0, stale: 0, extra: 0 };

/** The servers, besides TiKV clusters, that the changefeeds of a document write to. */
export function addTargets(builder: Builder): void {
  for (const { sink, redo } of builder.doc.cluster.changefeeds) {
    if (sink !== undefined) addTarget(sink, builder);
    if (redo !== undefined) addObjectStore(REDO_STORE, builder);
  }
}

/** Does nothing where the server is there already, or where the sink needs none. */
export function addTarget(sink: string, builder: Builder): void {
  const spec = parseSinkUri(sink);
  if (!spec.ok) return;
  const target = spec.value;
  const { recovery, clientAz } = builder.doc.cluster;
  const az = recovery?.az ?? clientAz;
  if (target.kind === 's3') addObjectStore(target.server, builder);
  if (target.kind === 'mysql') {
    if (!builder.world.hasProcess(target.server))
      builder.add(target.server, 'sql-server', 'recovery', az, new SqlServerActor());
  }
  if (target.kind !== 'kafka') return;
  const { server, topic, protocol, extension } = target;
  if (!builder.world.hasProcess(server)) builder.add(server, 'broker', 'recovery', az, new BrokerActor());
  // Without the extension nobody could tell which of two messages is newer.
  const consumer = `consumer-${topic}`;
  if (protocol === 'canal-json' && extension && !builder.world.hasProcess(consumer))
    builder.add(consumer, 'consumer', 'recovery', az, new ConsumerActor(server, topic));
}

export function addObjectStore(id: ProcessId, builder: Builder): void {
  const { recovery, clientAz } = builder.doc.cluster;
  if (!builder.world.hasProcess(id))
    builder.add(id, 'object-store', 'recovery', recovery?.az ?? clientAz, new ObjectStoreActor());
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

/** One for each changefeed whose changes go to such a server. */
export function targetRows(
  { world, doc, watch }: Run,
  comparisons: readonly TargetComparison[],
): TargetRow[] {
  return [...watch.sinks].flatMap(([changefeed, sink]): TargetRow[] => {
    const spec = parseSinkUri(sink);
    if (!spec.ok || !('server' in spec.value) || !world.hasProcess(spec.value.server)) return [];
    const process = world.process(spec.value.server);
    const { changefeed: _, ...difference } = comparisons.find((row) => row.changefeed === changefeed) ?? NONE;
    const common = {
      ...{ changefeed, process: process.id, health: process.health, balances: null, reader: null },
      difference: difference.keys + difference.extra === 0 ? null : difference,
    };
    switch (spec.value.kind) {
      case 'kafka': {
        const { server, topic } = spec.value;
        const parts = brokerActor(process).parts(topic);
        return [{ ...common, kind: 'broker', parts, reader: readerOf(world, server, topic) }];
      }
      case 's3':
        return [
          { ...common, kind: 'object-store', parts: tablesIn(objectStoreActor(process), spec.value.root) },
        ];
      case 'mysql': {
        const server = sqlServerActor(process);
        return [{ ...common, kind: 'sql-server', parts: server.parts(), balances: balancesIn(server, doc) }];
      }
    }
  });
}

/** Folders of data as the tables that they are of: `{root}/{schema}/{table}/{version}/{date}`. */
function tablesIn(store: ObjectStoreActor, root: string): readonly TargetPart[] {
  return store.parts(root).map((part) => ({ ...part, name: part.name.split('/').slice(-4, -2).join('.') }));
}

/** Money is only moved upstream, so the sum is the same there at every moment. */
function balancesIn(server: SqlServerActor, { workload }: ScenarioDoc): TargetRow['balances'] {
  const [bank, other] = workload.filter((spec) => spec.kind === 'bank');
  const rows = server.rows(ACCOUNTS.name);
  if (bank === undefined || other !== undefined || rows.length === 0) return null;
  const column = 1 + ACCOUNTS.columns.findIndex(({ name }) => name === 'balance');
  const sum = rows.reduce((total, { cells }) => total + Number(cells[column]), 0);
  return { sum, expected: bank.accounts * bank.balance };
}

function readerOf(world: World, broker: ProcessId, topic: string): ReaderRow | null {
  for (const { id, actor } of world.allProcesses())
    if (actor instanceof ConsumerActor && actor.broker === broker && actor.topic === topic)
      return { process: id, ...actor.view() };
  return null;
}
