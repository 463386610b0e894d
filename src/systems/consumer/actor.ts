import type { TopicConsumerRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { Actor, ActorContext, Message, Timer } from '../../sim/actor.ts';
import type { Fetch, FetchResponse, QueueRecord } from '../broker/msg.ts';

/** Between two questions for more, µs. */
const POLL_US = 100_000;
const POLL: Timer = { kind: 'consumer.poll' };
const REQUEST_BYTES = 48;
const TIMEOUT_POLLS = 20;

/** What is read of a message in Canal-JSON. */
interface Event {
  readonly type: string;
  readonly isDdl: boolean;
  readonly sql: string;
  readonly database: string;
  readonly table: string;
  readonly pkNames: readonly string[] | null;
  readonly data: readonly Readonly<Record<string, string | null>>[] | null;
}

/** A record as its newest message left it. */
interface Held {
  readonly table: string;
  /** Its primary key. */
  readonly id: string;
  /** Digits of the commit ts: too long for a number. */
  readonly ts: string;
  readonly deleted: boolean;
}

/** From `ts` on, the records that `table` had are in the table `to`; null: they are gone. */
interface Move {
  readonly ts: string;
  readonly table: string;
  readonly to: string | null;
}

/**
 * Somebody's program that rebuilds tables from a topic in Canal-JSON: it applies what it reads, in the order in which it reads it. So it
 * shows what the way of spreading changes over partitions is worth: within one of them there is an order, between two there is none.
 *
 *     partition 0  ──▶ a₁ a₂ ──▶ a = a₂        partition 0  ──▶ a₂ ─┐
 *     partition 1  ──▶ b₁    ──▶ b = b₁        partition 1  ──▶ a₁ ─┴▶ a = a₁, which is old
 *
 * Schema changes are in partition 0 alone, so it orders them among the rows by commit ts.
 */
export class ConsumerActor implements Actor {
  private offsets: readonly number[] = [];
  private records = new Map<string, Held>();
  /** By partition: the digits of the last watermark, and the later versions that were read. Whatever they cover is a repetition. */
  private watermarks = new Map<number, string>();
  private seen = new Map<number, readonly string[]>();
  private asked = { id: 0, polls: 0 };
  private repeated = 0;
  private backwards = 0;
  /** The commit ts of the newest schema change: an earlier one is a repetition. */
  private ddlTs = '';
  private moves: readonly Move[] = [];
  /** Rows beyond the watermark of partition 0: an earlier schema change may still come. */
  private ahead: readonly (Held & { readonly columns: readonly string[] })[] = [];
  private beforeDdl = 0;

  constructor(
    readonly broker: ProcessId,
    readonly topic: string,
  ) {}

  start(ctx: ActorContext): void {
    ctx.setTimer(POLL_US, POLL);
  }

  receive(_from: ProcessId, message: Message, ctx: ActorContext): void {
    const answer = message as FetchResponse;
    if (answer.kind !== 'mq.fetch-response' || answer.id !== this.asked.id) return;
    this.asked = { id: answer.id, polls: 0 };
    // Kafka promises no order among the partitions of one answer. Beginning with partition 0 would hide that from schema changes.
    for (const [partition, records] of [...answer.partitions.entries()].toReversed())
      for (const record of records) this.read(record, partition);
    this.offsets = answer.partitions.map(
      (records, partition) => (this.offsets[partition] ?? 0) + records.length,
    );
    // More may wait: it is read without a pause.
    if (answer.partitions.some((records) => records.length > 0)) this.ask(ctx);
  }

  timer(_timer: Timer, ctx: ActorContext): void {
    const { polls } = this.asked;
    if (polls === 0 || polls > TIMEOUT_POLLS) this.ask(ctx);
    else this.asked = { ...this.asked, polls: polls + 1 };
    ctx.setTimer(POLL_US, POLL);
  }

  written(): void {
    // What it has read is its own business.
  }

  worked(): void {
    // It has no lanes.
  }

  disconnected(): void {
    this.asked = { ...this.asked, polls: 0 };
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
    copy.seen = new Map(this.seen);
    copy.asked = this.asked;
    copy.repeated = this.repeated;
    copy.backwards = this.backwards;
    copy.ddlTs = this.ddlTs;
    copy.moves = this.moves;
    copy.ahead = this.ahead;
    copy.beforeDdl = this.beforeDdl;
    return copy;
  }

  /** It keeps nothing: it reads the topic from the beginning. */
  afterCrash(): ConsumerActor {
    return new ConsumerActor(this.broker, this.topic);
  }

  private ask(ctx: ActorContext): void {
    const id = this.asked.id + 1;
    this.asked = { id, polls: 1 };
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
      const beyond = this.seen.get(partition)?.filter((version) => isLater(version.split('@')[1] ?? '', ts));
      this.seen.set(partition, beyond ?? []);
      if (partition === 0) this.ahead = this.ahead.filter((row) => isLater(row.ts, ts));
      return;
    }
    if (event.isDdl) this.onDdl(event, ts);
    const row = event.data?.[0];
    if (row === undefined) return;
    const table = `${event.database}.${event.table}`;
    const id = (event.pkNames ?? []).map((name) => row[name]).join('/');
    const seen = this.seen.get(partition) ?? [];
    const version = `${table}/${id}@${ts}`;
    if (!isLater(ts, this.watermarks.get(partition) ?? '') || seen.includes(version)) {
      this.repeated++;
      return;
    }
    this.seen.set(partition, [...seen, version]);
    const record = { table, id, ts, deleted: event.type === 'DELETE' };
    this.ahead = [...this.ahead, { ...record, columns: Object.keys(row) }];
    const held = this.moves.reduce<Held | null>((each, move) => each && moved(each, move), record);
    if (held === null) return;
    if (isLater(this.records.get(keyOf(held))?.ts ?? '', ts)) this.backwards++;
    this.records.set(keyOf(held), held);
  }

  private onDdl({ type, database, table: name, sql }: Event, ts: string): void {
    if (!isLater(ts, this.ddlTs)) {
      this.repeated++;
      return;
    }
    this.ddlTs = ts;
    const table = `${database}.${name}`;
    const added = / ADD COLUMN `(\w+)`/.exec(sql)?.[1] ?? '';
    for (const row of this.ahead)
      if (row.table === table && isLater(row.ts, ts) && row.columns.includes(added)) this.beforeDdl++;
    // The message of a RENAME has the new name, and only its statement has the old one.
    const former = /^RENAME TABLE `(\w+)`\.`(\w+)`/.exec(sql)?.slice(1).join('.');
    if (former !== undefined) this.move({ ts, table: former, to: table });
    else if (type === 'TRUNCATE' || type === 'ERASE') this.move({ ts, table, to: null });
  }

  private move(move: Move): void {
    this.moves = [...this.moves, move];
    for (const record of [...this.records.values()]) {
      const after = moved(record, move);
      if (after === record) continue;
      this.records.delete(keyOf(record));
      // A later row may have come under the new name already.
      if (after !== null && !isLater(this.records.get(keyOf(after))?.ts ?? '', move.ts))
        this.records.set(keyOf(after), after);
    }
  }
}

function keyOf({ table, id }: Held): string {
  return `${table}/${id}`;
}

function moved(record: Held, { ts, table, to }: Move): Held | null {
  if (record.table !== table || isLater(record.ts, ts)) return record;
  return to === null ? null : { ...record, table: to };
}

/** Whole numbers as digits. */
function isLater(a: string, b: string): boolean {
  return a.length === b.length ? a > b : a.length > b.length;
}
