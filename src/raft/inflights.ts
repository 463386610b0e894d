import { assert } from '../base/assert.ts';
import type { Settings } from './config.ts';

/** The limits on appends in flight: their number, and their payload bytes (`Infinity` for no limit). */
export type InflightLimits = Pick<Settings, 'maxInflightMsgs' | 'maxInflightBytes'>;

/** The initial ring buffer of appends in flight, with room for one append's last index and bytes. The buffer doubles when it is full. */
const ONE_SLOT = [0, 0];
const NO_SLOTS: number[] = [];

/**
 * The appends in flight to one follower: a sliding window with a limit on their number and a soft limit on their bytes. Each append is
 * identified by the index of its last entry.
 */
export class Inflights {
  private used = 0;
  private usedBytes = 0;
  /** The last index of the newest append. It is kept outside the ring buffer, because usually only one append is in flight. */
  private newest = 0;
  private newestBytes = 0;
  /** A ring buffer of the earlier appends in flight, with two numbers for each: its last index and its bytes. */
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

  /** True if no further append may be sent, because the limit on appends or on bytes is reached. */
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

  /** Clears the window of appends in flight. */
  reset(): void {
    this.start = 0;
    this.used = 0;
    this.usedBytes = 0;
  }

  /** Copies another window's contents into this one. */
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
    const usedSlots = 2 * (this.used - 1);
    if (usedSlots === this.ring.length) this.grow();
    const index = (this.start + usedSlots) % this.ring.length;
    this.ring[index] = this.newest;
    this.ring[index + 1] = this.newestBytes;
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
