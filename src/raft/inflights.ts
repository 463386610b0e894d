import { assert } from '../base/assert.ts';
import { EMPTY, pushed, sliced } from '../base/lists.ts';

interface Inflight {
  readonly index: number;
  readonly bytes: number;
}

/**
 * Appends on their way to one follower: a sliding window limited in number and, softly, in bytes. Each is known by
 * the last index it carries.
 */
export class Inflights {
  private readonly max: number;
  private readonly maxBytes: number;
  /** Oldest first. */
  private sent: readonly Inflight[] = EMPTY;
  private usedBytes = 0;

  /** At most `max` appends; no further append once `maxBytes` payload bytes are in flight (`Infinity`: no limit). */
  constructor(max: number, maxBytes: number) {
    this.max = max;
    this.maxBytes = maxBytes;
  }

  /** Appends in flight. */
  get count(): number {
    return this.sent.length;
  }

  /** Payload bytes in flight. */
  get bytes(): number {
    return this.usedBytes;
  }

  /** No further append may be sent: the number is reached, or the bytes are. */
  full(): boolean {
    return this.sent.length === this.max || this.usedBytes >= this.maxBytes;
  }

  /** Records an append whose last entry is at `index`. */
  add(index: number, bytes: number): void {
    assert(!this.full(), 'inflight window is full');
    this.sent = pushed(this.sent, { index, bytes });
    this.usedBytes += bytes;
  }

  /** Frees every append whose last index is at or below `index`. */
  freeLE(index: number): void {
    let freed = 0;
    for (const append of this.sent) {
      if (append.index > index) break;
      this.usedBytes -= append.bytes;
      freed++;
    }
    if (freed > 0) this.sent = sliced(this.sent, freed);
  }

  /** Forgets everything in flight. */
  reset(): void {
    this.sent = EMPTY;
    this.usedBytes = 0;
  }

  /** A copy that goes its own way. */
  clone(): Inflights {
    const copy = new Inflights(this.max, this.maxBytes);
    copy.sent = sliced(this.sent);
    copy.usedBytes = this.usedBytes;
    return copy;
  }
}
