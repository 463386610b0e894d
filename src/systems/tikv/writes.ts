import type { StringPage, StringPool } from '../../base/string-pool.ts';
import { STRINGS_PER_PAGE } from '../../base/string-pool.ts';

const PAGE_SIZE = 1_024;

/** The position in the write history that means "no write", as before a key's first write. */
export const NO_POSITION = -1;
/** The value recorded for a deletion. */
const DELETED_MARKER = -1;

/** A fixed-size page of consecutive writes. */
class WritesPage {
  /** For each write: the index of its value's page in `stringPages` and the offset in that page, as one number; or `DELETED_MARKER`. */
  readonly values = new Int32Array(PAGE_SIZE);
  /** For each write, the position of the previous write to its key. Null if every write on this page is its key's first. */
  earlier: Int32Array | null = null;
  readonly stringPages: StringPage[] = [];
}

/**
 * The history of writes to a tree, by position. Each write has its value (null for a deletion) and the position of the previous write to
 * the same key; the keys are in the tree. The layout is compact and paged, because a run with history keeps every write: 4 bytes per write,
 * 4 more where keys are overwritten, and the value in a pool that all replicas share.
 */
export class Writes {
  private count = 0;
  private readonly pages: WritesPage[] = [];

  /** `strings` is the pool that holds the values. */
  constructor(private readonly strings: StringPool) {}

  get length(): number {
    return this.count;
  }

  /** Appends a write and returns its position. */
  add(value: string | null, earlier: number): number {
    const position = this.count++;
    const offset = position % PAGE_SIZE;
    if (offset === 0) this.pages.push(new WritesPage());
    const page = this.pageOf(position);
    page.values[offset] = value === null ? DELETED_MARKER : this.internValue(value, page.stringPages);
    if (earlier !== NO_POSITION) {
      page.earlier ??= new Int32Array(PAGE_SIZE).fill(NO_POSITION);
      page.earlier[offset] = earlier;
    }
    return position;
  }

  isDeleted(place: number): boolean {
    return this.pageOf(place).values[place % PAGE_SIZE] === DELETED_MARKER;
  }

  valueAt(place: number): string | null {
    const { values, stringPages } = this.pageOf(place);
    const value = values[place % PAGE_SIZE] as number;
    if (value === DELETED_MARKER) return null;
    return (stringPages[Math.floor(value / STRINGS_PER_PAGE)] as StringPage).at(value % STRINGS_PER_PAGE);
  }

  /** Returns the position of a key's last write before `end`, or `NO_POSITION`. `newest` is the position of the key's newest write. */
  lastBefore(newest: number, end: number): number {
    let position = newest;
    while (position >= end) position = this.pageOf(position).earlier?.[position % PAGE_SIZE] ?? NO_POSITION;
    return position;
  }

  private pageOf(place: number): WritesPage {
    return this.pages[Math.floor(place / PAGE_SIZE)] as WritesPage;
  }

  private internValue(value: string, held: StringPage[]): number {
    const { page, place } = this.strings.add(value);
    let pageIndex = held.lastIndexOf(page);
    if (pageIndex < 0) pageIndex = held.push(page) - 1;
    return pageIndex * STRINGS_PER_PAGE + place;
  }
}
