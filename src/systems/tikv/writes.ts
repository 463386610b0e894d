import type { StringPage, StringPool } from '../../base/string-pool.ts';
import { STRINGS_PER_PAGE } from '../../base/string-pool.ts';

const PAGE = 1_024;

/** The position in the write history that means "no write", as before a key's first write. */
export const NO_POSITION = -1;
/** The value recorded for a deletion. */
const DELETED = -1;

/** A fixed-size page of consecutive writes. */
class WritesPage {
  /** For each write: the index of its value's page in `stringPages` and the offset in that page, as one number; or `DELETED`. */
  readonly values = new Int32Array(PAGE);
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
    const place = this.count++;
    const offset = place % PAGE;
    if (offset === 0) this.pages.push(new WritesPage());
    const page = this.pageOf(place);
    page.values[offset] = value === null ? DELETED : this.internValue(value, page.stringPages);
    if (earlier !== NO_POSITION) {
      page.earlier ??= new Int32Array(PAGE).fill(NO_POSITION);
      page.earlier[offset] = earlier;
    }
    return place;
  }

  isDeleted(place: number): boolean {
    return this.pageOf(place).values[place % PAGE] === DELETED;
  }

  valueAt(place: number): string | null {
    const { values, stringPages } = this.pageOf(place);
    const value = values[place % PAGE] as number;
    if (value === DELETED) return null;
    return (stringPages[Math.floor(value / STRINGS_PER_PAGE)] as StringPage).at(value % STRINGS_PER_PAGE);
  }

  /** Returns the position of a key's last write before `end`, or `NO_POSITION`. `newest` is the position of the key's newest write. */
  lastBefore(newest: number, end: number): number {
    let place = newest;
    while (place >= end) place = this.pageOf(place).earlier?.[place % PAGE] ?? NO_POSITION;
    return place;
  }

  private pageOf(place: number): WritesPage {
    return this.pages[Math.floor(place / PAGE)] as WritesPage;
  }

  private internValue(value: string, held: StringPage[]): number {
    const { page, place } = this.strings.add(value);
    let pageIndex = held.lastIndexOf(page);
    if (pageIndex < 0) pageIndex = held.push(page) - 1;
    return pageIndex * STRINGS_PER_PAGE + place;
  }
}
