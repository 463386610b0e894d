import { must } from '../../base/assert.ts';
import { ByteReader, ByteWriter } from '../../base/bytes.ts';
import type { GraphCodec } from '../../base/graph-codec.ts';
import type { RecordStorage } from '../../base/record-list.ts';
import type { Entry } from '../../raft/index.ts';
import type { CdcRow } from '../../systems/tikv/msg.ts';
import type { ByteStore, StoredBytes } from './byte-store.ts';

const ENTRY_FIELDS: readonly (keyof Entry)[] = ['term', 'index', 'type', 'data', 'conf'];
const ROW_FIELDS: readonly (keyof CdcRow)[] = ['key', 'value', 'ts'];
/**
 * The kinds of object that are stored once for all state snapshots (keyframes): Raft log entries and CDC rows. Each kind is recognised by
 * its field names, in order of creation.
 */
export const DEDUPLICATED_OBJECT_FIELDS: readonly (readonly string[])[] = [ENTRY_FIELDS, ROW_FIELDS];
const ENTRY_KIND = 0;
const ROW_OF_CHANGES = 1;
/** The placeholder Raft term of a stored CDC row, which has no term. It is never read. */
const NO_TERM = -1;

/** How many blocks of log entries and rows stay unpacked, since a block that is read once is usually read again. */
const UNPACKED_MAX = 8;
/**
 * The size of the cache of record objects. Several peers ask for the same entry, and within this many consecutive ids they get the same
 * object.
 */
const AT_HAND = 8_192;

/** The log entries and rows that were added between two keyframes: their number, the length of each, and then their bytes. */
interface Block {
  readonly first: number;
  readonly stored: StoredBytes;
  /** The terms of the block's entries, kept unpacked because a log often asks for nothing else. A single number if all terms are equal. */
  readonly terms: number | Uint8Array | Int32Array;
}

interface Unpacked {
  readonly bytes: Uint8Array;
  /** The offset of each record in the block. */
  readonly starts: Uint32Array;
}

/**
 * Stores the Raft log entries and CDC rows of all state snapshots (keyframes), each only once. The same ones appear in many
 * snapshots: a log keeps hundreds of entries for seconds, three peers share them, and their data waits in sorters. They are unpacked on
 * demand, because a replay reads only the newest.
 */
export class KeyframeRecordPool implements RecordStorage {
  private readonly blocks: Block[] = [];
  private readonly unpacked = new Map<Block, Unpacked>();
  /** A cache of record objects, indexed by id modulo its size. */
  private readonly atHand: (KeptEntry | KeptRow | null)[] = Array.from({ length: AT_HAND }, () => null);
  private readonly freshLengths = new ByteWriter();
  private readonly freshRecords = new ByteWriter();
  private freshTerms: number[] = [];
  private count = 0;
  private codec: GraphCodec | null = null;

  constructor(private readonly store: ByteStore) {}

  /** Sets the codec for the pooled log entries and rows. It is the same codec that encodes the state snapshots (keyframes). */
  writtenBy(codec: GraphCodec): void {
    this.codec = codec;
  }

  add(record: object, kind: number): number {
    const start = this.freshRecords.length;
    must(this.codec, 'codec').writeRecord(record, this.freshRecords);
    this.freshLengths.varint(this.freshRecords.length - start);
    this.freshTerms.push(kind === ENTRY_KIND ? (record as Entry).term : NO_TERM);
    return this.count++;
  }

  get(id: number, kind: number): KeptEntry | KeptRow {
    const cacheSlot = id % AT_HAND;
    const cachedRecord = this.atHand[cacheSlot];
    if (cachedRecord?.id === id) return cachedRecord;
    const record = kind === ENTRY_KIND ? new KeptEntry(this, id) : new KeptRow(this, id);
    this.atHand[cacheSlot] = record;
    return record;
  }

  find(object: object): Kept | null {
    return object instanceof Kept && object.keeper === this ? object : null;
  }

  /** Clears the caches of unpacked records, which are rebuilt on demand. */
  forgetRead(): void {
    this.atHand.fill(null);
    this.unpacked.clear();
  }

  /** Puts the log entries and rows added since the last call into a new block. */
  seal(): void {
    const { freshLengths, freshRecords, freshTerms } = this;
    if (freshTerms.length === 0) return;
    const out = new ByteWriter();
    out.varint(freshTerms.length);
    out.appendAll(freshLengths);
    out.appendAll(freshRecords);
    const first = this.count - freshTerms.length;
    this.blocks.push({ first, stored: this.store.add(out.take()), terms: inFewBytes(freshTerms) });
    freshLengths.clear();
    freshRecords.clear();
    this.freshTerms = [];
  }

  read(id: number): object {
    const block = this.blockOf(id);
    const { bytes, starts } = this.unpack(block);
    return must(this.codec, 'codec').readRecord(bytes, must(starts[id - block.first], 'record'));
  }

  termOf(id: number): number {
    const { first, terms } = this.blockOf(id);
    return typeof terms === 'number' ? terms : must(terms[id - first], 'term');
  }

  private blockOf(id: number): Block {
    let low = 0;
    let high = this.blocks.length - 1;
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if ((this.blocks[middle] as Block).first <= id) low = middle;
      else high = middle - 1;
    }
    return must(this.blocks[low], 'block of a record');
  }

  private unpack(block: Block): Unpacked {
    const cachedBlock = this.unpacked.get(block);
    if (cachedBlock !== undefined) return cachedBlock;
    const [oldest] = this.unpacked.keys();
    if (oldest !== undefined && this.unpacked.size === UNPACKED_MAX) this.unpacked.delete(oldest);
    const bytes = this.store.read(block.stored);
    const unpackedBlock = { bytes, starts: startsIn(bytes) };
    this.unpacked.set(block, unpackedBlock);
    return unpackedBlock;
  }
}

/** Returns the offset of each record in a block, which begins with the lengths of all its records. */
function startsIn(block: Uint8Array): Uint32Array {
  const reader = new ByteReader(block);
  const count = reader.varint();
  const offsets = new Uint32Array(count);
  let offset = 0;
  for (let i = 0; i < count; i++) {
    offsets[i] = offset;
    offset += reader.varint();
  }
  for (let i = 0; i < count; i++) offsets[i] = (offsets[i] as number) + reader.offset;
  return offsets;
}

/** A log entry or row of a keyframe, whose contents are unpacked on first access. */
abstract class Kept<T extends object = object> {
  private read: T | null = null;

  constructor(
    readonly keeper: KeyframeRecordPool,
    readonly id: number,
  ) {}

  abstract get kind(): number;

  protected get contents(): T {
    this.read ??= this.keeper.read(this.id) as T;
    return this.read;
  }
}

class KeptEntry extends Kept<Entry> implements Entry {
  get kind(): number {
    return ENTRY_KIND;
  }

  get term(): number {
    return this.keeper.termOf(this.id);
  }

  get index(): number {
    return this.contents.index;
  }

  get type(): Entry['type'] {
    return this.contents.type;
  }

  get data(): Entry['data'] {
    return this.contents.data;
  }

  get conf(): Entry['conf'] {
    return this.contents.conf;
  }
}

class KeptRow extends Kept<CdcRow> implements CdcRow {
  get kind(): number {
    return ROW_OF_CHANGES;
  }

  get key(): CdcRow['key'] {
    return this.contents.key;
  }

  get value(): CdcRow['value'] {
    return this.contents.value;
  }

  get ts(): CdcRow['ts'] {
    return this.contents.ts;
  }
}

/** Returns the Raft terms of a block of log entries in a compact form. Each term must be at least 0, or `NO_TERM`. */
function inFewBytes(terms: readonly number[]): Block['terms'] {
  const first = terms.find((term) => term !== NO_TERM) ?? 0;
  if (terms.every((term) => term === first || term === NO_TERM)) return first;
  return terms.every((term) => term <= 0xff) ? Uint8Array.from(terms) : Int32Array.from(terms);
}
