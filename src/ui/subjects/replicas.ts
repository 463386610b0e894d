import type { RegionId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf, RaftRole, TraceEvent, TraceRecord } from '../../model/trace.ts';
import { storeIdOf } from '../base/server-name.ts';

/** A client's write. `value` is null for a delete. */
export interface Write {
  readonly key: string;
  readonly value: string | null;
}

const CHANGES = ['split', 'prepare-merge', 'commit-merge', 'rollback-merge', 'conf-change'] as const;
type Change = (typeof CHANGES)[number];

export interface Entry {
  readonly index: number;
  readonly term: number;
  /** The first write that it carries; null for an entry of Raft's or the Region's own. */
  readonly write: Write | null;
  /** What it does to its Region. The trace says so once any store has applied it. */
  readonly change?: Change;
  /** The empty entry with which a leader begins its term. */
  readonly beginsTerm: boolean;
  readonly appendedAt: SimTime;
  /** Null while it is only in memory. */
  readonly onDiskAt: SimTime | null;
}

/** One store's log of a Region, as far back as the records go. */
export interface Replica {
  role: RaftRole | 'down';
  last: number;
  commit: number;
  readonly entries: Map<number, Entry>;
  /** By index, the newest entry that was overwritten or did not survive a crash. */
  readonly lost: Map<number, Entry>;
}

/** A write that its client was told is done. */
export interface Told extends Write {
  readonly index: number;
  readonly term: number;
  readonly at: SimTime;
  readonly tookUs: number;
}

type Proposal = EventOf<'raw.proposed' | 'txn.prewrite-proposed' | 'txn.commit-proposed'>;

/** Replays a Region's records up to `at` into the log of each of its stores, and what clients were told. */
export function replicasAt(records: readonly TraceRecord[], region: RegionId, at: SimTime) {
  const past = records.filter((record) => record.at <= at);
  const proposals = past.flatMap(({ event }) =>
    isProposal(event) && event.region === region ? [event] : [],
  );
  // Reversed, so that the first write of a batch stands for its entry.
  const writes = new Map(proposals.toReversed().map((each) => [`${each.index}/${each.term}`, each]));
  const changes = changesIn(past, region);
  const replicas = new Map<StoreId, Replica>();
  for (const record of past) {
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
      if (event.kind === 'raft.appended') append(replica, event, record.at, writes, changes);
      else note(replica, record);
    }
  }
  return { replicas, told: toldIn(past, proposals) };
}

/** By index and term. A store reports a change right after the entry that made it. */
function changesIn(records: readonly TraceRecord[], region: RegionId): Map<string, Change> {
  const changes = new Map<string, Change>();
  let term: number | undefined;
  for (const { event } of records) {
    if (event.kind === 'raft.applied' && event.region === region) term = event.terms.at(-1);
    if (event.kind !== 'region.updated' || event.region !== region) continue;
    const change = CHANGES.find((each) => each === event.reason);
    if (change !== undefined) changes.set(`${event.index}/${term}`, change);
  }
  return changes;
}

function isProposal(event: TraceEvent): event is Proposal {
  return (
    event.kind === 'raw.proposed' ||
    event.kind === 'txn.prewrite-proposed' ||
    event.kind === 'txn.commit-proposed'
  );
}

function emptyReplica(): Replica {
  return { role: 'follower', last: 0, commit: 0, entries: new Map(), lost: new Map() };
}

/** What was only in memory goes with the power. */
function notePower(replica: Replica, isOn: boolean): void {
  replica.role = isOn ? 'follower' : 'down';
  const unsaved = [...replica.entries.values()].find(({ onDiskAt }) => onDiskAt === null);
  if (!isOn && unsaved !== undefined) truncate(replica, unsaved.index);
}

function truncate(replica: Replica, from: number): void {
  for (let index = from; index <= replica.last; index++) {
    const entry = replica.entries.get(index);
    if (entry !== undefined) replica.lost.set(index, entry);
    replica.entries.delete(index);
  }
  replica.last = from - 1;
}

function append(
  replica: Replica,
  { from, terms }: EventOf<'raft.appended'>,
  at: SimTime,
  writes: ReadonlyMap<string, Proposal>,
  changes: ReadonlyMap<string, Change>,
): void {
  truncate(replica, from);
  for (const [offset, term] of terms.entries()) {
    const index = from + offset;
    const proposal = writes.get(`${index}/${term}`);
    const write = proposal === undefined ? null : { key: proposal.key, value: proposal.value };
    const change = changes.get(`${index}/${term}`);
    const beginsTerm =
      write === null && change === undefined && replica.entries.get(index - 1)?.term !== term;
    replica.entries.set(index, {
      index,
      term,
      write,
      beginsTerm,
      appendedAt: at,
      onDiskAt: null,
      ...(change && { change }),
    });
    // An entry that comes back from the leader was not lost.
    if (replica.lost.get(index)?.term === term) replica.lost.delete(index);
  }
  replica.last = from + terms.length - 1;
}

function note(replica: Replica, { at, event }: TraceRecord): void {
  switch (event.kind) {
    case 'raft.persisted':
      for (let index = event.index; ; index--) {
        const entry = replica.entries.get(index);
        // A write that ends after its entry was overwritten says nothing of the new one.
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

/** A request that was retried is answered for its last proposal. */
function toldIn(records: readonly TraceRecord[], proposals: readonly Proposal[]): Told[] {
  const byRequest = new Map(proposals.map((each) => [`${each.request}/${each.key}`, each]));
  return records.flatMap(({ at, event }) => {
    if (event.kind !== 'client.acked') return [];
    const proposal = byRequest.get(`${event.request}/${event.key}`);
    if (proposal === undefined) return [];
    const { index, term, key, value } = proposal;
    return [{ index, term, key, value, at, tookUs: event.latencyUs }];
  });
}
