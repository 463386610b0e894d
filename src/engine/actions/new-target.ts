import { initialTables, tablesAt } from '../../model/catalogue.ts';
import type { CommittedDdlJob } from '../../model/catalogue.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { parseSinkUri, sinkServerOf, sqlTargetOf } from '../../model/sink-uri.ts';
import { tablesPassingFilter, filterAccepts } from '../../model/table-filter.ts';
import type { TableFilter } from '../../model/table-filter.ts';
import { TS_MAX, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { World } from '../../sim/world.ts';
import type { ChangefeedSpec } from '../../systems/ticdc/msg.ts';
import { WorldBuilder } from '../servers/builder.ts';
import { infoOfChangefeed, statusOfChangefeed } from '../servers/changefeeds.ts';
import { pdOf } from '../servers/pd.ts';
import { addSinkTargetServer, sqlServerActor } from '../servers/targets.ts';
import type { ActionPreconditionState } from './handler.ts';
import type { AdminOrderPlan } from './plan.ts';
import { whyPdIsUnavailable } from './refusals.ts';

/**
 * The timestamp that a changefeed starts from. Before it writes to a new database, or more tables to one, the operator copies the table
 * definitions as of that timestamp.
 */

type Start = ChangefeedSpec['startTs'];

/** Where a changefeed will write, and which tables. */
export interface SinkAndFilter {
  readonly sink?: string | undefined;
  readonly filter?: TableFilter;
}

/** Returns the sink and filter of a changefeed after an update; empty if the update changes neither. */
export function sinkAndFilterAfterUpdate(
  changefeed: ChangefeedId,
  change: SinkAndFilter,
  world: World,
): SinkAndFilter {
  return (change.sink ?? change.filter) === undefined
    ? {}
    : { ...infoOfChangefeed(changefeed, world), ...change };
}

/**
 * Returns the timestamp as of which table definitions would now be copied to a changefeed's new target; null if no copy is made. The
 * changefeed must start there, because a schema change between the copy and the owner's "now" would be lost.
 */
export function schemaCopyTs(target: SinkAndFilter, state: ActionPreconditionState): Ts | null {
  const { tso } = pdOf(state.world).status();
  return needsCopy(target, state) && whyPdIsUnavailable(state.world) === null && tso !== TS_ZERO ? tso : null;
}

/**
 * Returns the timestamp from which a stopped changefeed resumes. A schema change at the checkpoint is executed again unless the barrier has
 * passed it.
 */
export function resumeTsOf(changefeed: ChangefeedId, world: World): Start {
  const status = statusOfChangefeed(changefeed, world);
  if (status === null) return 'now';
  return status.barrier === status.checkpoint ? ((status.checkpoint - 1) as Ts) : status.checkpoint;
}

/**
 * Wraps the plan of a changefeed request so that it first adds the sink's server, and copies the upstream table definitions to it. Like a
 * read, the copy waits until the first `begun` schema changes have committed.
 */
export function withSchemaCopy(
  plan: AdminOrderPlan,
  targetOf: (world: World) => SinkAndFilter,
  begun: number,
  startOf: (world: World) => Start,
): AdminOrderPlan {
  const mustWait = (state: ActionPreconditionState) =>
    needsCopy(targetOf(state.world), state) &&
    state.commandState.jobs.slice(0, begun).some((job) => !('ts' in job));
  return {
    ...plan,
    send(stage, isFirst) {
      if (mustWait(stage)) return;
      copy(targetOf(stage.world), startOf(stage.world), stage);
      plan.send(stage, isFirst);
    },
    look: (state, ageUs) => (mustWait(state) ? { waits: ['no.schema-to-copy'] } : plan.look(state, ageUs)),
  };
}

function needsCopy({ sink, filter }: SinkAndFilter, { scenario, world }: ActionPreconditionState): boolean {
  const target = parseSinkUri(sink ?? '');
  const server = target.ok ? sinkServerOf(target.value) : null;
  return (
    scenario.cluster.tables !== undefined &&
    server?.kind === 'sql-server' &&
    (filter !== undefined || !world.hasProcess(server.id))
  );
}

/**
 * Adds the sink's server and copies the table definitions. Skips a table that another changefeed already replicates there, since that
 * changefeed may still have to execute its CREATE or RENAME.
 */
function copy({ sink, filter }: SinkAndFilter, start: Start, state: ActionPreconditionState): void {
  if (sink === undefined) return;
  const { scenario, world, commandState } = state;
  const tables = tablesPassingFilter(filter, tablesAsOf(start, state));
  addSinkTargetServer(sink, new WorldBuilder(scenario, world), tables);
  const server = sqlTargetOf(sink)?.server;
  if (server === undefined || filter === undefined) return;
  const writers = [...commandState.changefeeds]
    .flatMap((id) => infoOfChangefeed(id, world) ?? [])
    .filter((info) => sqlTargetOf(info.sink)?.server === server);
  sqlServerActor(world.process(server)).create(
    tables.filter(({ name }) => !writers.some((info) => filterAccepts(info.filter, name))),
  );
}

function tablesAsOf(start: Start, { scenario, commandState }: ActionPreconditionState) {
  const jobs = commandState.jobs
    .filter((job): job is CommittedDdlJob => 'ts' in job)
    .sort((a, b) => a.ts - b.ts);
  const ts = typeof start === 'number' ? start : { now: TS_MAX, beginning: TS_ZERO }[start];
  return tablesAt({ initial: initialTables(scenario.cluster.tables), jobs }, ts);
}
