import { must } from './assert.ts';
import { SerialisedColumn } from './column.ts';
import { NORMALISE_LAYOUT_METHOD } from './normalise.ts';

/** The layout shared by all objects that have the same class and the same fields. */
export interface ObjectShape {
  readonly id: number;
  readonly proto: object | null;
  readonly keys: readonly string[];
  /** One column for each of the shape's fields. */
  readonly columns: readonly SerialisedColumn[];
  /** The shape's index in the list of record kinds; −1 if its objects are not records. */
  readonly record: number;
  readonly settles: boolean;
  /** True if objects of this shape are immutable: plain objects and frozen ones. */
  readonly isFixed: boolean;
}

/** A node of the trie that maps an object's field names, in order, to its shape. */
interface Step {
  readonly keys: readonly string[];
  readonly next: Map<string, Step>;
  /**
   * The field name that was last looked up in this node of the shape tree. `last` is the child node that it led to, cached because the next
   * lookup is usually the same.
   */
  lastKey: string;
  last: Step | null;
  shape: ObjectShape | null;
}

/** A registry of the shapes of all objects seen so far. */
export class ShapeRegistry {
  private readonly roots = new Map<object | null, Step>();
  private readonly all: ObjectShape[] = [];
  /** The columns of all shapes, in order of creation. */
  readonly columns: SerialisedColumn[] = [];

  private readonly kinds: readonly string[];

  /**
   * `kinds` lists the field names of each kind of record. An object with exactly those fields, in that order, counts as a record, and is
   * stored apart from the serialised state.
   */
  constructor(kinds: readonly (readonly string[])[]) {
    this.kinds = kinds.map((fields) => fields.join());
  }

  get(id: number): ObjectShape {
    return must(this.all[id], 'shape');
  }

  of(object: object): ObjectShape {
    const proto = Object.getPrototypeOf(object) as object | null;
    let step = this.roots.get(proto);
    if (step === undefined) {
      step = stepWith([]);
      this.roots.set(proto, step);
    }
    for (const key in object)
      step = step.lastKey === key && step.last !== null ? step.last : stepTo(step, key);
    if (step.shape === null) {
      const { keys } = step;
      step.shape = {
        id: this.all.length,
        proto,
        keys,
        columns: keys.map(() => new SerialisedColumn(this.columns)),
        record: this.kinds.indexOf(keys.join()),
        settles: NORMALISE_LAYOUT_METHOD in object,
        isFixed: proto === Object.prototype || Object.isFrozen(object),
      };
      this.all.push(step.shape);
    }
    return step.shape;
  }
}

function stepTo(step: Step, key: string): Step {
  let next = step.next.get(key);
  if (next === undefined) {
    next = stepWith([...step.keys, key]);
    step.next.set(key, next);
  }
  step.lastKey = key;
  step.last = next;
  return next;
}

function stepWith(keys: readonly string[]): Step {
  return { keys, next: new Map(), lastKey: '', last: null, shape: null };
}
