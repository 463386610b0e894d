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
  private start = 0;
  private used = 0;
  private usedBytes = 0;
  /** Two numbers for each slot: last index and bytes. */
  private ring: number[] = NO_SLOTS;

  constructor(private readonly limits: InflightLimits) {}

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
    if (2 * this.used === this.ring.length) this.grow();
    let at = this.start + 2 * this.used;
    if (at >= this.ring.length) at -= this.ring.length;
    this.ring[at] = index;
    this.ring[at + 1] = bytes;
    this.used++;
    this.usedBytes += bytes;
  }

  /** Frees every append whose last index is at or below `index`. */
  freeLE(index: number): void {
    while (this.used > 0 && (this.ring[this.start] as number) <= index) this.pop();
  }

  /** Forgets everything in flight. */
  reset(): void {
    this.start = 0;
    this.used = 0;
    this.usedBytes = 0;
  }

  /** A copy that goes its own way. */
  clone(): Inflights {
    const copy = new Inflights(this.limits);
    if (this.used === 0) return copy;
    copy.start = this.start;
    copy.used = this.used;
    copy.usedBytes = this.usedBytes;
    copy.ring = this.ring.slice();
    return copy;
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
