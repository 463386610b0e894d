/**
 * Values that are padded to a size. A long one is stored as its beginning and the number of dots that follow, `k=1....⋯1048320⋯`, so a
 * megabyte costs the simulated disks and networks a megabyte, but the host only a few hundred bytes.
 */

const WHOLE_MAX = 16_384;
/** How many leading characters an abbreviated value keeps: more than the page ever shows, and more than TiKV stores within a lock. */
const KEPT_PREFIX_CHARS = 256;
const OMISSION_MARK = '⋯';
const LEFT_OUT = /⋯(\d{5,8})⋯/;

export function paddedValue(text: string, bytes: number): string {
  if (bytes <= WHOLE_MAX) return text.padEnd(bytes, '.');
  const head = text.padEnd(KEPT_PREFIX_CHARS, '.');
  return `${head}${OMISSION_MARK}${bytes - head.length}${OMISSION_MARK}`;
}

/** Returns the simulated size of a value, or of a record that holds one, including abbreviated padding. */
export function simulatedSizeOf(value: string | null | undefined): number {
  if (value === null || value === undefined) return 0;
  const match =
    value.length > KEPT_PREFIX_CHARS && value.includes(OMISSION_MARK) ? LEFT_OUT.exec(value) : null;
  return match === null ? value.length : value.length - match[0].length + Number(match[1]);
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
  return value.length > KEPT_PREFIX_CHARS
    ? value.replace(LEFT_OUT, (_, dots) => '.'.repeat(Number(dots)))
    : value;
}
