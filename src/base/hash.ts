/**
 * A rolling 64-bit hash, made of two 32-bit lanes of integer mixing. Not cryptographic; made to detect differences between two runs. It is
 * updated as the run goes, so reading it at the end costs nothing.
 */
export class Fingerprint {
  private high = 0x243f6a88;
  private low = 0x85a308d3 | 0;

  /** Mixes in any finite number. Integers beyond 32 bits are mixed as two words. */
  number(value: number): void {
    const lowWord = value | 0;
    if (lowWord === value) {
      this.word(lowWord);
      return;
    }
    const highWord = Math.floor(value / 0x100000000);
    this.word(value - highWord * 0x100000000);
    this.word(highWord);
    // A fractional part is not expected, but must still change the hash.
    const fraction = value - Math.floor(value);
    if (fraction !== 0) this.word(Math.floor(fraction * 0x100000000));
  }

  string(text: string): void {
    this.word(recentFnv(text));
    this.word(text.length);
  }

  word(w: number): void {
    let a = Math.imul(this.high ^ w, 0xcc9e2d51);
    a ^= a >>> 15;
    let b = Math.imul(this.low + a, 0x1b873593);
    b ^= b >>> 13;
    this.high = (Math.imul(a, 5) + b) | 0;
    this.low = Math.imul(b ^ this.high, 0x85ebca6b) ^ (b >>> 16);
  }

  /** The low 32 bits of the hash, as a signed word: enough to find the first trace record in which two runs differ. */
  get short(): number {
    return this.low | 0;
  }

  /** The hash as sixteen lower-case hex digits. */
  hex(): string {
    return (this.high >>> 0).toString(16).padStart(8, '0') + (this.low >>> 0).toString(16).padStart(8, '0');
  }

  clone(): Fingerprint {
    const copy = new Fingerprint();
    copy.high = this.high;
    copy.low = this.low;
    return copy;
  }
}

/** 32-bit hash of a string, for digests. */
export function hash32(text: string, seed = 0): number {
  let h = seed === 0 ? recentFnv(text) : fnv(text, seed);
  h ^= h >>> 16;
  h = Math.imul(h, 0x7feb352d);
  h ^= h >>> 15;
  return h >>> 0;
}

/** The 32-bit FNV-1a hash of a string. */
function fnv(text: string, seed: number): number {
  let h = 0x811c9dc5 ^ seed;
  for (let i = 0; i < text.length; i++) h = Math.imul(h ^ text.charCodeAt(i), 0x01000193);
  return h;
}

const HASH_CACHE_SIZE = 512;
const recentTexts = Array.from({ length: HASH_CACHE_SIZE }, () => '');
const recentHashes = new Int32Array(HASH_CACHE_SIZE);

/**
 * `fnv` with a small cache. The same strings recur: every trace record names its kind and its process, and a dozen components hash the
 * value of one write.
 */
function recentFnv(text: string): number {
  const { length } = text;
  if (length < 6) return fnv(text, 0);
  const slot =
    (length * 97 + text.charCodeAt(0) * 31 + text.charCodeAt(5) * 13 + text.charCodeAt(length - 1)) %
    HASH_CACHE_SIZE;
  if (recentTexts[slot] !== text) {
    recentTexts[slot] = text;
    recentHashes[slot] = fnv(text, 0);
  }
  return recentHashes[slot] as number;
}
