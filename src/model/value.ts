/**
 * Values that are padded to a size. A long one is kept as its beginning and the number of dots that follow, `k=1....⋯1048320⋯`, so a
 * megabyte costs the simulated disks and networks a megabyte, and this machine a few hundred bytes.
 */

const WHOLE_MAX = 16_384;
/** More than any view shows, and than TiKV keeps within a lock. */
const HEAD = 256;
const MARK = '⋯';
const LEFT_OUT = /⋯(\d{5,8})⋯/;

export function padded(text: string, bytes: number): string {
  if (bytes <= WHOLE_MAX) return text.padEnd(bytes, '.');
  const head = text.padEnd(HEAD, '.');
  return `${head}${MARK}${bytes - head.length}${MARK}`;
}

/** The size of a value, or of a record that holds one. */
export function sizeOf(value: string | null | undefined): number {
  if (value === null || value === undefined) return 0;
  const found = value.length > HEAD && value.includes(MARK) ? LEFT_OUT.exec(value) : null;
  return found === null ? value.length : value.length - found[0].length + Number(found[1]);
}

/** The inverse of {@link writtenOut}. */
export function shortened(value: string): string {
  if (value.length <= WHOLE_MAX) return value;
  let end = value.length;
  while (value[end - 1] === '.') end--;
  return padded(value.slice(0, end), value.length);
}

/** With all its dots, for messages and files. */
export function writtenOut(value: string): string {
  return value.length > HEAD ? value.replace(LEFT_OUT, (_, dots) => '.'.repeat(Number(dots))) : value;
}
