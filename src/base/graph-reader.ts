import { assert, must } from './assert.ts';
import { ByteReader } from './bytes.ts';
import type { SerialisedColumn } from './column.ts';
import { rewindColumnReaders } from './column.ts';
import type { ObjectReuse } from './object-reuse.ts';
import {
  BACK_REFERENCE_TAG,
  ARRAY_TAG,
  SHARED_OBJECT_TAG,
  EMPTY_ARRAY_TAG,
  FALSE_TAG,
  FLOAT_TAG,
  FUNCTION_TAG,
  INFINITY_TAG,
  INTEGER_ARRAY_CLASSES,
  TYPED_INTEGER_ARRAY_TAG,
  LATIN1_STRING_TAG,
  MAP_TAG,
  NON_NEGATIVE_INTEGER_TAG,
  NEGATIVE_INTEGER_TAG,
  EMPTY_OBJECT_FIELDS,
  NULL_TAG,
  OBJECT_TAG,
  PADDED_STRING_TAG,
  FIRST_RECORD_TAG,
  RECORD_LIST_TAG,
  SET_TAG,
  FIRST_SMALL_INTEGER_TAG,
  RNG_STREAM_TAG,
  TRUE_TAG,
  UNDEFINED_TAG,
  WIDE_STRING_TAG,
  INTERNED_STRING_TAG,
} from './graph-tags.ts';
import type { ObjectFields } from './graph-tags.ts';
import { readChars } from './chars.ts';
import type { RecordStorage } from './record-list.ts';
import { RecordList } from './record-list.ts';
import { Rng } from './rng.ts';
import type { ObjectShape } from './shapes.ts';
import type { RngStreamTable } from './rng-stream-table.ts';
import type { InternTables } from './intern-tables.ts';

/** The placeholder id of an object that is referenced only once, and so needs no real id. */
const UNSHARED_OBJECT_ID = -1;

/**
 * Reads one state, or one record, that `GraphCodec` has written. When a discarded state is being reused, `previous` is its value at the same
 * position: a class instance is overwritten in place, and an array or plain object is kept if its contents are unchanged.
 */
export class GraphReader {
  /**
   * False if a listener function could not be restored while deserialising. The object that held it must then be copied to get a new
   * listener.
   */
  isWhole = true;
  private isPlain = false;
  /** The id of the previous record in the current array. Record ids are stored as differences from it. */
  private lastRecord = 0;
  /** The number of objects read so far. */
  private ordinal = 0;
  /** The objects that are referenced more than once, by id. An object's id is its ordinal, and `places` lists them in ascending order. */
  private shared: Map<number, object> = EMPTY_MAP;
  private places: readonly number[] = [];
  private next = 0;
  private nextPlace = -1;

  /** The column that values are currently read from. */
  private column: SerialisedColumn;
  private from: ByteReader;

  constructor(
    private readonly records: RecordStorage,
    private readonly tables: InternTables,
    private readonly streams: RngStreamTable,
    private readonly reuse: ObjectReuse | null,
  ) {
    this.column = tables.root;
    this.from = this.column.from;
  }

  /** Reads a state: first the table of objects that are referenced more than once, then the root. */
  state(state: Uint8Array, previous: unknown): unknown {
    const from = new ByteReader(state);
    const places: number[] = [];
    let place = 0;
    for (let remaining = from.varint(); remaining > 0; remaining--) {
      place += from.varint();
      places.push(place);
    }
    this.shared = new Map();
    this.places = places;
    this.nextPlace = places[0] ?? -1;
    rewindColumnReaders(this.tables.shapes.columns, state, from.offset);
    return this.value(previous);
  }

  /** Reads a record, whose fields are all in one column. */
  record(column: SerialisedColumn): object {
    this.isPlain = true;
    this.goTo(column);
    return this.object(undefined);
  }

  private goTo(column: SerialisedColumn): void {
    this.column = column;
    this.from = column.from;
  }

  private value(previous: unknown): unknown {
    return this.valueOf(this.from.byte(), previous);
  }

  private valueOf(tag: number, previous: unknown): unknown {
    const { from } = this;
    if (tag >= FIRST_SMALL_INTEGER_TAG) return tag - FIRST_SMALL_INTEGER_TAG;
    if (tag >= FIRST_RECORD_TAG) {
      this.lastRecord += from.signed();
      return this.records.get(this.lastRecord, tag - FIRST_RECORD_TAG);
    }
    switch (tag) {
      case NULL_TAG:
        return null;
      case UNDEFINED_TAG:
        return undefined;
      case TRUE_TAG:
        return true;
      case FALSE_TAG:
        return false;
      case NON_NEGATIVE_INTEGER_TAG:
        return from.varint();
      case NEGATIVE_INTEGER_TAG:
        return -from.varint();
      case FLOAT_TAG:
        return from.float64();
      case INTERNED_STRING_TAG:
        return this.tables.words[from.varint()];
      case LATIN1_STRING_TAG:
      case WIDE_STRING_TAG:
        return this.letters(tag);
      case PADDED_STRING_TAG:
        return this.letters(from.byte()) + '.'.repeat(from.varint()) + this.letters(from.byte());
      case BACK_REFERENCE_TAG:
        return this.shared.get(from.varint());
      case SHARED_OBJECT_TAG:
        return this.tables.common[from.varint()];
      case INFINITY_TAG:
        return Infinity;
      case FUNCTION_TAG:
        if (typeof previous === 'function') return previous;
        this.isWhole = false;
        return null;
      case OBJECT_TAG:
        return this.object(previous);
      case EMPTY_ARRAY_TAG:
        return this.empty(previous);
      default:
        return this.container(tag, previous);
    }
  }

  private letters(tag: number): string {
    return readChars(this.from, this.from.varint(), tag === WIDE_STRING_TAG);
  }

  /** Deserialises a class instance or a plain object. The method `record` also uses it to read a record. */
  object(previous: unknown): object {
    const shape = this.tables.shapes.get(this.from.varint());
    const { column } = this;
    const object = this.fieldsOf(shape, previous);
    this.goTo(column);
    return object;
  }

  private fieldsOf(shape: ObjectShape, previous: unknown): object {
    const id = this.begin();
    const reusableFields = this.reuse?.fields(previous, shape) ?? null;
    if (reusableFields === null) return this.newFields(shape, previous, id);
    if (shape.isFixed)
      return id === UNSHARED_OBJECT_ID
        ? this.sameFields(reusableFields, shape)
        : this.newFields(shape, reusableFields, id);
    if (id !== UNSHARED_OBJECT_ID) this.shared.set(id, reusableFields);
    const { columns } = shape;
    let i = 0;
    for (const key in reusableFields) {
      this.goTo(columns[i++] as SerialisedColumn);
      const previousValue = reusableFields[key];
      const value = this.value(previousValue);
      if (value !== previousValue) reusableFields[key] = value;
    }
    return reusableFields;
  }

  /**
   * Reads an immutable object. Returns `previous`, the discarded state's object at this position, if all its fields are unchanged, and otherwise
   * a new object.
   */
  private sameFields(previous: ObjectFields, { proto, keys, columns }: ObjectShape): ObjectFields {
    let object: ObjectFields | null = null;
    let i = 0;
    for (const key in previous) {
      this.goTo(columns[i] as SerialisedColumn);
      const previousValue = previous[key];
      const value = this.value(previousValue);
      if (object === null && value !== previousValue) {
        object = create(proto);
        for (let j = 0; j < i; j++) object[keys[j] as string] = previous[keys[j] as string];
      }
      if (object !== null) object[key] = value;
      i++;
    }
    return object ?? previous;
  }

  private newFields({ proto, keys, columns }: ObjectShape, previous: unknown, id: number): ObjectFields {
    const object = create(proto);
    if (id !== UNSHARED_OBJECT_ID) this.shared.set(id, object);
    const previousFields = this.reuse?.fieldsOfOther(previous) ?? EMPTY_OBJECT_FIELDS;
    for (let i = 0; i < keys.length; i++) {
      if (!this.isPlain) this.goTo(columns[i] as SerialisedColumn);
      object[keys[i] as string] = this.value(previousFields[keys[i] as string]);
    }
    return object;
  }

  private container(tag: number, previous: unknown): object {
    const length = this.from.varint();
    switch (tag) {
      case ARRAY_TAG:
        return this.array(length, previous);
      case MAP_TAG:
        return this.map(length, previous);
      case SET_TAG:
        return this.set(length, previous);
      case RECORD_LIST_TAG:
        return this.recordList(length, previous);
      case RNG_STREAM_TAG:
        return this.stream(length, previous);
      default:
        assert(tag === TYPED_INTEGER_ARRAY_TAG, `no such thing in a state: ${tag}`);
        return this.integers(length, previous);
    }
  }

  private empty(previous: unknown): unknown[] {
    const id = this.begin();
    const list = this.reuse?.emptyList(previous) ?? [];
    if (id !== UNSHARED_OBJECT_ID) this.shared.set(id, list);
    return list;
  }

  private array(length: number, previous: unknown): unknown[] {
    const id = this.begin();
    const reusableList = this.reuse?.list(previous) ?? null;
    let list: unknown[] | null = reusableList?.length === length && id === UNSHARED_OBJECT_ID ? null : [];
    if (id !== UNSHARED_OBJECT_ID && list !== null) this.shared.set(id, list);
    this.lastRecord = 0;
    const { column } = this;
    this.goTo(column.items);
    for (let i = 0; i < length; i++) {
      const previousItem = reusableList?.[i];
      const value = this.value(previousItem);
      if (list === null && value !== previousItem) list = (reusableList ?? []).slice(0, i);
      list?.push(value);
    }
    this.goTo(column);
    return list ?? (reusableList as unknown[]);
  }

  private recordList(length: number, previous: unknown): RecordList<object> {
    const id = this.begin();
    const list = this.reuse?.recordList(previous) ?? new RecordList<object>();
    if (id !== UNSHARED_OBJECT_ID) this.shared.set(id, list);
    list.become(this.records, length === 0 ? -1 : this.from.byte(), length);
    const { from } = this.column.items;
    let number = 0;
    for (let i = 0; i < length; i++) {
      number += from.signed();
      list.setNumber(i, number);
    }
    return list;
  }

  private stream(number: number, previous: unknown): Rng {
    const id = this.begin();
    const stream = this.reuse?.stream(previous) ?? Rng.fromSeed(0);
    if (id !== UNSHARED_OBJECT_ID) this.shared.set(id, stream);
    this.streams.restore(stream, number, this.column.items.from.varint());
    return stream;
  }

  private map(length: number, previous: unknown): Map<unknown, unknown> {
    const id = this.begin();
    const reusableMap = this.reuse?.map(previous) ?? null;
    const { column } = this;
    const map =
      reusableMap?.size === length && id === UNSHARED_OBJECT_ID
        ? this.sameMap(reusableMap, column)
        : this.entries(new Map(), length, reusableMap, column, id);
    this.goTo(column);
    return map;
  }

  /** Reads a map. Returns `former` if it has the same entries in the same order, and otherwise a new map. */
  private sameMap(former: Map<unknown, unknown>, column: SerialisedColumn): Map<unknown, unknown> {
    let entriesRead = 0;
    for (const [formerKey, formerValue] of former) {
      this.goTo(column.keys);
      const key = this.value(undefined);
      const previousValue = key === formerKey ? formerValue : former.get(key);
      this.goTo(column.items);
      const value = this.value(previousValue);
      if (key !== formerKey || value !== previousValue) {
        const map = new Map([...former].slice(0, entriesRead)).set(key, value);
        return this.entries(map, former.size - entriesRead - 1, former, column, UNSHARED_OBJECT_ID);
      }
      entriesRead++;
    }
    return former;
  }

  /** Reads `left` more entries into `map`. */
  private entries(
    map: Map<unknown, unknown>,
    left: number,
    former: ReadonlyMap<unknown, unknown> | null,
    column: SerialisedColumn,
    id: number,
  ): Map<unknown, unknown> {
    if (id !== UNSHARED_OBJECT_ID) this.shared.set(id, map);
    for (let i = 0; i < left; i++) {
      this.goTo(column.keys);
      const key = this.value(undefined);
      this.goTo(column.items);
      map.set(key, this.value(former?.get(key)));
    }
    return map;
  }

  private set(length: number, previous: unknown): Set<unknown> {
    const id = this.begin();
    const reusableSet = id === UNSHARED_OBJECT_ID ? (this.reuse?.set(previous) ?? null) : null;
    const set = new Set<unknown>();
    if (id !== UNSHARED_OBJECT_ID) this.shared.set(id, set);
    const { column } = this;
    this.goTo(column.items);
    for (let i = 0; i < length; i++) set.add(this.value(undefined));
    this.goTo(column);
    return reusableSet !== null && sameInOrder(reusableSet, set) ? reusableSet : set;
  }

  private integers(length: number, previous: unknown): object {
    const kind = must(INTEGER_ARRAY_CLASSES[this.from.byte()], 'kind of array');
    const list = this.reuse?.integers(previous, kind, length) ?? new kind(length);
    const id = this.begin();
    if (id !== UNSHARED_OBJECT_ID) this.shared.set(id, list);
    const { from } = this.column.items;
    let last = 0;
    for (let i = 0; i < length; i++) {
      last += from.signed();
      list[i] = last;
    }
    return list;
  }

  /** Begins reading the next object. Returns its id if it is referenced more than once, even from its own contents; otherwise `UNSHARED_OBJECT_ID`. */
  private begin(): number {
    if (this.ordinal++ !== this.nextPlace) return UNSHARED_OBJECT_ID;
    const id = this.nextPlace;
    this.nextPlace = this.places[++this.next] ?? -1;
    return id;
  }
}

/** An empty table of multiply referenced objects. It is used when reading a record, since the objects inside a record have no ids. */
const EMPTY_MAP = new Map<number, object>();

function create(proto: object | null): ObjectFields {
  return proto === Object.prototype ? {} : (Object.create(proto) as ObjectFields);
}

function sameInOrder(a: ReadonlySet<unknown>, b: ReadonlySet<unknown>): boolean {
  if (a.size !== b.size) return false;
  const otherValues = b.values();
  for (const value of a) if (otherValues.next().value !== value) return false;
  return true;
}
