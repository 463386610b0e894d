import { assert } from '../base/assert.ts';
import type { Settings } from './config.ts';

/** At most so many appends; no further one once so many payload bytes are in flight (`Infinity`: no limit). */
export type InflightLimits = Pick<Settings, 'maxInflightMsgs' | 'maxInflightBytes'>;

/** The first ring; a full one doubles. */
const ONE_SLOT = [0, 0];
const NO_SLOTS: number[] = [];

/**
 * Appends on their way to one follower: a sliding window limited in number and, softly, in bytes. Each is known by
 * the last index it carries.
 */
export class Inflights {
  private used = 0;
  private usedBytes = 0;
  /** Last index of the newest append. Usually it is the only one in flight, and the ring stays untouched. */
  private newest = 0;
  private newestBytes = 0;
  /** Two numbers for each earlier append: last index and bytes. */
  private ring: number[] = NO_SLOTS;
  private start = 0;

  constructor(readonly limits: InflightLimits) {}

  /** Appends in flight. */
  get count(): number {
    return this.used;
  }

  /** Payload bytes in flight. */
  get bytes(): number {
    return this.usedBytes;
  }

  /** No further append may be sent: the number is reached, or the bytes are. */
  full(): boolean {
    return this.used === this.limits.maxInflightMsgs || this.usedBytes >= this.limits.maxInflightBytes;
  }

  /** Records an append whose last entry is at `index`. */
  add(index: number, bytes: number): void {
    assert(!this.full(), 'inflight window is full');
    if (this.used > 0) this.retireNewest();
    this.newest = index;
    this.newestBytes = bytes;
    this.used++;
    this.usedBytes += bytes;
  }

  /** Frees every append whose last index is at or below `index`. */
  freeLE(index: number): void {
    if (index >= this.newest) this.reset();
    while (this.used > 1 && (this.ring[this.start] as number) <= index) this.pop();
  }

  /** Forgets everything in flight. */
  reset(): void {
    this.start = 0;
    this.used = 0;
    this.usedBytes = 0;
  }

  /** Takes over a copy of another window. */
  copyFrom(from: Inflights): this {
    this.used = from.used;
    this.usedBytes = from.usedBytes;
    this.newest = from.newest;
    this.newestBytes = from.newestBytes;
    this.start = from.used > 1 ? from.start : 0;
    this.ring = from.used > 1 ? from.ring.slice() : NO_SLOTS;
    return this;
  }

  private retireNewest(): void {
    const taken = 2 * (this.used - 1);
    if (taken === this.ring.length) this.grow();
    const at = (this.start + taken) % this.ring.length;
    this.ring[at] = this.newest;
    this.ring[at + 1] = this.newestBytes;
  }

  private pop(): void {
    this.usedBytes -= this.ring[this.start + 1] as number;
    this.used--;
    this.start += 2;
    if (this.start === this.ring.length) this.start = 0;
  }

  private grow(): void {
    const { ring, start } = this;
    this.ring = ring.slice(start).concat(ring.slice(0, start), ring.length === 0 ? ONE_SLOT : ring);
    this.start = 0;
  }
}
