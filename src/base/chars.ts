import type { ByteReader, ByteWriter } from './bytes.ts';

/** The most characters that are decoded in one chunk. */
const LETTERS_MAX = 256;
/** One reusable array for each chunk length. Spreading a typed array instead takes ten times as long. */
const LETTERS: number[][] = [];

/** Reads a string of `count` characters in a few chunks. A string built one character at a time takes fifty times its length in memory. */
export function readChars(from: ByteReader, count: number, isWide: boolean): string {
  let text = '';
  for (let left = count; left > 0; left -= LETTERS_MAX) {
    const length = Math.min(left, LETTERS_MAX);
    LETTERS[length] ??= Array.from({ length }, () => 0);
    const letters = LETTERS[length];
    for (let i = 0; i < length; i++) letters[i] = isWide ? from.varint() : from.byte();
    text += String.fromCharCode(...letters);
  }
  return text;
}

/** Writes the characters `[from, to)` of a text: as varints if `isWide`, and otherwise as bytes. */
export function writeChars(text: string, from: number, to: number, isWide: boolean, out: ByteWriter): void {
  for (let i = from; i < to; i++) {
    const code = text.charCodeAt(i);
    if (isWide) out.varint(code);
    else out.byte(code);
  }
}

/** True if any character of the text needs more than one byte. */
export function hasNonLatin1Chars(text: string): boolean {
  for (let i = 0; i < text.length; i++) if (text.charCodeAt(i) > 0xff) return true;
  return false;
}

const SHORTEST_PADDING = '.'.repeat(256);

/** The range of the dots that pad a value to its size; null unless the text has exactly one long run of dots. */
export function findDotPadding(text: string): { readonly from: number; readonly to: number } | null {
  const from = text.indexOf(SHORTEST_PADDING);
  if (from < 0) return null;
  const to = text.lastIndexOf(SHORTEST_PADDING) + SHORTEST_PADDING.length;
  // Comparing whole strings is several times faster than a regular expression or a loop.
  return text.slice(from, to) === '.'.repeat(to - from) ? { from, to } : null;
}
