import { must } from '../../base/assert.ts';
import { REGION_CHANGES, type EntryKind } from '../../model/events/raft.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf, RaftRole, TraceEvent, TraceRecord } from '../../model/trace.ts';
import { storeIdOf } from '../base/server-name.ts';

/** A client's write. `value` is null for a delete. */
export interface KeyWrite {
  readonly key: string;
  readonly value: string | null;
}

export interface ReplicaLogEntry {
  readonly index: number;
  readonly term: number;
  readonly kind: EntryKind;
  /** The first write in the entry; null if the entry has none, or the records begin after its proposal. */
  readonly write: KeyWrite | null;
  readonly appendedAt: SimTime;
  /** When the entry reached the disk; null while it is only in memory. */
  readonly onDiskAt: SimTime | null;
}

/** One store's log of a Region, as far back as the records go. */
export interface ReplicaLog {
  role: RaftRole | 'down';
  last: number;
  commit: number;
  readonly entries: Map<number, ReplicaLogEntry>;
  /** For each log index, the newest entry there that was overwritten or did not survive a crash. */
  readonly lost: Map<number, ReplicaLogEntry>;
}

/** A write that was acknowledged to its client, with the index and term of its log entry. */
export interface AckedWrite extends KeyWrite {
  readonly index: number;
  readonly term: number;
  readonly at: SimTime;
  readonly tookUs: number;
}

type Proposal = EventOf<'raw.proposed' | 'txn.prewrite-proposed' | 'txn.commit-proposed'>;

/** Replays a Region's trace records up to `at`, and returns each store's log and the acknowledged writes. */
export function replicaLogsAt(records: readonly TraceRecord[], region: RegionId, at: SimTime) {
  const pastRecords = records.filter((record) => record.at <= at);
  const proposals = pastRecords.flatMap(({ event }) =>
    isProposal(event) && event.region === region ? [event] : [],
  );
  // Reverse the proposals, so that the first write of a batch represents its log entry.
  const writes = new Map(proposals.toReversed().map((each) => [`${each.index}/${each.term}`, each]));
  const replicas = new Map<StoreId, ReplicaLog>();
  for (const record of pastRecords) {
    const { event } = record;
    if (event.kind === 'process.crashed' || event.kind === 'process.started') {
      const replica = replicas.get(storeIdOf(event.process));
      if (replica !== undefined) notePower(replica, event.kind === 'process.started');
    } else if (
      'region' in event &&
      'store' in event &&
      event.region === region &&
      event.kind.startsWith('raft.')
    ) {
      const replica = replicas.get(event.store) ?? emptyReplica();
      replicas.set(event.store, replica);
      if (event.kind === 'raft.appended') append(replica, event, record.at, writes);
      else note(replica, record);
    }
  }
  return { replicas, acked: ackedWritesIn(pastRecords, proposals) };
}

/** Returns the change that an entry makes to its Region's range or peers; undefined for other entries. */
export function regionChangeOf(entry: ReplicaLogEntry | null | undefined) {
  return REGION_CHANGES.find((change) => change === entry?.kind);
}

function isProposal(event: TraceEvent): event is Proposal {
  return (
    event.kind === 'raw.proposed' ||
    (event.kind === 'txn.prewrite-proposed' && event.op !== 'lock') ||
    event.kind === 'txn.commit-proposed'
  );
}

function emptyReplica(): ReplicaLog {
  return { role: 'follower', last: 0, commit: 0, entries: new Map(), lost: new Map() };
}

/** Applies a crash or a restart to a replica. A crash loses the entries that were only in memory. */
function notePower(replica: ReplicaLog, isOn: boolean): void {
  replica.role = isOn ? 'follower' : 'down';
  const unsavedEntry = [...replica.entries.values()].find(({ onDiskAt }) => onDiskAt === null);
  if (!isOn && unsavedEntry !== undefined) truncate(replica, unsavedEntry.index);
}

function truncate(replica: ReplicaLog, from: number): void {
  for (let index = from; index <= replica.last; index++) {
    const entry = replica.entries.get(index);
    if (entry !== undefined) replica.lost.set(index, entry);
    replica.entries.delete(index);
  }
  replica.last = from - 1;
}

function append(
  replica: ReplicaLog,
  { from, terms, kinds }: EventOf<'raft.appended'>,
  at: SimTime,
  writes: ReadonlyMap<string, Proposal>,
): void {
  truncate(replica, from);
  for (const [offset, term] of terms.entries()) {
    const index = from + offset;
    const proposal = writes.get(`${index}/${term}`);
    const write = proposal === undefined ? null : { key: proposal.key, value: proposal.value };
    const kind = must(kinds[offset], 'the kind of an entry');
    replica.entries.set(index, { index, term, kind, write, appendedAt: at, onDiskAt: null });
    // A log entry that was lost in a crash no longer counts as lost once the leader has sent it again.
    if (replica.lost.get(index)?.term === term) replica.lost.delete(index);
  }
  replica.last = from + terms.length - 1;
}

function note(replica: ReplicaLog, { at, event }: TraceRecord): void {
  switch (event.kind) {
    case 'raft.persisted':
      for (let index = event.index; ; index--) {
        const entry = replica.entries.get(index);
        // A disk write that completes after its entry was overwritten does not persist the new entry.
        if (entry?.onDiskAt !== null || entry.term > event.term) return;
        replica.entries.set(index, { ...entry, onDiskAt: at });
      }
    case 'raft.committed':
      replica.commit = event.index;
      return;
    case 'raft.recovered':
      truncate(replica, event.last + 1);
      replica.commit = event.commit;
      return;
    case 'raft.snapshot-applied':
      replica.entries.clear();
      [replica.last, replica.commit] = [event.index, event.index];
      return;
    case 'raft.role-changed':
      replica.role = event.role;
      return;
    default:
  }
}

/** Returns the acknowledged writes with their log entries. A request that was retried counts with its last proposal. */
function ackedWritesIn(records: readonly TraceRecord[], proposals: readonly Proposal[]): AckedWrite[] {
  const byRequest = new Map(proposals.map((each) => [`${each.request}/${each.key}`, each]));
  return records.flatMap(({ at, event }) => {
    if (event.kind !== 'client.acked') return [];
    const proposal = byRequest.get(`${event.request}/${event.key}`);
    if (proposal === undefined) return [];
    const { index, term, key, value } = proposal;
    return [{ index, term, key, value, at, tookUs: event.latencyUs }];
  });
}
