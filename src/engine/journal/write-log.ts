import type { ProcessId } from '../../model/ids.ts';
import type { WriteRow } from '../../model/journal.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { TS_ZERO } from '../../model/ts.ts';

/** About 3 MB. The chart shows older writes as a band, from the series. */
const KEPT_MAX = 20_000;

/** Transactions that may end without a commit. After a switchover the accounts are open already. */
const READ_ONLY: ReadonlySet<string> = new Set(['bank.add-up', 'bank.open', 'ddl.reload']);

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/** Each change remembers its record, so that a new future can take it back. */
interface Entry extends Mutable<Omit<WriteRow, 'retries'>> {
  readonly client: ProcessId;
  readonly first: TraceRecord['n'];
  stamp: Mark | null;
  last: TraceRecord['n'];
  retries: readonly Mark[];
  /** What a bank transfer moves. One that finds less ends there and is no write. */
  readonly amount: number;
  isVoid: boolean;
}

interface Mark {
  readonly n: TraceRecord['n'];
  readonly at: SimTime;
}

const NO_RETRIES: readonly Mark[] = [];

/** The newest writes of all clients, folded from the trace. */
export class WriteLog {
  /** Writes that were requested before this moment have been dropped. */
  keptFrom: SimTime = 0;
  private entries: Entry[] = [];
  private readonly open = new Map<number, Entry>();

  note({ n, at, event }: TraceRecord): void {
    switch (event.kind) {
      case 'client.invoked':
        if (event.op !== 'get') this.begin(n, at, event, event.op, event.key, 0);
        return;
      case 'txn.begun':
        if (!READ_ONLY.has(event.says[0]))
          this.begin(n, at, event, 'txn', '', event.says[0] === 'bank.move' ? event.says[1] : 0);
        return;
      case 'raw.stamped':
      case 'txn.commit-proposed': {
        const entry = this.open.get(event.request);
        if (entry === undefined) return;
        entry.ts = event.ts;
        entry.stamp = { n, at };
        return;
      }
      case 'txn.read': {
        const entry = this.open.get(event.request);
        if (entry === undefined) return;
        entry.key ||= event.keys[0] ?? '';
        if (entry.amount === 0 || Number(/\d+/.exec(event.values[0] ?? '') ?? 0) >= entry.amount) return;
        entry.isVoid = true;
        this.end(event.request, n, at, 'failed');
        return;
      }
      case 'client.retried': {
        const entry = this.open.get(event.request);
        if (entry !== undefined) entry.retries = [...entry.retries, { n, at }];
        return;
      }
      case 'client.acked':
      case 'txn.committed':
        this.end(event.request, n, at, 'acked');
        return;
      case 'client.failed':
      case 'txn.aborted':
        this.end(event.request, n, at, 'failed');
        return;
      case 'client.unknown':
      case 'txn.unknown':
        this.end(event.request, n, at, 'unknown');
        return;
      case 'process.crashed':
        // A client that dies waits for nothing any more.
        for (const { client, request } of this.open.values())
          if (client === event.process) this.end(request, n, at, 'unknown');
        return;
      case 'recovery.ended':
        // The application starts anew in the second cluster, and gives up what it had sent upstream.
        for (const request of this.open.keys()) this.end(request, n, at, 'unknown');
        return;
      default:
    }
  }

  /** Forgets everything from record `length` on. */
  truncate(length: number): void {
    while ((this.entries.at(-1)?.first ?? -1) >= length) this.entries.pop();
    this.open.clear();
    for (const entry of this.entries) {
      if (entry.last >= length) Object.assign(entry, { until: null, outcome: null, last: -1, isVoid: false });
      if (entry.stamp !== null && entry.stamp.n >= length) entry.stamp = null;
      if (entry.retries.length > 0) entry.retries = entry.retries.filter(({ n }) => n < length);
      if (entry.until === null) this.open.set(entry.request, entry);
    }
  }

  /** A log of its own that holds the writes which were under way before record `length`. */
  branch(length: number): WriteLog {
    const log = new WriteLog();
    log.entries = this.entries
      .filter(({ first, until, last }) => first < length && (until === null || last >= length))
      .map((entry) => ({ ...entry }));
    log.truncate(length);
    return log;
  }

  /** The writes that were under way at some moment from `from` to `to`, as they stood at `to`. */
  between(from: SimTime, to: SimTime): WriteRow[] {
    const rows: WriteRow[] = [];
    for (const { request, at, op, key, ts, stamp, until, outcome, retries, isVoid } of this.entries) {
      if (at > to) break;
      if (isVoid || (until !== null && until < from)) continue;
      const isOver = until !== null && until <= to;
      rows.push({
        request,
        at,
        op,
        key,
        ts: stamp !== null && stamp.at <= to ? ts : TS_ZERO,
        until: isOver ? until : null,
        outcome: isOver ? outcome : null,
        retries: retries.length === 0 ? 0 : retries.filter((retry) => retry.at <= to).length,
      });
    }
    return rows;
  }

  /** When the oldest write that is still under way was requested; null if there is none. */
  get oldestOpenAt(): SimTime | null {
    return this.open.values().next().value?.at ?? null;
  }

  private begin(
    n: number,
    at: SimTime,
    { client, request }: { readonly client: ProcessId; readonly request: number },
    op: WriteRow['op'],
    key: string,
    amount: number,
  ): void {
    const entry: Entry = {
      request,
      at,
      op,
      key,
      ts: TS_ZERO,
      until: null,
      outcome: null,
      client,
      first: n,
      stamp: null,
      last: -1,
      retries: NO_RETRIES,
      amount,
      isVoid: false,
    };
    this.entries.push(entry);
    this.open.set(request, entry);
    if (this.entries.length < KEPT_MAX * 1.25) return;
    const keptFrom = this.entries.at(-KEPT_MAX)?.at ?? 0;
    this.entries = this.entries.filter((each) => each.at >= keptFrom || each.until === null);
    this.keptFrom = keptFrom;
  }

  private end(request: number, n: number, at: SimTime, outcome: WriteRow['outcome']): void {
    const entry = this.open.get(request);
    if (entry === undefined) return;
    entry.until = at;
    entry.outcome = outcome;
    entry.last = n;
    this.open.delete(request);
  }
}
