import { paddedValue } from '../../model/value.ts';

const LETTER_COUNT = 26;
const LOWER_A = 97;
/**
 * How far the first letter of a key advances from one key of a thread to the next, and from one thread to the next. Both strides are
 * coprime to 26, so that every letter is used equally often.
 */
const KEY_STRIDE = 11;
const THREAD_STRIDE = 7;

/**
 * Returns key `i` of a thread, such as `hc-t017k0042`. The first letter cycles evenly through a … z (`7·thread + 11·i` modulo 26), and the
 * second advances after each cycle. So any set of Regions shares the load, and every Region has keys of all threads. The thread and `i`
 * make the key unique. It does not depend on the seed.
 */
export function keyOf(thread: number, i: number): string {
  const first = (thread * THREAD_STRIDE + i * KEY_STRIDE) % LETTER_COUNT;
  const secondLetterIndex = (Math.floor(i / LETTER_COUNT) + thread) % LETTER_COUNT;
  const letters = String.fromCharCode(LOWER_A + first, LOWER_A + secondLetterIndex);
  return `${letters}-t${String(thread).padStart(3, '0')}k${String(i).padStart(4, '0')}`;
}

/** Returns the `n`-th value of `key`, such as `hc-t017k0042=2`, padded with dots to `bytes`. No two versions of a key are equal. */
export function valueOf(key: string, n: number, bytes: number): string {
  return paddedValue(`${key}=${n}`, bytes);
}

/** The size of the range of value numbers that a thread uses between two restarts of the client. */
export const VALUES_PER_RUN = 1_000_000_000;
