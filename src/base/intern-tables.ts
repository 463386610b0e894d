import { SerialisedColumn } from './column.ts';
import { SHARED_EMPTY_LIST } from './lists.ts';
import { reachableObjects } from './reachable.ts';
import { ShapeRegistry } from './shapes.ts';

/** Strings up to this length are interned: stored once and referred to by id, for at most `WORDS_MAX` strings. */
const WORD_MAX = 24;
const WORDS_MAX = 60_000;

/** The tables of shapes, interned strings and shared objects that serialised states refer to by id. The ids are the same in all states. */
export class InternTables {
  readonly shapes: ShapeRegistry;
  /** The column that holds the root value of a serialised state. */
  readonly root: SerialisedColumn;
  readonly words: string[] = [];
  readonly common: unknown[] = [];
  readonly commonIds = new Map<unknown, number>();
  private readonly wordIds = new Map<string, number>();

  /** `kinds` has one list of field names for each kind of object that is stored apart as a record. */
  constructor(kinds: readonly (readonly string[])[]) {
    this.shapes = new ShapeRegistry(kinds);
    this.root = new SerialisedColumn(this.shapes.columns);
    this.commonId(SHARED_EMPTY_LIST);
  }

  /** Interns a string and returns its id. Undefined if the string is too long, or the table is full. */
  wordId(text: string): number | undefined {
    if (text.length > WORD_MAX) return undefined;
    let id = this.wordIds.get(text);
    if (id === undefined && this.words.length < WORDS_MAX) {
      id = this.words.length;
      this.words.push(text);
      this.wordIds.set(text, id);
    }
    return id;
  }

  commonId(value: unknown): number {
    let id = this.commonIds.get(value);
    if (id === undefined) {
      id = this.common.length;
      this.common.push(value);
      this.commonIds.set(value, id);
    }
    return id;
  }

  /** Registers the objects that two independent copies of a state both refer to as shared. Such objects never change. */
  shareCommon(a: object, b: object): void {
    const first = reachableObjects(a);
    for (const object of reachableObjects(b)) if (first.has(object)) this.commonId(object);
  }
}
