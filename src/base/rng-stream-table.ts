import { assert, must } from './assert.ts';
import { RNG_STATE_WORDS } from './rng.ts';
import type { Rng } from './rng.ts';

const STREAMS_MIN = 256;

/**
 * A snapshot of all random number streams at one moment. A state that is serialised soon afterwards stores only how many draws each stream
 * has made since, in a byte or two. Storing a stream's full state would add twelve incompressible bytes per stream to every state.
 */
export class RngStreamTable {
  private words = new Int32Array(STREAMS_MIN * RNG_STATE_WORDS);
  private count = 0;
  /** Each stream's index in the table. Null once the table is closed for writing. */
  private numbers: Map<Rng, number> | null = new Map();

  /** The table's size in bytes. */
  get bytes(): number {
    return this.words.byteLength;
  }

  /** Returns a stream's index in the table. A new stream is first added, with its current state. */
  numberOf(stream: Rng): number {
    const numbers = must(this.numbers, 'a table of streams that is not closed');
    let number = numbers.get(stream);
    if (number === undefined) {
      number = this.count++;
      numbers.set(stream, number);
      if (this.count * RNG_STATE_WORDS > this.words.length) this.grow();
      stream.save(this.words, number * RNG_STATE_WORDS);
    }
    return number;
  }

  /** Returns the number of draws from a stream since it was added to the table. */
  drawsOf(stream: Rng, number: number): number {
    return stream.drawsSince(this.words, number * RNG_STATE_WORDS);
  }

  /** Sets `stream` to the saved state with index `number`, advanced by `draws` draws. */
  restore(stream: Rng, number: number, draws: number): void {
    assert(number < this.count, 'no such stream');
    stream.restore(this.words, number * RNG_STATE_WORDS, draws);
  }

  /** Closes the table for writing. It can still be used to read states. */
  close(): void {
    this.numbers = null;
  }

  private grow(): void {
    const grownWords = new Int32Array(this.words.length * 2);
    grownWords.set(this.words);
    this.words = grownWords;
  }
}
