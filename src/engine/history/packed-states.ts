import type { PackedDelta } from '../../base/pack.ts';
import { DeltaPacker, unpackDelta } from '../../base/pack.ts';
import { ScratchBuffer } from '../../base/scratch-buffer.ts';
import type { SectionedBytes } from '../../base/sections.ts';
import { NO_SECTIONS } from '../../base/sections.ts';

/**
 * States form groups of `GROUP_SIZE`. The first of a group is stored in full, and every `ANCHOR_EVERY`th as a delta from it. Between
 * those anchors the deltas form a binary tree: an odd state refers to the one before, the next level to the one two before, and so
 * on. Reading any state therefore applies only a few deltas.
 */
const GROUP_SIZE = 1_024;
const ANCHOR_EVERY = 16;

/** A compressed state, with metadata (`about`) that can be read without unpacking it. */
export interface CompressedState<About> {
  readonly about: About;
  /** The state that this one is a delta from; null if it is stored in full. */
  base: CompressedState<About> | null;
  packed: PackedDelta;
  /** This serialised state's index within its group of delta-compressed states. It does not change when other states are dropped. */
  readonly place: number;
}

/**
 * A sequence of serialised states, oldest first. Two states of one run differ little, so most are stored as a delta from another.
 *
 *     ■──▶□   □──▶□   □──▶□   □──▶□   □──▶ …   □──▶ …   ■        ■ in full   □ delta
 *     ├──────▶┘       ├──────▶┘               │
 *     ├──────────────▶┘                       │
 *     └──────────────────────────────────────▶┘
 */
export class DeltaCompressedStates<About> {
  private readonly compressedStates: CompressedState<About>[] = [];
  private packedBytes = 0;
  /** Caches the state that was unpacked last: reads tend to stay close together, and the next state is stored as a delta from it. */
  private unpacked: { readonly of: CompressedState<About>; readonly state: SectionedBytes } | null = null;
  /** An LRU cache of the unpacked states that are stored in full; the most recently used is last. */
  private readonly wholes = new Map<CompressedState<About>, SectionedBytes>();
  private readonly scratch = new ScratchBuffer();
  private readonly packer = new DeltaPacker();

  /** `wholesMax` is how many of the states that are stored in full are cached decompressed. Reading any delta needs one of them. */
  constructor(private readonly wholesMax: number) {}

  get all(): readonly CompressedState<About>[] {
    return this.compressedStates;
  }

  get bytes(): number {
    return this.packedBytes;
  }

  get newest(): CompressedState<About> | null {
    return this.compressedStates[this.compressedStates.length - 1] ?? null;
  }

  push(about: About, unpacked: SectionedBytes): void {
    const { newest } = this;
    const place = newest === null ? 0 : (newest.place + 1) % GROUP_SIZE;
    const base = newest === null ? null : baseFor(place, newest);
    const packedDelta = this.packer.pack(unpacked, this.unpack(base));
    const state = { about, base, packed: packedDelta, place };
    this.compressedStates.push(state);
    this.packedBytes += packedDelta.bytes.length;
    this.unpacked = { of: state, state: unpacked };
  }

  /** Returns the bytes that {@link push} was given for `state`. They are valid until the next call. */
  unpack(state: CompressedState<About> | null): SectionedBytes {
    if (state === null) return NO_SECTIONS;
    if (state.base === null) return this.wholeOf(state);
    if (this.unpacked?.of !== state)
      this.unpacked = { of: state, state: unpackDelta(state.packed, this.unpack(state.base), this.scratch) };
    return this.unpacked.state;
  }

  /** Discards the newest state. */
  pop(): void {
    this.packedBytes -= this.compressedStates.pop()?.packed.bytes.length ?? 0;
  }

  /** Drops the serialised state at index `place`. The first state that was a delta from it replaces it as the base of the other such deltas. */
  drop(place: number): void {
    const [victim] = this.compressedStates.splice(place, 1);
    if (victim === undefined) return;
    this.packedBytes -= victim.packed.bytes.length;
    const [successor, ...others] = this.compressedStates
      .slice(place, place + GROUP_SIZE)
      .filter(({ base }) => base === victim);
    if (successor === undefined) return;
    this.rebase(successor, victim.base);
    for (const other of others) this.rebase(other, successor);
  }

  private rebase(state: CompressedState<About>, base: CompressedState<About> | null): void {
    const { bytes, ends } = this.unpack(state);
    // Copy the state's bytes, because unpacking its new delta base reuses the same buffer.
    const target = { bytes: bytes.slice(), ends };
    this.packedBytes -= state.packed.bytes.length;
    state.packed = this.packer.pack(target, this.unpack(base));
    state.base = base;
    this.packedBytes += state.packed.bytes.length;
  }

  private wholeOf(state: CompressedState<About>): SectionedBytes {
    const { wholes } = this;
    const unpackedState = wholes.get(state) ?? unpackDelta(state.packed, NO_SECTIONS, new ScratchBuffer());
    wholes.delete(state);
    wholes.set(state, unpackedState);
    for (const oldestState of wholes.keys()) {
      if (wholes.size <= this.wholesMax) break;
      wholes.delete(oldestState);
    }
    return unpackedState;
  }
}

/** Returns the state against which the next state, at index `place` of its group, is delta-encoded; null if it is stored in full. */
function baseFor<About>(place: number, newest: CompressedState<About>): CompressedState<About> | null {
  if (place === 0) return null;
  // The lowest set bit of the index `place` is the distance back to the state that serves as its delta base.
  const basePlace = place % ANCHOR_EVERY === 0 ? 0 : place - (place & -place);
  let baseState = newest;
  while (baseState.place > basePlace && baseState.base !== null) baseState = baseState.base;
  return baseState;
}
