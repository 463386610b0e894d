import type { StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { replicaLogsAt } from '../subjects/replicas.ts';
import type { ReplicaLogEntry, KeyWrite } from '../subjects/replicas.ts';

/** How long a follower's late copy of a write stays highlighted. The message itself takes only half a millisecond. */
const FRESH_ENTRY_US = 300_000;

/** The state of one store's copy of a write. */
interface ReplicaWriteState {
  /**
   * The copy is `missing` once the write is committed without this store, and `ignored` once the leader has committed another entry at its
   * index.
   */
  readonly state: 'memory' | 'disk' | 'lost' | 'missing' | 'ignored';
  /** True if the copy arrived a moment ago, after the client got its answer, so the store has just caught up. */
  readonly isFresh?: boolean;
  /** The time from the client's write until this copy was on disk; null if the copy does not count towards the majority. */
  readonly savedUs: number | null;
}

/** One of the client's writes, on its way from the client to the disks and back. */
export interface WriteProgress extends KeyWrite {
  readonly at: SimTime;
  /** Each store's copy of the write, in the order of the stores; null if the write has not reached that store and is not committed yet. */
  readonly copies: readonly (ReplicaWriteState | null)[];
  readonly isCommitted: boolean;
  /** The write's latency; null while the client still waits for the answer. */
  readonly answeredUs: number | null;
}

function putsOf(commands: readonly ScenarioCommand[]) {
  return commands.flatMap((command) => (command.do === 'put' ? [command] : []));
}

/**
 * Returns the progress in the only Region's log of each `put` command up to `now`. Entries are grouped by write, not by index, so a retried
 * write appears once.
 */
export function writeProgressAt(
  records: readonly TraceRecord[],
  commands: readonly ScenarioCommand[],
  stores: readonly StoreId[],
  now: SimTime,
): WriteProgress[] {
  const { replicas, acked } = replicaLogsAt(records, 1, now);
  const logs = stores.map((store) => replicas.get(store));
  const leader = logs.find((log) => log?.role === 'leader');
  const isIgnored = ({ index, term }: ReplicaLogEntry) =>
    index <= (leader?.commit ?? 0) && (leader?.entries.get(index)?.term ?? term) > term;
  const progressOfWrite = ({ at, key, value }: KeyWrite & { at: SimTime }): WriteProgress => {
    const isSameWrite = (write: KeyWrite | null) => write?.key === key && write.value === value;
    const findEntryIn = (entries?: ReadonlyMap<number, ReplicaLogEntry>) =>
      [...(entries?.values() ?? [])].findLast(
        ({ write, appendedAt }) => appendedAt >= at && isSameWrite(write),
      );
    const replicaEntries = logs.map((log) => findEntryIn(log?.entries));
    // Only copies of the newest term count towards the majority: a copy from an earlier leader is a different log entry.
    const term = Math.max(...replicaEntries.map((entry) => entry?.term ?? 0));
    const isCommitted = replicaEntries.some(
      (entry, i) => entry !== undefined && entry.index <= (logs[i]?.commit ?? 0),
    );
    const answer = acked.find((each) => each.at >= at && isSameWrite(each));
    const copies = replicaEntries.map((entry, i): ReplicaWriteState | null => {
      if (entry === undefined) {
        if (findEntryIn(logs[i]?.lost) !== undefined) return { state: 'lost', savedUs: null };
        return isCommitted ? { state: 'missing', savedUs: null } : null;
      }
      const { appendedAt, onDiskAt } = entry;
      const isJustAppended = appendedAt > (answer?.at ?? Infinity) && now < appendedAt + FRESH_ENTRY_US;
      if (isIgnored(entry)) return { state: 'ignored', savedUs: null };
      if (onDiskAt === null) return { state: 'memory', isFresh: isJustAppended, savedUs: null };
      return { state: 'disk', isFresh: isJustAppended, savedUs: entry.term === term ? onDiskAt - at : null };
    });
    return {
      at,
      key,
      value,
      copies,
      isCommitted,
      answeredUs: answer?.tookUs ?? null,
    };
  };
  return putsOf(commands)
    .filter(({ at }) => at <= now)
    .map(progressOfWrite);
}
