import { RECENT_DISTANCE_COUNT } from './pack-code.ts';

/** The match finder's hash table has 2^SLOT_BITS slots. Each holds a four-byte position, keyed by a hash of the bytes at that position. */
const SLOT_BITS = 17;
/** The number of bytes hashed at each position. */
const HASHED_BYTES = 6;
/**
 * The match finder indexes only one in this many positions of the delta's base. It finds a match that starts between two of them by
 * extending that match backwards.
 */
const BASE_INDEX_STRIDE = 4;
/** Only one in this many positions inside a copied range is indexed. */
const COPY_STRIDE = 8;
/**
 * The estimated cost in bits of encoding a copy of earlier bytes, by where they come from: the same position of the delta's base (home), a
 * recently used distance (newest first), or elsewhere.
 */
const HOME_BITS = 8;
const RECENT_BITS = [12, 14, 15, 15] as const satisfies { readonly length: typeof RECENT_DISTANCE_COUNT };
const ELSEWHERE_BITS = 27;
/** A match of this many bytes is long enough to end the search early, and ranks above any shorter match. */
const LONG_MATCH_BYTES = 48;
const LONG_MATCH_BONUS = 10_000;

/** The distances of the most recent copies, without duplicates, newest first. 0 marks an unused entry. */
export class RecentDistances {
  private readonly list = RECENT_BITS.map(() => 0);

  at(place: number): number {
    return this.list[place] as number;
  }

  /** Returns the index of a distance in the list, or `RECENT_DISTANCE_COUNT` if it is absent. */
  find(distance: number): number {
    let place = 0;
    while (place < RECENT_DISTANCE_COUNT && this.list[place] !== distance) place++;
    return place;
  }

  use(distance: number): void {
    const { list } = this;
    for (let i = Math.min(this.find(distance), RECENT_DISTANCE_COUNT - 1); i > 0; i--)
      list[i] = list[i - 1] as number;
    list[0] = distance;
  }
}

/** Allocates the hash table in which `MatchFinder` indexes earlier positions. */
export function newMatchTable(): Int32Array {
  return new Int32Array(1 << SLOT_BITS);
}

/** An LZ77 match finder: for a position in `all`, finds an earlier occurrence of the same bytes. */
export class MatchFinder {
  /** The length of the match that `find` found. `distance` is how far back it starts. */
  length = 0;
  distance = 0;
  /** The bits that the best match so far saves over literal bytes. */
  private gain = 0;

  /**
   * `all` holds the delta's base in its first `known` bytes, followed by the bytes to compress. `slots` is a hash table from {@link
   * newMatchTable} that is not in use elsewhere. `bitsOf` returns the cost of a range as literal bytes; the range may extend into the next
   * section.
   */
  constructor(
    private readonly all: Uint8Array,
    known: number,
    private readonly slots: Int32Array,
    private readonly bitsOf: (from: number, to: number) => number,
  ) {
    slots.fill(-1);
    this.note(0, known, BASE_INDEX_STRIDE);
  }

  /**
   * Looks for an earlier occurrence of the bytes at `at`; true if copying it is cheaper than literal bytes. `home` is the distance back to
   * the same position in the base that the delta is made against.
   */
  find(offset: number, home: number, recents: RecentDistances): boolean {
    this.gain = 0;
    this.offer(offset, home, HOME_BITS);
    if (this.gain > 0 && this.length >= LONG_MATCH_BYTES) return true;
    for (let i = 0; i < RECENT_DISTANCE_COUNT; i++) {
      this.offer(offset, recents.at(i), RECENT_BITS[i] as number);
      if (this.gain > 0 && this.length >= LONG_MATCH_BYTES) return true;
    }
    if (offset + HASHED_BYTES > this.all.length) return this.gain > 0;
    const slot = this.slotAt(offset);
    const place = this.slots[slot] as number;
    this.slots[slot] = offset;
    if (place >= 0) this.offer(offset, offset - place, ELSEWHERE_BITS);
    return this.gain > 0;
  }

  /** Returns by how many bytes the match found at `at` extends backwards, but not before `start`. */
  before(offset: number, start: number): number {
    const { all, distance } = this;
    let count = 0;
    while (
      offset - count > start &&
      offset - count > distance &&
      all[offset - count - 1] === all[offset - count - 1 - distance]
    )
      count++;
    return count;
  }

  /** Indexes a range that was just copied, so that later matches can refer to it. */
  copied(from: number, to: number): void {
    this.note(from + 1, to, COPY_STRIDE);
  }

  private note(from: number, to: number, stride: number): void {
    const end = Math.min(to, this.all.length - HASHED_BYTES + 1);
    for (let offset = from; offset < end; offset += stride) this.slots[this.slotAt(offset)] = offset;
  }

  private offer(offset: number, distance: number, bits: number): void {
    if (distance <= 0 || distance > offset) return;
    const { all } = this;
    const { length } = all;
    let end = offset;
    while (end < length && all[end] === all[end - distance]) end++;
    if (end === offset) return;
    const gain =
      end - offset < LONG_MATCH_BYTES ? this.bitsOf(offset, end) - bits : LONG_MATCH_BONUS + end - offset;
    if (gain <= this.gain) return;
    this.gain = gain;
    this.length = end - offset;
    this.distance = distance;
  }

  private slotAt(offset: number): number {
    const { all } = this;
    const lowWord =
      (all[offset] as number) |
      ((all[offset + 1] as number) << 8) |
      ((all[offset + 2] as number) << 16) |
      ((all[offset + 3] as number) << 24);
    const highWord = (all[offset + 4] as number) | ((all[offset + 5] as number) << 8);
    return Math.imul(Math.imul(lowWord, 0x9e3779b1) ^ highWord, 0x85ebca6b) >>> (32 - SLOT_BITS);
  }
}
