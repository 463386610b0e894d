import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { fail, ok } from '../base/result.ts';
import type { Result } from '../base/result.ts';
import type { Io } from './io.ts';

const MIB = 1_048_576;
/** How much of the heap the program itself needs. */
const PROGRAM_BYTES = 24 * MIB;

export interface LargeFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

interface Room {
  /** The largest allowed size of one file, however large the heap is. */
  readonly fileBytes: number;
  readonly heapBytes: number;
}

/**
 * Reads files whose texts must all fit into the heap. A file larger than the remaining space is refused without being read; a pipe is
 * refused once it has exceeded that space. Only the text itself must fit, since analysing a log without warnings needs no more.
 */
export async function readLargeFiles(
  names: readonly string[],
  { fileBytes, heapBytes }: Room,
  io: Io,
): Promise<Result<LargeFile[]>> {
  const files: LargeFile[] = [];
  let freeHeapBytes = Math.max(0, heapBytes - PROGRAM_BYTES);
  for (const name of names) {
    const file = await io.readBytes(name, Math.min(freeHeapBytes, fileBytes));
    const failHeapTooSmall = () => fail(heapTooSmallMessage(names.slice(0, files.length + 1), heapBytes));
    if ('problem' in file)
      return file.isTooLarge === true && freeHeapBytes < fileBytes
        ? failHeapTooSmall()
        : fail(`${name}: ${file.problem}`);
    freeHeapBytes -= decodedSize(file.bytes);
    if (freeHeapBytes < 0) return failHeapTooSmall();
    files.push({ name, bytes: file.bytes });
  }
  return ok(files);
}

/**
 * Returns the heap bytes that the decoded text will take: V8 uses one byte per character only if the whole string is Latin-1. This is
 * checked first, because allocating a string that does not fit ends every thread.
 */
function decodedSize(bytes: Uint8Array): number {
  const bomEncoding = getBOMEncoding(bytes);
  // UTF-16 takes at most its own size.
  if (bomEncoding !== null && bomEncoding !== 'utf-8') return bytes.length;
  let characters = 0;
  let width = 1;
  for (let i = bomEncoding === null ? 0 : 3; i < bytes.length; i++) {
    const byte = bytes[i] ?? 0;
    if (byte < 0x80 || byte >= 0xc0) characters++;
    if (byte >= 0xc4) width = 2;
  }
  return characters * width;
}

/** Returns the error message for files that do not fit into the heap. */
export function heapTooSmallMessage(names: readonly string[], heapBytes: number): string {
  const last = names.at(-1) === '-' ? 'standard input' : names.at(-1);
  const others = names.length === 2 ? '1 other file' : `${names.length - 1} other files`;
  const heapMib = Math.round(heapBytes / MIB);
  const suggestedMib = Math.max(4_096, 2 * heapMib);
  return `${last}${names.length > 1 ? ` with ${others}` : ''}: too large for a heap of ${heapMib} MiB; pass less text, or set NODE_OPTIONS=--max-old-space-size=${suggestedMib}`;
}
