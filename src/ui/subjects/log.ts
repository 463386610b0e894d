import type { RegionId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';

export interface LogRow {
  readonly store: StoreId;
  readonly role: 'leads' | 'follows' | 'down';
  /** Term by index; absent where the log has nothing. */
  readonly terms: ReadonlyMap<number, number>;
  readonly applied: number;
  readonly last: number;
  /** What a reader of this store's data would get for the key spoken of; undefined: it never had one. */
  readonly value: string | null | undefined;
}

export interface LogPicture {
  readonly region: RegionId;
  /** A key that shows what the lines have done to the data; null where none was written. */
  readonly key: string | null;
  readonly rows: readonly LogRow[];
}

interface Draft {
  role: LogRow['role'];
  terms: Map<number, number>;
  applied: number;
  last: number;
  values: Map<string, string | null>;
}

/** The log of a Region on each of its stores, as it stood at `at`. `about`: the line whose key is followed. */
export function logAt(
  records: readonly TraceRecord[],
  region: RegionId,
  at: SimTime,
  about: number | null = null,
): LogPicture {
  const logs = new Map<StoreId, Draft>();
  const writes = new Map<string, { readonly key: string; readonly value: string | null }>();
  const keys = new Map<number, string>();
  const of = (store: StoreId): Draft => {
    const known = logs.get(store);
    if (known !== undefined) return known;
    const fresh: Draft = { role: 'follows', terms: new Map(), applied: 0, last: 0, values: new Map() };
    logs.set(store, fresh);
    return fresh;
  };
  for (const { at: when, event } of records) {
    if (when > at) break;
    if (event.kind === 'process.crashed' || event.kind === 'process.started') {
      const log = logs.get(storeOf(event.process));
      if (log !== undefined) log.role = event.kind === 'process.crashed' ? 'down' : 'follows';
      continue;
    }
    if (!('region' in event) || event.region !== region) continue;
    switch (event.kind) {
      case 'raw.proposed':
        if (event.cluster !== 'upstream') break;
        writes.set(`${event.index}/${event.term}`, { key: event.key, value: event.value });
        if (!keys.has(event.index)) keys.set(event.index, event.key);
        break;
      case 'raft.appended': {
        const log = of(event.store);
        for (let index = event.from; index <= log.last; index++) log.terms.delete(index);
        event.terms.forEach((term, i) => log.terms.set(event.from + i, term));
        log.last = event.from + event.terms.length - 1;
        break;
      }
      case 'raft.applied': {
        const log = of(event.store);
        event.terms.forEach((term, i) => {
          const write = writes.get(`${event.from + i}/${term}`);
          if (write !== undefined) log.values.set(write.key, write.value);
        });
        log.applied = event.from + event.terms.length - 1;
        break;
      }
      case 'raft.recovered': {
        const log = of(event.store);
        for (let index = event.last + 1; index <= log.last; index++) log.terms.delete(index);
        log.last = event.last;
        log.applied = event.applied;
        break;
      }
      case 'raft.snapshot-applied': {
        const log = of(event.store);
        log.terms.clear();
        log.last = event.index;
        log.applied = event.index;
        break;
      }
      case 'raft.role-changed':
        of(event.store).role = event.role === 'leader' ? 'leads' : 'follows';
        break;
      default:
    }
  }
  const key = (about === null ? undefined : keys.get(about)) ?? [...keys.values()][0] ?? null;
  const rows = [...logs]
    .sort(([a], [b]) => a - b)
    .map(([store, { role, terms, applied, last, values }]): LogRow => ({
      store,
      role,
      terms,
      applied,
      last,
      value: key === null ? undefined : values.get(key),
    }));
  return { region, key, rows };
}

/** 0 for a process that is no store. */
function storeOf(process: string): StoreId {
  return Number(/^store-(\d+)$/.exec(process)?.[1] ?? 0);
}
