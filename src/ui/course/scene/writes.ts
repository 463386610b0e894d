import type { StoreId } from '../../../model/ids.ts';
import type { SimTime } from '../../../model/time.ts';
import type { TraceRecord } from '../../../model/trace.ts';
import type { ScenarioCommand } from '../../../scenario/document/document.ts';
import { replicasAt } from '../../subjects/replicas.ts';
import type { Entry, Write } from '../../subjects/replicas.ts';

/** A write flies for half a millisecond, so one that came late is marked for this long. */
const FRESH_US = 300_000;

/** What one store has of a write. */
export interface Copy {
  /** It is `missing` once the write is committed without it, and `ignored` once the leader has committed another entry in its place. */
  readonly state: 'memory' | 'disk' | 'lost' | 'missing' | 'ignored';
  /** It came a moment ago, after the client had its answer: its store has caught up. */
  readonly isFresh?: boolean;
  /** How long after the write this disk had it; null if it does not count towards the majority. */
  readonly savedUs: number | null;
}

/** One of the client's writes, on its way from the client to the disks and back. */
export interface FollowedPut extends Write {
  readonly at: SimTime;
  /** In the order of the stores; null where it has not arrived. */
  readonly copies: readonly (Copy | null)[];
  readonly isCommitted: boolean;
  /** Null while the client waits. */
  readonly answeredUs: number | null;
}

function putsOf(commands: readonly ScenarioCommand[]) {
  return commands.flatMap((command) => (command.do === 'put' ? [command] : []));
}

/** The log of the only Region, by write instead of by index: a write that was sent again is still one write. */
export function writesAt(
  records: readonly TraceRecord[],
  commands: readonly ScenarioCommand[],
  stores: readonly StoreId[],
  now: SimTime,
): FollowedPut[] {
  const { replicas, told } = replicasAt(records, 1, now);
  const logs = stores.map((store) => replicas.get(store));
  const leader = logs.find((log) => log?.role === 'leader');
  const isIgnored = ({ index, term }: Entry) =>
    index <= (leader?.commit ?? 0) && (leader?.entries.get(index)?.term ?? term) > term;
  const follow = ({ at, key, value }: Write & { at: SimTime }): FollowedPut => {
    const isSame = (write: Write | null) => write?.key === key && write.value === value;
    const among = (entries?: ReadonlyMap<number, Entry>) =>
      [...(entries?.values() ?? [])].findLast(({ write, appendedAt }) => appendedAt >= at && isSame(write));
    const held = logs.map((log) => among(log?.entries));
    // A copy from an earlier leader is another entry, and does not help this one to its majority.
    const term = Math.max(...held.map((entry) => entry?.term ?? 0));
    const isCommitted = held.some((entry, i) => entry !== undefined && entry.index <= (logs[i]?.commit ?? 0));
    const answer = told.find((each) => each.at >= at && isSame(each));
    const copies = held.map((entry, i): Copy | null => {
      if (entry === undefined) {
        if (among(logs[i]?.lost) !== undefined) return { state: 'lost', savedUs: null };
        return isCommitted ? { state: 'missing', savedUs: null } : null;
      }
      const { appendedAt, onDiskAt } = entry;
      const isFresh = appendedAt > (answer?.at ?? Infinity) && now < appendedAt + FRESH_US;
      if (isIgnored(entry)) return { state: 'ignored', savedUs: null };
      if (onDiskAt === null) return { state: 'memory', isFresh, savedUs: null };
      return { state: 'disk', isFresh, savedUs: entry.term === term ? onDiskAt - at : null };
    });
    return {
      ...{ at, key, value, copies, isCommitted },
      answeredUs: answer?.tookUs ?? null,
    };
  };
  return putsOf(commands)
    .filter(({ at }) => at <= now)
    .map(follow);
}
