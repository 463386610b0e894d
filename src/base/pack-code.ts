import type { BitReader } from './bits.ts';
import { PrefixCode } from './prefix-code.ts';

/** Each integer below this has its own symbol. From here on, each power of two has two symbols, followed by the number's lower bits. */
const DIRECT_SYMBOL_COUNT = 16;
const PLAIN_BITS = 4;
const NUMBER_BITS = 30;
export const INTEGER_SYMBOL_COUNT = DIRECT_SYMBOL_COUNT + 2 * (NUMBER_BITS - PLAIN_BITS);
const BYTE_SYMBOL_COUNT = 256;
/**
 * The symbols that say where a copy in a delta comes from, in order: the same position of the base, a recently used distance, elsewhere in
 * the target, elsewhere in the base.
 */
export const SAME_OFFSET_COPY_SYMBOL = 0;
export const FIRST_RECENT_COPY_SYMBOL = 1;
export const RECENT_DISTANCE_COUNT = 4;
export const FIRST_TARGET_COPY_SYMBOL = FIRST_RECENT_COPY_SYMBOL + RECENT_DISTANCE_COUNT;
export const FIRST_BASE_COPY_SYMBOL = FIRST_TARGET_COPY_SYMBOL + INTEGER_SYMBOL_COUNT;
const DISTANCE_SYMBOL_COUNT = FIRST_BASE_COPY_SYMBOL + INTEGER_SYMBOL_COUNT;

/**
 * A section of the compressed bytes gets its own prefix code only if that saves more than this many bits per delta, because a code takes
 * memory too.
 */
const OWN_SAVES_BITS = 8;

/** The prefix codes for one section of a delta: for counts of literal bytes (`fresh`), copy lengths, and the literal bytes themselves. */
export interface SectionPrefixCodes {
  readonly fresh: PrefixCode;
  readonly length: PrefixCode;
  readonly byte: PrefixCode;
  /**
   * True if a literal byte is coded as its difference from the base's byte at the same position. Counters that advance together then give
   * equal symbols.
   */
  readonly hasSteps: boolean;
}

/** The set of prefix codes with which deltas are written. In each section, the symbols that were frequent there get short code words. */
export class DeltaPrefixCodes {
  readonly distance: PrefixCode;
  /**
   * The prefix code for the count of consecutive sections whose size is the same as in the delta's base. `size` is the code for how much
   * the next section has grown.
   */
  readonly sameSize: PrefixCode;
  readonly size: PrefixCode;
  private readonly common: SectionPrefixCodes;
  private readonly own: (SectionPrefixCodes | undefined)[];

  constructor(statistics: SymbolStatistics | null) {
    const { differences, all, distance, sameSize, size, sections } = statistics ?? FIRST_GUESS;
    this.distance = new PrefixCode(distance);
    this.sameSize = new PrefixCode(sameSize);
    this.size = new PrefixCode(size);
    this.common = {
      fresh: new PrefixCode(all.fresh),
      length: new PrefixCode(all.length),
      byte: new PrefixCode(all.bytes),
      hasSteps: false,
    };
    this.own = sections.map((counts) => sectionCode(counts, this.common, differences * OWN_SAVES_BITS));
  }

  of(section: number): SectionPrefixCodes {
    return this.own[section] ?? this.common;
  }
}

/** How often each symbol occurred in one section of the deltas. */
interface Counts {
  readonly fresh: Uint32Array;
  readonly length: Uint32Array;
  readonly bytes: Uint32Array;
  /** The frequency of each literal byte when it is coded as its difference from the byte at the same position in the delta's base. */
  readonly steps: Uint32Array;
}

/** Symbol frequencies over several deltas, from which a `DeltaPrefixCodes` is built. */
export class SymbolStatistics {
  differences = 0;
  readonly all = newCounts();
  readonly sections: Counts[] = [];
  readonly distance = new Uint32Array(DISTANCE_SYMBOL_COUNT);
  readonly sameSize = new Uint32Array(INTEGER_SYMBOL_COUNT);
  readonly size = new Uint32Array(INTEGER_SYMBOL_COUNT);

  /** Returns the symbol counts of one section of the deltas. The caller must count each symbol both there and in the overall counts, `all`. */
  of(section: number): Counts {
    this.sections[section] ??= newCounts();
    return this.sections[section];
  }
}

export function countSymbol(counts: Uint32Array, symbol: number): void {
  counts[symbol] = (counts[symbol] as number) + 1;
}

/** Returns the prefix-code symbol for an integer ≥ 0. */
export function symbolOfInteger(value: number): number {
  if (value < DIRECT_SYMBOL_COUNT) return value;
  const extraBits = extraBitCount(value);
  // Each power of two has two symbols. The value's highest bit is always 1, so the next bit chooses between them.
  return DIRECT_SYMBOL_COUNT + 2 * (extraBits + 1 - PLAIN_BITS) + ((value >> extraBits) & 1);
}

/** Returns how many low bits of an integer are written after its symbol. */
export function extraBitCount(value: number): number {
  return value < DIRECT_SYMBOL_COUNT ? 0 : 30 - Math.clz32(value);
}

export function readIntegerOfSymbol(symbol: number, from: BitReader): number {
  if (symbol < DIRECT_SYMBOL_COUNT) return symbol;
  const extraBits = PLAIN_BITS - 1 + ((symbol - DIRECT_SYMBOL_COUNT) >> 1);
  return ((2 | (symbol & 1)) << extraBits) | from.read(extraBits);
}

/**
 * Builds the prefix codes for one section of the deltas. Each is replaced by the shared code in `common` unless it saves more than
 * `savesBits` bits.
 */
function sectionCode(counts: Counts, common: SectionPrefixCodes, savesBits: number): SectionPrefixCodes {
  const fresh = codeOf(counts.fresh, common.fresh, savesBits);
  const length = codeOf(counts.length, common.length, savesBits);
  const byte = codeOf(counts.bytes, common.byte, savesBits);
  const steps = new PrefixCode(counts.steps);
  const hasSteps = steps.bitsOfAll(counts.steps) + savesBits < byte.bitsOfAll(counts.bytes);
  return { fresh, length, byte: hasSteps ? steps : byte, hasSteps };
}

function codeOf(counts: Uint32Array, common: PrefixCode, savesBits: number): PrefixCode {
  const fittedCode = new PrefixCode(counts);
  return fittedCode.bitsOfAll(counts) + savesBits < common.bitsOfAll(counts) ? fittedCode : common;
}

function newCounts(): Counts {
  return {
    fresh: new Uint32Array(INTEGER_SYMBOL_COUNT),
    length: new Uint32Array(INTEGER_SYMBOL_COUNT),
    bytes: new Uint32Array(BYTE_SYMBOL_COUNT),
    steps: new Uint32Array(BYTE_SYMBOL_COUNT),
  };
}

/** The frequencies assumed before any delta was seen: small numbers are more frequent, and bytes are uniform. */
function firstGuess(): SymbolStatistics {
  const guessedStatistics = new SymbolStatistics();
  const { all, distance, sameSize, size } = guessedStatistics;
  for (const counts of [all.fresh, all.length, distance, sameSize, size])
    for (let symbol = 0; symbol < counts.length; symbol++)
      counts[symbol] = 1 + (counts.length >> (symbol >> 2));
  all.bytes.fill(1);
  return guessedStatistics;
}

const FIRST_GUESS = firstGuess();
