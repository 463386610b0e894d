import { must } from '../../base/assert.ts';
import type { WriteRow } from '../../model/journal.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { WriteEvent } from '../outcome/service.ts';
import type { WriteResultKind } from '../../model/request.ts';

/**
 * How many writes are kept, about 3 MB. Once there are a quarter more, the oldest are dropped. The chart shows older writes as a band, from
 * the time series.
 */
const KEPT_MAX = 20_000;

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/**
 * One write in the log of writes. Each update to it stores the number of the trace record or write event that made it, so that it can be
 * undone when the run's later history is discarded.
 */
interface Entry extends Mutable<Omit<WriteRow, 'ts' | 'retries' | 'outcome' | 'isAborted' | 'attempts'>> {
  outcome: WriteResultKind | null;
  readonly first: WriteEvent['n'];
  last: WriteEvent['n'];
  stamp: Stamp | null;
  retries: readonly Mark[];
  /** The write events at which a transaction began a further attempt. */
  restarts: readonly Mark[];
}

/** A position in a run, as the number of trace records and write events before it. */
export interface RunPosition {
  readonly records: number;
  readonly writes: number;
}

interface Mark {
  readonly n: TraceRecord['n'];
  readonly at: SimTime;
}

/** A timestamp that a write was given. It gets a new one with each attempt that reaches a leader. */
interface Stamp extends Mark {
  readonly ts: Ts;
  readonly earlier: Stamp | null;
}

const NO_RETRIES: readonly Mark[] = [];

/** The newest writes of all clients. Their starts and ends come from the clients' write events, and their steps from the trace. */
export class WriteLog {
  /** Writes that were requested before this moment have been dropped, except those that were still under way. */
  keptFrom: SimTime = 0;
  /** How many write events the log has received. */
  private events = 0;
  private entries: Entry[] = [];
  private readonly open = new Map<number, Entry>();

  /** The writes that have not ended. */
  get pending(): Iterable<Pick<WriteRow, 'request' | 'at'>> {
    return this.open.values();
  }

  /** Records the start, a further attempt or the end of a write. Events that a replay repeats are ignored. */
  noteWrite(event: WriteEvent): void {
    if (event.n < this.events) return;
    this.events = event.n + 1;
    if (event.is === 'began') this.begin(event);
    else if (event.is === 'ended') this.end(event);
    else if (event.is === 'restarted') this.restart(event);
  }

  note({ n, at, event }: TraceRecord): void {
    switch (event.kind) {
      case 'raw.stamped':
      case 'txn.commit-proposed': {
        const entry = this.open.get(event.request);
        if (entry !== undefined) entry.stamp = { n, at, ts: event.ts, earlier: entry.stamp };
        return;
      }
      case 'client.retried': {
        const entry = this.open.get(event.request);
        if (entry !== undefined) entry.retries = [...entry.retries, { n, at }];
        return;
      }
      default:
    }
  }

  /** Discards everything from the given position on. */
  truncate({ records, writes }: RunPosition): void {
    this.events = writes;
    while ((this.entries.at(-1)?.first ?? -1) >= writes) this.entries.pop();
    this.open.clear();
    for (const entry of this.entries) {
      if (entry.last >= writes) Object.assign(entry, { until: null, outcome: null, last: -1 });
      while (entry.stamp !== null && entry.stamp.n >= records) entry.stamp = entry.stamp.earlier;
      if (entry.retries.length > 0) entry.retries = entry.retries.filter(({ n }) => n < records);
      if (entry.restarts.length > 0) entry.restarts = entry.restarts.filter(({ n }) => n < writes);
      if (entry.until === null) this.open.set(entry.request, entry);
    }
  }

  /** Returns a new log with the writes that were under way at `place`. */
  branch(place: RunPosition): WriteLog {
    const log = new WriteLog();
    log.entries = this.entries
      .filter(({ first, until, last }) => first < place.writes && (until === null || last >= place.writes))
      .map((entry) => ({ ...entry }));
    log.truncate(place);
    return log;
  }

  /** Returns the writes that were under way at some moment from `from` to `to`, in their state at `to`. */
  between(from: SimTime, to: SimTime): WriteRow[] {
    const rows: WriteRow[] = [];
    for (const { request, at, op, key, stamp, until, outcome, retries, restarts } of this.entries) {
      if (at > to) break;
      if (until !== null && until < from) continue;
      const hasEnded = until !== null && until <= to;
      const resultKind = hasEnded ? outcome : null;
      const attempts = restarts.length === 0 ? 1 : 1 + restarts.filter((each) => each.at <= to).length;
      rows.push({
        request,
        at,
        op,
        key,
        ts: tsAt(stamp, to),
        until: hasEnded ? until : null,
        ...(resultKind === 'aborted' ? { outcome: 'failed', isAborted: true } : { outcome: resultKind }),
        retries: retries.length === 0 ? 0 : retries.filter((retry) => retry.at <= to).length,
        ...(attempts > 1 && { attempts }),
      });
    }
    return rows;
  }

  private begin({ n, at, request, op, key }: WriteEvent & { is: 'began' }): void {
    const entry: Entry = {
      request,
      at,
      op,
      key,
      until: null,
      outcome: null,
      first: n,
      stamp: null,
      last: -1,
      retries: NO_RETRIES,
      restarts: NO_RETRIES,
    };
    this.entries.push(entry);
    this.open.set(request, entry);
    if (this.entries.length < KEPT_MAX * 1.25) return;
    const keptFrom = must(this.entries.at(-KEPT_MAX), 'oldest kept write').at;
    this.entries = this.entries.filter((each) => each.at >= keptFrom || each.until === null);
    this.keptFrom = keptFrom;
  }

  private restart({ n, at, request }: WriteEvent): void {
    const entry = this.open.get(request);
    if (entry !== undefined) entry.restarts = [...entry.restarts, { n, at }];
  }

  private end({ n, at, request, how }: WriteEvent & { is: 'ended' }): void {
    const entry = this.open.get(request);
    if (entry === undefined) return;
    entry.until = at;
    entry.outcome = how;
    entry.last = n;
    this.open.delete(request);
  }
}

function tsAt(newest: Stamp | null, at: SimTime): Ts {
  let stamp = newest;
  while (stamp !== null && stamp.at > at) stamp = stamp.earlier;
  return stamp?.ts ?? TS_ZERO;
}
