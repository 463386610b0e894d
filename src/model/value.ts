/**
 * Values that are padded to a size. A long one is stored as its beginning and the number of dots that follow, `k=1....⋯1048320⋯`, so a
 * megabyte costs the simulated disks and networks a megabyte, but the host only a few hundred bytes.
 */

const WHOLE_MAX = 16_384;
/** How many leading characters an abbreviated value keeps: more than the page ever shows, and more than TiKV stores within a lock. */
const HEAD = 256;
const MARK = '⋯';
const LEFT_OUT = /⋯(\d{5,8})⋯/;

export function paddedValue(text: string, bytes: number): string {
  if (bytes <= WHOLE_MAX) return text.padEnd(bytes, '.');
  const head = text.padEnd(HEAD, '.');
  return `${head}${MARK}${bytes - head.length}${MARK}`;
}

/** Returns the simulated size of a value, or of a record that holds one, including abbreviated padding. */
export function simulatedSizeOf(value: string | null | undefined): number {
  if (value === null || value === undefined) return 0;
  const found = value.length > HEAD && value.includes(MARK) ? LEFT_OUT.exec(value) : null;
  return found === null ? value.length : value.length - found[0].length + Number(found[1]);
}

/** Abbreviates the padding of a long value: the inverse of {@link expandPadding}. */
export function abbreviatePadding(value: string): string {
  if (value.length <= WHOLE_MAX) return value;
  let end = value.length;
  while (value[end - 1] === '.') end--;
  return paddedValue(value.slice(0, end), value.length);
}

/** Expands an abbreviated value with all its padding dots, for messages and files. */
export function expandPadding(value: string): string {
  return value.length > HEAD ? value.replace(LEFT_OUT, (_, dots) => '.'.repeat(Number(dots))) : value;
}
