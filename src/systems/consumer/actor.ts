import type { TopicConsumerRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { Actor, ActorContext, Message, Timer } from '../../sim/actor.ts';
import type { Fetch, FetchResponse, QueueRecord } from '../broker/msg.ts';

/** The interval between polls of the broker. */
const POLL_INTERVAL_US = 100_000;
const POLL: Timer = { kind: 'consumer.poll' };
const REQUEST_BYTES = 48;
const TIMEOUT_POLLS = 20;

/** The fields that the consumer reads from a Canal-JSON message. */
interface Event {
  readonly type: string;
  readonly isDdl: boolean;
  readonly sql: string;
  readonly database: string;
  readonly table: string;
  readonly pkNames: readonly string[] | null;
  readonly data: readonly Readonly<Record<string, string | null>>[] | null;
}

/** A row as of the last message that was applied to it. */
interface StoredRow {
  readonly table: string;
  /** The row's primary key. */
  readonly id: string;
  /** The commit ts as decimal digits, since it is too large for a JavaScript number. */
  readonly ts: string;
  readonly deleted: boolean;
}

/** The effect of a schema change at `ts`: the rows of `table` move to the table `to`, or are deleted if `to` is null. */
interface TableMove {
  readonly ts: string;
  readonly table: string;
  readonly to: string | null;
}

/**
 * An application that rebuilds tables from a topic in Canal-JSON. It applies messages in the order in which it reads them. So it shows the
 * effect of the partition dispatcher: messages are ordered within a partition, but not across partitions.
 *
 *     partition 0  ──▶ a₁ a₂ ──▶ a = a₂        partition 0  ──▶ a₂ ─┐
 *     partition 1  ──▶ b₁    ──▶ b = b₁        partition 1  ──▶ a₁ ─┴▶ a = a₁, which is old
 *
 * Schema changes are only in partition 0, so the consumer orders them among the rows by commit ts.
 */
export class ConsumerActor implements Actor {
  private offsets: readonly number[] = [];
  private records = new Map<string, StoredRow>();
  /** By partition, the last watermark as decimal digits. A row at or below it is a duplicate. */
  private watermarks = new Map<number, string>();
  /** By partition, the row versions above the watermark that were already read, to detect duplicates. */
  private seenVersions = new Map<number, readonly string[]>();
  private pendingFetch = { id: 0, polls: 0 };
  private repeated = 0;
  private backwards = 0;
  /** The commit ts of the newest schema change that was read. A schema change at or below it is a duplicate. */
  private ddlTs = '';
  private moves: readonly TableMove[] = [];
  /** The rows already read that are above partition 0's watermark. A schema change with a lower commit ts may still arrive after them. */
  private rowsAboveDdlWatermark: readonly (StoredRow & { readonly columns: readonly string[] })[] = [];
  private beforeDdl = 0;

  constructor(
    readonly broker: ProcessId,
    readonly topic: string,
  ) {}

  start(ctx: ActorContext): void {
    ctx.setTimer(POLL_INTERVAL_US, POLL);
  }

  receive(_from: ProcessId, message: Message, ctx: ActorContext): void {
    const answer = message as FetchResponse;
    if (answer.kind !== 'mq.fetch-response' || answer.id !== this.pendingFetch.id) return;
    this.pendingFetch = { id: answer.id, polls: 0 };
    // Kafka guarantees no order among partitions. To show this, partition 0, which carries the schema changes, is read last, so a row can
    // arrive before the schema change that it depends on.
    for (const [partition, records] of [...answer.partitions.entries()].toReversed())
      for (const record of records) this.read(record, partition);
    this.offsets = answer.partitions.map(
      (records, partition) => (this.offsets[partition] ?? 0) + records.length,
    );
    // More messages may be waiting, so fetch again without a pause.
    if (answer.partitions.some((records) => records.length > 0)) this.sendFetch(ctx);
  }

  timer(_timer: Timer, ctx: ActorContext): void {
    const { polls } = this.pendingFetch;
    if (polls === 0 || polls > TIMEOUT_POLLS) this.sendFetch(ctx);
    else this.pendingFetch = { ...this.pendingFetch, polls: polls + 1 };
    ctx.setTimer(POLL_INTERVAL_US, POLL);
  }

  written(): void {
    // The consumer writes nothing to disk.
  }

  worked(): void {
    // The consumer queues no CPU work.
  }

  disconnected(): void {
    this.pendingFetch = { ...this.pendingFetch, polls: 0 };
  }

  status(): Omit<TopicConsumerRow, 'process'> {
    let rows = 0;
    for (const { deleted } of this.records.values()) if (!deleted) rows++;
    return { rows, repeated: this.repeated, backwards: this.backwards, beforeDdl: this.beforeDdl };
  }

  clone(): ConsumerActor {
    const copy = new ConsumerActor(this.broker, this.topic);
    copy.offsets = this.offsets;
    copy.records = new Map(this.records);
    copy.watermarks = new Map(this.watermarks);
    copy.seenVersions = new Map(this.seenVersions);
    copy.pendingFetch = this.pendingFetch;
    copy.repeated = this.repeated;
    copy.backwards = this.backwards;
    copy.ddlTs = this.ddlTs;
    copy.moves = this.moves;
    copy.rowsAboveDdlWatermark = this.rowsAboveDdlWatermark;
    copy.beforeDdl = this.beforeDdl;
    return copy;
  }

  /** Returns the restarted consumer. It persists nothing, and reads the topic from the beginning. */
  afterCrash(): ConsumerActor {
    return new ConsumerActor(this.broker, this.topic);
  }

  private sendFetch(ctx: ActorContext): void {
    const id = this.pendingFetch.id + 1;
    this.pendingFetch = { id, polls: 1 };
    const fetch: Fetch = {
      kind: 'mq.fetch',
      bytes: REQUEST_BYTES,
      id,
      topic: this.topic,
      offsets: this.offsets,
    };
    ctx.send(this.broker, fetch);
  }

  private read({ value }: QueueRecord, partition: number): void {
    // Another changefeed may write to the topic in another protocol.
    if (!value.startsWith('{')) return;
    const ts = /"(?:commitTs|watermarkTs)":(\d+)/.exec(value)?.[1] ?? '';
    const event = JSON.parse(value) as Event;
    if (event.type === 'TIDB_WATERMARK') {
      this.watermarks.set(partition, ts);
      const laterVersions = this.seenVersions
        .get(partition)
        ?.filter((version) => isLater(version.split('@')[1] ?? '', ts));
      this.seenVersions.set(partition, laterVersions ?? []);
      if (partition === 0)
        this.rowsAboveDdlWatermark = this.rowsAboveDdlWatermark.filter((row) => isLater(row.ts, ts));
      return;
    }
    if (event.isDdl) this.onDdl(event, ts);
    const row = event.data?.[0];
    if (row === undefined) return;
    const table = `${event.database}.${event.table}`;
    const id = (event.pkNames ?? []).map((name) => row[name]).join('/');
    const seenVersions = this.seenVersions.get(partition) ?? [];
    const version = `${table}/${id}@${ts}`;
    if (!isLater(ts, this.watermarks.get(partition) ?? '') || seenVersions.includes(version)) {
      this.repeated++;
      return;
    }
    this.seenVersions.set(partition, [...seenVersions, version]);
    const record = { table, id, ts, deleted: event.type === 'DELETE' };
    this.rowsAboveDdlWatermark = [...this.rowsAboveDdlWatermark, { ...record, columns: Object.keys(row) }];
    const movedRow = this.moves.reduce<StoredRow | null>((each, move) => each && moved(each, move), record);
    if (movedRow === null) return;
    if (isLater(this.records.get(keyOf(movedRow))?.ts ?? '', ts)) this.backwards++;
    this.records.set(keyOf(movedRow), movedRow);
  }

  private onDdl({ type, database, table: name, sql }: Event, ts: string): void {
    if (!isLater(ts, this.ddlTs)) {
      this.repeated++;
      return;
    }
    this.ddlTs = ts;
    const table = `${database}.${name}`;
    const addedColumn = / ADD COLUMN `(\w+)`/.exec(sql)?.[1] ?? '';
    for (const row of this.rowsAboveDdlWatermark)
      if (row.table === table && isLater(row.ts, ts) && row.columns.includes(addedColumn)) this.beforeDdl++;
    // The `table` field of a RENAME message is the new name. The old name appears only in the SQL text.
    const oldName = /^RENAME TABLE `(\w+)`\.`(\w+)`/.exec(sql)?.slice(1).join('.');
    if (oldName !== undefined) this.move({ ts, table: oldName, to: table });
    else if (type === 'TRUNCATE' || type === 'ERASE') this.move({ ts, table, to: null });
  }

  private move(move: TableMove): void {
    this.moves = [...this.moves, move];
    for (const record of [...this.records.values()]) {
      const recordAfterMove = moved(record, move);
      if (recordAfterMove === record) continue;
      this.records.delete(keyOf(record));
      // Keep a row that already arrived under the new table name, if it was committed after the rename.
      if (recordAfterMove !== null && !isLater(this.records.get(keyOf(recordAfterMove))?.ts ?? '', move.ts))
        this.records.set(keyOf(recordAfterMove), recordAfterMove);
    }
  }
}

function keyOf({ table, id }: StoredRow): string {
  return `${table}/${id}`;
}

function moved(record: StoredRow, { ts, table, to }: TableMove): StoredRow | null {
  if (record.table !== table || isLater(record.ts, ts)) return record;
  return to === null ? null : { ...record, table: to };
}

/** True if `a` is greater than `b`. Both are integers as decimal digits. */
function isLater(a: string, b: string): boolean {
  return a.length === b.length ? a > b : a.length > b.length;
}
