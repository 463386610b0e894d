import type { StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { replicasAt } from '../subjects/replicas.ts';
import type { Entry, Replica, Write } from '../subjects/replicas.ts';

/** What one store has of a write. */
export interface Copy {
  readonly state: 'memory' | 'disk' | 'lost';
  readonly term: number;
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
): { roles: Replica['role'][]; puts: FollowedPut[] } {
  const { replicas, told } = replicasAt(records, 1, now);
  const logs = stores.map((store) => replicas.get(store));
  const follow = ({ at, key, value }: Write & { at: SimTime }): FollowedPut => {
    const isSame = (write: Write | null) => write?.key === key && write.value === value;
    const among = (entries?: ReadonlyMap<number, Entry>) =>
      [...(entries?.values() ?? [])].findLast(({ write, appendedAt }) => appendedAt >= at && isSame(write));
    const held = logs.map((log) => among(log?.entries));
    // A copy from an earlier leader is another entry, and does not help this one to its majority.
    const term = Math.max(...held.map((entry) => entry?.term ?? 0));
    const copies = held.map((entry, i): Copy | null => {
      const lost = among(logs[i]?.lost);
      if (entry === undefined)
        return lost === undefined ? null : { state: 'lost', term: lost.term, savedUs: null };
      if (entry.onDiskAt === null) return { state: 'memory', term: entry.term, savedUs: null };
      return { state: 'disk', term: entry.term, savedUs: entry.term === term ? entry.onDiskAt - at : null };
    });
    return {
      ...{ at, key, value, copies },
      isCommitted: held.some((entry, i) => entry !== undefined && entry.index <= (logs[i]?.commit ?? 0)),
      answeredUs: told.find((each) => each.at >= at && isSame(each))?.tookUs ?? null,
    };
  };
  return {
    roles: logs.map((log) => log?.role ?? 'follower'),
    puts: putsOf(commands)
      .filter(({ at }) => at <= now)
      .map(follow),
  };
}
