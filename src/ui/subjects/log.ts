import type { PeerRow } from '../../model/frame.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { regionChangeOf, replicaLogsAt } from './replicas.ts';
import type { ReplicaLogEntry, ReplicaLog, AckedWrite } from './replicas.ts';

const INDEXES_MAX = 6;

/** One index of one store's Raft log: its entry, and any entry that was lost there. */
export interface LogSlot {
  readonly index: number;
  readonly entry: ReplicaLogEntry | null;
  readonly lost: ReplicaLogEntry | null;
}

export interface LogRow {
  readonly store: StoreId;
  readonly role: ReplicaLog['role'];
  /** Set if the store has just relayed entries within its zone. */
  readonly isAgent?: true;
  readonly last: number;
  readonly commit: number;
  /** The last index that the store has applied; set only while it is late in applying the next. */
  readonly appliedTo?: number;
  /** The store's log slots, one for each of the picture's indexes. */
  readonly slots: readonly LogSlot[];
}

/** The data of the Raft log picture: the few entries of a Region that matter, on each of its stores. */
export interface LogPicture {
  readonly region: RegionId;
  /** The log indexes to show, the most informative first, so that a narrow drawing can drop the last ones. */
  readonly indexes: readonly number[];
  readonly rows: readonly LogRow[];
  readonly acked: readonly AckedWrite[];
}

/**
 * Builds the Raft log picture of a Region at `at`. `line` is the index of the entry that matters; it fixes the indexes, so that two runs
 * show the same ones. `peers` say which stores apply late, and which relay.
 */
export function raftLogPictureAt(
  records: readonly TraceRecord[],
  region: RegionId,
  at: SimTime,
  line: number | null = null,
  peers: readonly PeerRow[] = [],
): LogPicture {
  const { replicas, acked } = replicaLogsAt(records, region, at);
  const replicaLogs = [...replicas.values()];
  const knownIndexes = replicaLogs.flatMap(({ entries, lost }) => [...entries.keys(), ...lost.keys()]);
  const [oldest, newest] = [Math.min(...knownIndexes), Math.max(0, ...knownIndexes)];
  const lateAppliers = peers.filter((peer) => peer.region === region && peer.isApplyLate);
  const lateApplyByStore = new Map(lateAppliers.map(({ store, applied }) => [store, { appliedTo: applied }]));
  const agents = peers.filter((peer) => peer.region === region && peer.note === 'relaying');
  const wantedIndexes =
    line === null
      ? withChanges(indexesWorthShowing(replicaLogs, oldest, newest), replicaLogs, lateAppliers)
      : around(line);
  const indexes = [...new Set(wantedIndexes)]
    .filter((index) => index >= oldest && (line !== null || index <= newest))
    .slice(0, INDEXES_MAX);
  const rows = [...replicas]
    .sort(([a], [b]) => a - b)
    .map(([store, { role, last, commit, entries, lost }]) => ({
      store,
      role,
      last,
      commit,
      ...lateApplyByStore.get(store),
      ...(agents.some((peer) => peer.store === store) && { isAgent: true as const }),
      slots: indexes.map((index) => ({
        index,
        entry: entries.get(index) ?? null,
        lost: lost.get(index) ?? null,
      })),
    }));
  return { region, indexes, rows, acked: acked.filter(({ index }) => indexes.includes(index)) };
}

function around(index: number): number[] {
  return [0, -1, 1, -2, -3, 2].map((offset) => index + offset);
}

/**
 * Adds to `indexes` the index at which the slowest store has stopped applying, and the Region change that it lacks. If no store is late,
 * adds the newest Region change.
 */
function withChanges(
  indexes: readonly number[],
  replicas: readonly ReplicaLog[],
  late: readonly PeerRow[],
): number[] {
  const regionChangeIndexes = replicas
    .flatMap(({ entries }) =>
      [...entries.values()].flatMap((entry) => (regionChangeOf(entry) ? entry.index : [])),
    )
    .sort((a, b) => a - b);
  const defaultIndexes = indexes.toSpliced(2, 0, ...regionChangeIndexes.slice(-1));
  if (late.length === 0) return defaultIndexes;
  const minAppliedIndex = Math.min(...late.map((peer) => peer.applied));
  return [
    regionChangeIndexes.find((index) => index > minAppliedIndex) ?? minAppliedIndex + 1,
    minAppliedIndex,
    minAppliedIndex + 1,
    ...defaultIndexes,
  ];
}

/** Returns the log indexes worth showing: the first at which the stores differ, with its neighbours, and then the newest ones. */
function indexesWorthShowing(replicas: readonly ReplicaLog[], oldest: number, newest: number): number[] {
  const last = Array.from({ length: INDEXES_MAX }, (_, offset) => newest - offset);
  for (let index = oldest; index <= newest; index++)
    if (differs(replicas, index)) return [index, index - 1, index + 1, ...last, ...around(index)];
  return last;
}

function differs(replicas: readonly ReplicaLog[], index: number): boolean {
  // Assume that a store has the log entries that are older than its first trace record, or than its snapshot.
  const states = replicas.flatMap(({ entries, lost, last }) => {
    const entry = entries.get(index);
    if (entry === undefined) return index > last ? ['none'] : [];
    return [`${entry.term} ${entry.onDiskAt === null} ${lost.get(index)?.write?.key}`];
  });
  return new Set(states).size > 1;
}

/** A write that was acknowledged although no majority of the logs has it. */
export function ackedWithoutMajority({ acked, rows }: LogPicture): AckedWrite | undefined {
  return acked.find(({ index, term }) => {
    const holdingRows = rows.filter(({ slots }) =>
      slots.some(({ entry }) => entry?.index === index && entry.term === term),
    );
    return 2 * holdingRows.length <= rows.length;
  });
}

export function isEntryUnapplied({ appliedTo = Infinity, commit }: LogRow, index: number): boolean {
  return index > appliedTo && index <= commit;
}
