import { assert } from './assert.ts';
import { BitReader, BitWriter } from './bits.ts';
import { zigzagDecode, zigzagEncode } from './bytes.ts';
import { MatchFinder, newMatchTable, RecentDistances } from './match-finder.ts';
import {
  countSymbol,
  extraBitCount,
  FIRST_BASE_COPY_SYMBOL,
  FIRST_TARGET_COPY_SYMBOL,
  FIRST_RECENT_COPY_SYMBOL,
  SAME_OFFSET_COPY_SYMBOL,
  readIntegerOfSymbol,
  DeltaPrefixCodes,
  RECENT_DISTANCE_COUNT,
  SymbolStatistics,
  symbolOfInteger,
} from './pack-code.ts';
import type { SectionPrefixCodes } from './pack-code.ts';
import type { PrefixCode } from './prefix-code.ts';
import { ScratchBuffer } from './scratch-buffer.ts';
import type { SectionedBytes } from './sections.ts';
import { sectionStart } from './sections.ts';

/**
 * The packer first builds its Huffman codes after this many deltas, and again each time the count has grown `LEARN_AGAIN`-fold. It learns
 * from the latest half of the deltas.
 */
const LEARN_FIRST = 16;
const LEARN_AGAIN = 8;
const MATCH_TABLE = newMatchTable();
const PACK_BUFFER = new ScratchBuffer();

/** A compressed delta, and the code needed to decode it. */
export interface PackedDelta {
  readonly bytes: Uint8Array;
  readonly code: DeltaPrefixCodes;
}

interface Piece {
  /** The number of literal bytes before the copy. */
  readonly fresh: number;
  readonly length: number;
  readonly distance: number;
}

interface Plan {
  readonly pieces: readonly Piece[];
  readonly code: DeltaPrefixCodes;
  /** The delta's base bytes, followed by the bytes to compress. Valid only until the next plan is made, which reuses the buffer. */
  readonly all: Uint8Array;
}

/** Receives every value of a delta in the order of writing, to encode or to count it. */
interface Visitor {
  size(value: number): void;
  sameSize(value: number): void;
  fresh(section: number, value: number): void;
  byte(section: number, byte: number, step: number): void;
  length(section: number, value: number): void;
  /**
   * Receives how far back a copy of earlier bytes begins. `others` is the first symbol of the range in which this kind of distance is
   * coded.
   */
  distance(others: number, value: number): void;
}

/**
 * A delta compressor. It encodes each `target` as copies from its base or from `target` itself, with literal bytes between them. Two states
 * of one run differ little, and mostly in place:
 *
 *     base ┊ target …           piece   count of literal bytes, these bytes, length of the copy, and how far back it begins:
 *       ◀──── distance ────┤            at the same place of the same section, as one of the last four, or elsewhere
 *
 * The inputs of one packer are similar, so it learns each section's symbol frequencies, and no delta has to carry a code table.
 */
export class DeltaPacker {
  private code = new DeltaPrefixCodes(null);
  private statistics: SymbolStatistics | null = null;
  private count = 0;
  private learnAt = LEARN_FIRST;

  pack(target: SectionedBytes, base: SectionedBytes): PackedDelta {
    const { code } = this;
    const plan = planOf(target, base, code);
    const out = new BitWriter();
    out.write(target.bytes.length, 30);
    visit(plan, target, base, writerOf(code, out));
    if (base.bytes.length > 0) this.learn(plan, target, base);
    return { bytes: out.take(), code };
  }

  private learn(plan: Plan, target: SectionedBytes, base: SectionedBytes): void {
    this.count++;
    if (this.count > this.learnAt / 2) {
      this.statistics ??= new SymbolStatistics();
      this.statistics.differences++;
      visit(plan, target, base, counterOf(this.statistics));
    }
    if (this.count < this.learnAt) return;
    this.code = new DeltaPrefixCodes(this.statistics);
    this.statistics = null;
    this.learnAt *= LEARN_AGAIN;
  }
}

function writerOf(code: DeltaPrefixCodes, out: BitWriter): Visitor {
  const write = (prefixCode: PrefixCode, value: number, others = 0): void => {
    const extraBits = extraBitCount(value);
    prefixCode.write(others + symbolOfInteger(value), out);
    if (extraBits > 0) out.write(value & ((1 << extraBits) - 1), extraBits);
  };
  return {
    size: (value) => write(code.size, value),
    sameSize: (value) => write(code.sameSize, value),
    fresh: (section, value) => write(code.of(section).fresh, value),
    length: (section, value) => write(code.of(section).length, value),
    distance: (others, value) => write(code.distance, value, others),
    byte: (section, byte, step) => {
      const sectionCodes = code.of(section);
      sectionCodes.byte.write(sectionCodes.hasSteps ? step : byte, out);
    },
  };
}

function counterOf(statistics: SymbolStatistics): Visitor {
  const { all, size, sameSize, distance } = statistics;
  return {
    size: (value) => countSymbol(size, symbolOfInteger(value)),
    sameSize: (value) => countSymbol(sameSize, symbolOfInteger(value)),
    distance: (others, value) => countSymbol(distance, others + symbolOfInteger(value)),
    fresh: (section, value) => {
      countSymbol(all.fresh, symbolOfInteger(value));
      countSymbol(statistics.of(section).fresh, symbolOfInteger(value));
    },
    length: (section, value) => {
      countSymbol(all.length, symbolOfInteger(value));
      countSymbol(statistics.of(section).length, symbolOfInteger(value));
    },
    byte: (section, byte, step) => {
      const sectionCounts = statistics.of(section);
      countSymbol(all.bytes, byte);
      countSymbol(sectionCounts.bytes, byte);
      countSymbol(sectionCounts.steps, step);
    },
  };
}

/**
 * Decompresses the bytes that {@link DeltaPacker.pack} compressed, given the same `base`. The result is valid until the scratch buffer
 * `room` is used again. `base` may itself be in `room`.
 */
export function unpackDelta(
  { bytes, code }: PackedDelta,
  base: SectionedBytes,
  room: ScratchBuffer,
): SectionedBytes {
  const from = new BitReader(bytes);
  const start = base.bytes.length;
  const baseAndTarget = room.begin(base.bytes, from.read(30));
  const sectionEnds = readEnds(from, code, base);
  const places = new Places(base, sectionEnds, code);
  const recents = new RecentDistances();
  let offset = start;
  for (;;) {
    places.goTo(offset - start);
    const copyAt = offset + readIntegerOfSymbol(places.code.fresh.read(from), from);
    assert(copyAt <= baseAndTarget.length, 'more bytes than the whole has');
    while (offset < copyAt) {
      places.goTo(offset - start);
      const symbol = places.code.byte.read(from);
      baseAndTarget[offset] = places.code.hasSteps
        ? symbol + places.byteAtHome(baseAndTarget, offset)
        : symbol;
      offset++;
    }
    if (offset === baseAndTarget.length) return { bytes: baseAndTarget.subarray(start), ends: sectionEnds };
    places.goTo(offset - start);
    const length = readIntegerOfSymbol(places.code.length.read(from), from);
    const distance = readDistance(from, code, places.home, recents);
    recents.use(distance);
    assert(
      distance > 0 && distance <= offset && offset + length <= baseAndTarget.length,
      'a piece lies outside of the whole',
    );
    copyWithin(baseAndTarget, offset, length, distance);
    offset += length;
  }
}

function readDistance(
  from: BitReader,
  code: DeltaPrefixCodes,
  home: number,
  recents: RecentDistances,
): number {
  const symbol = code.distance.read(from);
  if (symbol === SAME_OFFSET_COPY_SYMBOL) return home;
  if (symbol < FIRST_TARGET_COPY_SYMBOL) return recents.at(symbol - FIRST_RECENT_COPY_SYMBOL);
  if (symbol < FIRST_BASE_COPY_SYMBOL) return readIntegerOfSymbol(symbol - FIRST_TARGET_COPY_SYMBOL, from);
  return home + zigzagDecode(readIntegerOfSymbol(symbol - FIRST_BASE_COPY_SYMBOL, from));
}

/**
 * A cursor over the bytes being compressed. It tracks the current section, that section's prefix codes, and `home`: the distance back to
 * the same position in the delta's base.
 */
class Places {
  section = 0;
  home: number;
  code: SectionPrefixCodes;
  private end: number;
  private readonly start: number;

  constructor(
    private readonly base: SectionedBytes,
    private readonly sectionEnds: readonly number[],
    private readonly codes: DeltaPrefixCodes,
  ) {
    this.code = codes.of(0);
    this.start = base.bytes.length;
    this.end = sectionEnds[0] ?? 0;
    this.home = this.start;
  }

  /** Returns the byte of the delta's base at the position that corresponds to `at` in the bytes being compressed. */
  byteAtHome(all: Uint8Array, offset: number): number {
    return this.home > 0 ? (all[offset - this.home] as number) : 0;
  }

  /** Returns the cost in bits of a range as literal bytes, in the current section's code even if the range extends past that section. */
  bitsOf(all: Uint8Array, from: number, to: number): number {
    const { byte: byteCode, hasSteps } = this.code;
    let bits = 0;
    for (let offset = from; offset < to; offset++) {
      const byte = all[offset] as number;
      bits += byteCode.bitsOf(hasSteps ? (byte - this.byteAtHome(all, offset)) & 0xff : byte);
    }
    return bits;
  }

  /** Moves the cursor forward to offset `at` of the bytes being compressed. */
  goTo(offset: number): void {
    if (offset < this.end) return;
    const { sectionEnds, base } = this;
    while (offset >= (sectionEnds[this.section] as number) && this.section < sectionEnds.length - 1)
      this.section++;
    this.end = sectionEnds[this.section] as number;
    this.code = this.codes.of(this.section);
    const begin = this.section === 0 ? 0 : (sectionEnds[this.section - 1] as number);
    this.home = this.start + begin - sectionStart(base, this.section);
  }
}

/** Splits the bytes to compress into LZ77 sequences: literal bytes, then a copy of earlier bytes. The last sequence's copy has length 0. */
function planOf(target: SectionedBytes, base: SectionedBytes, code: DeltaPrefixCodes): Plan {
  const start = base.bytes.length;
  const baseAndTarget = PACK_BUFFER.begin(base.bytes, target.bytes.length);
  baseAndTarget.set(target.bytes, start);
  const places = new Places(base, target.ends, code);
  const matchFinder = new MatchFinder(baseAndTarget, start, MATCH_TABLE, (from, to) =>
    places.bitsOf(baseAndTarget, from, to),
  );
  const recents = new RecentDistances();
  const pieces: Piece[] = [];
  let literalStart = start;
  let offset = start;
  while (offset < baseAndTarget.length) {
    places.goTo(offset - start);
    if (!matchFinder.find(offset, places.home, recents)) {
      offset++;
      continue;
    }
    const { distance } = matchFinder;
    const before = matchFinder.before(offset, literalStart);
    const end = offset + matchFinder.length;
    pieces.push({ fresh: offset - before - literalStart, length: end - offset + before, distance });
    recents.use(distance);
    matchFinder.copied(offset, end);
    offset = end;
    literalStart = end;
  }
  pieces.push({ fresh: offset - literalStart, length: 0, distance: 0 });
  return { pieces, all: baseAndTarget, code };
}

function visit(
  { pieces, all, code }: Plan,
  target: SectionedBytes,
  base: SectionedBytes,
  visitor: Visitor,
): void {
  const start = base.bytes.length;
  visitEnds(target, base, visitor);
  const places = new Places(base, target.ends, code);
  const recents = new RecentDistances();
  let offset = 0;
  for (const { fresh, length, distance } of pieces) {
    places.goTo(offset);
    visitor.fresh(places.section, fresh);
    for (const end = offset + fresh; offset < end; offset++) {
      places.goTo(offset);
      const byte = target.bytes[offset] as number;
      visitor.byte(places.section, byte, (byte - places.byteAtHome(all, start + offset)) & 0xff);
    }
    if (length === 0) return;
    places.goTo(offset);
    const { section, home } = places;
    visitor.length(section, length);
    const recent = recents.find(distance);
    if (distance === home) visitor.distance(SAME_OFFSET_COPY_SYMBOL, 0);
    else if (recent < RECENT_DISTANCE_COUNT) visitor.distance(FIRST_RECENT_COPY_SYMBOL + recent, 0);
    else if (distance <= offset) visitor.distance(FIRST_TARGET_COPY_SYMBOL, distance);
    else visitor.distance(FIRST_BASE_COPY_SYMBOL, zigzagEncode(distance - home));
    recents.use(distance);
    offset += length;
  }
}

/**
 * Passes each section's size to `visitor`, as its difference from that section's size in the delta's base. The differences are run-length
 * coded, because most are 0.
 */
function visitEnds(target: SectionedBytes, base: SectionedBytes, visitor: Visitor): void {
  const { ends } = target;
  visitor.size(ends.length);
  let sameSizeCount = 0;
  for (let section = 0; section < ends.length; section++) {
    const sizeDelta = sizeOf(target, section) - sizeOf(base, section);
    if (sizeDelta === 0) {
      sameSizeCount++;
    } else {
      visitor.sameSize(sameSizeCount);
      visitor.size(zigzagEncode(sizeDelta));
      sameSizeCount = 0;
    }
  }
  visitor.sameSize(sameSizeCount);
}

function readEnds(from: BitReader, code: DeltaPrefixCodes, base: SectionedBytes): number[] {
  const sectionCount = readIntegerOfSymbol(code.size.read(from), from);
  const sectionEnds: number[] = [];
  let end = 0;
  for (;;) {
    for (
      let sameSizeCount = readIntegerOfSymbol(code.sameSize.read(from), from);
      sameSizeCount > 0;
      sameSizeCount--
    ) {
      end += sizeOf(base, sectionEnds.length);
      sectionEnds.push(end);
    }
    if (sectionEnds.length >= sectionCount) return sectionEnds;
    const sizeDelta = zigzagDecode(readIntegerOfSymbol(code.size.read(from), from));
    end += sizeOf(base, sectionEnds.length) + sizeDelta;
    sectionEnds.push(end);
  }
}

function sizeOf(of: SectionedBytes, section: number): number {
  const end = of.ends[section];
  return end === undefined ? 0 : end - sectionStart(of, section);
}

/** Copies `length` bytes from `distance` back. Goes byte by byte if the copy is short or overlaps its source. */
function copyWithin(bytes: Uint8Array, offset: number, length: number, distance: number): void {
  if (length < 48 || distance < length)
    for (let i = offset; i < offset + length; i++) bytes[i] = bytes[i - distance] as number;
  else bytes.copyWithin(offset, offset - distance, offset - distance + length);
}
