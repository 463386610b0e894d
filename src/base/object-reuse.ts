import { SharedAcrossCopies } from './shared-across-copies.ts';
import { EMPTY_OBJECT_FIELDS } from './graph-tags.ts';
import type { ObjectFields, INTEGER_ARRAY_CLASSES, IntegerArray } from './graph-tags.ts';
import { RecordList } from './record-list.ts';
import { Rng } from './rng.ts';
import type { ObjectShape } from './shapes.ts';

/**
 * The table that tracks reused objects is reset once its size exceeds this multiple of the number of objects that the last restored state
 * reused.
 */
const GONE_MAX = 1.5;

/**
 * Lets deserialisation overwrite the objects of a discarded state instead of allocating new ones. The object at the same position usually
 * has the same type, and often the same contents. Each is reused at most once, unless it is immutable.
 */
export class ObjectReuse {
  /** For each object, the number of the last restored state that reused it. Most objects are reused every time, so the table rarely changes. */
  private taken = new Map<unknown, { state: number }>();
  private state = 0;
  private count = 0;

  /** Objects in `common` also belong to other states, and are never handed out to be overwritten. */
  constructor(private readonly common: { has(value: unknown): boolean }) {}

  /** Begins restoring another state, in which every object may be reused once more. */
  begin(): void {
    if (this.taken.size > GONE_MAX * this.count) this.taken = new Map();
    this.state++;
    this.count = 0;
  }

  /** Drops all references to the reused objects. */
  forget(): void {
    this.taken = new Map();
  }

  /** Returns `value` if it has this shape and can be reused: to be overwritten or, if the shape is immutable, kept as it is. Otherwise null. */
  fields(value: unknown, { proto, keys, isFixed }: ObjectShape): ObjectFields | null {
    if (typeof value !== 'object' || value === null) return null;
    if (Object.getPrototypeOf(value) !== proto || !hasKeys(value, keys)) return null;
    return isFixed ? (value as ObjectFields) : this.take(value as ObjectFields);
  }

  /**
   * Returns the fields of the discarded object `value`, so that a deserialised object of another shape at the same position can reuse their
   * contents.
   */
  fieldsOfOther(value: unknown): Readonly<ObjectFields> {
    return typeof value === 'object' && value !== null && !(value instanceof SharedAcrossCopies)
      ? (value as ObjectFields)
      : EMPTY_OBJECT_FIELDS;
  }

  list(value: unknown): unknown[] | null {
    return Array.isArray(value) ? this.take(value) : null;
  }

  emptyList(value: unknown): unknown[] | null {
    return Array.isArray(value) && value.length === 0 ? this.take(value) : null;
  }

  map(value: unknown): Map<unknown, unknown> | null {
    return value instanceof Map ? this.take(value as Map<unknown, unknown>) : null;
  }

  set(value: unknown): Set<unknown> | null {
    return value instanceof Set ? this.take(value as Set<unknown>) : null;
  }

  recordList(value: unknown): RecordList<object> | null {
    return value instanceof RecordList ? this.take(value as RecordList<object>) : null;
  }

  stream(value: unknown): Rng | null {
    return value instanceof Rng ? this.take(value) : null;
  }

  /**
   * Returns `value` for reuse if it is a typed array of this kind and length. A typed array cannot be frozen, so it belongs to one state:
   * its owner copies it.
   */
  integers(
    value: unknown,
    kind: (typeof INTEGER_ARRAY_CLASSES)[number],
    length: number,
  ): IntegerArray | null {
    return value instanceof kind && value.length === length ? this.take(value) : null;
  }

  private take<T>(value: T): T | null {
    const mark = this.taken.get(value);
    if (mark === undefined) {
      if (value instanceof SharedAcrossCopies || this.common.has(value)) return null;
      this.taken.set(value, { state: this.state });
    } else {
      if (mark.state === this.state) return null;
      mark.state = this.state;
    }
    this.count++;
    return value;
  }
}

function hasKeys(object: object, keys: readonly string[]): boolean {
  let i = 0;
  for (const key in object) if (key !== keys[i++]) return false;
  return i === keys.length;
}
