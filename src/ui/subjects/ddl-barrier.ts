import { hash32 } from '../../base/hash.ts';
import {
  ACCOUNTS_ONLY_CATALOGUE,
  isGlobalBarrier,
  jobThatEndedTable,
  ddlVerbAndTable,
  tableAt,
  ddlVerbOf,
} from '../../model/catalogue.ts';
import type { Catalogue, CommittedDdlJob } from '../../model/catalogue.ts';
import type { ChangefeedRow, Frame, ProcessHealth, SqlTableRow, TargetRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import { isDdlJobKey, parseRecordKey, tableOfKey } from '../../model/record-key.ts';
import { filterAccepts } from '../../model/table-filter.ts';
import type { TableFilter } from '../../model/table-filter.ts';
import { ACCOUNTS_TABLE } from '../../model/table-row.ts';
import type { TraceEvent, TraceRecord } from '../../model/trace.ts';
import { physicalMs, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import { pdNowMs } from '../base/timestamps.ts';
import { partitionsAroundAddColumn } from './ddl-partitions.ts';
import type { PartitionsAroundDdl } from './ddl-partitions.ts';
import { tableEverHadId, isTableDropped, tableHistories } from './table-histories.ts';
import type { TableHistory } from './table-histories.ts';
import { chosenOrFirstChangefeed } from '../base/lookup.ts';

const LANES_MAX = 4;
const DOTS_MAX = 80;
const GATES_MAX = 6;
/** A completed schema change stays in the picture for this long after the checkpoint has passed it. */
const DONE_DDL_SHOWN_MS = 4_000;
/** A DDL job's lock older than this is shown as stuck. A job normally holds its lock for a few milliseconds. */
const STUCK_LOCK_AGE_US = 300_000;

/**
 * A schema change, drawn as a gate at its commit ts. `closed`: the checkpoint has yet to reach the change. `running`: it was sent to the
 * target. `open`: the target has it. `skipped` and `twice` are violations. `refused`: a recovery cannot go back across it. `replayed`: redo
 * apply has executed it.
 */
export interface DdlBarrier {
  readonly verb: string;
  readonly column: string;
  readonly ageMs: number;
  readonly is: 'closed' | 'running' | 'open' | 'skipped' | 'twice' | 'refused' | 'replayed';
  readonly runningUs: number | null;
  /** The index of the changed table's row in the picture. */
  readonly lane: number;
  readonly barsAll: boolean;
}

/** A row change: its age, its row's handle, and whether it went wrong. */
type RowChangeDot = readonly [ageMs: number, handle: number, isWrong: boolean];

export interface TableLane {
  /** The table as it is upstream; null once it is dropped. */
  readonly upstream: SqlTableRow | null;
  /** The table as it is in the target; null if the target is not a database, or lacks the table. */
  readonly downstream: SqlTableRow | null;
  readonly name: string;
  /** Set if the changefeed's filter excludes this table. */
  readonly isLeftOut?: true;
  /** The age of the table's resolved ts; null while no capture pulls the table. */
  readonly resolvedMs: number | null;
  /** The row changes that have not reached the target, and those that went wrong; a sample if there are many. */
  readonly dots: readonly RowChangeDot[];
  /**
   * Counts of row changes. `waiting`: resolved, but not yet in the target. `early`: arrived before an earlier schema change. `lost`:
   * missing although the checkpoint has passed them.
   */
  readonly waiting: number;
  readonly early: number;
  readonly lost: number;
}

export interface DdlBarrierPicture {
  readonly lanes: readonly TableLane[];
  readonly gates: readonly DdlBarrier[];
  readonly checkpointMs: number | null;
  /** The DDL job table: the age of its resolved ts, and whether a lock holds that ts back. */
  readonly jobs: { readonly resolvedMs: number | null; readonly isLocked: boolean };
  readonly target: Pick<TargetRow, 'process' | 'kind'> | null;
  /** The topic's partitions if the target is a message broker; otherwise null. */
  readonly partitions: PartitionsAroundDdl | null;
  readonly isPaused: boolean;
  readonly hasFailed?: true;
  readonly captures: readonly {
    readonly process: ProcessId;
    readonly health: ProcessHealth;
    readonly isOwner: boolean;
  }[];
}

/** The inputs from which one frame's picture of tables and schema changes is made. */
interface Known {
  readonly frame: Frame;
  readonly changefeed: ChangefeedRow | undefined;
  readonly target: TargetRow | undefined;
  readonly catalogue: Catalogue;
  readonly filter: TableFilter;
  readonly events: readonly TraceEvent[];
  readonly checkpoint: Ts;
  readonly ageOf: (ts: Ts) => number;
}

/** Returns the picture of a changefeed's most recently changed tables, and of the schema changes on their way through the changefeed. */
export function ddlBarrierPictureAt(
  frame: Frame,
  records: readonly TraceRecord[],
  chosen: string | null,
): DdlBarrierPicture {
  const changefeed = chosenOrFirstChangefeed(frame, chosen);
  const target = frame.targets.find((row) => changefeed === undefined || row.changefeed === changefeed.id);
  const catalogue = frame.tables?.catalogue ?? ACCOUNTS_ONLY_CATALOGUE;
  const events = records.flatMap(({ at, event }) =>
    at <= frame.at && (!('changefeed' in event) || event.changefeed === changefeed?.id) ? [event] : [],
  );
  const nowMs = pdNowMs(frame, frame.at);
  const ageOf = (ts: Ts) => Math.max(0, Math.round(nowMs - physicalMs(ts)));
  // Prefer the checkpoint in the trace: a check reports a violation together with that record, a moment before the frame has the
  // checkpoint.
  const checkpoint =
    events.findLast((event) => event.kind === 'changefeed.checkpoint')?.checkpoint ??
    changefeed?.checkpointTs ??
    TS_ZERO;
  const filter = frame.tables?.filters.find(
    (each) => each.changefeed === (changefeed?.id ?? target?.changefeed),
  )?.rules;
  const gateContext = { frame, changefeed, target, catalogue, filter, events, checkpoint, ageOf };
  const lastChange = ({ jobs }: TableHistory) => jobs.at(-1)?.ts ?? 0;
  const presentTables = tableHistories(catalogue).filter(
    (line) => !isTableDropped(line) || lastChange(line) >= checkpoint,
  );
  const lastChanged = presentTables.toSorted((a, b) => lastChange(b) - lastChange(a)).slice(0, LANES_MAX);
  const lines = presentTables.filter((line) => lastChanged.includes(line));
  const barriers = lines.flatMap(({ jobs }, lane) =>
    jobs.flatMap((job) => gateOf(job, lane, gateContext) ?? []),
  );
  const locks = frame.regions.flatMap(({ cluster, inFlight }) => (cluster === 'upstream' ? inFlight : []));
  const defaultTable = lines.find(({ table }) => table.id !== ACCOUNTS_TABLE.id)?.table ?? ACCOUNTS_TABLE;
  return {
    lanes: lines.map((line) => laneOf(line, gateContext)),
    gates: barriers.toSorted((a, b) => b.ageMs - a.ageMs).slice(-GATES_MAX),
    checkpointMs: checkpoint === TS_ZERO ? null : ageOf(checkpoint),
    jobs: {
      resolvedMs: changefeed?.ddl === undefined ? null : ageOf(changefeed.ddl.resolvedTs),
      isLocked: locks.some(({ key, sinceUs }) => isDdlJobKey(key) && sinceUs > STUCK_LOCK_AGE_US),
    },
    target: target === undefined ? null : { process: target.process, kind: target.kind },
    partitions:
      target?.kind === 'broker'
        ? partitionsAroundAddColumn(target.parts.length, catalogue.jobs, defaultTable, events)
        : null,
    isPaused: changefeed?.state === 'stopped',
    ...(changefeed?.state === 'failed' ? { hasFailed: true } : {}),
    captures: frame.captures.map(({ process, health, owner }) => ({
      process,
      health,
      isOwner: owner && health !== 'down',
    })),
  };
}

/**
 * True if one of these checks has reported a violation. Only a check can say that data is missing, since a changefeed need not deliver
 * anything from before its start or outside its range.
 */
function isViolated(events: readonly TraceEvent[], ...ids: readonly string[]): boolean {
  return events.some((event) => event.kind === 'check.violated' && ids.includes(event.check));
}

function gateOf(
  job: CommittedDdlJob,
  lane: number,
  { changefeed, filter, events, checkpoint, ageOf }: Known,
): DdlBarrier | null {
  if (![job.before, job.after].some((table) => table !== null && filterAccepts(filter, table.name)))
    return null;
  const appliedCount = events.flatMap((event) =>
    event.kind === 'ddl.applied' && event.version === job.version && event.error === null ? [event] : [],
  ).length;
  const runningUs = changefeed?.ddl?.pending.find(({ ts }) => ts === job.ts)?.runningUs ?? null;
  let status: DdlBarrier['is'] = runningUs === null ? 'closed' : 'running';
  if (appliedCount > 1 && isViolated(events, 'ddl-once')) status = 'twice';
  else if (appliedCount > 0) status = 'open';
  else if (checkpoint > job.ts) status = isViolated(events, 'ddl-complete') ? 'skipped' : 'open';
  status = inRecovery(job, events) ?? status;
  if (status === 'open' && physicalMs(checkpoint) - physicalMs(job.ts) > DONE_DDL_SHOWN_MS) return null;
  return {
    verb: ddlVerbOf(job.op),
    column: job.column ?? '',
    ageMs: ageOf(job.ts),
    is: status,
    lane,
    runningUs: status === 'running' ? runningUs : null,
    barsAll: isGlobalBarrier(job.op),
  };
}

/** Returns whether the newest recovery was refused because of this DDL job, or replayed it; null if neither. */
function inRecovery(job: CommittedDdlJob, events: readonly TraceEvent[]): 'refused' | 'replayed' | null {
  const index = events.findLastIndex(({ kind }) => kind === 'recovery.began' || kind === 'recovery.refused');
  const newestEvent = events[index];
  if (newestEvent === undefined) return null;
  if (newestEvent.kind === 'recovery.refused') {
    const [, verb, table] = newestEvent.reason;
    return [verb, table].join() === ddlVerbAndTable(job).join() ? 'refused' : null;
  }
  return events.slice(index).some((event) => event.kind === 'ddl.applied' && event.version === job.version)
    ? 'replayed'
    : null;
}

function laneOf(line: TableHistory, known: Known): TableLane {
  const { frame, changefeed, target, ageOf } = known;
  const { id, name, columns, indexes = [] } = line.table;
  const spanResolvedAgesMs = frame.captures
    .flatMap(({ health, spans }) => (health === 'down' ? [] : spans))
    .filter((row) => row.changefeed === changefeed?.id && tableEverHadId(line, tableOfKey(row.startWords)))
    .flatMap(({ resolvedTs, tableState }) => (tableState === 'Replicating' ? [ageOf(resolvedTs)] : []));
  const resolvedMs = spanResolvedAgesMs.length === 0 ? null : Math.max(...spanResolvedAgesMs);
  const { pending, early, lost } = changesOf(line, known);
  const dots = [pending, [...early, ...lost]].flatMap((changes, i) => {
    const sampleStride = Math.ceil(changes.length / DOTS_MAX);
    // Sample the changes by a hash of their timestamps, so that the same dots stay from frame to frame.
    return changes
      .filter(({ ts }) => hash32(String(ts)) % sampleStride === 0)
      .map(({ ts, key }): RowChangeDot => [ageOf(ts), parseRecordKey(key)?.handle ?? 0, i > 0]);
  });
  // Until a RENAME arrives, the target has the table under a former name.
  const [downstream = null] = line.definitions
    .toReversed()
    .flatMap((each) => target?.tables?.filter((table) => table.name === each.name) ?? []);
  const rows = frame.tables?.rows[id] ?? 0;
  return {
    name,
    ...(filterAccepts(known.filter, name) ? {} : { isLeftOut: true }),
    upstream: isTableDropped(line)
      ? null
      : { name, columns: columns.map((each) => each.name), indexes, rows },
    downstream,
    resolvedMs,
    dots,
    early: early.length,
    lost: lost.length,
    waiting: pending.filter(({ ts }) => ageOf(ts) >= (resolvedMs ?? 0)).length,
  };
}

interface Change {
  readonly key: string;
  readonly ts: Ts;
}

function deliveredBy(event: TraceEvent): readonly Change[] {
  if (event.kind !== 'sql.committed' && event.kind !== 'queue.appended' && event.kind !== 'storage.put')
    return [];
  return event.keys.map((key, i) => ({ key, ts: event.tss[i] ?? TS_ZERO }));
}

function changesOf(line: TableHistory, { frame, catalogue, filter, events, checkpoint }: Known) {
  const pendingChanges = new Map<string, Change>();
  const arrivedIds = new Set<string>();
  const earlyChanges: Change[] = [];
  const isOutOfOrder = isViolated(events, 'ddl-order');
  const isChosen = (id: number, ts: Ts) =>
    filter === undefined || filterAccepts(filter, tableAt(catalogue, id, ts - 1)?.name ?? '');
  let upcomingJobs = line.jobs;
  for (const event of events) {
    if (event.kind === 'ddl.applied') upcomingJobs = upcomingJobs.filter(({ ts }) => ts > event.ts);
    else if (event.kind === 'txn.commit-proposed') {
      const { key, ts, cluster, sourceTs } = event;
      const id = tableOfKey(key);
      if (!tableEverHadId(line, id)) continue;
      if (cluster !== 'upstream') arrivedIds.add(`${key} ${sourceTs}`);
      // A row that was committed after its table's end is dropped by the mounter.
      else if (ts <= (jobThatEndedTable(catalogue, id)?.ts ?? Infinity) && isChosen(id, ts))
        pendingChanges.set(`${key} ${ts}`, { key, ts });
    }
    for (const { key, ts } of deliveredBy(event)) {
      arrivedIds.add(`${key} ${ts}`);
      if (isOutOfOrder && ts > (upcomingJobs[0]?.ts ?? Infinity) && tableEverHadId(line, tableOfKey(key)))
        earlyChanges.push({ key, ts });
    }
  }
  const missingChanges = [...pendingChanges].flatMap(([id, change]) => (arrivedIds.has(id) ? [] : [change]));
  // After a disaster no change is in flight any more, so every missing change is lost.
  if (frame.recovery !== null) return { pending: [], early: earlyChanges, lost: missingChanges };
  const isLosingRows = isViolated(events, 'tables-covered', 'target-completeness');
  return {
    pending: missingChanges.filter(({ ts }) => ts > checkpoint),
    early: earlyChanges,
    lost: isLosingRows ? missingChanges.filter(({ ts }) => ts <= checkpoint) : [],
  };
}
