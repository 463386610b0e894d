import { assert } from './assert.ts';
import type { BitReader, BitWriter } from './bits.ts';

/** The maximum length of a code word, in bits. */
const WORD_BITS_MAX = 12;
/** Code words of up to this many bits are decoded by one table lookup. A table for the few longer words would be large. */
const QUICK_BITS = 9;
/** The number of low bits of a table entry that hold the code word's length. */
const LENGTH_BITS = 4;

/** The Huffman weight of one occurrence of a symbol. The escape symbol's weight is at least 1. */
const OCCURRENCE_WEIGHT = 16;

/**
 * A canonical Huffman code: frequent symbols take few bits, and the code words follow from their lengths (shorter first, then by symbol). A
 * symbol that was never counted is written as an escape symbol, followed by its plain bits.
 */
export class PrefixCode {
  private readonly lengths: Uint8Array;
  private readonly words: Uint16Array;
  /**
   * The decoding table, indexed by the next bits. An entry holds the symbol and, in its low bits, the code word's length; 0 if no short
   * word matches.
   */
  private readonly table = new Uint16Array(1 << QUICK_BITS);
  /** The symbols whose code words are too long for the decoding table, keyed by code word and length. */
  private readonly longer: ReadonlyMap<number, number> | null;

  /** The escape symbol, which precedes a symbol that has no code word. */
  private readonly never: number;
  private readonly plainBits: number;

  /** `counts` says how often each symbol occurred. */
  constructor(counts: Uint32Array) {
    this.never = counts.length;
    this.plainBits = 32 - Math.clz32(counts.length - 1);
    this.lengths = lengthsOf(weightsOf(counts));
    this.words = wordsOf(this.lengths);
    const { lengths, words, table } = this;
    const longCodeSymbols = new Map<number, number>();
    for (let symbol = 0; symbol < lengths.length; symbol++) {
      const length = lengths[symbol] as number;
      const word = words[symbol] as number;
      if (length > QUICK_BITS) longCodeSymbols.set((word << LENGTH_BITS) | length, symbol);
      else if (length > 0)
        for (let index = word; index < table.length; index += 1 << length)
          table[index] = (symbol << LENGTH_BITS) | length;
    }
    this.longer = longCodeSymbols.size > 0 ? longCodeSymbols : null;
  }

  /** Returns the number of bits needed to write a symbol. */
  bitsOf(symbol: number): number {
    const codeLength = this.lengths[symbol] as number;
    return codeLength > 0 ? codeLength : (this.lengths[this.never] as number) + this.plainBits;
  }

  /** Returns the number of bits needed to write each symbol as often as `counts` says. */
  bitsOfAll(counts: Uint32Array): number {
    return counts.reduce((sum, count, symbol) => sum + count * this.bitsOf(symbol), 0);
  }

  write(symbol: number, out: BitWriter): void {
    const codeLength = this.lengths[symbol] as number;
    if (codeLength > 0) {
      out.write(this.words[symbol] as number, codeLength);
    } else {
      out.write(this.words[this.never] as number, this.lengths[this.never] as number);
      out.write(symbol, this.plainBits);
    }
  }

  read(from: BitReader): number {
    const next = from.peek();
    const tableEntry = this.table[next & (this.table.length - 1)] as number;
    let symbol = tableEntry >> LENGTH_BITS;
    if (tableEntry === 0) symbol = this.readLonger(next, from);
    else from.skip(tableEntry & ((1 << LENGTH_BITS) - 1));
    return symbol === this.never ? from.read(this.plainBits) : symbol;
  }

  private readLonger(next: number, from: BitReader): number {
    for (let length = QUICK_BITS + 1; length <= WORD_BITS_MAX; length++) {
      const symbol = this.longer?.get(((next & ((1 << length) - 1)) << LENGTH_BITS) | length);
      if (symbol === undefined) continue;
      from.skip(length);
      return symbol;
    }
    assert(false, 'no such word in the code');
  }
}

/** Returns each symbol's weight, with one more weight at the end for the escape symbol. */
function weightsOf(counts: Uint32Array): Uint32Array {
  const weights = new Uint32Array(counts.length + 1);
  let sum = 0;
  counts.forEach((count, symbol) => {
    weights[symbol] = count * OCCURRENCE_WEIGHT;
    sum += count;
  });
  weights[counts.length] = 1 + (sum >> 9);
  return weights;
}

/**
 * Returns the length of each symbol's code word; 0 if its weight is 0. If a word is too long, the weights are flattened and the tree is
 * rebuilt.
 */
function lengthsOf(expected: Uint32Array): Uint8Array {
  let weights = expected;
  for (;;) {
    const lengths = treeDepths(weights);
    if (lengths.every((length) => length <= WORD_BITS_MAX)) return lengths;
    weights = weights.map((weight) => (weight > 0 ? (weight >> 1) | 1 : 0));
  }
}

/** Huffman's algorithm: joins the two lightest nodes until one is left. Returns each symbol's depth, which is the length of its code word. */
function treeDepths(weights: Uint32Array): Uint8Array {
  const depths = new Uint8Array(weights.length);
  const leaves = [...weights.keys()].filter((symbol) => (weights[symbol] as number) > 0);
  leaves.sort((a, b) => (weights[a] as number) - (weights[b] as number) || a - b);
  const nodes = leaves.map((symbol) => weights[symbol] as number);
  const parents: number[] = [];
  // Build the Huffman tree from two queues, the leaves and the inner nodes. Both are in ascending order of weight, so the lightest node is
  // at the front of one of them.
  let nextLeaf = 0;
  let nextInnerNode = leaves.length;
  const takeLightest = (): number => {
    const leafFirst =
      nextLeaf < leaves.length &&
      (nextInnerNode >= nodes.length || (nodes[nextLeaf] as number) <= (nodes[nextInnerNode] as number));
    const node = leafFirst ? nextLeaf++ : nextInnerNode++;
    parents[node] = nodes.length;
    return nodes[node] as number;
  };
  for (let mergeCount = 1; mergeCount < leaves.length; mergeCount++)
    nodes.push(takeLightest() + takeLightest());
  const nodeDepths = new Uint8Array(nodes.length);
  for (let node = nodes.length - 2; node >= 0; node--)
    nodeDepths[node] = (nodeDepths[parents[node] as number] as number) + 1;
  // A lone symbol has depth 0, but still needs a one-bit code word.
  for (const [i, symbol] of leaves.entries()) depths[symbol] = Math.max(1, nodeDepths[i] as number);
  return depths;
}

/** Assigns the canonical code words, bit-reversed because the stream is written lowest bit first. */
function wordsOf(lengths: Uint8Array): Uint16Array {
  const codeWords = new Uint16Array(lengths.length);
  let next = 0;
  for (let length = 1; length <= WORD_BITS_MAX; length++) {
    next <<= 1;
    for (let symbol = 0; symbol < lengths.length; symbol++)
      if (lengths[symbol] === length) codeWords[symbol] = reversed(next++, length);
  }
  return codeWords;
}

function reversed(word: number, length: number): number {
  let reversedWord = 0;
  for (let i = 0; i < length; i++) reversedWord |= ((word >> i) & 1) << (length - 1 - i);
  return reversedWord;
}
