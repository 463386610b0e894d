import { ruleOn } from '../../../model/config.ts';
import type { Plan } from '../../../model/streaming/plan.ts';
import type { Row } from '../../../model/streaming/spec.ts';
import { ACCOUNTS_TABLE } from '../../../model/table-row.ts';
import { US_PER_S } from '../../../model/time.ts';
import { maxTs, minTs, TS_ZERO } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Fetch, FetchResponse, QueueRecord } from '../../broker/msg.ts';
import type { Change } from '../msg.ts';
import type { Env } from '../server.ts';
import type { StateTable } from '../state-table.ts';
import { requestId } from '../storage.ts';

const FETCH_BYTES = 48;
const FETCH_TIMEOUT_US = 2 * US_PER_S;

interface Upsert {
  readonly ts: Ts;
  readonly id: number;
  /** The new row, or null for a delete. */
  readonly row: Row | null;
}

interface CanalEvent {
  readonly type: string;
  readonly database: string;
  readonly table: string;
  readonly data: readonly [Readonly<Record<string, string | null>>];
}

/**
 * Parses a Canal-JSON message into an upsert. Returns null for a watermark, or a message of another protocol or table. It also returns null
 * for a schema change, which RisingWave cannot parse and skips. Columns are matched by name, so a new one is ignored and a missing one is
 * NULL (risingwave: src/connector/src/parser/canal/simd_json_parser.rs).
 */
export function upsertIn(
  { value, changes: [change] }: QueueRecord,
  { source = ACCOUNTS_TABLE.name, columns }: Plan,
): Upsert | null {
  if (change === undefined || !value.startsWith('{')) return null;
  const {
    type,
    database,
    table,
    data: [cells],
  } = JSON.parse(value) as CanalEvent;
  if (`${database}.${table}` !== source) return null;
  const row = columns.map((column) => {
    const cell = cells[column.name] ?? null;
    return cell !== null && column.type === 'int' ? Number(cell) : cell;
  });
  return { ts: change.ts, id: Number(row[0]), row: type === 'DELETE' ? null : row };
}

/**
 * Reads a changefeed's topic in Canal-JSON. It buffers rows until the watermarks of all partitions cover them, and then applies them to the
 * table in commit ts order: in whole transactions, exactly once.
 */
export class ChangefeedReader {
  private watermarks: readonly Ts[] = [];
  /** The buffered rows, sorted by commit ts. */
  private buffered: readonly (Upsert & { readonly partition: number; readonly offset: number })[] = [];
  private pendingFetch: { readonly id: number; readonly atUs: number } | null = null;

  /** `position` is the ts up to which every change has been applied to the table. No later change has been. */
  constructor(
    private readonly env: Env,
    private readonly plan: Plan,
    public position: Ts,
    private fetched: readonly number[],
  ) {}

  /** By partition, the offset to resume from after a restart: that of the oldest row not yet applied. */
  get offsets(): number[] {
    return this.fetched.map((end, i) =>
      this.buffered.reduce(
        (least, { partition, offset }) => (partition === i ? Math.min(least, offset) : least),
        end,
      ),
    );
  }

  get watermark(): Ts {
    return this.watermarks.reduce(minTs, this.watermarks[0] ?? TS_ZERO);
  }

  /** The number of buffered rows that may be applied now. */
  get readyRows(): number {
    if (!ruleOn(this.env.rules, 'R-STREAM-WATERMARK')) return this.buffered.length;
    return this.countUpTo(this.watermark);
  }

  poll(ctx: ActorContext): void {
    const atUs = ctx.monotonicUs();
    if (this.pendingFetch !== null && atUs < this.pendingFetch.atUs + FETCH_TIMEOUT_US) return;
    if (this.readyRows >= this.env.spec.channelRows) return;
    this.pendingFetch = { id: requestId(ctx), atUs };
    const fetch: Fetch = {
      kind: 'mq.fetch',
      bytes: FETCH_BYTES,
      id: this.pendingFetch.id,
      topic: this.env.topic,
      offsets: this.fetched,
    };
    ctx.send(this.env.broker, fetch);
  }

  onFetched({ id, partitions }: FetchResponse): void {
    if (id !== this.pendingFetch?.id) return;
    this.pendingFetch = null;
    if (partitions.every((records) => records.length === 0)) return;
    const arrivedRecords = partitions.flatMap((records, partition) =>
      records.flatMap((record, i) => {
        const upsert = upsertIn(record, this.plan);
        // Drop the rows that the changefeed has sent again.
        if (upsert === null || upsert.ts <= this.position) return [];
        return [{ ...upsert, partition, offset: (this.fetched[partition] ?? 0) + i }];
      }),
    );
    this.buffered = [...this.buffered, ...arrivedRecords].sort((a, b) => a.ts - b.ts);
    this.watermarks = partitions.map((records, i) =>
      records.map(({ watermark }) => watermark).reduce(maxTs, this.watermarks[i] ?? TS_ZERO),
    );
    this.fetched = partitions.map((records, i) => (this.fetched[i] ?? 0) + records.length);
  }

  /** Returns the size of the next chunk: up to `wanted` ready rows, extended to the end of a transaction. */
  chunk(wanted: number): number {
    const last = this.buffered[Math.min(wanted, this.readyRows) - 1];
    return last === undefined ? 0 : this.countUpTo(last.ts);
  }

  /** Removes the next chunk from the buffer, and returns it as changes. The old values are read from `table`. */
  take(wanted: number, table: StateTable): Change[] {
    const takenRows = this.buffered.slice(0, this.chunk(wanted));
    this.buffered = this.buffered.slice(takenRows.length);
    const reachedTs =
      this.readyRows === 0 ? this.watermark : minTs(this.watermark, takenRows.at(-1)?.ts ?? TS_ZERO);
    this.position = maxTs(this.position, reachedTs);
    return [...new Map(takenRows.map(({ id, row }) => [id, row]))].flatMap(([id, row]) => [
      ...table.find([id]).map((old) => ({ row: old.row, weight: -1 })),
      ...(row === null ? [] : [{ row, weight: 1 }]),
    ]);
  }

  private countUpTo(limit: Ts): number {
    return this.buffered.findLastIndex(({ ts }) => ts <= limit) + 1;
  }
}
